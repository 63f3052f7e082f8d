#!/usr/bin/env bash
# Runs one check and writes all reports that the job needs. Inputs come as environment variables, see action.yml.
# shellcheck source=packaging/action/common.sh
source "$GITHUB_ACTION_PATH/packaging/action/common.sh"

# Only split words, without expanding globs, quotes or commands. `read` returns 1 at the end of its input.
read -r -d '' -a paths <<<"$SEAWORTHY_PATHS" || true
read -r -d '' -a args <<<"$SEAWORTHY_ARGS" || true

sarif=$RUNNER_TEMP/seaworthy.sarif
json=$RUNNER_TEMP/seaworthy.jsonl
summary=$RUNNER_TEMP/seaworthy.md
format=concise
if [[ $SEAWORTHY_ANNOTATIONS == true ]]; then format=github; fi
if [[ -n $SEAWORTHY_CONFIG ]]; then args+=(--config "$SEAWORTHY_CONFIG"); fi
if [[ -n $SEAWORTHY_FAIL_ON ]]; then args+=(--fail-on "$SEAWORTHY_FAIL_ON"); fi
# An option in `args` takes precedence, because none of them can be given twice.
has() { [[ " ${args[*]-}" == *" $1"* ]]; }
if [[ -n $SEAWORTHY_BASE ]] && ! has --diff-base && ! has --since; then args+=(--diff-base "$SEAWORTHY_BASE"); fi
if [[ $SEAWORTHY_DOWNLOAD == true ]] && ! has --download; then args+=(--download); fi
if commit=$(git rev-parse --verify --quiet HEAD 2>/dev/null) && ! has --link-base; then
  args+=(--link-base "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$commit")
fi

code=0
# The longer form of an empty list is for the bash 3.2 of macOS.
seaworthy check --no-progress \
  --output "$format=-" --output "sarif=$sarif" --output "json-lines=$json" --output "markdown=$summary" \
  ${args[@]+"${args[@]}"} -- ${paths[@]+"${paths[@]}"} || code=$?
if ((code > 1)); then
  printf '::error title=seaworthy::seaworthy could not do its work, see the log of this step\n'
  exit "$code"
fi

# A summary is limited to 1 MiB.
first_lines 1000000 "$summary" >>"$GITHUB_STEP_SUMMARY"
output findings "$(grep -c '"hidden":null' "$json" || true)"
output exit-code "$code"
output sarif-file "$sarif"
output json-file "$json"
output markdown-file "$summary"

# The key depends on the contents, so that the cache is saved only if something new was downloaded.
if [[ $SEAWORTHY_DOWNLOAD == true && -d $SEAWORTHY_CACHE_DIR ]]; then
  files=$(cd "$SEAWORTHY_CACHE_DIR" && find . -type f -exec cksum {} + | LC_ALL=C sort)
  if [[ -n $files ]]; then output downloads-key "$SEAWORTHY_CACHE_KEY$(sha256 <<<"$files")"; fi
fi
