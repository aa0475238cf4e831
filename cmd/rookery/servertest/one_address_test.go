package servertest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/cookiejar"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/redistest"
	"github.com/rookery-chat/rookery/protocol"
)

const schoolSize = 200

// student sends what a browser sends, and waits out refusals as the web client does. It does nothing after an error.
type student struct {
	ctx      context.Context
	number   int
	node     *node
	api      load.API
	err      error
	lockouts *atomic.Int32 // refusals with a long wait
}

func (s *student) expect(want int, method, path string, body, reply any) {
	for mayBeDone := false; s.err == nil; {
		err := s.api.Call(s.ctx, method, path, body, reply)
		refusal, isRefused := errors.AsType[*load.StatusError](err)
		switch {
		case err == nil && want == http.StatusOK, isRefused && status(err) == want, mayBeDone && status(err) == http.StatusConflict:
			return
		case isRefused && refusal.RetryAfter > 0:
			if refusal.RetryAfter > 10*time.Second {
				s.lockouts.Add(1)
			}
			time.Sleep(refusal.RetryAfter + rand.N(min(refusal.RetryAfter, 10*time.Second)))
		case status(err) == http.StatusServiceUnavailable: // other tests share the CPUs, so 200 password hashes can outlast a request
			mayBeDone = true
		default:
			s.err = fmt.Errorf("%s: want status %d, got %w", path, want, err)
		}
	}
}

func (s *student) open(page string) {
	s.expect(200, "GET", page, nil, nil)
	s.expect(401, "POST", "/api/auth/refresh", nil, nil)
	s.expect(200, "GET", "/api/onboarding/status", nil, nil)
	s.expect(200, "GET", "/api/instance/settings/public", nil, nil)
}

// enter gets a token and connects with it, after another tab has tried an invalid one.
func (s *student) enter(path string, body any) {
	var tokens protocol.Tokens
	if s.expect(200, "POST", path, body, &tokens); s.err != nil {
		return
	}
	if s.isCareless() {
		_, _ = load.Dial(s.ctx, s.node.addr, load.Options{Token: "invalid"})
	}
	socket, err := load.Dial(s.ctx, s.node.addr, load.Options{Token: tokens.AccessToken})
	for errors.Is(err, io.EOF) { // Socket.IO has no 503: a busy server hangs up, and clients reconnect
		socket, err = load.Dial(s.ctx, s.node.addr, load.Options{Token: tokens.AccessToken})
	}
	if s.err = err; err == nil {
		socket.Close()
	}
}

func (s *student) isCareless() bool { return s.number%10 == 0 }

func (s *student) account(password, code string) map[string]string {
	return map[string]string{"username": fmt.Sprint("student", s.number), "password": password, "code": code}
}

// TestOneAddress has a school come in through one IP address, in each of three ways, with the default rate limits.
func TestOneAddress(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	m := startMove(t, "--rate-limits", "on", "--redis-url", redistest.New(t).URL())
	students := make([]student, schoolSize)
	var lockouts atomic.Int32
	for i := range students {
		jar, _ := cookiejar.New(nil)
		n := m.nodes[i%len(m.nodes)]
		students[i] = student{number: i, node: n, api: load.API{Base: n.url(), HTTP: &http.Client{Jar: jar}}, lockouts: &lockouts}
		member := &fake.Member{ID: fake.IDAt(1000 + i), Name: fmt.Sprint("gamer", i)}
		m.discord.Edit(func() { m.discord.Members = append(m.discord.Members, member) })
	}
	everyone := func(what string, maxLockouts int, act func(*student)) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute+testTimeout)
		defer cancel()
		var running sync.WaitGroup
		start := time.Now()
		for i := range students {
			students[i].ctx = ctx
			running.Go(func() { act(&students[i]) })
		}
		running.Wait()
		for _, s := range students {
			m.must(s.err)
		}
		if n := int(lockouts.Swap(0)); n > maxLockouts {
			t.Fatalf("%s: %d lockouts, want at most %d", what, n, maxLockouts)
		}
		t.Logf("%s: %v", what, time.Since(start))
	}
	logOut := func(s *student) { s.expect(200, "POST", "/api/auth/logout", nil, nil) }
	code := m.owner.Invite
	m.register("taken")

	everyone("register", 0, func(s *student) {
		s.open("/join/" + code)
		s.expect(200, "GET", "/api/invite/public/"+code, nil, nil)
		if s.isCareless() {
			s.expect(409, "POST", "/api/users", map[string]string{"username": "taken", "password": load.Password, "code": code}, nil)
		}
		s.expect(200, "POST", "/api/users", s.account(load.Password, code), nil)
		s.enter("/api/auth/login", s.account(load.Password, ""))
	})
	m.expectRow(fmt.Sprint(schoolSize+2), `SELECT count(*) FROM membership WHERE community_id = $1`, m.owner.Community)
	everyone("renew and reconnect", 0, func(s *student) { s.enter("/api/auth/refresh", nil) })
	everyone("log out", 0, logOut)

	// Ten uncorrected typos look like guessing, and make everyone wait for up to a minute.
	uncorrected := make(chan struct{}, testenv.Size(5, schoolSize))
	everyone("log in", testenv.Size(0, 2*schoolSize), func(s *student) {
		s.open("/")
		if s.isCareless() {
			uncorrected <- struct{}{}
			defer func() { <-uncorrected }()
			s.expect(401, "POST", "/api/auth/login", s.account("mistyped", ""), nil)
			time.Sleep(time.Duration(testenv.Size(0, 10)) * time.Second) // types it again
		}
		s.enter("/api/auth/login", s.account(load.Password, ""))
	})
	everyone("log out", 0, logOut)

	everyone("arrive from Discord", 0, func(s *student) {
		var invite protocol.ArrivalInvite
		var attempt protocol.SSOAttempt
		s.open("/discord/" + m.community)
		s.expect(200, "GET", "/api/arrivals/"+m.community, nil, &invite)
		s.expect(200, "POST", "/api/auth/sso/start", map[string]any{"providerId": invite.ProviderID}, &attempt)
		s.open("/") // Discord redirects back
		callback := m.discord.Authorize(attempt.URL, fake.IDAt(1000+s.number))
		s.enter("/api/auth/sso/login", protocol.FinishSSO{Ticket: attempt.Ticket, CallbackURL: callback})
	})
	m.expectRow(fmt.Sprint(schoolSize), `SELECT count(*) FROM sso_identity`)
}

