# Everything that a new machine needs is installed by the targets that need it.
SHELL := /bin/bash
.DEFAULT_GOAL := help

VERSION := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
LDFLAGS := -s -w -X main.version=$(VERSION)
GOLANGCI := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.12.2
GOVULNCHECK := golang.org/x/vuln/cmd/govulncheck@v1.10.0
# On macOS the media server needs cgo.
CGO := $(if $(filter Darwin,$(shell uname)),1,0)
# As the server is built, so that nothing is compiled twice.
test check soak race: export CGO_ENABLED := $(CGO)
test check soak race: export GOFLAGS := -trimpath
# Property tests check the same cases in each run, so that a commit passes or fails for its own sake. soak draws new ones.
test check race: export RAPID_SEED ?= 1
# The linter's cache names files by their folder, so each checkout has its own.
check: export GOLANGCI_LINT_CACHE := $(CURDIR)/bin/lint-cache
# These tests take longest, or mostly wait, so they start first, and all others run beside them. The first ones restart
# nodes and need some processor time, so those with many browsers come later. Their analysis is left to check.
LONG := ./cmd/rookery/servertest ./httpapi ./persistence ./httpapi/web ./deploy/package ./persistence/embedded ./httpapi/certificate ./persistence/backup ./persistence/writebehind ./persistence/jobs ./cluster ./actors/media/replay ./actors/media/replay/fmp4
# Packages that share memory between goroutines. The media packages, httpapi, persistence and whole servers do too, but
# with the race detector they take too long to compile or to run.
CONCURRENT := ./cluster/... ./persistence/writebehind ./persistence/jobs ./httpapi/ratelimit ./protocol/histogram \
	$(addprefix ./actors/,connection gateway socket relay turn auth dispatch service voiceroom $(addprefix service/,job notice push activity))
# The sources of the web client.
WEB := httpapi/web/client
# Bots that are written with Discord's libraries: the examples, and those of the tests.
EXAMPLES := deploy/examples
TOURS := cmd/rookery/servertest/testdata/bots

.PHONY: help
help: ## show this help
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  \033[1m%-10s\033[0m %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: go
go:
	@go list -m >/dev/null || { echo "please install Go $$(sed -n 's/^go //p' go.mod) or newer"; exit 1; }

.PHONY: build
build: go ## build bin/rookery
	CGO_ENABLED=$(CGO) go build -trimpath -ldflags '$(LDFLAGS)' -o bin/rookery ./cmd/rookery

.PHONY: release
release: go ## build tarballs and Debian packages into dist/
	deploy/package/release.sh $(VERSION)

.PHONY: run
run: go postgres build ## install what is missing, build and start the server on 127.0.0.1:3000
	@exec bin/rookery serve

.PHONY: test
test: postgres pgbouncer redis alertmanager node $(WEB)/node_modules ffmpeg versitygw pebble oidc-provider chromium firefox webkit nspawn nftables bots build ## install what is missing and run every test
	@go list -deps -test -export ./... >/dev/null # compiles on all cores
	ROOKERY_TEST_BINARY=$(CURDIR)/bin/rookery go test -vet=off -ldflags '-s -w' -timeout 30m -run TestPreviousReleaseBuilds ./cmd/rookery/servertest
	ROOKERY_TEST_BINARY=$(CURDIR)/bin/rookery GOGC=400 \
		go run ./persistence/pgtest/withpostgres go test -vet=off -ldflags '-s -w' -timeout 65m -p 2 -parallel 6 $(LONG) $$(go list ./... | grep -vxF "$$(go list $(LONG))")

.PHONY: race
race: postgres redis gcc ## run the tests of the packages with concurrency under the race detector
	go run ./persistence/pgtest/withpostgres env CGO_ENABLED=1 go test -race -vet=off -ldflags '-s -w' -timeout 15m -p 3 $(CONCURRENT)

.PHONY: web
web: $(WEB)/node_modules ## build the web client into the files that the server includes
	go run ./httpapi/web/bundle

.PHONY: check
check: postgres $(WEB)/node_modules check-bots ## format, vet, lint and the quick tests, before every commit
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); exit 1; }
	go vet ./...
	go run $(GOLANGCI) run
	cd $(WEB) && npm run --silent check
	node --test $(WEB)/tests/compat/compat.test.mjs
	go run ./httpapi/web/bundle -tests bin/webtests && node --test bin/webtests/
	go test -short -timeout 5m ./protocol/... ./actors/rules/... ./actors/turn/...

