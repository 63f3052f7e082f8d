#!/usr/bin/env bash
# Fetches the base, with enough history to find the merge base. Inputs are environment variables; see action.yml.
# shellcheck source=packaging/action/common.sh
source "$GITHUB_ACTION_PATH/packaging/action/common.sh"

git check-ref-format "refs/heads/$SEAWORTHY_BASE" || die "the input 'base' is a branch or a commit"
head=$(git rev-parse --verify --quiet HEAD) || die "the workspace is not a Git repository; run actions/checkout first, or set 'base' to ''"

# This also works after `persist-credentials: false`. The empty value removes the header of actions/checkout: GitHub refuses two.
if [[ -n $SEAWORTHY_TOKEN ]]; then
  login=$(printf 'x-access-token:%s' "$SEAWORTHY_TOKEN" | base64 | tr -d '\n')
  count=${GIT_CONFIG_COUNT:-0}
  for header in "" "Authorization: Basic $login"; do
    export "GIT_CONFIG_KEY_$count=http.$GITHUB_SERVER_URL/.extraheader" "GIT_CONFIG_VALUE_$count=$header"
    export GIT_CONFIG_COUNT=$((++count))
  done
fi

# The first depth is enough for the merge commit of a pull request. The last one means "all" to Git.
for depth in 20 500 2147483647; do
  options=(--quiet --no-tags --no-recurse-submodules)
  wanted=("$SEAWORTHY_BASE")
  if [[ $(git rev-parse --is-shallow-repository) == true ]]; then
    options+=("--depth=$depth")
    wanted+=("$head")
  fi
  git fetch "${options[@]}" -- origin "${wanted[@]}" || die "cannot fetch the base; the job needs the permission 'contents: read'"
  if commit=$(git merge-base FETCH_HEAD HEAD); then
    output commit "$commit"
    exit
  fi
done
die "the base and HEAD have no commit in common"
