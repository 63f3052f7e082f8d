- id: seaworthy
  name: seaworthy
  description: Lint Kubernetes manifests and rendered Helm output; what a commit brings, in whatever file
  entry: seaworthy check
  args: [--since, HEAD, --format, full, --no-progress, --quiet]
  language: rust
  # Shows warnings even if `fail-on: error` lets the commit pass.
  verbose: true
  # What is right in one file depends on its neighbours, those that are deleted too, so the whole project is linted, once; where no
  # manifest has changed, that ends at once.
  always_run: true
  pass_filenames: false
  require_serial: true
  stages: [pre-commit]
  minimum_pre_commit_version: "3.2.0"
- id: seaworthy-all
  name: seaworthy on everything
  description: Lint Kubernetes manifests and rendered Helm output; the whole project
  entry: seaworthy check
  args: [--format, full, --no-progress]
  language: rust
  types: [text]
  files: '(?x)(\.(ya?ml|json|tpl)$|(^|/)([Kk]ustomization|Chart\.lock|\.helmignore)$)'
  pass_filenames: false
  require_serial: true
