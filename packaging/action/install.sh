#!/usr/bin/env bash
# Installs the requested release once per runner, or says where to build the action's own checkout. Inputs are environment
# variables; see action.yml.
# shellcheck source=packaging/action/common.sh
source "$GITHUB_ACTION_PATH/packaging/action/common.sh"

# Default to the version of the action.
version=${SEAWORTHY_VERSION:-$(sed -n '/^version = /{s/.*"\(.*\)"/\1/p;q;}' "$GITHUB_ACTION_PATH/Cargo.toml")}
[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || die "the input 'version' is a release such as 1.2.3"
[[ $SEAWORTHY_CHECKSUM =~ ^([0-9a-f]{64})?$ ]] || die "the input 'checksum' is a SHA-256: 64 of 0-9 and a-f"

output version "$version"
output downloads "${SEAWORTHY_CACHE_DIR:-$RUNNER_TEMP/seaworthy-downloads}"
# The cache starts empty each month, which drops the versions that are no longer used.
output downloads-key "seaworthy-downloads-$RUNNER_OS-$(date -u +%Y-%m)-"

# A checkout is a release if its changelog has nothing under [Unreleased].
unreleased=$(awk '/^## \[/ { inside = /Unreleased/; next } inside && NF { print "yes"; exit }' "$GITHUB_ACTION_PATH/CHANGELOG.md")
if [[ -n $unreleased && -z $SEAWORTHY_VERSION$SEAWORTHY_CHECKSUM$SEAWORTHY_RELEASES ]]; then
  sources=$(cd "$GITHUB_ACTION_PATH" && find Cargo.toml Cargo.lock crates rules src -type f -exec cksum {} + | LC_ALL=C sort | sha256)
  output folder "$RUNNER_TEMP/seaworthy-build"
  # The program needs the C library of the image that built it.
  output build-key "seaworthy-build-${ImageOS:-$RUNNER_OS}-$RUNNER_ARCH-$sources"
  printf '%s\n' "$RUNNER_TEMP/seaworthy-build/bin" >>"$GITHUB_PATH"
  exit
fi

case "$RUNNER_OS-$RUNNER_ARCH" in
  Linux-X64) target=x86_64-unknown-linux-musl ;;
  Linux-ARM64) target=aarch64-unknown-linux-musl ;;
  macOS-X64) target=x86_64-apple-darwin ;;
  macOS-ARM64) target=aarch64-apple-darwin ;;
  Windows-X64) target=x86_64-pc-windows-msvc ;;
  Windows-ARM64) target=aarch64-pc-windows-msvc ;;
  *) die "there is no release for a runner of $RUNNER_OS on $RUNNER_ARCH; 'cargo install seaworthy' builds one" ;;
esac

# Runners unpack an action into _actions/<owner>/<repository>/<ref>; `uses: ./` is the workflow's own repository.
repository=$GITHUB_REPOSITORY
[[ $GITHUB_ACTION_PATH =~ [/\\]_actions[/\\]([^/\\]+)[/\\]([^/\\]+)[/\\] ]] && repository="${BASH_REMATCH[1]}/${BASH_REMATCH[2]}"
releases=${SEAWORTHY_RELEASES:-$GITHUB_SERVER_URL/$repository/releases/download}

download() {
  curl --fail --silent --show-error --location --retry 3 --output "$2" -- "$1" || die "cannot download $1"
}

archive=seaworthy-$target.tar.gz
# A download with another checksum is a different release.
folder=${RUNNER_TOOL_CACHE:-$RUNNER_TEMP}/seaworthy/$version/${SEAWORTHY_CHECKSUM:-published}/$target
if [[ ! -e $folder/complete ]]; then
  mkdir -p "$folder"
  download "$releases/v$version/$archive" "$RUNNER_TEMP/$archive"
  want=$SEAWORTHY_CHECKSUM
  if [[ -z $want ]]; then
    download "$releases/v$version/$archive.sha256" "$RUNNER_TEMP/$archive.sha256"
    want=$(cut -d' ' -f1 "$RUNNER_TEMP/$archive.sha256")
  fi
  have=$(sha256 <"$RUNNER_TEMP/$archive")
  [[ $have == "$want" ]] || die "$archive has the SHA-256 $have, not $want"
  # Use standard input, because tar treats `C:` as a host.
  tar -xzf - -C "$folder" <"$RUNNER_TEMP/$archive"
  touch "$folder/complete"
fi

printf '%s\n' "$folder" >>"$GITHUB_PATH"
