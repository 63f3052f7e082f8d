#!/usr/bin/env bash
# Keeps one comment with the summary on the pull request. Inputs are environment variables; see action.yml.
# The API: https://docs.github.com/en/rest/issues/comments
# shellcheck source=packaging/action/common.sh
source "$GITHUB_ACTION_PATH/packaging/action/common.sh"

# The findings decide whether the job fails. The token of a pull request from a fork cannot write.
give_up() {
  printf '::warning title=seaworthy::%s; the summary of the job has the report\n' "$*"
  exit 0
}

# Usage: api <method> <path> [curl option]... The token is not an argument, because other processes can read those.
api() {
  printf 'Authorization: Bearer %s\n' "$SEAWORTHY_TOKEN" |
    curl --fail --silent --show-error --max-time 60 --header @- --header 'Accept: application/vnd.github+json' \
      --request "$1" "${@:3}" -- "$GITHUB_API_URL/$2"
}

command -v jq >/dev/null || give_up "cannot comment, because jq is not installed"
issues=repos/$GITHUB_REPOSITORY/issues
marker="<!-- seaworthy $(printf %s "$SEAWORTHY_CATEGORY" | sha256 | cut -c1-16) -->"

# Anyone can write the marker, so the author has to match. The token of a workflow or an app has no user, and writes as a bot.
user=$(api GET user 2>/dev/null | jq -r '.login // empty') || user=
# shellcheck disable=SC2016 # These are variables of jq.
own='first(.[] | select((.body // "" | startswith($marker)) and if $user == "" then .user.type == "Bot" else .user.login == $user end)) | .id'
for ((page = 1; ; page++)); do
  comments=$(api GET "$issues/$SEAWORTHY_NUMBER/comments?per_page=100&page=$page" --retry 3) ||
    give_up "cannot read the comments; the job needs the permission 'pull-requests: write'"
  id=$(jq -r --arg marker "$marker" --arg user "$user" "$own" <<<"$comments")
  [[ -z $id && $(jq length <<<"$comments") == 100 ]] || break
done

if [[ -n $id ]]; then
  request=(PATCH "$issues/comments/$id")
elif [[ $SEAWORTHY_FINDINGS == 0 ]] && grep -qx 'No object changes\.' "$SEAWORTHY_SUMMARY" && ! grep -q '^This list might be incomplete' "$SEAWORTHY_SUMMARY"; then
  # A pull request that does not touch the cluster gets no comment.
  exit 0
else
  request=(POST "$issues/$SEAWORTHY_NUMBER/comments")
fi

# A comment is limited to 65,536 characters. Only a report without a base can be longer.
body=$RUNNER_TEMP/seaworthy-comment.json
first_lines 65000 "$SEAWORTHY_SUMMARY" | jq --raw-input --slurp --arg marker "$marker" '{body: ($marker + "\n" + .)}' >"$body"
api "${request[@]}" --header 'Content-Type: application/json' --data-binary "@$body" --output /dev/null ||
  give_up "cannot comment; the job needs the permission 'pull-requests: write', which a pull request from a fork does not get"
