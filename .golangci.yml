# All linters that help; each exclusion with its reason.
version: "2"
run:
  timeout: 90m # in CI it gets only idle time
linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
    - forbidigo
    - gocritic
    - govet
    - ineffassign
    - intrange
    - misspell
    - nilerr
    - noctx
    - nolintlint
    - predeclared
    - revive
    - rowserrcheck
    - sloglint
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usestdlibvars
    - wastedassign
  settings:
    exhaustive:
      default-signifies-exhaustive: true
    forbidigo:
      forbid:
        - pattern: ^strings\.(Replace|ReplaceAll|NewReplacer)$|\.ReplaceAllString
          msg: build SQL from named fragments, and don't rewrite its text
    lll: # make check runs it apart, for new lines only
      line-length: 140
      tab-width: 4
    govet:
      enable-all: true
      disable:
        - fieldalignment # order of fields tells the story; hot structs are measured instead
        - shadow # err in an inner scope is Go's own idiom
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: context-as-argument
        - name: error-return
        - name: error-naming
        - name: unexported-return
    usestdlibvars:
      http-method: false # the operations table spells methods as the contract does, and so does what reads it
  exclusions:
    generated: strict
    rules:
      - path: cmd/bench/
        linters: [errcheck]
        source: 'defer .*Close\(' # a connection of a benchmark that is over
      - path: _test\.go
        linters: [noctx, unparam, errcheck, bodyclose] # tests end with the process and fail loudly elsewhere
      - linters: [errcheck]
        source: '_ = |defer .*\.Close\(\)' # closing what was only read tells nothing
      - path: ^cmd/
        linters: [errcheck]
        source: 'fmt\.Fprint' # a terminal that is gone can't be told
      - linters: [errcheck]
        source: 'fmt\.Fprintf?\((hash|sum),' # writing to a hash never fails
      - path: ^protocol/(alias|channel_permission|component|file|reminder|role|span|user)\.go$
        linters: [lll]
        source: 'baseAlias:|json:"resourceType"|enum:"(message,eventSoon|roles,everyone|BUTTON,|PLAINTEXT,)|rule:"(name,groupName|trim,username)' # a struct tag can't be wrapped
      - path-except: ^persistence/(backup/|importdb/)?\w+\.go$
        linters: [forbidigo] # the statements are there
      - path: _test\.go
        linters: [forbidigo]
      - linters: [forbidigo]
        source: 'lineError\{|likeEscapes =|ToValidUTF8|blob\.Address|"_", " "\)' # these texts are no SQL
      - path: ^protocol/id\.go$
        linters: [revive]
        text: exported type \w+ID should be of the form # one comment says what all the ids are
      - linters: [staticcheck]
        text: QF1008 # naming the embedded field says whose method it is
      - path: _test\.go
        linters: [staticcheck]
        text: ws\.ReadFrame is deprecated # it trusts the peer; in tests that is our own server
      - linters: [staticcheck]
        text: 'SA1019: .*(age\.(GenerateX25519Identity|ParseRecipients)|s2\.Dict)' # operators' keys and the nodes' format must keep working
formatters:
  enable: [gofmt]
