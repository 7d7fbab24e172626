version: "2"

run:
  timeout: 30m
  build-tags: [cases, e2e, real]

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
    - lll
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
    # Each directory lists the packages of Refloat that it may import:
    #   cmd -> {try, fleet, notifications} -> recovery -> {manifests, providers/capi, schedules} -> api
    depguard:
      rules:
        new-directories:
          files: ["$all", "!${base-path}/{api,cmd,deploy,e2e,fleet,hack,internal,manifests,notifications,providers,recovery,schedules,try}/**", "!$test"]
          list-mode: lax
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: give the new directory a rule in .golangci.yml
        try:
          files: ["${base-path}/try/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/examples
            - github.com/refloat-dev/refloat/providers/local
            - github.com/refloat-dev/refloat/recovery
            - github.com/refloat-dev/refloat/try
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: try is above runs, and beside fleet
        fleet:
          files: ["${base-path}/fleet/**", "!${base-path}/fleet/backup/drill/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/deploy$
            - github.com/refloat-dev/refloat/fleet
            - github.com/refloat-dev/refloat/recovery
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: fleet is above runs, and works with any infrastructure provider
        fleet-backup-drill:
          files: ["${base-path}/fleet/backup/drill/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/fleet/backup
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/providers/local
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: fleet is above runs, and works with any infrastructure provider
        notifications:
          files: ["${base-path}/notifications/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/notifications
            - github.com/refloat-dev/refloat/recovery
            - github.com/refloat-dev/refloat/schedules
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: notifications only read what runs and schedules record
        recovery:
          files: ["${base-path}/recovery/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: recovery has only what the controller needs for a run
        recovery-decide:
          files: ["${base-path}/recovery/decide/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery$
            - github.com/refloat-dev/refloat/recovery/teardown/drain
            - github.com/refloat-dev/refloat/recovery/failover
            - github.com/refloat-dev/refloat/recovery/consent$
            - github.com/refloat-dev/refloat/recovery/hub
            - github.com/refloat-dev/refloat/recovery/queue
            - github.com/refloat-dev/refloat/recovery/drill$
            - github.com/refloat-dev/refloat/recovery/rebuild$
            - github.com/refloat-dev/refloat/recovery/teardown$
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: a decision is pure
        recovery-failover:
          files: ["${base-path}/recovery/failover/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery$
            - github.com/refloat-dev/refloat/recovery/teardown/drain
            - github.com/refloat-dev/refloat/recovery/consent$
            - github.com/refloat-dev/refloat/recovery/hook
            - github.com/refloat-dev/refloat/recovery/hub
            - github.com/refloat-dev/refloat/recovery/drill$
            - github.com/refloat-dev/refloat/recovery/rebuild$
            - github.com/refloat-dev/refloat/recovery/teardown$
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: failover knows only the other phases, consent, hubs and hooks
        recovery-phases:
          files: ["${base-path}/recovery/{drill,rebuild,teardown}/*.go", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery$
            - github.com/refloat-dev/refloat/recovery/teardown/drain
            - github.com/refloat-dev/refloat/recovery/consent$
            - github.com/refloat-dev/refloat/recovery/hub
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: the decisions of phases know only consent and hubs
        recovery-consent:
          files: ["${base-path}/recovery/consent/*.go", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery$
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: consent knows only what a run is
        recovery-run:
          files: ["${base-path}/recovery/*.go", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
            - github.com/refloat-dev/refloat/providers/capi
            - github.com/refloat-dev/refloat/schedules
            - github.com/refloat-dev/refloat/recovery/states
            - github.com/refloat-dev/refloat/recovery/teardown/drain
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: what a run is does not depend on how it is decided
        manifests:
          files: ["${base-path}/manifests/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api/keys
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: manifests knows neither plans nor clusters of Cluster API
            - pkg: sigs.k8s.io/cluster-api
              desc: manifests does not know Cluster API
        manifests-without-lint:
          files: ["${base-path}/manifests/**", "!${base-path}/manifests/check/lint/**", "!$test"]
          deny:
            - pkg: github.com/refloat-dev/refloat/manifests/check/lint
              desc: lint reads the results of the other packages
        manifests-source:
          files: ["${base-path}/manifests/source/**", "!$test"]
          deny:
            - pkg: github.com/refloat-dev/refloat/manifests/render
              desc: &flow imports follow the flow from source to render, gitops, order, apply and verify
        manifests-before-gitops:
          files: ["${base-path}/manifests/{source,render}/**", "!$test"]
          deny:
            - {pkg: github.com/refloat-dev/refloat/manifests/gitops, desc: *flow}
        manifests-before-order:
          files: ["${base-path}/manifests/{source,render,gitops}/**", "!$test"]
          deny:
            - {pkg: github.com/refloat-dev/refloat/manifests/order, desc: *flow}
        manifests-before-apply:
          files: ["${base-path}/manifests/{source,render,gitops,order}/**", "!$test"]
          deny:
            - {pkg: github.com/refloat-dev/refloat/manifests/apply, desc: *flow}
            - {pkg: github.com/refloat-dev/refloat/manifests/verify, desc: *flow}
        manifests-index:
          files: ["${base-path}/manifests/index/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests$
            - github.com/refloat-dev/refloat/manifests/kinds
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: order, lint and drill ask the index
        manifests-kinds:
          files: ["${base-path}/manifests/kinds/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/manifests$
            - github.com/refloat-dev/refloat/manifests/kinds
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: the other packages of manifests ask kinds
        providers-capi:
          files: ["${base-path}/providers/capi/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/providers/capi
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: it knows neither Git nor runs
            - pkg: github.com/go-git/go-git
              desc: providers do not know Git
        providers-capi-pure:
          files: ["${base-path}/providers/capi/{template,proof}/**", "!$test"]
          deny:
            - pkg: sigs.k8s.io/controller-runtime
              desc: it decides on objects that the caller has read
            - pkg: k8s.io/client-go
              desc: it decides on objects that the caller has read
        providers-local:
          files: ["${base-path}/providers/local/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api/keys
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/providers/local
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: the sandbox is a provider like any other
            - pkg: github.com/go-git/go-git
              desc: providers do not know Git
        schedules:
          files: ["${base-path}/schedules/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
            - github.com/refloat-dev/refloat/schedules
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: schedules know neither clusters nor Git
            - pkg: sigs.k8s.io/cluster-api
              desc: schedules do not know Cluster API
            - pkg: github.com/go-git/go-git
              desc: schedules do not know Git
        deploy:
          files: ["${base-path}/deploy/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/deploy
            - github.com/refloat-dev/refloat/internal
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: deploy only installs the API and the controller
        api:
          files: ["${base-path}/api/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/api
            - github.com/refloat-dev/refloat/internal
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: everything else imports the API
        api-keys:
          files: ["${base-path}/api/keys/**", "!$test"]
          allow:
            - $gostd
        internal:
          files: ["${base-path}/internal/**", "!$test"]
          list-mode: lax
          allow:
            - github.com/refloat-dev/refloat/internal
          deny:
            - pkg: github.com/refloat-dev/refloat
              desc: everything else imports internal
        libraries:
          list-mode: lax
          deny:
            - pkg: github.com/google/go-containerregistry/pkg/v1/remote
              desc: oras is the client for registries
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
      lines: 120
      statements: -1
      ignore-comments: true
    gocyclo:
      min-complexity: 35
    lll:
      line-length: 140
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
      # A row of a table, or of a manifest in a test, reads best in one line.
      - path: _test\.go
        linters: [funlen, gocyclo, errcheck, lll, unparam, noctx]
      # The keys that users have for SOPS, for backups and for the store are X25519 keys.
      - text: 'SA1019: filippo.io/age\.\w+ is deprecated: .*X25519'
        linters: [staticcheck]
      # A marker cannot be broken.
      - source: ^\s*// \+kubebuilder
        linters: [lll]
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
