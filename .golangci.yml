version: "2"

run:
  timeout: 15m
  build-tags: [cases]

linters:
  default: none
  enable:
    - bidichk
    - bodyclose
    - copyloopvar
    - depguard
    - durationcheck
    - errcheck
    - errorlint
    - forbidigo
    - funlen
    - gocheckcompilerdirectives
    - gocyclo
    - govet
    - ineffassign
    - misspell
    - noctx
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usestdlibvars
  settings:
    # The one-way dependencies of the architecture:
    #   cmd -> recovery -> {manifests, providers, schedules} -> api
    # and none of the three knows another.
    depguard:
      rules:
        api:
          files: ["**/api/**"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: the API imports nothing of ours
            - pkg: github.com/refloat-dev/refloat/recovery
              desc: the API imports nothing of ours
            - pkg: github.com/refloat-dev/refloat/manifests
              desc: the API imports nothing of ours
            - pkg: github.com/refloat-dev/refloat/providers/capi
              desc: the API imports nothing of ours
            - pkg: github.com/refloat-dev/refloat/schedules
              desc: the API imports nothing of ours
        manifests:
          files: ["**/manifests/**", "!$test"]
          deny:
            - pkg: github.com/refloat-dev/refloat/schedules
              desc: manifests knows no schedules
            - pkg: github.com/refloat-dev/refloat/providers
              desc: manifests knows no Cluster API
            - pkg: github.com/refloat-dev/refloat/recovery
              desc: dependencies point from recovery to manifests
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: only cmd imports cmd
            - pkg: sigs.k8s.io/cluster-api
              desc: manifests knows no Cluster API
        providers:
          files: ["**/providers/**"]
          deny:
            - pkg: github.com/refloat-dev/refloat/schedules
              desc: providers knows no schedules
            - pkg: github.com/refloat-dev/refloat/manifests
              desc: providers knows no Git and no manifests
            - pkg: github.com/refloat-dev/refloat/recovery
              desc: dependencies point from recovery to providers
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: only cmd imports cmd
            - pkg: github.com/go-git/go-git
              desc: providers knows no Git
        schedules:
          files: ["**/schedules/**"]
          deny:
            - pkg: github.com/refloat-dev/refloat/manifests
              desc: schedules knows neither clusters nor Git
            - pkg: github.com/refloat-dev/refloat/providers
              desc: schedules knows neither clusters nor Git
            - pkg: github.com/refloat-dev/refloat/recovery
              desc: dependencies point from recovery to schedules
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: only cmd imports cmd
            - pkg: sigs.k8s.io/cluster-api
              desc: schedules knows no Cluster API
            - pkg: github.com/go-git/go-git
              desc: schedules knows no Git
        notifications:
          files: ["**/recovery/**", "**/schedules/**", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/notifications
              desc: runs and schedules never wait for a notification
        httpclient:
          files: ["**/internal/httpclient/**"]
          deny:
            - pkg: github.com/refloat-dev/refloat/api
              desc: httpclient knows no plans
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: only cmd imports cmd
            - pkg: github.com/refloat-dev/refloat/manifests
              desc: httpclient knows no manifests
            - pkg: github.com/refloat-dev/refloat/providers
              desc: httpclient knows no clusters
            - pkg: github.com/refloat-dev/refloat/recovery
              desc: dependencies point from recovery to httpclient
            - pkg: github.com/refloat-dev/refloat/schedules
              desc: dependencies point from schedules to httpclient
        recovery:
          files: ["**/recovery/**"]
          deny:
            - pkg: github.com/refloat-dev/refloat/cmd
              desc: only cmd imports cmd
            - pkg: github.com/refloat-dev/refloat/providers/local
              desc: a run works with any infrastructure provider
        recovery-run:
          files: ["**/recovery/*.go", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/recovery/controller
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/decide
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/failover
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/steps
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/gates
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/queue
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/engine
              desc: what a run is knows nothing of how it is decided
            - pkg: github.com/refloat-dev/refloat/recovery/report
              desc: what a run is knows nothing of how it is decided
        recovery-gates:
          files: ["**/recovery/gates/*.go", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/recovery/controller
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/decide
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/failover
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/steps
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/queue
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/engine
              desc: gates know only what a run is
            - pkg: github.com/refloat-dev/refloat/recovery/report
              desc: gates know only what a run is
        recovery-steps:
          files: ["**/recovery/steps/*.go", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/recovery/controller
              desc: steps know only gates
            - pkg: github.com/refloat-dev/refloat/recovery/decide
              desc: steps know only gates
            - pkg: github.com/refloat-dev/refloat/recovery/failover
              desc: steps know only gates
            - pkg: github.com/refloat-dev/refloat/recovery/queue
              desc: steps know only gates
            - pkg: github.com/refloat-dev/refloat/recovery/engine
              desc: steps know only gates
            - pkg: github.com/refloat-dev/refloat/recovery/report
              desc: steps know only gates
        recovery-failover:
          files: ["**/recovery/failover/*.go", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/recovery/controller
              desc: failover knows only steps and gates
            - pkg: github.com/refloat-dev/refloat/recovery/decide
              desc: failover knows only steps and gates
            - pkg: github.com/refloat-dev/refloat/recovery/queue
              desc: failover knows only steps and gates
            - pkg: github.com/refloat-dev/refloat/recovery/engine
              desc: failover knows only steps and gates
            - pkg: github.com/refloat-dev/refloat/recovery/report
              desc: failover knows only steps and gates
        recovery-decide:
          files: ["**/recovery/decide/*.go", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat/recovery/controller
              desc: a decision is pure
            - pkg: github.com/refloat-dev/refloat/recovery/engine
              desc: a decision is pure
            - pkg: github.com/refloat-dev/refloat/recovery/report
              desc: a decision is pure
    forbidigo:
      forbid:
        - pattern: ^time\.Sleep$
          msg: wait for the event instead
        - pattern: ^os\.Exit$
          msg: only main exits
        - pattern: ^panic$
          msg: return an error
        - pattern: ^fmt\.Print(f|ln)?$
          msg: write to the stream that was passed in
        - pattern: ^(http\.(Get|Head|Post|PostForm|DefaultClient|DefaultTransport|Transport)|net\.(Dial|DialTimeout|Dialer)|retryablehttp\.NewClient)$
          msg: connect through httpclient, which refuses addresses of this machine and its cloud
    funlen:
      lines: 60
      statements: -1
      ignore-comments: true
    gocyclo:
      min-complexity: 16
    errcheck:
      # What is written to a closed terminal is lost on purpose; a read-only file that
      # does not close changes nothing.
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        - (io.Closer).Close
        - (*os.File).Close
        - os.Remove
        - os.RemoveAll
        - (*github.com/refloat-dev/refloat/providers/local/filelock.Lock).Release
    staticcheck:
      checks: ["all", "-QF*", "-ST1000", "-ST1005"]
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: package-comments
        - name: exported
          arguments: [disableStutteringCheck]
        - name: var-naming
        - name: unused-parameter
        - name: context-as-argument
        - name: error-strings
        - name: early-return
  exclusions:
    generated: lax
    rules:
      - path: cmd/refloat/main\.go
        linters: [forbidigo]
      - path: (main|_test)\.go
        text: os\.Exit
        linters: [forbidigo]
      # These connect to API servers by a kubeconfig, to what they started, or are tests.
      - path: ^(providers/local|manifests/cluster|internal|e2e|cmd)/|_test\.go$
        text: connect through httpclient
        linters: [forbidigo]
      - path: _test\.go
        linters: [funlen, gocyclo, errcheck, unparam, noctx]
      # Helper processes of tests talk through their standard output.
      - path: process_linux_test\.go
        linters: [forbidigo]
      - path: hack/|bench/
        text: fmt\.Print
        linters: [forbidigo]

formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [github.com/refloat-dev/refloat]
