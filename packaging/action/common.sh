# The functions that the scripts of the action share. They load it with `source`.
# shellcheck shell=bash
set -euo pipefail

die() {
  printf '::error title=seaworthy::%s\n' "$*"
  exit 2
}

# Usage: output <name> <value>
output() {
  printf '%s=%s\n' "$1" "$2" >>"$GITHUB_OUTPUT"
}

# Reads standard input, because the checksum tools escape `\` in Windows paths.
sha256() {
  if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi | cut -d' ' -f1
}

# Usage: first_lines <bytes> <file>. Prints the whole lines that fit.
first_lines() {
  if (($(wc -c <"$2") <= $1)); then cat "$2"; else head -c "$1" "$2" | sed '$d'; fi
}
