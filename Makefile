# Everything that a new machine needs is installed by the targets that need it.
SHELL := /bin/bash
.DEFAULT_GOAL := help

VERSION := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
LDFLAGS := -s -w -X main.version=$(VERSION)
GOLANGCI := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.12.2
GOTESTSUM := gotest.tools/gotestsum@v1.13.0
GOVULNCHECK := golang.org/x/vuln/cmd/govulncheck@v1.10.0
# On macOS the media server needs cgo.
CGO := $(if $(filter Darwin,$(shell uname)),1,0)
# The same for every target, so that nothing is compiled twice.
export CGO_ENABLED := $(CGO)
override GOFLAGS := $(shell grep ^- deploy/package/goflags) $(or $(GOFLAGS),$(shell go env GOFLAGS 2>/dev/null))
export GOFLAGS
# Property tests check the same cases in each run, so that a commit passes or fails for its own sake. soak draws new ones.
test check race: export RAPID_SEED ?= 1
test race: export RAPID_CHECKS ?= 15
# The linter's cache names files by their folder, so each checkout has its own.
check: export GOLANGCI_LINT_CACHE := $(CURDIR)/bin/lint-cache
# Packages that share memory between goroutines. The media packages, httpapi, persistence and whole servers do too, but
# with the race detector they take too long to compile or to run.
CONCURRENT := ./cluster/... ./persistence/writebehind ./persistence/jobs ./httpapi/ratelimit ./protocol/histogram \
	$(addprefix ./actors/,connection gateway socket relay turn auth dispatch service voiceroom $(addprefix service/,job notice push activity))
# The sources of the web client.
WEB := httpapi/web/client
# Bots that are written with Discord's libraries: the examples, and those of the tests.
EXAMPLES := deploy/examples
TOURS := cmd/rookery/servertest/testdata/bots
PRELOAD := cmd/rookery/launcher/preload
# The commit from which a cluster upgrades node by node.
PREVIOUS_RELEASE := d4d70ccd
# Analysis is left to check, and linking takes half the time without debug information.
TEST_FLAGS := -json -count=1 -vet=off -ldflags=-s
SOAK_FLAGS := -count=1 -vet=off -ldflags=-s -timeout 90m
SERVER_TESTS := ./cmd/rookery/servertest
# Of the tests with whole servers, soak runs those whose names begin like this. Other packages with longer tests run whole.
SOAK_TESTS := Kill|Outage|Cluster|Network|Slow|Bad|RightsEnd|Conversations|Badges|Resume|Raid|Failover|Upgrade|PublicPageCost|HiddenChannelLeaks|Gateway|Events$$|Matrix|ObjectAccess|FileMemory|OperationGrowth
SOAK_PACKAGES = $(sort $(dir $(addprefix ./,$(shell git grep -lE 'rapid\.Check|pgtest\.(Size|IsSoak)' '*_test.go' ':!$(SERVER_TESTS)' ':!httpapi/web'))))
MAIN_FLOW := Clients|Conversations|Native|DirectMessages|Notifications|FileUploads|GatewayMessageEvents|VoicePresence
test test-packaging soak pictures: export ROOKERY_TEST_BINARY := $(CURDIR)/bin/rookery

