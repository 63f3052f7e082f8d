#!/usr/bin/env bash
# Builds the action's own checkout. Inputs are environment variables; see action.yml.
# shellcheck source=packaging/action/common.sh
source "$GITHUB_ACTION_PATH/packaging/action/common.sh"

command -v cargo >/dev/null || die "this version of the action builds seaworthy, which needs Rust: install it first (https://rustup.rs)"
# Cargo and rustup obey files in the current directory, and those of the workspace come from the pull request.
cd "$GITHUB_ACTION_PATH"
cargo install --locked --path . --root "$SEAWORTHY_FOLDER" --target-dir "$RUNNER_TEMP/seaworthy-target" ||
  die "cannot build seaworthy, see the log of this step"
