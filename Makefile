# make help lists what there is. Everything it needs besides Go, git and make is built on
# first use and cached.

GO       ?= go
BIN      := bin
REFLOAT  := $(BIN)/refloat
SOAK     ?= 20m
VERSION  ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)

# The same compiler flags everywhere, so that building the programs of the sandbox, the
# product and its tests share one cache.
# The programs are linked without debug information, so the compiler need not write it.
export GOFLAGS += -trimpath -gcflags=all=-dwarf=false
# kustomize imports the standard library's plugin package, which with cgo makes every
# link slow and every program big, and could load code. Only the race detector needs C.
export CGO_ENABLED = 0
# With more memory, compilers and API servers need a sixth less processor time.
build build-quick build-helper demo assets generate lint vuln race test test-extended test-handover test-containers test-alerts: export GOGC = 400
# Tests use the pinned builds of Kubernetes and Cluster API.
assets test test-extended test-containers bench: export REFLOAT_OFFLINE = 1

# The linter runs the checks of go vet, which would otherwise analyze every dependency again.
TEST = $(GO) test -vet=off

.DEFAULT_GOAL := help
.PHONY: help build assets demo test test-all test-extended test-handover test-alerts soak chaos chaos-bugs race compat bench lint generate check-generate check-files vuln clean

help: ## List the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-16s %s\n", $$1, $$2}'

BUILD = GO="$(GO)" BIN="$(BIN)" VERSION="$(VERSION)" exec sh hack/build.sh

build: ## Build refloat and its helper programs into bin/
	@$(BUILD) refloat refloat-sandbox refloat-helper

# refloat runs build-helper itself when it first needs that program.
.PHONY: build-quick build-helper
build-quick: ## Build only refloat and refloat-sandbox; refloat-helper follows when it is first needed
	@$(BUILD) refloat refloat-sandbox

build-helper:
	@$(BUILD) refloat-helper

assets: build ## Build (first time) and cache Kubernetes, Cluster API and kwok
	@$(REFLOAT) sandbox assets

demo: build-quick ## See a night with a bad commit, an outage and a drill; DEMO=--web passes arguments, CASES=DIR takes DIR/kube-prometheus
	@$(REFLOAT) demo $(if $(CASES),"$(CASES)/kube-prometheus") --report-dir out $(DEMO)

.PHONY: recording
recording: build-quick ## Record the demo for the README; run it once before, so that nothing is built meanwhile
	$(GO) run ./hack/recording docs/images/demo.svg "make demo" $(REFLOAT) demo --report-dir out

# The name of a test decides its tier: make test skips these, and make test-extended runs them.
EXTENDED := ^TestExtended
# More packages than processors, because tests with an API server often wait. Go keeps the results of
# unchanged packages unless GOFLAGS=-count=1. The end-to-end tests read TEST_RUN, so they always run.
TIER = TEST_RUN="$$(date)" sh hack/test.sh -vet=off -p $$(($$(nproc) + 2))
# The slowest packages come first, so that the others use the processors while these wait.
SLOWEST := ./e2e ./e2e/... ./manifests/verify ./manifests/apply ./cmd/refloat ./recovery/detection/controller ./recovery/controller
# Not a prerequisite, so that a failed build also ends with the line of counts.
MAKE_ASSETS = $(MAKE) --no-print-directory assets

test: ## Test the packages, and rebuild, teardown, schedule, failover and drill end to end
	@PREPARE="$(MAKE_ASSETS)" $(TIER) -timeout 40m -skip '$(EXTENDED)' \
		$$($(GO) list -e $(SLOWEST) ./... | grep -vE '/e2e/(containers|software|data)')

test-all: test test-extended ## Run make test and make test-extended

test-extended: assets test-alerts test-receivers test-handover test-containers test-stores ## Run what make test leaves out; RUN=pattern selects tests; installs Chromium and containerd if needed
	@$(REFLOAT) sandbox assets --with kubeadm
	@CHROMIUM=$$(sh hack/browser.sh) && ALERTMANAGER=$$(sh hack/alertmanager.sh) && export CHROMIUM ALERTMANAGER && RESULTS=out/test-extended.json $(TIER) -timeout 90m -run '$(or $(RUN),$(EXTENDED))' \
		./e2e $$(grep -rl --include='*_test.go' '^func TestExtended' . | xargs -n 1 dirname | sort -u)

test-handover: ## Rebuild real repositories and let Flux's own library find nothing to change
	cd e2e/bench && $(TEST) -timeout 20m .

