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
  base:
    description: The branch or commit to compare with. Only new findings are then reported, and the summary has the diff. Set it to `""` to report all findings.
    default: ${{ github.base_ref || github.event.merge_group.base_sha }}
  download:
    description: Whether to download the remote charts and bases that the check needs.
    default: "true"
  cache:
    description: Whether to keep the downloads in the cache of GitHub Actions. Pull requests from forks can read that cache.
    default: "true"
  comment:
    description: Whether to keep one comment with the summary on the pull request. The job needs the permission `pull-requests` set to `write`.
    default: "false"
  token:
    description: The token for fetching the base and for the comment. seaworthy itself never gets it.
    default: ${{ github.token }}
  annotations:
    description: Whether to annotate the changed lines of a pull request.
    default: "true"
  advanced-security:
    description: Whether to send the findings to code scanning. The job needs the permission `security-events` set to `write`.
    default: "false"
  category:
    description: The category of the findings in code scanning, and the key of the comment. Give each run of a workflow its own.
    default: seaworthy
  version:
    description: The release to run, such as `1.2.3`. The default is the version of this action, which is built from source unless it is a release.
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
  markdown-file:
    description: The path of the summary in Markdown.
    value: ${{ steps.run.outputs.markdown-file }}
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
    # `actions/cache` itself saves nothing if the job fails, and findings fail it.
    - name: Restore the build
      id: built
      if: ${{ steps.install.outputs.build-key != '' }}
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.install.outputs.folder }}
        key: ${{ steps.install.outputs.build-key }}
    - name: Build seaworthy
      if: ${{ steps.install.outputs.build-key != '' && steps.built.outputs.cache-hit != 'true' }}
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action/build.sh"'
      env:
        SEAWORTHY_FOLDER: ${{ steps.install.outputs.folder }}
    - name: Save the build
      if: ${{ steps.install.outputs.build-key != '' && steps.built.outputs.cache-hit != 'true' }}
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.install.outputs.folder }}
        key: ${{ steps.install.outputs.build-key }}
    - name: Fetch the base
      id: base
      if: ${{ inputs.base != '' }}
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action/base.sh"'
      env:
        SEAWORTHY_BASE: ${{ inputs.base }}
        SEAWORTHY_TOKEN: ${{ inputs.token }}
    - name: Restore the downloads
      id: downloads
      if: ${{ inputs.download == 'true' && inputs.cache == 'true' }}
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.install.outputs.downloads }}
        key: ${{ steps.install.outputs.downloads-key }}
        restore-keys: ${{ steps.install.outputs.downloads-key }}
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
        SEAWORTHY_BASE: ${{ steps.base.outputs.commit }}
        SEAWORTHY_DOWNLOAD: ${{ inputs.download }}
        SEAWORTHY_CACHE_DIR: ${{ steps.install.outputs.downloads }}
        SEAWORTHY_CACHE_KEY: ${{ steps.install.outputs.downloads-key }}
    - name: Save the downloads
      if: ${{ inputs.cache == 'true' && steps.run.outputs.downloads-key != '' && steps.run.outputs.downloads-key != steps.downloads.outputs.cache-matched-key }}
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.install.outputs.downloads }}
        key: ${{ steps.run.outputs.downloads-key }}
    - name: Comment on the pull request
      if: ${{ inputs.comment == 'true' && github.event.pull_request.number != '' }}
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action/comment.sh"'
      env:
        SEAWORTHY_SUMMARY: ${{ steps.run.outputs.markdown-file }}
        SEAWORTHY_FINDINGS: ${{ steps.run.outputs.findings }}
        SEAWORTHY_NUMBER: ${{ github.event.pull_request.number }}
        SEAWORTHY_CATEGORY: ${{ inputs.category }}
        SEAWORTHY_TOKEN: ${{ inputs.token }}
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
