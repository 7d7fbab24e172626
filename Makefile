# make help lists what there is. Everything it needs besides Go, git and make is installed or built on
# first use, and cached.

export GO      ?= go
export BIN     := bin
export VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)
REFLOAT        := $(BIN)/refloat

# The same compiler flags everywhere, so that building the programs of the sandbox, the
# product and its tests share one cache.
# The programs are linked without debug information, so the compiler need not write it.
export GOFLAGS += -trimpath -gcflags=all=-dwarf=false
# kustomize imports the standard library's plugin package, which with cgo makes every
# link slow and every program big, and could load code. Only the race detector needs C.
export CGO_ENABLED = 0
# With more memory, compilers and API servers need a sixth less processor time.
build demo generate lint check test test-e2e test-real test-cases: export GOGC = 400
# These use the pinned builds of Kubernetes and Cluster API.
test-e2e test-real test-cases chaos-bugs bench: export REFLOAT_OFFLINE = 1
# Like the demo, make test takes any release that it need not compile.
test: ASSETS = --kubernetes-version any

.DEFAULT_GOAL := help
.PHONY: help build demo test test-e2e test-real test-cases chaos-bugs bench lint check generate docs tzdata clean

help: ## List the targets
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-12s %s\n", $$1, $$2}'

build: ## Build refloat and its helper programs into bin/
	@exec sh hack/build.sh

demo: build ## See a night with a bad commit, an outage and a drill; DEMO=--web passes arguments, CASES=DIR takes DIR/kube-prometheus
	@$(REFLOAT) demo $(if $(CASES),"$(CASES)/kube-prometheus") --report-dir out $(DEMO)

# Builds the programs, and puts those of the sandbox into the user's cache.
PREPARE = sh hack/build.sh && $(REFLOAT) sandbox assets $(ASSETS) >/dev/null
# Go keeps the results of unchanged packages unless GOFLAGS=-count=1. Tests that run the programs read TEST_RUN,
# so they always run. There are more packages at a time than processors, because tests with an API server often wait.
TIER = PREPARE="$(PREPARE)" TEST_RUN="$$(date)" sh hack/test.sh -timeout 80m -p $$(($$(nproc) + 2))

# The slowest packages come first, so that the others use the processors while these wait.
test: ## Run the tests without an API server, and one story with a rebuild, a night, an outage and a drill
	@$(TIER) ./e2e/demo ./recovery/controller ./cmd/refloat ./...

E2E_FILES = $(shell grep -rlx --include='*_test.go' '//go:build e2e' .)
E2E_TESTS = $(shell grep -ho '^func Test[[:alnum:]_]*' $(E2E_FILES) | cut -d ' ' -f 2 | paste -sd '|')

test-e2e: ## Run the tests with a real API server, and the commands of the guides; RUN=pattern selects tests
	@RESULTS=out/test-e2e.json $(TIER) -tags e2e -run '$(or $(RUN),^($(E2E_TESTS))$$)' \
		./e2e/stories/ $(sort $(dir $(E2E_FILES)))

test-real: ## Run e2e/real/SUITE with real programs, which it installs; without SUITE, all suites; RUN=pattern selects tests
	@$(PREPARE)
	@$(GO) run ./hack/suites run $(SUITE)

# The folders of CASES. Their tests have the build tag cases, and names that begin with TestPublished.
PUBLISHED := kube-prometheus online-boutique flux-example providers/templates new-releases/gateway-api
# The folder charts is optional, because its archives take long to collect. Its tests begin with TestRealCharts.
HAS_CHARTS = $(wildcard $(CASES)/charts)
CASE_TESTS = ^Test(Published$(if $(HAS_CHARTS),|RealCharts))

test-cases: ## Run the tests on files that other projects publish, in CASES=DIR
	$(if $(CASES),,$(error CASES is not set: run make test-cases CASES=DIR, where DIR has the folders $(PUBLISHED)))
	$(foreach folder,$(PUBLISHED),$(if $(wildcard $(CASES)/$(folder)/*),,\
		$(error $(CASES)/$(folder) is missing or empty: CONTRIBUTING.md says what CASES must contain)))
	@$(PREPARE)
	@status=0; for dir in $$(find . -name published_test.go -exec dirname {} +); do \
		CASES="$(abspath $(CASES))" $(GO) -C $$dir test -vet=off -tags cases,e2e -count=1 -timeout 30m -run '$(CASE_TESTS)' . || status=1; \
	done; $(if $(HAS_CHARTS),,echo 'The corpus of charts was not run: $(CASES)/charts is missing.';) exit $$status

chaos-bugs: ## Seed deliberate bugs and show that the fault harness catches each
	@$(PREPARE)
	@$(GO) build -ldflags "-s -w" -o $(BIN)/chaos ./e2e/chaos/cmd
	@$(BIN)/chaos -bugs $(if $(LANES),-lanes $(LANES))

bench: ## Measure speed beside peers and older builds, which takes hours; ONLY=PART for one; some parts need CASES=DIR
	@$(PREPARE)
	@CASES="$(abspath $(CASES))" sh hack/bench.sh $(ONLY)

lint: ## Run golangci-lint with the checks of go vet and the architecture rules
	$(GO) build -C hack/lint -o ../../$(BIN)/golangci-lint github.com/golangci/golangci-lint/v2/cmd/golangci-lint
	$(BIN)/golangci-lint run ./...
	cd e2e/bench && ../../$(BIN)/golangci-lint run --enable-only govet,lll .

check: ## Check the files, the size of the code, generated code and known vulnerabilities
	@sh hack/check-files.sh
	@$(GO) run ./hack/size
	@sh hack/check-generated.sh
	@sh hack/vuln.sh

generate: ## Regenerate deepcopy code, CRDs, embedded recipes, and the reference of commands and kinds
	$(GO) generate ./...
	UPDATE_REFERENCE=1 $(GO) test -vet=off -count=1 -run '^TestReference' ./cmd/refloat ./manifests/kinds

docs: ## Build the site in out/docs/site with mdBook, and check its links
	@sh hack/docs.sh

tzdata: ## Renew the built-in time zone data from IANA's latest release, or FROM=the file of a release
	@sh hack/tzdata.sh $(FROM)

clean: ## Remove what was built here (the cache of built binaries stays)
	rm -rf $(BIN) out

include hack/release.mk
