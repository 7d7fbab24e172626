# The targets for images and releases. See docs/reference/installation.md.

IMAGE      ?= ghcr.io/refloat-dev/refloat
# It must have CA certificates and /tmp. Add a digest to get the same image again.
BASE_IMAGE ?= gcr.io/distroless/static-debian13:nonroot
PLATFORMS  ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64

# A tool that is not in PATH is compiled into bin/, which takes some minutes.
TOOL_goreleaser := github.com/goreleaser/goreleaser/v2@v2.11.2
TOOL_ko         := github.com/google/ko@v0.18.1
TOOL_syft       := github.com/anchore/syft/cmd/syft@v1.44.0
missing = $(foreach tool,$(1),$(if $(shell command -v $(tool)),,$(BIN)/$(tool)))

$(BIN)/goreleaser $(BIN)/ko $(BIN)/syft:
	GOBIN="$(abspath $(BIN))" $(GO) install $(TOOL_$(@F))

# What .goreleaser.yaml and .ko.yaml read.
RELEASE_ENV = PATH="$$PATH:$(abspath $(BIN))" VERSION="$(VERSION)" \
	COMMIT_DATE=$$(git log -1 --format=%cI) SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) RELEASE_LDFLAGS="-s -w \
	-X github.com/refloat-dev/refloat/internal/release.version=$(VERSION)"

KO_BUILD = $(RELEASE_ENV) KO_DOCKER_REPO="$(IMAGE)" \
	ko build --bare --image-user 65532:65532 $(addprefix --platform=,$(filter linux/%,$(PLATFORMS)))
LABEL = --image-label org.opencontainers.image

.PHONY: image release

# ko puts one program into an image, so the image of each program is the base of the next one.
image: $(call missing,ko) ## Build the image IMAGE:VERSION and push it, without Docker
	@base="$(BASE_IMAGE)"; for program in refloat-sandbox refloat-helper; do \
		base=$$(KO_DEFAULTBASEIMAGE=$$base $(KO_BUILD) --tags "$(VERSION)-$$program" ./cmd/$$program) || exit; \
	done; \
	KO_DEFAULTBASEIMAGE=$$base $(KO_BUILD) --tags "$(VERSION)" $(LABEL).version="$(VERSION)" $(LABEL).revision=$$(git rev-parse HEAD) \
		$(LABEL).source=https://github.com/refloat-dev/refloat $(LABEL).licenses=Apache-2.0 ./cmd/refloat

# A snapshot needs no tag and publishes nothing. GoReleaser cannot read its targets from a variable, so
# it gets a copy of its configuration.
release: ## Build the archives, SBOMs, checksums, chart and manifests in out/release, if all real suites have passed
	@$(GO) run ./hack/suites check
	@$(if $(call missing,goreleaser syft),$(MAKE) --no-print-directory $(call missing,goreleaser syft))
	@rm -rf out/generated && mkdir -p out/generated/completions
	@$(GO) run ./hack/chart "$(VERSION)" "$(IMAGE)" out/generated
	@$(GO) build -ldflags "-s -w" -o out/generated/refloat ./cmd/refloat
	@out/generated/refloat management manifests --image "$(IMAGE):$(VERSION)" >out/generated/install.yaml
	@for shell in bash fish zsh; do out/generated/refloat completion $$shell >out/generated/completions/refloat.$$shell || exit; done
	@sed "s/targets: .*/targets: [$$(echo $(PLATFORMS) | tr '/ ' '_,')]/" .goreleaser.yaml >out/generated/goreleaser.yaml
	@$(RELEASE_ENV) goreleaser release --config out/generated/goreleaser.yaml --snapshot --clean --timeout 2h
	@cp out/generated/*.tgz out/generated/install.yaml out/release
