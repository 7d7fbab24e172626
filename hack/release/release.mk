# The targets for images and releases. See docs/start/installing.md.

IMAGE     ?= ghcr.io/refloat-dev/refloat
PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64
PROGRAMS  := out/programs
# The version before: the last tag, or the last commit without refloat install.
FROM      ?= $(shell git describe --tags --abbrev=0 HEAD^ 2>/dev/null || echo 13a308cc)

PACKAGE = $(GO) run ./hack/release -version "$(VERSION)" -repository "$(IMAGE)" -programs $(PROGRAMS) \
	-commit "$$(git describe --always --abbrev=40 --exclude '*' --dirty)" -time "$$(git log -1 --format=%ct)"

# Builds the programs for the platforms in $(1). The programs of the image and of the archives are the same.
define build-programs
	@rm -rf $(PROGRAMS)
	@for platform in $(1); do \
		echo "Building for $$platform; a new platform takes about ten minutes on two cores"; \
		GOOS=$${platform%/*} GOARCH=$${platform#*/} $(GO) build -o $(PROGRAMS)/$${platform%/*}_$${platform#*/}/ -ldflags "-s -w \
			-X github.com/refloat-dev/refloat/internal/release.version=$(VERSION) \
			-X github.com/refloat-dev/refloat/deploy/install.repository=$(IMAGE)" ./cmd/... || exit; \
	done
endef

.PHONY: image chart release test-upgrade

image: ## Build the image IMAGE:VERSION into out/image, without Docker; PUSH=1 pushes it
	$(call build-programs,$(filter linux/%,$(PLATFORMS)))
	@$(PACKAGE) image
	@$(if $(PUSH),$(PACKAGE) push)

chart: ## Package the Helm chart into out/; needs a VERSION like v1.2.3
	@$(PACKAGE) chart

release: ## Build the image, and the archives, checksums, chart and manifests in out/release, for PLATFORMS
	@$(PACKAGE) check
	$(call build-programs,$(PLATFORMS))
	@mkdir $(PROGRAMS)/completions
	@for shell in bash fish zsh; do $(GO) run ./cmd/refloat completion $$shell >$(PROGRAMS)/completions/refloat.$$shell || exit; done
	@$(PACKAGE) files
	@$(PACKAGE) image
	@$(if $(PUSH),$(PACKAGE) push)

test-upgrade: ## Upgrade from the commit FROM while a run is under way, then uninstall
	@before=$$(mktemp -d) && trap 'rm -rf "$$before"' EXIT && git archive $(FROM) | tar -x -C "$$before" && \
		$(TEST) -timeout 45m -count=1 -v -run '^TestExtendedUpgrade$$' ./e2e -upgrade-from "$$before"