# Debian's mypy wrongly refuses the arguments of discord.py's decorators.
.PHONY: check-bots
check-bots: bots $(WEB)/node_modules
	$(call need,mypy,/usr/bin/mypy,mypy)
	$(call need,pyflakes3,/usr/bin/pyflakes3,pyflakes3)
	for module in $(EXAMPLES)/starboard $(TOURS)/discordgo; do go -C $$module vet || exit 1; done
	pyflakes3 $(EXAMPLES)/reaction-roles $(TOURS)
	mypy --python-executable /usr/bin/python3 --cache-dir bin/mypy-cache --disable-error-code arg-type $(EXAMPLES)/reaction-roles
	$(WEB)/node_modules/.bin/biome lint --error-on-warnings $(EXAMPLES)/tickets/bot.js $(TOURS)
	$(WEB)/node_modules/.bin/tsc --noEmit --checkJs --strict --skipLibCheck --module nodenext --target es2022 $(EXAMPLES)/tickets/bot.js

.PHONY: audit
audit: go ## look up known vulnerabilities of Go, the modules and the web client's packages; needs the internet
	$(call need,npm,/usr/bin/npm,nodejs npm)
	status=0; go run $(GOVULNCHECK) ./cmd/rookery || status=1; npm --prefix $(WEB) audit || status=1; exit $$status

.PHONY: fuzz
fuzz: ## fuzz every decoder for 20 seconds each
	@for p in $$(go list ./...); do for f in $$(go test -list '^Fuzz' $$p | grep ^Fuzz); do \
		echo "$$p $$f"; go test -run '^$$' -fuzz "^$$f$$" -fuzztime 20s $$p || exit 1; done; done

.PHONY: soak
soak: postgres redis node $(WEB)/node_modules ffmpeg chromium nspawn bots build ## the fault and load tests at full length, and property tests with new cases
	RAPID_CHECKS=500 go test -timeout 20m -count=1 $$(git grep -l 'rapid\.Check(' '*_test.go' | xargs -n1 dirname | sort -u | sed 's|^|./|')
	ROOKERY_TEST_SOAK=1 go test -timeout 90m -count=1 -parallel 1 -v ./cmd/rookery/servertest ./deploy/package ./actors/community ./persistence -run 'Test(Package|LargeCommunity|NotifyLargeCommunity|UnreadSize|Kill|Outage|Cluster|Slow|Bad|RightsEnd|Conversations|Badges|Resume|Rolling|Raid|Failover|Upgrade|HiddenChannelLeaks|Gateway)'

.PHONY: bench
bench: postgres build ## benchmarks: ratios within one run
	go build -o bin/bench ./cmd/bench
	bin/bench all --rookery bin/rookery

# $(call need,PROGRAM,OTHER PATHS,PACKAGES) installs packages if there is no such program. It uses apt-get where there is one
# and the user may run it; elsewhere a line says what to install.
SUDO := $(shell [ "$$(id -u)" = 0 ] || command -v sudo)
define need
	@command -v $(1) >/dev/null || [ -n "$$(ls $(2) 2>/dev/null)" ] || { \
		command -v apt-get >/dev/null && [ "$$(id -u)" = 0 -o -n "$(SUDO)" ] || { echo "please install $(3)"; exit 1; }; \
		echo "installing $(3)"; $(SUDO) apt-get update -qq && $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $(3) >/dev/null; }
endef

