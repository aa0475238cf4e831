# Everything that a new machine needs is installed by the targets that need it.
SHELL := /bin/bash
.DEFAULT_GOAL := help
# Two calls of apt-get can't run at once, and Go uses all cores anyway.
.NOTPARALLEL:
unexport CDPATH
# The parts of the tests, in running order. A test names its part with testenv.Part, or else is in quick.
PARTS := quick client packages server operations bots media browser network packaging race
SOAK_ONLY_PARTS := long repeat
# Only the command line chooses a part, not the environment.
PART :=

GOLANGCI := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
GOTESTSUM := gotest.tools/gotestsum@v1.13.0
GOVULNCHECK := golang.org/x/vuln/cmd/govulncheck@v1.11.0
# All targets compile with the same flags, so that they share the build cache. They leave out debug information, go vet, which is
# part of make check, and what a release leaves out. Its -trimpath would keep tests from finding their files.
# The caller's own flags come last, so they win.
BUILD_FLAGS := -gcflags=all=-dwarf=false -vet=off $(shell grep ^-tags deploy/package/goflags)
# Large packages that only tests and tools use compile a third faster without inlining.
TEST_ONLY := github.com/evanw/... github.com/chromedp/... github.com/rookery-chat/.../servertest github.com/rookery-chat/.../browsertest
BUILD_FLAGS += $(TEST_ONLY:%='-gcflags=%=-l -dwarf=false')
override GOFLAGS := $(strip $(BUILD_FLAGS) $(filter-out $(BUILD_FLAGS),$(or $(GOFLAGS),$(shell go env GOFLAGS 2>/dev/null))))
export GOFLAGS
# A workspace would apply the media server's replacements to the server, which doesn't compile with them.
export GOWORK := off
ifeq ($(shell uname),Linux) # LiveKit needs cgo on macOS
export CGO_ENABLED ?= 0
endif
MEDIA_SERVER := cmd/rookery-media
# The linter's cache names files by their folder, so each checkout has its own.
check: export GOLANGCI_LINT_CACHE := $(CURDIR)/bin/lint-cache
# The sources of the web client.
WEB := httpapi/web/client
# Bots that are written with Discord's libraries: the examples, and those of the tests.
EXAMPLES := deploy/examples
TOURS := cmd/rookery/servertest/testdata/bots
PRELOAD := cmd/rookery/launcher/preload
# A shallow clone lacks older commits.
has-commit = $(shell git rev-parse -q --verify '$1^{commit}' 2>/dev/null)
# The commit from which a cluster upgrades node by node.
PREVIOUS_RELEASE := 574b68456
# The linter holds lines that were written after this commit to 140 columns.
LONG_LINES_UNTIL := f2e9c24b
# Lines that were written after this commit have one assignment each, and none in the header of an if or switch.
DENSE_LINES_UNTIL := 364470be7

