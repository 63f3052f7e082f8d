name: seaworthy
description: Check Kubernetes manifests, Helm charts and kustomizations for production readiness
author: the seaworthy maintainers
branding:
  icon: anchor
  color: blue

inputs:
  paths:
    description: Files and directories to check, separated by spaces or lines. Quotes and `*` are not expanded.
    default: .
  args:
    description: More arguments for `seaworthy check`, such as `--select security --show info`, separated by spaces or lines.
    default: ""
  config:
    description: A central configuration. The repository's `seaworthy.yaml` extends it.
    default: ""
  fail-on:
    description: The lowest severity that fails the job (`error`, `warning`, `info` or `never`). The default is that of `seaworthy check`.
    default: ""
  annotations:
    description: Whether to annotate the changed lines of a pull request.
    default: "true"
  advanced-security:
    description: Whether to send the findings to code scanning. The job needs the permission `security-events` set to `write`.
    default: "false"
  category:
    description: The category of the findings in code scanning. Give each run of a workflow its own.
    default: seaworthy
  version:
    description: The release to run, such as `1.2.3`. The default is the version of this action.
    default: ""
  checksum:
    description: The expected SHA-256 of the release archive. The default is the published checksum.
    default: ""
  releases:
    description: The URL of a mirror of the releases. The default is this action's repository.
    default: ""

outputs:
  findings:
    description: The number of findings.
    value: ${{ steps.run.outputs.findings }}
  exit-code:
    description: The exit code of `seaworthy check`, 0 or 1.
    value: ${{ steps.run.outputs.exit-code }}
  sarif-file:
    description: The path of the findings in SARIF.
    value: ${{ steps.run.outputs.sarif-file }}
  json-file:
    description: The path of the findings in JSON, one per line.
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
      run: '"$GITHUB_ACTION_PATH/packaging/action/install.sh"'
      env:
        SEAWORTHY_VERSION: ${{ inputs.version }}
        SEAWORTHY_CHECKSUM: ${{ inputs.checksum }}
        SEAWORTHY_RELEASES: ${{ inputs.releases }}
    - name: Lint
      id: run
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action/run.sh"'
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
    # Last, so that the findings are shown before the job fails.
    - name: Fail on findings
      if: ${{ steps.run.outputs.exit-code != '0' }}
      shell: bash
      run: exit 1