func TestPrivateInvites(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newSSOStage(t)
	db, err := persistence.Open(t.Context(), persistence.Config{URL: s.db.Config().ConnString(), MaxConns: 1})
	s.must(err)
	defer db.Close()
	s.register("member")
	for _, step := range []struct {
		sql  string
		want bool
	}{
		{`UPDATE instance_settings SET registration_mode = 'OPEN'`, true},
		{`UPDATE instance_invite SET created_by = (SELECT id FROM app_user WHERE username = 'member')`, false},
		{`UPDATE instance_settings SET registration_mode = 'INVITE_ONLY'`, true},
		{`UPDATE channel SET publication = (SELECT jsonb_build_object('inviteId', invite_id) FROM instance_invite_usage)`, false},
	} {
		_, err := s.db.Exec(t.Context(), step.sql)
		s.must(err)
		if got, err := db.IsPrivateInvite(t.Context(), s.owner.Invite); got != step.want || err != nil {
			t.Errorf("after %s: private is %v, %v", step.sql, got, err)
		}
	}
}

func TestValidCodeIsNoGuess(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--rate-limits", "on")
	s := ssoStage{T: t, db: connectPool(t, url)}
	owner, err := n.api().Setup(within(t))
	s.must(err)
	var accounts int
	register := func(code string) error {
		accounts++
		account := map[string]string{"username": fmt.Sprint("user", accounts), "password": load.Password, "code": code}
		return n.api().Call(within(t), "POST", "/api/users", account, nil)
	}
	s.must(register(owner.Invite))
	_, err = s.db.Exec(t.Context(), `UPDATE role SET actions = actions || '{CREATE_INVITE}' WHERE community_id IS NOT NULL;
		INSERT INTO instance_invite (id, code, created_by) SELECT id, 'class', id FROM app_user WHERE username = 'user1';
		INSERT INTO instance_invite_default_community (id, invite_id, community_id)
			SELECT i.id, i.id, c.id FROM instance_invite i, community c WHERE i.code = 'class'`)
	s.must(err)
	for range 30 {
		s.must(register("class"))
	}
	_, err = s.db.Exec(t.Context(), `UPDATE instance_settings SET invited_per_day = 30`)
	s.must(err)
	for range 12 {
		if err := register("class"); status(err) != http.StatusForbidden {
			t.Fatalf("over the daily limit: %v", err)
		}
	}
	s.must(register(owner.Invite))

	_, err = s.db.Exec(t.Context(), `UPDATE instance_settings SET registration_mode = 'OPEN'`) // makes the member's invite public
	s.must(err)
	exhaust := func(code string) {
		for range 11 {
			if status(register(code)) == http.StatusTooManyRequests {
				return
			}
		}
		t.Errorf("registrations with the code %q have no limit", code)
	}
	exhaust("class")
	s.must(register(owner.Invite))
	exhaust("guess")
}
