package sfu_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/livekit/protocol/livekit"
	protologger "github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	key    = "rookery"
	secret = "a-secret-of-more-than-thirty-two-characters"
)

// TestMain runs the tests. In processes that tests start, it runs as a parent that a test kills, or as the process of
// TestNoProxyForMediaServers. Their argument is the media server.
func TestMain(m *testing.M) {
	switch os.Getenv("ROOKERY_SFU_TEST") {
	case "parent":
		parent()
	case "proxied":
		if err := sendRequestsWithProxy(os.Getenv("ROOKERY_SFU_INTERNAL")); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	lksdk.SetLogger(protologger.GetDiscardLogger())
	m.Run()
	if err := testenv.CheckWatched(); err != nil {
		log.Fatal(err)
	}
}

// parent starts a child, prints its process id and waits to be killed.
func parent() {
	cfg := configWith(os.Args[1])
	childPID := recordPID(&cfg, os.Getenv("ROOKERY_SFU_DIR"))
	s, err := sfu.Start(cfg)
	if err != nil {
		panic(err)
	}
	if _, err := s.AwaitReady(context.Background()); err != nil {
		panic(err)
	}
	fmt.Println(childPID())
	select {}
}

// recordPID makes each child write its process id to a file in dir. The function that it returns reads the id of the
// latest child, or 0.
func recordPID(cfg *sfu.Config, dir string) func() int {
	file := filepath.Join(dir, "pid")
	cfg.Command = append([]string{"/bin/sh", "-c", `echo $$ >"$0.new" && mv "$0.new" "$0" && exec "$@"`, file}, cfg.Command...)
	return func() int {
		text, _ := os.ReadFile(file)
		pid, _ := strconv.Atoi(strings.TrimSpace(string(text)))
		return pid
	}
}

// config returns a configuration that starts the real media server.
func config(t *testing.T) sfu.Config {
	t.Helper()
	return configWith(testenv.MediaServer(t))
}

func configWith(command ...string) sfu.Config {
	return sfu.Config{Key: key, Secret: secret, Command: command, Log: slog.New(slog.DiscardHandler)}
}

func start(t *testing.T, cfg sfu.Config) *sfu.Server {
	t.Helper()
	s, err := sfu.Start(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Stop)
	return s
}

// within returns a context that ends a test that hangs.
func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// join joins a room as a client.
func join(t *testing.T, s *sfu.Server, url, room, identity string, cb *lksdk.RoomCallback) *lksdk.Room {
	t.Helper()
	token, err := s.Sign(sfu.Token{
		Identity: identity, Name: identity, Expires: time.Now().Add(time.Hour),
		Room: room,
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := lksdk.ConnectToRoomWithToken(url, token, cb)
	if err != nil {
		t.Fatalf("%s can't join: %v", identity, err)
	}
	t.Cleanup(r.Disconnect)
	return r
}

func TestParticipantsMeet(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config(t))
	url, err := s.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	events := make(chan string, 4)
	cb := lksdk.NewRoomCallback()
	cb.OnParticipantConnected = func(p *lksdk.RemoteParticipant) { events <- p.Identity() }
	cb.OnDataPacket = func(p lksdk.DataPacket, params lksdk.DataReceiveParams) {
		events <- params.SenderIdentity + " says " + string(p.ToProto().GetUser().GetPayload())
	}
	join(t, s, url, "room", "ada", cb)
	bob := join(t, s, url, "room", "bob", lksdk.NewRoomCallback())
	if err := bob.LocalParticipant.PublishDataPacket(lksdk.UserData([]byte("hello")), lksdk.WithDataPublishReliable(true)); err != nil {
		t.Fatal(err)
	}
	received := map[string]bool{}
	for len(received) < 2 { // in any order
		select {
		case what := <-events:
			received[what] = true
		case <-within(t).Done():
			t.Fatalf("received only %v", received)
		}
	}
	if !received["bob"] || !received["bob says hello"] {
		t.Errorf("received %v", received)
	}
	rooms := lksdk.NewRoomServiceClient(url, key, secret)
	list, err := rooms.ListParticipants(within(t), &livekit.ListParticipantsRequest{Room: "room"})
	if err != nil || len(list.Participants) != 2 {
		t.Errorf("participants: %v, %v", list, err)
	}
	forged := sfu.Config{URL: "ws://127.0.0.1:1", Key: key, Secret: secret + "x"}
	token, err := start(t, forged).Sign(sfu.Token{Identity: "eve", Expires: time.Now().Add(time.Hour), Room: "room"})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := lksdk.ConnectToRoomWithToken(url, token, lksdk.NewRoomCallback()); err == nil {
		t.Error("a forged token opens the room")
	}
}

// TestChildIsStartedAgain starts a child by its first use, and kills it. Another one must start and accept participants.
func TestChildIsStartedAgain(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	cfg := config(t)
	running := watchLog(&cfg, "LiveKit is running")
	childPID := recordPID(&cfg, t.TempDir())
	s := start(t, cfg)
	if !s.IsIdle() || childPID() != 0 {
		t.Errorf("the child %d runs before it is needed", childPID())
	}
	first, err := s.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	pid := childPID()
	if !sfu.Reachable(within(t), first) {
		t.Error("the child has ended before it was killed")
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	awaitChildExit(t, s, pid, childPID)
	if sfu.Reachable(within(t), first) {
		t.Error("the child has not ended")
	}
	for range 2 { // the log has a line for the killed child and one for its successor
		select {
		case <-running:
		case <-within(t).Done():
			t.Fatal("no other child")
		}
	}
	second, err := s.AwaitReady(within(t))
	if err != nil || childPID() == pid {
		t.Fatalf("child %d at %q after %d at %q: %v", childPID(), second, pid, first, err)
	}
	join(t, s, second, "room", "ada", lksdk.NewRoomCallback())
	last := childPID()
	s.Stop()
	if err := syscall.Kill(last, 0); !errors.Is(err, syscall.ESRCH) {
		t.Errorf("the child %d is there after Stop: %v", last, err)
	}
}

// awaitChildExit waits until the server has noticed that its child has exited.
func awaitChildExit(t *testing.T, s *sfu.Server, pid int, childPID func() int) {
	t.Helper()
	for ctx := within(t); s.APIURL() != "" && childPID() == pid; time.Sleep(time.Millisecond) {
		if ctx.Err() != nil {
			t.Fatalf("the child %d does not exit", pid)
		}
	}
}

// TestMediaPortIsTaken: when another process takes the media port of a child that has died, the next
// child gets another port.
func TestMediaPortIsTaken(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	cfg := config(t)
	running := watchLog(&cfg, "LiveKit is running")
	childPID := recordPID(&cfg, t.TempDir())
	s := start(t, cfg)
	awaitChildPort := func() int { // from the log
		t.Helper()
		select {
		case line := <-running:
			_, after, _ := strings.Cut(line, " udp=")
			number, _, _ := strings.Cut(after, " ")
			port, err := strconv.Atoi(number)
			if err != nil {
				t.Fatalf("no port in %q", line)
			}
			return port
		case <-within(t).Done():
			t.Fatal("no child")
		}
		return 0
	}
	if _, err := s.AwaitReady(within(t)); err != nil {
		t.Fatal(err)
	}
	for ctx := within(t); ; {
		port := awaitChildPort()
		if _, err := s.AwaitReady(ctx); err != nil {
			t.Fatal(err)
		}
		pid := childPID()
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		awaitChildExit(t, s, pid, childPID)
		l, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
		if err != nil {
			if ctx.Err() != nil {
				t.Fatal(err)
			}
			continue // the next child was faster
		}
		defer l.Close()
		if next := awaitChildPort(); next == port {
			t.Errorf("the next child has port %d too, though it is taken", port)
		}
		return
	}
}

// TestGivenPortIsTaken: if a port of the configuration is in use, Start returns an error.
func TestGivenPortIsTaken(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", ":0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	cfg := config(t)
	cfg.TCPPort = l.Addr().(*net.TCPAddr).Port
	if s, err := sfu.Start(cfg); err == nil || !strings.Contains(err.Error(), "(TCP) can't be used") {
		t.Errorf("%v, %v", s, err)
	}
}

// TestNoChildIsLeftBehind: when a parent is killed, its child exits.
func TestNoChildIsLeftBehind(t *testing.T) {
	t.Parallel()
	cmd := exec.Command(os.Args[0], testenv.MediaServer(t))
	cmd.Env = append(os.Environ(), "ROOKERY_SFU_TEST=parent", "ROOKERY_SFU_DIR="+t.TempDir())
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	child, err := strconv.Atoi(strings.TrimSpace(line))
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(child, 0); err != nil {
		t.Fatalf("the child %d does not run: %v", child, err)
	}
	_ = cmd.Process.Kill()
	_ = cmd.Wait()
	ctx := within(t)
	for !processEnded(child) {
		if ctx.Err() != nil {
			t.Fatalf("the child %d outlives its killed parent", child)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// processEnded reports whether a process has exited, also if its parent has not waited for it.
func processEnded(pid int) bool {
	if errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
		return true
	}
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return true
	}
	_, after, _ := strings.Cut(string(stat), ") ")
	return strings.HasPrefix(after, "Z")
}

// TestUnusableChild: if a child cannot run, the log has its last output.
func TestUnusableChild(t *testing.T) {
	t.Parallel()
	cfg := configWith("/bin/sh", "-c", "echo no such thing >&2; exit 3")
	lines := watchLog(&cfg, "started again")
	s := start(t, cfg)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, _ = s.AwaitReady(ctx) // starts the child
	select {
	case text := <-lines:
		if !strings.Contains(text, "no such thing") {
			t.Errorf("logged: %s", text)
		}
	case <-within(t).Done():
		t.Fatal("nothing was logged")
	}
	if s.APIURL() != "" {
		t.Errorf("API at %q", s.APIURL())
	}
}

// watchLog returns the lines of the log that contain a text.
func watchLog(cfg *sfu.Config, text string) <-chan string {
	lines := make(chan string, 64)
	cfg.Log = slog.New(slog.NewTextHandler(writer(func(p []byte) {
		if strings.Contains(string(p), text) {
			select {
			case lines <- string(p):
			default:
			}
		}
	}), nil))
	return lines
}

type writer func([]byte)

func (w writer) Write(p []byte) (int, error) {
	w(p)
	return len(p), nil
}

func TestTokens(t *testing.T) {
	t.Parallel()
	s := start(t, sfu.Config{URL: "wss://voice.example", Key: key, Secret: secret})
	want := sfu.Token{Identity: "u", Name: "Ada", Room: "r", Ticket: "t", Expires: time.Unix(time.Now().Unix()+3600, 0)}
	signed, err := s.Sign(want)
	if err != nil {
		t.Fatal(err)
	}
	got, err := s.Verify(signed)
	if err != nil || got != want {
		t.Errorf("got %+v, %v", got, err)
	}
	old, err := s.Sign(sfu.Token{Identity: "u", Expires: time.Now().Add(-time.Minute)})
	if err != nil {
		t.Fatal(err)
	}
	for _, bad := range []string{"", "x", signed + "x", old} {
		if _, err := s.Verify(bad); !errors.Is(err, sfu.ErrToken) {
			t.Errorf("token %q: %v", bad, err)
		}
	}
	if url, err := s.AwaitReady(within(t)); err != nil || url != "https://voice.example" {
		t.Errorf("API at %q, %v", url, err)
	}
}

func TestConfigContradicts(t *testing.T) {
	t.Parallel()
	for name, cfg := range map[string]sfu.Config{
		"no secret":      {URL: "wss://voice.example", Key: key},
		"no scheme":      {URL: "voice.example", Key: key, Secret: secret},
		"only internal":  {InternalURL: "ws://127.0.0.1"},
		"wrong internal": {URL: "wss://voice.example", InternalURL: "ftp://x", Key: key, Secret: secret},
	} {
		if _, err := sfu.Start(cfg); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func TestReplaceSecret(t *testing.T) {
	testenv.Part(t, "media")
	s := start(t, config(t))
	old, err := s.Sign(sfu.Token{Identity: "ada", Room: "room", Expires: time.Now().Add(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	for _, childState := range []string{"idle", "running"} {
		s.ReplaceSecret(secret + childState)
		api, err := s.AwaitReady(within(t))
		if err == nil {
			_, err = s.Participants(within(t), api, "room")
		}
		if err != nil {
			t.Errorf("a child that was %s refuses the new secret: %v", childState, err)
		}
	}
	if _, err := s.Verify(old); err == nil {
		t.Error("a token of the old secret is accepted")
	}
}
