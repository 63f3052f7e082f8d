name: seaworthy
description: Say whether Kubernetes manifests and Helm output are fit for production, and point at the exact characters that are not
author: the seaworthy maintainers
branding:
  icon: anchor
  color: blue

inputs:
  paths:
    description: Files and folders to lint, separated by spaces or lines. Quotes and `*` mean nothing here.
    default: .
  args:
    description: More words for `seaworthy check`, such as `--select security --show info`, separated by spaces or lines.
    default: ""
  config:
    description: The configuration to read. Without it, the nearest `seaworthy.yaml` upwards.
    default: ""
  fail-on:
    description: The severity from which on the job fails, `error`, `warning` or `info`; or `never`. By default errors fail, and with `--diff-base` or `--since` also warnings.
    default: ""
  annotations:
    description: Whether to annotate the changed lines of a pull request.
    default: "true"
  advanced-security:
    description: Whether to send the findings to code scanning, which wants the permission `security-events` set to `write`.
    default: "false"
  category:
    description: The category of the findings in code scanning. Give each run of a workflow its own.
    default: seaworthy
  version:
    description: The release to run, `1.2.3`. Without it, the one that this action was made for.
    default: ""
  checksum:
    description: The SHA-256 that the archive of the release must have. Without it, the one published beside the archive.
    default: ""
  releases:
    description: Where the folders of the releases are, if they are mirrored, as a URL. Without it, the releases of the repository this action comes from.
    default: ""

outputs:
  findings:
    description: How many findings there are.
    value: ${{ steps.run.outputs.findings }}
  exit-code:
    description: What `seaworthy check` exited with, 0 or 1.
    value: ${{ steps.run.outputs.exit-code }}
  sarif-file:
    description: The path of the findings in SARIF.
    value: ${{ steps.run.outputs.sarif-file }}
  json-file:
    description: The path of the findings in JSON, one a line.
    value: ${{ steps.run.outputs.json-file }}
  version:
    description: The version that ran.
    value: ${{ steps.install.outputs.version }}

runs:
  using: composite
  steps:
    - name: Install seaworthy
      id: install
      shell: bash
      run: '"$GITHUB_ACTION_PATH/action/install.sh"'
      env:
        SEAWORTHY_VERSION: ${{ inputs.version }}
        SEAWORTHY_CHECKSUM: ${{ inputs.checksum }}
        SEAWORTHY_RELEASES: ${{ inputs.releases }}
    - name: Lint
      id: run
      shell: bash
      run: '"$GITHUB_ACTION_PATH/action/run.sh"'
      env:
        SEAWORTHY_PATHS: ${{ inputs.paths }}
        SEAWORTHY_ARGS: ${{ inputs.args }}
        SEAWORTHY_CONFIG: ${{ inputs.config }}
        SEAWORTHY_FAIL_ON: ${{ inputs.fail-on }}
        SEAWORTHY_ANNOTATIONS: ${{ inputs.annotations }}
    - name: Send the findings to code scanning
      if: ${{ inputs.advanced-security == 'true' }}
      uses: github/codeql-action/upload-sarif@8aad20d150bbac5944a9f9d289da16a4b0d87c1e # v4.36.2
      with:
        sarif_file: ${{ steps.run.outputs.sarif-file }}
        category: ${{ inputs.category }}
    # Last, so that what was found is shown before the job fails.
    - name: Fail on findings
      if: ${{ steps.run.outputs.exit-code != '0' }}
      shell: bash
      run: exit 1
