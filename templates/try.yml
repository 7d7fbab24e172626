# A GitLab CI/CD component that runs refloat try. See docs/start/try.md.
spec:
  inputs:
    job:
      description: Name of the job
      default: refloat
    stage:
      default: test
    image:
      description: Image with a shell, git, and either Refloat or Go
      default: golang:1.27
    version:
      description: Version of Refloat to build if the image does not have it
      default: latest
    directory:
      description: Directory in the repository
      default: .
    args:
      description: More flags of refloat try, separated by spaces, such as --lint-only or --path clusters/dev
      default: ""
    base:
      description: Commit or branch whose findings are not reported. Set "" to report all findings
      default: $CI_MERGE_REQUEST_DIFF_BASE_SHA
---
"$[[ inputs.job ]]":
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    REFLOAT_VERSION: $[[ inputs.version ]]
    REFLOAT_DIRECTORY: $[[ inputs.directory ]]
    REFLOAT_ARGS: $[[ inputs.args ]]
    REFLOAT_BASE: $[[ inputs.base ]]
  # Only paths in the project can be cached. The .gitignore keeps them out of the check.
  cache:
    key: refloat-$[[ inputs.version ]]
    paths: [.refloat/bin, .refloat/cache/refloat]
    when: always
  script:
    - |
      mkdir -p .refloat && echo '*' >.refloat/.gitignore
      export XDG_CACHE_HOME="$PWD/.refloat/cache"
      if ! command -v refloat >/dev/null; then
        # latest and branches move, so compare the version that they mean now with the cached one.
        version=$(go -C / list -m -f '{{.Version}}' "github.com/refloat-dev/refloat@$REFLOAT_VERSION")
        if [ "$version" != "$(cat .refloat/bin/version 2>/dev/null)" ]; then
          CGO_ENABLED=0 GOBIN="$PWD/.refloat/bin" go install -trimpath -ldflags "-s -w" "github.com/refloat-dev/refloat/cmd/...@$version"
          echo "$version" >.refloat/bin/version
        fi
        export PATH="$PATH:$PWD/.refloat/bin"
      fi
      set -f
      set -- $REFLOAT_ARGS
      if [ -n "$REFLOAT_BASE" ]; then
        if ! commit=$(git rev-parse --quiet --verify --end-of-options "$REFLOAT_BASE^{commit}"); then
          git fetch --quiet --no-tags --depth=1 --end-of-options origin "$REFLOAT_BASE"
          commit=$(git rev-parse "FETCH_HEAD^{commit}")
        fi
        set -- "$@" --base "$commit"
      fi
      refloat try "$REFLOAT_DIRECTORY" --report-dir .refloat/reports "$@"
  allow_failure:
    exit_codes: 3 # not everything could be checked: GitLab shows a warning
  artifacts:
    when: always
    paths: [.refloat/reports]
    reports:
      junit: .refloat/reports/junit.xml
      codequality: .refloat/reports/code-quality.json