.PHONY: test-containers
test-containers: build ## Run real containers; installs containerd with apt if needed, and skips without root
	@sh hack/containers.sh $(REFLOAT)
	@RESULTS=out/test-containers.json $(TIER) -count=1 -timeout 20m ./e2e/containers

.PHONY: test-stores
test-stores: ## Test the store with SeaweedFS and Distribution, which it unpacks into bin/ if needed
	@sh hack/store-servers.sh $(TEST) -tags servers -count=1 -run '^Test(Targets|Real)' ./internal/store ./recovery/point

# The folders of CASES. Their tests have the build tag cases, and names that begin with TestPublished.
PUBLISHED := kube-prometheus online-boutique flux-example providers/templates new-releases/gateway-api

.PHONY: test-cases
test-cases: export GOGC = 400
test-cases: export REFLOAT_OFFLINE = 1
test-cases: ## Run the tests on files that other projects publish, in CASES=DIR
	$(if $(CASES),,$(error CASES is not set: run make test-cases CASES=DIR, where DIR has the folders $(PUBLISHED)))
	$(foreach folder,$(PUBLISHED),$(if $(wildcard $(CASES)/$(folder)/*),,$(error $(CASES)/$(folder) is missing or empty: CONTRIBUTING.md says what CASES must contain)))
	@$(MAKE) --no-print-directory assets
	@status=0; for dir in $$(find . -name published_test.go -exec dirname {} +); do \
		CASES="$(abspath $(CASES))" $(GO) -C $$dir test -vet=off -tags cases -count=1 -timeout 30m -run '^TestPublished' . || status=1; \
	done; exit $$status

.PHONY: test-software
test-software: export GOGC = 400
test-software: export REFLOAT_OFFLINE = 1
test-software: build ## Rebuild clusters with cert-manager, metrics-server and Flux in containers; renews e2e/software/passed.sha256
	@[ "$$(id -u)" = 0 ] || { echo "these tests run containers, so they need root: sudo make test-software"; exit 1; }
	@sh hack/containers.sh $(REFLOAT)
	SOFTWARE_DIGEST=$$(sh hack/digest.sh software) $(TEST) -v -timeout 90m -count=1 ./e2e/software

.PHONY: test-data
test-data: export GOGC = 400
test-data: export REFLOAT_OFFLINE = 1
test-data: build ## Back up and restore with Velero, CloudNativePG and SeaweedFS; installs what is missing; RUN=pattern selects tests
	@[ "$$(id -u)" = 0 ] || { echo "these tests run containers, so they need root: sudo make test-data"; exit 1; }
	@sh hack/containers.sh $(REFLOAT) barman-cloud-backup:barman-cli-cloud pg_ctlcluster:postgresql
	@sh hack/seaweedfs.sh
	digest=$$(sh hack/digest.sh data) && $(GO) -C e2e/data test -vet=off -v -timeout 180m -count=1 -run '$(RUN)' $(DATA_FLAGS) && \
		{ [ -n '$(RUN)' ] || echo "$$digest" >e2e/data/passed.sha256; }

.PHONY: test-releases
test-releases: export GOGC = 400
test-releases: assets ## Run refloat try on the oldest and the newest supported Kubernetes; builds one that cannot be downloaded
	digest=$$(sh hack/digest.sh releases) && RELEASES=1 $(TEST) -count=1 -timeout 60m -run '^TestOldestAndNewest$$' ./e2e && \
		echo "$$digest" >e2e/releases/passed.sha256

.PHONY: test-outside test-aws
test-outside: export GOGC = 400
test-outside: export REFLOAT_OFFLINE = 1
test-outside: build ## Rebuild with the AWS provider on an emulator, with external-dns and with Vault; installs what is missing; RUN=pattern selects tests
	@[ "$$(id -u)" = 0 ] || { echo "these tests need a network namespace, so they need root: sudo make test-outside"; exit 1; }
	@sh hack/containers.sh $(REFLOAT)
	@$(REFLOAT) sandbox assets --with kubeadm
	$(GO) test -vet=off -c -o $(BIN)/outside.test ./e2e/outside
	digest=$$(sh hack/digest.sh outside) && sh hack/outside.sh $(abspath $(BIN))/outside.test -test.v -test.timeout 180m -test.run '$(RUN)' && \
		{ [ -n '$(RUN)' ] || echo "$$digest" >e2e/outside/passed.sha256; }

test-aws: ## Run only the tests with the AWS provider; NIGHTS=10 for more nights
	$(MAKE) test-outside RUN=AWS

.PHONY: test-real
test-real: export GOGC = 400
test-real: export REFLOAT_OFFLINE = 1
test-real: assets ## Run e2e/real/SUITE with real programs, which it installs; SUITE=gitops has Argo CD and Flux; RUN=pattern selects tests
	$(if $(wildcard e2e/real/$(SUITE)/install.sh),,$(error SUITE must be one of: $(notdir $(wildcard e2e/real/*))))
	@GO="$(GO)" sh e2e/real/$(SUITE)/install.sh
	$(TEST) -tags servers -v -timeout 0 -count=1 -run '$(RUN)' ./e2e/real/$(SUITE) $(REAL_FLAGS)

.PHONY: bench-data
bench-data: ## Compare a rebuild with data to the steps of Velero's guide; needs root
	$(MAKE) test-data RUN='^$$$$' DATA_FLAGS='-bench . -benchtime 1x'

.PHONY: retired-sources
retired-sources: ## Check the table of sources that are gone, and its age; after a review, RENEW=1 dates it today
	$(TEST) ./manifests/decay/retired
	@sh hack/retired-sources.sh manifests/decay/retired/sources.tsv $(if $(RENEW),renew)

test-alerts: $(BIN)/promtool ## Check and test the alerts that deploy/alerts ships
	$(BIN)/promtool check rules deploy/alerts/refloat.rules.yaml
	$(BIN)/promtool test rules deploy/alerts/refloat.test.yaml examples/backup/backup.test.yaml

.PHONY: test-receivers
test-receivers: ## Check notifications with the packages of their vendors and a real Alertmanager
	@sh hack/receivers/check.sh

$(BIN)/promtool:
	@sh hack/promtool/get.sh $@

.PHONY: test-browser
test-browser: assets ## Test the web page in Chromium, which it installs if needed; SCREENSHOTS=docs/images renews the images
	CHROMIUM=$$(sh hack/browser.sh) && export CHROMIUM && $(TEST) -count=1 -run '^TestExtendedBrowser$$' ./fleet/ui -screenshots "$(abspath $(SCREENSHOTS))"

soak: ## Trouble living clusters at real times for SOAK=20m: no policy may propose a run for one
	$(GO) test -count=1 -v -timeout 0 -parallel 8 -run 'TestExtendedSoak$$' ./recovery/detection/controller -soak $(SOAK)

chaos: assets ## Let things go wrong at every write: FULL=1 for all points, PART=1/4 for a quarter, POINT=Rebuild:kill-after:17 for one
	@$(if $(POINT)$(FAULTS)$(filter-out 1/%,$(PART)),true,$(MAKE) --no-print-directory chaos-bugs)
	@$(if $(POINT)$(FAULTS)$(PART),true,$(TEST) -count=1 -run '^TestWhatPeopleDo$$' ./recovery/controller -sequences 500)
	@$(GO) build -ldflags "-s -w" -o $(BIN)/chaos ./e2e/chaos/cmd
	@$(BIN)/chaos $(if $(FULL),-full) $(if $(PART),-part $(PART)) $(if $(POINT),-point $(POINT)) $(if $(FAULTS),-faults $(FAULTS)) $(if $(LANES),-lanes $(LANES))

chaos-bugs: assets ## Seed deliberate bugs and show that the fault harness catches each
	@$(GO) build -ldflags "-s -w" -o $(BIN)/chaos ./e2e/chaos/cmd
	@$(BIN)/chaos -bugs $(if $(LANES),-lanes $(LANES))

# In the tests of recovery/controller only reads are concurrent, so a few runs of each operation suffice.
race: ## Run the concurrent packages under the race detector; needs a C compiler
	CGO_ENABLED=1 $(TEST) -race -timeout 30m -skip '$(EXTENDED)' -p $$(($$(nproc) + 2)) ./manifests/apply ./recovery/detection/... \
		./schedules/controller ./recovery/drain ./recovery/queue ./recovery/engine ./providers/capi/... $$($(GO) list ./recovery/controller/... | tail -n +2)
	CGO_ENABLED=1 $(TEST) -race -run '^Test(KillAtEveryWrite|ErrorAtEveryWrite|FailoverElsewhere)$$' ./recovery/controller

compat: ## Compare with the code of Flux and Argo CD: the cases, RANDOM_CASES=1000, or REPO=dir ENTRY=path [URL=address]; TOOL=flux or argocd
	@$(GO) build -ldflags "-s -w" -o $(BIN)/compat ./e2e/compat/cmd
	@$(BIN)/compat -tool "$(TOOL)" -random $(or $(RANDOM_CASES),0) -repo "$(abspath $(REPO))" -path "$(or $(ENTRY),.)" -url "$(URL)"

bench: build assets ## Measure applying, the loss check, large fleets (hours), the web page, the hand-over and, with CASES=DIR, the preflight, recovery points and refloat try, one "name value unit" a line
	@mkdir -p out
	@$(GO) -C e2e/bench run . -cases "$(abspath $(CASES))" -plot "$(abspath out/scale.svg)"
	@out=$$($(TEST) -run '^$$' -bench Views -benchtime 1x ./fleet/ui) || { echo "$$out"; exit 1; }; echo "$$out" | grep -o 'page\..*'
	@$(MAKE) --no-print-directory bench-handover

.PHONY: bench-handover
bench-handover: ## Measure the time until Argo CD or Flux agrees, alone and with Refloat; installs them
	@out=$$($(MAKE) test-real SUITE=gitops RUN=NONE REAL_FLAGS='-bench . -benchtime 1x' 2>&1) || { echo "$$out"; exit 1; }; echo "$$out" | grep '^handover\.'

.PHONY: bench-restore
bench-restore: export REFLOAT_OFFLINE = 1
# A higher value would multiply the memory of 20 control planes.
bench-restore: export GOGC = 100
bench-restore: build ## Lose and restore a management cluster with CLUSTERS=20 kubeadm clusters, and print the time
	@$(REFLOAT) sandbox assets --with kubeadm >/dev/null
	@out=$$($(TEST) -v -count=1 -timeout 60m -run '^TestExtendedManagementClusterLost$$' ./e2e -clusters $(or $(CLUSTERS),20) 2>&1) || { echo "$$out"; exit 1; }; echo "$$out" | grep '^restore\.'

lint: ## Run golangci-lint with the checks of go vet and the architecture rules
	$(GO) build -C hack/lint -o ../../$(BIN)/golangci-lint github.com/golangci/golangci-lint/v2/cmd/golangci-lint
	$(BIN)/golangci-lint run ./...
	cd e2e/bench && ../../$(BIN)/golangci-lint run --enable-only govet .

generate: ## Regenerate deepcopy code, CRDs and embedded recipes
	$(GO) generate ./...

.PHONY: reference
reference: ## Regenerate the reference of commands and kinds in docs/reference
	UPDATE_REFERENCE=1 $(TEST) -count=1 -run '^TestReference$$' ./cmd/refloat

.PHONY: docs
docs: ## Build the site in out/docs/site with mdBook, and check its links
	@sh hack/docs.sh

.PHONY: removals
removals: ## Renew the tables of Kubernetes' kinds, fields and removals, from the releases that hack/removals lists
	$(GO) run ./hack/removals

.PHONY: tzdata
tzdata: ## Renew the built-in time zone data from IANA's latest release, or FROM=the file of a release
	@sh hack/tzdata.sh $(FROM)

check-generate: ## Fail when generated code is not current
	@before=$$(git status --porcelain; git diff | cksum); $(MAKE) --no-print-directory generate; \
	after=$$(git status --porcelain; git diff | cksum); \
	[ "$$before" = "$$after" ] || { git status --short; echo "generated code is not current: run 'make generate' and commit"; exit 1; }

check-files: ## Fail when a file is too large or names a folder beside the repository, or when tools cannot read the graph of a module
	@large=$$(git ls-files -z | xargs -0 sh -c 'find "$$@" -size +1024k' sh); \
	[ -z "$$large" ] || { echo "too large for this repository: $$large"; exit 1; }
	@git grep -nE '\.\./[s]hared\b|\bshared/(cases|facts)\b'; \
	[ $$? = 1 ] || { echo "a clone has no such folder: commit the test data, or read it with casetest.Published"; exit 1; }
	@for file in $$(git ls-files go.mod '*/go.mod'); do \
		out=$$($(GO) -C $$(dirname $$file) list -m all 2>&1 >/dev/null) || case $$out in \
		*"requires go >="*) echo "skipped $$file: it needs a newer Go" ;; \
		*) echo "'go list -m all' fails for $$file: $$out"; exit 1 ;; esac; \
	done

vuln: ## Check for known vulnerabilities; with VULN_MAY_SKIP=1, skip if the database cannot be reached
	@sh hack/vuln.sh

clean: ## Remove what was built here (the cache of built binaries stays)
	rm -rf $(BIN) out

include hack/release.mk
