name: Refloat
description: Check whether a repository would come up on a new Kubernetes cluster
branding: {icon: anchor, color: blue}

inputs:
  directory:
    description: Directory in the repository
    default: .
  args:
    description: More flags of refloat try, separated by spaces, such as --lint-only or --path clusters/dev
    default: ""
  base:
    description: Commit or branch whose findings are not reported. Set "" to report all findings
    default: ${{ github.event.pull_request.base.sha }}
  allow-incomplete:
    description: Succeed with a warning if parts could not be checked, or if Flux or Argo CD alone would be stuck
    default: "false"

outputs:
  reports:
    description: Directory with findings.sarif, junit.xml, result.json and the reports of the drills
    value: ${{ steps.try.outputs.reports }}

runs:
  using: composite
  steps:
    - id: source
      name: Identify the version
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        echo "digest=$(find . -name .git -prune -o -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum | cut -c1-32)" >>"$GITHUB_OUTPUT"

    # Unlike actions/cache, these two steps also keep the programs if the verdict is "no".
    - id: cache
      uses: actions/cache/restore@v4
      with:
        path: ~/.cache/refloat/bin
        key: refloat-${{ runner.os }}-${{ runner.arch }}-${{ steps.source.outputs.digest }}

    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/setup-go@v6
      with: {go-version: "1.27", cache: false}

    - if: steps.cache.outputs.cache-hit != 'true'
      name: Build Refloat
      shell: bash
      run: CGO_ENABLED=0 go build -C "$GITHUB_ACTION_PATH" -trimpath -buildvcs=false -ldflags "-s -w" -o "$HOME/.cache/refloat/bin/" ./cmd/...

    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v4
      with:
        path: ~/.cache/refloat/bin
        key: ${{ steps.cache.outputs.cache-primary-key }}

    - id: try
      name: refloat try
      shell: bash
      env:
        DIRECTORY: ${{ inputs.directory }}
        ARGS: ${{ inputs.args }}
        BASE: ${{ inputs.base }}
        ALLOW_INCOMPLETE: ${{ inputs.allow-incomplete }}
      run: |
        PATH=$HOME/.cache/refloat/bin:$PATH
        reports=$(mktemp -d "$RUNNER_TEMP/refloat.XXXXXX")
        echo "reports=$reports" >>"$GITHUB_OUTPUT"
        read -r -d '' -a args <<<"$ARGS" || true
        if [ -n "$BASE" ]; then
          if ! commit=$(git -C "$DIRECTORY" rev-parse --quiet --verify --end-of-options "$BASE^{commit}"); then
            git -C "$DIRECTORY" fetch --quiet --no-tags --depth=1 --end-of-options origin "$BASE"
            commit=$(git -C "$DIRECTORY" rev-parse "FETCH_HEAD^{commit}")
          fi
          args+=(--base "$commit")
        fi
        status=0
        refloat try "$DIRECTORY" --output github --report-dir "$reports" "${args[@]}" || status=$?
        if [ -f "$reports/summary.md" ]; then
          cat "$reports/summary.md" >>"$GITHUB_STEP_SUMMARY"
        fi
        if [ "$status" = 3 ] && [ "$ALLOW_INCOMPLETE" = true ]; then
          status=0
        fi
        exit "$status"