.PHONY: postgres pgbouncer redis gcc node chromium firefox webkit
postgres:
	$(call need,initdb,/usr/lib/postgresql/*/bin/initdb /opt/homebrew/opt/postgresql*/bin/initdb /usr/local/opt/postgresql*/bin/initdb,postgresql)
pgbouncer:
	$(call need,pgbouncer,/usr/sbin/pgbouncer,pgbouncer)
redis:
	$(call need,redis-server,/usr/bin/redis-server,redis-server)
gcc:
	$(call need,gcc,/usr/bin/gcc,gcc libc6-dev)
.PHONY: alertmanager ffmpeg nftables nspawn versitygw
# Debian would start Alertmanager on all addresses, now and after each boot. It starts no service that is masked.
alertmanager: ## for the test of webhooks
	@command -v prometheus-alertmanager >/dev/null || [ ! -d /run/systemd/system ] || $(SUDO) systemctl mask --quiet prometheus-alertmanager.service
	$(call need,prometheus-alertmanager,/usr/bin/prometheus-alertmanager,prometheus-alertmanager)
ffmpeg: ## for the tests of thumbnails, and to generate speech
	$(call need,ffmpeg,/usr/bin/ffmpeg,ffmpeg)
nftables: ## for the tests of calls through a firewall
	$(if $(wildcard /etc/debian_version),$(call need,nft,/usr/sbin/nft,nftables))
	$(if $(wildcard /etc/debian_version),$(call need,ip,/usr/sbin/ip,iproute2))
nspawn: ## for the test that installs the Debian package
	$(if $(wildcard /etc/debian_version),$(call need,systemd-nspawn,/usr/bin/systemd-nspawn,systemd-container))
versitygw: bin/versitygw ## an S3 server for the tests of files in buckets
bin/versitygw: persistence/testdata/versitygw/go.mod
	cd persistence/testdata/versitygw && go build -o $(CURDIR)/$@ github.com/versity/versitygw/cmd/versitygw
	@touch $@
.PHONY: pebble
pebble: bin/pebble ## a certificate authority for the tests of HTTPS
bin/pebble: httpapi/certificate/testdata/pebble/go.mod
	cd httpapi/certificate/testdata/pebble && go build -o $(CURDIR)/$@ github.com/letsencrypt/pebble/v2/cmd/pebble
	@touch $@
.PHONY: oidc-provider
oidc-provider: actors/service/sso/ssotest/testdata/provider/node_modules ## an identity provider for the tests of single sign-on
.PHONY: bots
bots: $(EXAMPLES)/tickets/node_modules ## discord.js, discord.py and discordgo for the tests of bots
	$(call need,discord.py,-d /usr/lib/python3/dist-packages/discord,python3-discord)
	go -C $(EXAMPLES)/starboard build -o $(CURDIR)/bin/starboard
	go -C $(TOURS)/discordgo build -o $(CURDIR)/bin/discordgo-tour
chromium:
	$(call need,chromium,/usr/bin/chromium,chromium $$(apt-cache search --names-only '^chromium-headless-shell' | cut -d' ' -f1))
firefox:
	$(call need,firefox-esr,/usr/bin/firefox-esr,firefox-esr)
webkit: ## Safari's engine, and a display for it
	$(if $(wildcard /etc/debian_version),$(call need,WebKitWebDriver,/usr/bin/WebKitWebDriver,webkit2gtk-driver))
	$(if $(wildcard /etc/debian_version),$(call need,Xvfb,/usr/bin/Xvfb,xvfb))
	$(if $(wildcard /etc/debian_version),$(call need,NotoColorEmoji,/usr/share/fonts/truetype/noto/NotoColorEmoji.ttf,fonts-noto-color-emoji))
node: cmd/rookery/servertest/testdata/client/node_modules
	$(call need,node,/usr/bin/node,nodejs npm)

%/node_modules: %/package-lock.json
	$(call need,npm,/usr/bin/npm,nodejs npm)
	cd $* && npm ci --ignore-scripts --no-audit --no-fund --silent
	@touch $@
