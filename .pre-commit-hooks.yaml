- id: seaworthy
  name: seaworthy
  description: Report the problems that a commit introduces in Kubernetes manifests, charts and kustomizations
  entry: seaworthy check
  args: [--since, HEAD, --format, full, --no-progress, --quiet]
  language: rust
  # Shows findings that do not stop the commit.
  verbose: true
  # A changed or deleted file can break other files, so the hook checks the project once instead of file by file.
  always_run: true
  pass_filenames: false
  require_serial: true
  stages: [pre-commit, pre-push, manual]
  minimum_pre_commit_version: "3.2.0"
- id: seaworthy-system
  name: seaworthy
  description: Like the hook seaworthy, but runs the program that is already installed
  entry: seaworthy check
  args: [--since, HEAD, --format, full, --no-progress, --quiet]
  language: system
  verbose: true
  always_run: true
  pass_filenames: false
  require_serial: true
  stages: [pre-commit, pre-push, manual]
  minimum_pre_commit_version: "3.2.0"
- id: seaworthy-all
  name: seaworthy on everything
  description: Check all Kubernetes manifests, charts and kustomizations
  entry: seaworthy check
  args: [--format, full, --no-progress]
  language: rust
  types: [text]
  files: '(?x)(\.(ya?ml|json|tpl)$|(^|/)([Kk]ustomization|Chart\.lock|\.helmignore)$)'
  pass_filenames: false
  require_serial: true
- id: seaworthy-all-system
  name: seaworthy on everything
  description: Like the hook seaworthy-all, but runs the program that is already installed
  entry: seaworthy check
  args: [--format, full, --no-progress]
  language: system
  types: [text]
  files: '(?x)(\.(ya?ml|json|tpl)$|(^|/)([Kk]ustomization|Chart\.lock|\.helmignore)$)'
  pass_filenames: false
  require_serial: true