.PHONY: help
help: ## show this help
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  \033[1m%-16s\033[0m %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: go
go:
	@go list -m >/dev/null || { echo "please install Go $$(sed -n 's/^go //p' go.mod) or newer"; exit 1; }

.PHONY: build
build: go ## build bin/rookery
	go build -ldflags '$(LDFLAGS)' -o bin/rookery ./cmd/rookery

.PHONY: release
release: go ## build tarballs and Debian packages into dist/
	deploy/package/release.sh $(VERSION)

.PHONY: run
run: go programs-server build ## install what is missing, build and start the server on 127.0.0.1:3000
	@exec bin/rookery serve

.PHONY: test
test: test-tools $(WEB)/node_modules ## install what is missing and run the tests
	deploy/dev/report.sh deploy/dev/test.sh $(TEST_FLAGS) -timeout 40m

.PHONY: test-client
test-client: $(WEB)/node_modules ## run the unit tests of the web client
	go run ./httpapi/web/bundle -tests bin/webtests
	node --test --test-reporter=dot bin/webtests/*.mjs $(WEB)/tests/compat/compat.test.mjs

.PHONY: test-packaging
test-packaging: programs-packaging build runner ## test the Debian package, the tarball, the Helm chart and the compose file
	deploy/dev/report.sh go test $(TEST_FLAGS) -timeout 15m ./deploy/package
	deploy/dev/report.sh go -C deploy/testdata/manifests test $(TEST_FLAGS) .

.PHONY: race
race: programs-race runner ## run the tests of the packages with concurrency under the race detector
	bin/withpostgres env CGO_ENABLED=1 go test -race -vet=off -ldflags=-s -timeout 15m -p 3 $(CONCURRENT)

.PHONY: web
web: $(WEB)/node_modules ## build the web client into the files that the server includes
	go run ./httpapi/web/bundle

.PHONY: pictures
pictures: test-tools ## take the screenshots of the guides again
	shots=$$(mktemp -d) && trap 'rm -rf "$$shots"' EXIT && \
		ROOKERY_TEST_PICTURES=$$shots bin/withpostgres go test -count=1 -vet=off ./httpapi/web -run TestBusyServer && \
		cp $$shots/guide-*.png deploy/docs/images

.PHONY: notices
notices: go $(WEB)/node_modules ## collect the license texts of the dependencies in httpapi/license/notices.txt
	go run ./httpapi/license/generate

.PHONY: check
check: programs-check check-bots test-client ## format, vet, lint and the quick tests, before every commit
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); exit 1; }
	go vet ./...
	go run $(GOLANGCI) run
	cd $(WEB) && npm run --silent check
	go test -short -timeout 5m ./protocol/... ./actors/rules/... ./actors/turn/...

# Debian's mypy wrongly refuses the arguments of discord.py's decorators.
.PHONY: check-bots
check-bots: programs-check $(EXAMPLES)/tickets/node_modules $(WEB)/node_modules
	for module in $(EXAMPLES)/starboard $(TOURS)/discordgo; do go -C $$module vet || exit 1; done
	pyflakes3 $(EXAMPLES)/reaction-roles $(TOURS) $(PRELOAD)
	mypy --python-executable /usr/bin/python3 --cache-dir bin/mypy-cache --disable-error-code arg-type $(EXAMPLES)/reaction-roles $(PRELOAD)
	$(WEB)/node_modules/.bin/biome lint --error-on-warnings $(EXAMPLES)/tickets/bot.js $(TOURS) $(PRELOAD)
	$(WEB)/node_modules/.bin/tsc --noEmit --checkJs --strict --skipLibCheck --module nodenext --target es2022 $(EXAMPLES)/tickets/bot.js $(PRELOAD)/node.cjs

.PHONY: audit
audit: go programs-web ## look up known vulnerabilities of Go, the modules and the web client's packages; needs the internet
	status=0; go run $(GOVULNCHECK) ./cmd/rookery || status=1; npm --prefix $(WEB) audit || status=1; exit $$status

.PHONY: fuzz
fuzz: ## fuzz every decoder for 20 seconds each
	@for p in $$(go list ./...); do for f in $$(go test -list '^Fuzz' $$p | grep ^Fuzz); do \
		echo "$$p $$f"; go test -run '^$$' -fuzz "^$$f$$" -fuzztime 20s $$p || exit 1; done; done

.PHONY: soak soak-race
soak: export ROOKERY_TEST_SOAK := 1
soak: test-tools programs-packaging soak-race ## fault, load and exhaustive tests at full length, and property tests with new cases
	RAPID_CHECKS=500 bin/withpostgres go test $(SOAK_FLAGS) $(SOAK_PACKAGES)
	go test $(SOAK_FLAGS) -parallel 1 -v $(SERVER_TESTS) -run 'Test($(SOAK_TESTS))'
	go test $(SOAK_FLAGS) -parallel 3 ./httpapi/web
soak-race: test-tools programs-race ## the main flow of a whole server under the race detector
	CGO_ENABLED=1 go build -race -o bin/rookery-race ./cmd/rookery
	ROOKERY_TEST_SOAK= ROOKERY_TEST_BINARY=$(CURDIR)/bin/rookery-race go test $(SOAK_FLAGS) -parallel 1 -v $(SERVER_TESTS) -run '^Test($(MAIN_FLOW))$$'

.PHONY: bench
bench: programs-server build ## benchmarks: ratios within one run
	go build -o bin/bench ./cmd/bench
	bin/bench all --rookery bin/rookery

# Everything is compiled before the first test starts, because a compiler beside them makes tests time out.
.PHONY: test-tools
test-tools: programs-test build runner bin/versitygw bin/pebble bots previous-release $(WEB)/node_modules \
		cmd/rookery/servertest/testdata/client/node_modules actors/service/sso/ssotest/testdata/provider/node_modules
test-tools: ## install and build what the tests need, to run some of them with go test
	@echo "compiling the tests"; go list -deps -test -export ./... >/dev/null

programs-%:
	@deploy/dev/install.sh $*

.PHONY: runner bots previous-release
runner: go
	GOBIN=$(CURDIR)/bin go install $(GOTESTSUM)
	go build -o bin/withpostgres ./persistence/pgtest/withpostgres
bots: $(EXAMPLES)/tickets/node_modules
	go -C $(EXAMPLES)/starboard build -o $(CURDIR)/bin/starboard
	go -C $(TOURS)/discordgo build -o $(CURDIR)/bin/discordgo-tour
# A shallow clone lacks the commit. The tests that need it then skip.
previous-release: $(if $(shell git rev-parse -q --verify '$(PREVIOUS_RELEASE)^{commit}' 2>/dev/null),bin/rookery-$(PREVIOUS_RELEASE))
bin/rookery-$(PREVIOUS_RELEASE):
	sources=$$(mktemp -d) && trap 'rm -rf "$$sources"' EXIT && git archive $(PREVIOUS_RELEASE) | tar -x -C "$$sources" && \
		go -C "$$sources" build -ldflags '-s -w' -o $(CURDIR)/$@ ./cmd/rookery
# An S3 server.
bin/versitygw: persistence/testdata/versitygw/go.mod
	go -C $(<D) build -ldflags=-s -o $(CURDIR)/$@ github.com/versity/versitygw/cmd/versitygw
	@touch $@
# A certificate authority.
bin/pebble: httpapi/certificate/testdata/pebble/go.mod
	go -C $(<D) build -ldflags=-s -o $(CURDIR)/$@ github.com/letsencrypt/pebble/v2/cmd/pebble
	@touch $@

%/node_modules: %/package-lock.json | programs-web
	cd $* && npm ci --ignore-scripts --no-audit --no-fund --silent
	@touch $@
