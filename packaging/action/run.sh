#!/usr/bin/env bash
# Runs one check and writes all reports that the job needs. Inputs come as environment variables, see action.yml.
set -euo pipefail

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

code=0
# The longer form of an empty list is for the bash 3.2 of macOS.
seaworthy check --no-progress \
  --output "$format=-" --output "sarif=$sarif" --output "json-lines=$json" --output "markdown=$summary" \
  ${args[@]+"${args[@]}"} -- ${paths[@]+"${paths[@]}"} || code=$?
if ((code > 1)); then
  printf '::error title=seaworthy::seaworthy could not do its work, see the log of this step\n'
  exit "$code"
fi

# A summary is limited to 1 MiB. A longer one is cut at the end of a line.
if (($(wc -c <"$summary") <= 1000000)); then
  cat "$summary"
else
  head -c 1000000 "$summary" | sed '$d'
fi >>"$GITHUB_STEP_SUMMARY"
{
  printf 'findings=%d\n' "$(grep -c '"hidden":null' "$json" || true)"
  printf 'exit-code=%d\n' "$code"
  printf 'sarif-file=%s\n' "$sarif"
  printf 'json-file=%s\n' "$json"
} >>"$GITHUB_OUTPUT"
