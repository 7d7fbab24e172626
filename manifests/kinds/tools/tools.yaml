# Tools that deploy or generate manifests from files of their own. The first entry that matches a file applies.
- name: Helmfile
  files: [helmfile*.y*ml, helmfile*.gotmpl, "*.helmfile.y*ml", "helmfile.d/*"]
  contains: '\bchart"?:|(?m)^(helmfiles|bases):\s+(-|\[\S)'
  namespace: '\bnamespace"?:\s*["'']?([a-z0-9-]+)'
  # The team's own charts often have objects in other namespaces than that of their release.
  elsewhere: '(?m)^[^#\n]*\b(helmfiles|bases|hooks)"?:|\bnamespace"?:\s*["'']?[a-z0-9-]*[{*&]|\bchart"?:\s*["'']?(\.|charts/)'
  chart: '\bchart"?:\s*["'']?([^\s"'',}]*)'
  command: helmfile template --include-crds
- name: Helmwave
  files: [helmwave.y*ml, helmwave.y*ml.tpl]
- name: Helmsman
  files: ["*.yaml", "*.yml", "*.toml"]
  word: helmRepos
  contains: '(?ms)^(helmRepos:|\[helmRepos\]).*^(apps:|\[apps[].])'
- name: Skaffold
  files: [skaffold.y*ml]
  contains: '(?m)^\s+releases:'
  command: skaffold render --digest-source none
- name: Rancher Fleet
  files: [fleet.yaml, fleet.yml]
  lacks: '(?m)^kind:'
  owns: .
  command: helm template --include-crds CHART --values FILE
- name: Kluctl
  files: [.kluctl.yaml, .kluctl.yml]
  owns: .
  command: kluctl render --target NAME --print-all
- name: Kluctl
  files: [deployment.yaml, deployment.yml]
  contains: '(?m)^deployments:'
  owns: .
  command: kluctl render --target NAME --print-all
- name: Kapitan
  files: [.kapitan]
  owns: .
  outputs: [compiled]
- name: ytt
  files: ["*.yaml", "*.yml"]
  word: '#@'
  contains: '(?m)(^|\s)#@( ?load\(|data/values|overlay/| data\.values| if | for | def )'
  owns: .
  command: ytt -f DIR
- name: Config Sync, in a hierarchical repository
  files: [system/*.y*ml]
  contains: '(?m)^kind: Repo\s'
  owns: ..
  command: nomos hydrate --flat --output /dev/stdout
- name: a validated pattern of Red Hat
  files: [values-*.yaml]
  contains: '(?m)^clusterGroup:'
  owns: .
- name: werf
  files: [werf.yaml]
  command: werf render
# A file whose only release is Argo CD or Flux installs what is outside Git by design.
- name: Terraform
  files: ["*.tf", "*.tofu"]
  contains: '(?ms)^\s*resource\s+"helm_release".*^\s*chart\s*=\s*"(argo-cd|flux2)"'
  lacks: '(?s)resource\s+"helm_release".*resource\s+"helm_release"|resource\s+"(kubectl_|kustomization_|kubernetes_[^n])|extraObjects'
  bootstraps: true
- name: Terraform
  files: ["*.tf", "*.tofu", "*.tf.json", "*.tofu.json"]
  contains: '(?m)(^\s*resource\s+|"resource"\s*:(?s:.*))"(helm_release|kubectl_manifest|kustomization_resource|kubernetes_(manifest|deployment|stateful_set|daemon_?set|cron_job))'
  # Any name counts, because it can be that of a kubernetes_namespace.
  namespace: '\bname(?:space)?\s*=\s*"([a-z0-9-]+)"'
  elsewhere: '"resource"|kubectl_manifest|kustomization_resource|kubernetes_manifest|\bnamespace\s*=\s*([^"\s]|"[^"]*\$)|\bchart\s*=\s*"(\.|\$\{path)'
- name: Ansible
  files: ["*.yaml", "*.yml"]
  word: '.helm:'
  contains: '(?m)^[ -]*(kubernetes\.core|community\.kubernetes)\.helm:'
- name: Pulumi
  files: ["*.ts", "*.js", "*.py", "*.go", "*.cs", Pulumi.yaml]
  contains: '@pulumi/kubernetes|pulumi_kubernetes|pulumi-kubernetes/|Pulumi\.Kubernetes|type: kubernetes:'
- name: Timoni
  files: ["*.cue"]
  contains: '(?ms)^bundle: \{.*\binstances:|^timoni: \{'
  language: CUE
  command: timoni bundle build --file FILE
- name: Tanka (Jsonnet)
  files: [spec.json, "*.jsonnet"]
  contains: 'tanka\.dev/'
  outputs: &outputs [compiled, dist, generated, manifests, output, rendered]
  language: Jsonnet
  command: tk show --dangerous-allow-redirect ENVIRONMENT
- name: Jsonnet
  files: ["*.jsonnet"]
  contains: &kubernetes '(?i)apiVersion|k8s|kube|\bk\.libsonnet'
  outputs: *outputs
  inArgoCD: true
  command: jsonnet --yaml-stream FILE
- name: cdk8s
  files: [cdk8s.yaml]
  outputs: *outputs
  command: cdk8s synth --stdout
- name: CUE
  files: ["*.cue"]
  contains: *kubernetes
  outputs: *outputs
  command: cue export --out yaml
- name: KCL
  files: ["*.k"]
  contains: *kubernetes
  outputs: *outputs
  command: kcl run
- name: Pkl
  files: ["*.pkl"]
  contains: *kubernetes
  outputs: *outputs
  command: pkl eval FILE
- name: Dhall
  files: ["*.dhall"]
  contains: *kubernetes
  outputs: *outputs
  command: dhall-to-yaml --documents --file FILE
- name: scripts that call Helm
  files: ["*.sh", Makefile, Tiltfile, justfile, Justfile, Taskfile.y*ml]
  contains: '(?m)^[^#\n]*\bhelm( (install|upgrade) |_remote\(|_resource\()'
  bootstraps: true
  command: helm template --include-crds RELEASE CHART
