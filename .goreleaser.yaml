# The files of a release. Run make release, which sets the variables and writes out/generated first.
version: 2
project_name: refloat
dist: out/release

snapshot:
  version_template: '{{ trimprefix .Env.VERSION "v" }}'

builds:
  - &program
    id: refloat
    binary: refloat
    main: ./cmd/refloat
    targets: [linux_amd64, linux_arm64, darwin_amd64, darwin_arm64]
    ldflags: ["{{ .Env.RELEASE_LDFLAGS }}"]
    mod_timestamp: "{{ .Env.SOURCE_DATE_EPOCH }}"
  - {<<: *program, id: refloat-helper, binary: refloat-helper, main: ./cmd/refloat-helper}
  - {<<: *program, id: refloat-sandbox, binary: refloat-sandbox, main: ./cmd/refloat-sandbox}

archives:
  - name_template: "refloat_v{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    # GoReleaser writes a krew manifest only for an archive of one build, so the other two programs
    # are added as files.
    ids: [refloat]
    builds_info: &info {owner: root, group: root, mtime: "{{ .Env.COMMIT_DATE }}"}
    files:
      - {src: "out/release/refloat-*_{{ .Os }}_{{ .Arch }}_*/refloat-*", strip_parent: true, info: *info}
      - {src: out/generated/completions/*, dst: completions, info: *info}
      - {src: LICENSE, info: *info}

sboms:
  - documents: ["refloat_v{{ .Version }}_{{ .Os }}_{{ .Arch }}.spdx.json"]
    args: [$artifact, --output, spdx-json=$document]
    env: [SYFT_CHECK_FOR_APP_UPDATE=false]

checksum:
  name_template: checksums.txt
  extra_files:
    - glob: out/generated/*.tgz
    - glob: out/generated/install.yaml

release:
  github: {owner: refloat-dev, name: refloat}

krews:
  - homepage: https://github.com/refloat-dev/refloat
    url_template: "https://github.com/refloat-dev/refloat/releases/download/v{{ .Version }}/{{ .ArtifactName }}"
    short_description: Rebuild clusters from Git with Cluster API
    description: |
      Refloat deletes and rebuilds Cluster API clusters from Git, on a schedule or
      after a failure, and verifies that they match the repository.
    skip_upload: true