.PHONY: help
help: ## show this help
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  \033[1m%-16s\033[0m %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: go
go:
	@go list -m >/dev/null || { echo "please install Go $$(sed -n 's/^go //p' go.mod) or newer"; exit 1; }

.PHONY: build
build: go ## build bin/rookery and its media server, bin/rookery-media
	@deploy/dev/compile.sh 'the server' . ./cmd/rookery
	go build -ldflags=-s -o bin/rookery ./cmd/rookery
	@deploy/dev/compile.sh 'the media server' $(MEDIA_SERVER) .
	go -C $(MEDIA_SERVER) build -ldflags=-s -o "$(CURDIR)/bin/rookery-media"

.PHONY: go-env
go-env: ## print the variables with which plain go commands share the build cache of make
	@printf 'export GOFLAGS=%q CGO_ENABLED=%s\n' "$$GOFLAGS" "$$(go env CGO_ENABLED)"

.PHONY: release
release: go $(WEB)/node_modules ## build tarballs, Debian packages and the TypeScript client into dist/
	deploy/package/release.sh

.PHONY: client-package
client-package: $(WEB)/node_modules ## pack only the TypeScript client into dist/
	mkdir -p dist && deploy/package/pack-client.sh "$$(deploy/package/version.sh)" dist

PLATFORMS := linux/amd64,linux/arm64
.PHONY: image push-image
image: ## build the container image for PLATFORMS; needs Buildah, which also gets BUILDAH_FLAGS
	deploy/container/build.sh $(PLATFORMS) $(BUILDAH_FLAGS)
push-image: ## push that image to REPOSITORY, with the version as its tag
	$(if $(REPOSITORY),,$(error name the destination, as in REPOSITORY=registry.example.com/rookery))
	version=$$(deploy/package/version.sh) && \
		buildah manifest push --all --format v2s2 $(BUILDAH_FLAGS) localhost/rookery:$$version docker://$(REPOSITORY):$$version

.PHONY: run
run: go programs-run build ## install what is missing, build and start the server on 127.0.0.1:3000
	@exec bin/rookery serve

.PHONY: test test-all soak
# Without this, the tests would build both programs once more.
test: export ROOKERY_TEST_BINARY := $(CURDIR)/bin/rookery
test: go programs-run build ## install Postgres if it is missing, build, and run the quick tests
	@deploy/dev/compile.sh 'the media server and its tests' $(MEDIA_SERVER) -test ./...
	@deploy/dev/compile.sh 'the server and its tests' . -test ./...
	GOGC=400 go test ./... # the linker is faster with fewer collections
	go -C $(MEDIA_SERVER) test ./...
# choose returns PART if it names some of the given parts, and all of them if it is empty.
choose = $(if $(filter-out $1,$(PART)),$(error There is no part $(filter-out $1,$(PART)). Choose from: $1),$(or $(PART),$1))
test-all: go ## install what is missing and run all parts of the tests, or PART=name
	@deploy/dev/test.sh $(call choose,$(PARTS))
soak: go ## the same tests at full length with new random cases, and the longest ones; also takes PART=name
	@ROOKERY_TEST_SOAK=1 deploy/dev/test.sh $(call choose,$(PARTS) $(SOAK_ONLY_PARTS))

.PHONY: test-client
test-client: $(WEB)/node_modules
	go run ./httpapi/web/bundle -tests bin/webtests
	node --test --test-reporter=dot bin/webtests/*.test.mjs $(WEB)/tests/*/*.test.mjs

# The Helm chart and the compose file.
.PHONY: test-manifests
test-manifests:
	go -C deploy/testdata/manifests test -count=1 -ldflags=-s .

.PHONY: web
web: $(WEB)/node_modules ## build the web client and the API's descriptions into the files that the server includes
	go test -count=1 ./httpapi/apidocs/description/extract -run TestDescriptionsAreCurrent -update-descriptions
	go run ./httpapi/web/bundle

# A palette of 256 colors makes a screenshot less than half the size.
TO_PALETTE := split[a][b];[a]palettegen=reserve_transparent=0[p];[b][p]paletteuse=dither=none
.PHONY: pictures
pictures: go programs-run programs-browser ## take the screenshots of the README and the guides again
	shots=$$(mktemp -d) && trap 'rm -rf "$$shots"' EXIT && \
		ROOKERY_TEST_PICTURES=$$shots go test -count=1 ./httpapi/web/browsertest -run 'TestShowcase|TestBusyServer' && \
		for shot in $$shots/readme-*.png $$shots/guide-*.png; do \
			ffmpeg -v error -y -i $$shot -vf '$(TO_PALETTE)' -compression_level 9 deploy/docs/images/$${shot##*/} || exit; \
		done

.PHONY: schema
schema: go programs-run ## write persistence/schema.sql after adding a migration
	go test -count=1 ./persistence -run TestSchemaFileIsCurrent -update-schema

.PHONY: texts
texts: go ## write protocol/locales/texts.go after changing the server's English texts
	go test -count=1 ./protocol/locales -run TestTextsAreCurrent -update-texts

.PHONY: translated
translated: programs-web ## record that all translations match their English texts
	node $(WEB)/text/check/translations.mjs --record

.PHONY: notices
notices: go $(WEB)/node_modules ## collect the license texts of the dependencies in httpapi/license/notices.txt
	go run ./httpapi/license/generate

.PHONY: check
check: programs-check check-bots ## format, lint, and check types and texts, before every commit
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); exit 1; }
	$(if $(call has-commit,$(DENSE_LINES_UNTIL)),go run ./deploy/dev/assignments $(DENSE_LINES_UNTIL),\
		@echo "This clone lacks the history, so the assignments in new lines were not checked")
	go test -count=1 ./protocol/locales -run TestTextsAre
	go run $(GOLANGCI) run
	go -C $(MEDIA_SERVER) run $(GOLANGCI) run --enable lll
	$(if $(call has-commit,$(LONG_LINES_UNTIL)),go run $(GOLANGCI) run --enable-only lll --new-from-rev $(LONG_LINES_UNTIL),\
		@echo "This clone lacks the history, so the length of new lines was not checked")
	cd $(WEB) && npm run --silent check

# Debian's mypy wrongly refuses the arguments of discord.py's decorators.
.PHONY: check-bots
check-bots: programs-check $(EXAMPLES)/tickets/node_modules $(WEB)/node_modules
	for module in $(EXAMPLES)/starboard $(TOURS)/discordgo; do go -C $$module vet || exit 1; done
	pyflakes3 $(EXAMPLES)/reaction-roles $(TOURS) $(PRELOAD)
	mypy --python-executable /usr/bin/python3 --cache-dir bin/mypy-cache --disable-error-code arg-type $(EXAMPLES)/reaction-roles $(PRELOAD)
	$(WEB)/node_modules/.bin/biome lint --error-on-warnings $(EXAMPLES)/tickets/bot.js $(EXAMPLES)/terminal $(TOURS) $(TOURS)/../sdk $(PRELOAD)
	$(WEB)/node_modules/.bin/tsc --noEmit --checkJs --strict --skipLibCheck --module nodenext --target es2022 $(EXAMPLES)/tickets/bot.js $(PRELOAD)/node.cjs

.PHONY: audit
audit: go programs-web ## look up known vulnerabilities of Go, the modules and the web client's packages; needs the internet
	status=0; go run $(GOVULNCHECK) ./cmd/rookery || status=1; go -C $(MEDIA_SERVER) run $(GOVULNCHECK) . || status=1; \
		npm --prefix $(WEB) audit || status=1; exit $$status

.PHONY: semaphore-check
semaphore-check: go programs-run ## list what Rookery fails to meet of Semaphore Chat's schemas in the folder SCHEMAS
	$(if $(SCHEMAS),,$(error name the folder with openapi.json and socket-events.json, as in SCHEMAS=../semaphore-chat/native/contract))
	schemas=$$(cd "$(SCHEMAS)" && pwd) && \
		ROOKERY_TEST_SEMAPHORE_SCHEMAS=$$schemas go test -count=1 -v ./cmd/rookery/servertest -run '^TestSemaphoreAnswers$$'

.PHONY: fuzz
fuzz: ## fuzz every decoder for 20 seconds each
	@for p in $$(go list ./...); do for f in $$(go test -list '^Fuzz' $$p | grep ^Fuzz); do \
		echo "$$p $$f"; go test -run '^$$' -fuzz "^$$f$$" -fuzztime 20s $$p || exit 1; done; done

.PHONY: bench
bench: programs-run build ## benchmarks: ratios within one run
	go build -o bin/bench ./cmd/bench
	bin/bench all --rookery bin/rookery

# What the parts of the tests need.
STOCK_CLIENTS := cmd/rookery/servertest/testdata/client/node_modules
IDENTITY_PROVIDER := actors/service/sso/ssotest/testdata/provider/node_modules
ASYNCAPI_PARSER := httpapi/testdata/asyncapi/node_modules
CLOUD_EMULATORS := bin/fake-gcs-server persistence/testdata/azurite/node_modules
.PHONY: test-tools $(addprefix tools-,$(PARTS) $(SOAK_ONLY_PARTS))
test-tools: ## install and build what the parts of test-all need, to run some of their tests with go test -run
	@deploy/dev/install.sh run $(PARTS)
	@$(MAKE) --no-print-directory $(addprefix tools-,$(PARTS))
tools-client: $(WEB)/node_modules
tools-packages: programs-packages bin/versitygw bin/pebble $(ASYNCAPI_PARSER) $(if $(ROOKERY_TEST_SOAK),$(CLOUD_EMULATORS))
tools-server: programs-server bin/versitygw bin/pebble $(STOCK_CLIENTS) $(IDENTITY_PROVIDER) $(WEB)/node_modules $(EXAMPLES)/tickets/node_modules
tools-network: programs-network previous-release $(STOCK_CLIENTS) $(WEB)/node_modules $(EXAMPLES)/tickets/node_modules
tools-bots: programs-bots bots $(WEB)/node_modules
tools-media: programs-media bin/versitygw bin/pebble $(STOCK_CLIENTS) $(EXAMPLES)/tickets/node_modules
tools-browser: programs-browser $(STOCK_CLIENTS) $(IDENTITY_PROVIDER) $(WEB)/node_modules
tools-packaging: programs-packaging
tools-race: programs-race $(if $(ROOKERY_TEST_SOAK),tools-packages tools-bots tools-media)
tools-long: tools-network tools-browser $(CLOUD_EMULATORS)

programs-%:
	@deploy/dev/install.sh $*

.PHONY: runner bots previous-release
runner: go programs-run
	GOBIN="$(CURDIR)/bin" go install $(GOTESTSUM)
bots: $(EXAMPLES)/tickets/node_modules
	go -C $(EXAMPLES)/starboard build -o "$(CURDIR)/bin/starboard"
	go -C $(TOURS)/discordgo build -o "$(CURDIR)/bin/discordgo-tour"
previous-release: $(if $(call has-commit,$(PREVIOUS_RELEASE)),bin/rookery-$(PREVIOUS_RELEASE))
bin/rookery-$(PREVIOUS_RELEASE):
	sources=$$(mktemp -d) && trap 'rm -rf "$$sources"' EXIT && git archive $(PREVIOUS_RELEASE) | tar -x -C "$$sources" && \
		go -C "$$sources" build -ldflags=-s -o "$(CURDIR)/$@" ./cmd/rookery
# An S3 server.
bin/versitygw: persistence/testdata/versitygw/go.mod
	go -C $(<D) build -ldflags=-s -o "$(CURDIR)/$@" github.com/versity/versitygw/cmd/versitygw
	@touch $@
# An emulator of Google Cloud Storage.
bin/fake-gcs-server: persistence/testdata/fakegcs/go.mod
	go -C $(<D) build -ldflags=-s -o "$(CURDIR)/$@" github.com/fsouza/fake-gcs-server
	@touch $@
# A certificate authority.
bin/pebble: httpapi/certificate/testdata/pebble/go.mod
	go -C $(<D) build -ldflags=-s -o "$(CURDIR)/$@" github.com/letsencrypt/pebble/v2/cmd/pebble
	@touch $@

%/node_modules: %/package-lock.json | programs-web
	cd $* && npm ci --ignore-scripts --no-audit --no-fund --silent
	@touch $@
