name: ackward
description: Lint Apache Kafka client configuration against a named kafka-clients release
branding:
  icon: check-circle
  color: gray-dark

inputs:
  paths:
    description: Files, directories or glob patterns to check, separated by spaces or line breaks
    default: .
  working-directory:
    description: The directory to check in, such as the path of the checkout; paths and sarif-file are relative to it
    default: .
  client:
    description: The kafka-clients release; by default it comes from ackward.toml or the build files
    default: ''
  diff-base:
    description: Report only findings that are new or worse since this revision; auto takes it from the event; needs fetch-depth 0
    default: ''
  fail-on:
    description: The lowest severity that fails the step (error, warning, info, never); by default from ackward.toml
    default: ''
  render:
    description: Check what Helm charts and Kustomize overlays render (true, false); needs helm or kustomize on PATH
    default: 'false'
  sarif-file:
    description: Also write SARIF to this file, for github/codeql-action/upload-sarif; with diff-base, it has the old findings too
    default: ''
  args:
    description: Additional arguments, separated by spaces or line breaks
    default: ''

runs:
  using: composite
  steps:
    - name: Identify the source
      id: source
      shell: bash
      working-directory: ${{ github.action_path }}
      env:
        ACKWARD_REPOSITORY: ${{ github.action_repository }}
        ACKWARD_REF: ${{ github.action_ref }}
      run: |
        # Commits after a release keep its version, so only the tag's own commit may use the release's binary.
        tag=v$(sed -n 's/^version = "\(.*\)".*/\1/p' Cargo.toml | head -n 1)
        url='' revision=''
        # Inside another composite action, the context can describe that action. The path always describes this one.
        if [[ $PWD == */"$ACKWARD_REPOSITORY/$ACKWARD_REF" ]]; then
          url=$GITHUB_SERVER_URL/$ACKWARD_REPOSITORY revision=$ACKWARD_REF
        elif [ -e .git ] && changes=$(git status --porcelain) && [ -z "$changes" ]; then
          url=$(git config remote.origin.url | sed 's|://[^/]*@|://|; s|/$||; s|\.git$||') || true
          revision=$(git rev-parse HEAD)
        fi
        if [[ $url == http*://* && $revision =~ ^[0-9a-f]{40}$ ]]; then
          # An annotated tag has a second line, with its commit.
          tagged=$(GIT_TERMINAL_PROMPT=0 git ls-remote "$url" "refs/tags/$tag" "refs/tags/$tag^{}" | tail -n 1 | cut -f 1) || true
          [ "$tagged" != "$revision" ] || revision=$tag
        fi
        [ "$revision" != "$tag" ] || echo "base-url=$url/releases/download" >> "$GITHUB_OUTPUT"

        # A binary is reused for the same source files, platform and C library.
        sources() { find Cargo.toml Cargo.lock build.rs build rules src -type f -print0 | LC_ALL=C sort -z; }
        digest=$({
          sources
          sources | xargs -0 git hash-object --no-filters --
          getconf GNU_LIBC_VERSION 2> /dev/null || true
        } | git hash-object --stdin)
        key=ackward-$RUNNER_OS-$RUNNER_ARCH-$digest
        printf 'key=%s\ndir=%s\n' "$key" "$RUNNER_TEMP/$key" >> "$GITHUB_OUTPUT"

    - name: Download the release
      id: download
      if: steps.source.outputs.base-url != ''
      shell: bash
      working-directory: ${{ github.action_path }}
      env:
        ACKWARD_BASE_URL: ${{ steps.source.outputs.base-url }}
        ACKWARD_DIR: ${{ steps.source.outputs.dir }}
      run: |
        status=0
        sh install.sh --no-build --base-url "$ACKWARD_BASE_URL" --dir "$ACKWARD_DIR" || status=$?
        case $status in
          0) echo installed=true >> "$GITHUB_OUTPUT" ;;
          3) echo 'The archive is unavailable; using a build from source.' ;;
          *) exit "$status" ;;
        esac

    - name: Restore an earlier build
      id: cache
      if: steps.download.outputs.installed != 'true'
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: ${{ steps.source.outputs.key }}
        path: ${{ steps.source.outputs.dir }}

    - name: Build ackward
      if: steps.download.outputs.installed != 'true' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      working-directory: ${{ github.action_path }}
      env:
        ACKWARD_DIR: ${{ steps.source.outputs.dir }}
      run: sh install.sh --dir "$ACKWARD_DIR"

    # Saved before the check: actions/cache itself saves nothing in a job that findings have failed.
    - name: Save the build
      if: steps.download.outputs.installed != 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: ${{ steps.source.outputs.key }}
        path: ${{ steps.source.outputs.dir }}

    # Later steps of the job can run ackward too. The directory's name contains no input.
    - name: Add ackward to the path
      shell: bash
      env:
        ACKWARD_DIR: ${{ steps.source.outputs.dir }}
      run: echo "$ACKWARD_DIR" >> "$GITHUB_PATH" # zizmor: ignore[github-env]

    - name: Check
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        ACKWARD_PATHS: ${{ inputs.paths }}
        ACKWARD_CLIENT: ${{ inputs.client }}
        ACKWARD_DIFF_BASE: ${{ inputs.diff-base }}
        ACKWARD_FAIL_ON: ${{ inputs.fail-on }}
        ACKWARD_RENDER: ${{ inputs.render }}
        ACKWARD_SARIF: ${{ inputs.sarif-file }}
        ACKWARD_ARGS: ${{ inputs.args }}
      run: |
        # GitHub shows only ten annotations of each severity, so the step summary lists the findings too.
        arguments=(check --format github --format "markdown=$GITHUB_STEP_SUMMARY")
        [ -z "$ACKWARD_DIFF_BASE" ] || arguments+=(--diff-base "$ACKWARD_DIFF_BASE")
        [ -z "$ACKWARD_CLIENT" ] || arguments+=(--client "$ACKWARD_CLIENT")
        [ -z "$ACKWARD_FAIL_ON" ] || arguments+=(--fail-on "$ACKWARD_FAIL_ON")
        case $ACKWARD_RENDER in
          true) arguments+=(--render) ;;
          false | '') ;;
          *) echo '::error::The render input must be true or false.' && exit 2 ;;
        esac
        [ -z "$ACKWARD_SARIF" ] || arguments+=(--code-scanning --format "sarif=$ACKWARD_SARIF")
        # read returns 1 at the end of its input.
        read -r -d '' -a further <<< "$ACKWARD_ARGS" || true
        # The paths are unquoted to expand patterns. The bash of macOS has no globstar.
        shopt -s globstar 2> /dev/null || true
        ackward "${arguments[@]}" "${further[@]}" -- $ACKWARD_PATHS
