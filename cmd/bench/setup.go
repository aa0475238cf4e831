//go:build linux

package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/protocol"
)

// Numbers of users.
const (
	allUsers = 10_000
	senders  = 64 // users with a private channel of their own
	readers  = 16 // members of the channel with the long history of messages
)

// Limits of the flag --messages. Ten million messages take 10 GB on the disk.
const (
	minMessages = 1000
	maxMessages = 100_000_000
)

const maxRuns = 20 // limit of the flag --runs

// setup is the data directory with users, channels and messages that the measurements use. Each
// measurement starts the server again on it.
type setup struct {
	dataDir          string // of the server
	binary           string // path of the build of the server that is being measured
	profileDir       string // directory for profiles; empty: write none
	community        string // id
	generalChannel   string // id of a public channel that all users are members of
	users            []user
	senderChannels   []string // ids of the private channels of the senders
	plainSQLChannels []string // ids of channels without members, into which bench inserts messages with plain SQL
	historyChannel   string   // id of the channel with the long history
	hasHistory       bool     // the long history is stored
	searchedPrivate  string   // id of the private channel of the searches; empty until their messages are stored
	generalMessages  int      // how many messages failover.go has sent to generalChannel; used to number them
	targetMessages   int      // the flag --messages: the number of messages to import, or to store as history
	skipsReactions   bool
	call             callOptions
	results          *resultTable // of the build that is being measured
}

// user is a user with an access token.
type user struct {
	id    string
	token string
}

// measurement measures one subject, and adds its results to setup.results.
type measurement = func(context.Context, *setup)

// runMeasurements creates a setup, runs the measurements on it and prints the results.
func runMeasurements(ctx context.Context, command string, args []string, measurements ...measurement) {
	flags := flag.NewFlagSet(command, flag.ExitOnError)
	s := &setup{}
	flags.StringVar(&s.binary, "rookery", "bin/rookery", "the server's binary")
	otherBinary := flags.String("compare", "", "another build of the server, which takes the place of the base in the table")
	runs := flags.Int("runs", 1, "how often to measure; the table has the medians")
	keep := flags.Bool("keep", false, "leave the data directory behind")
	flags.StringVar(&s.profileDir, "profiles", "",
		"directory for CPU profiles of the server, empty for none (they cost a little)")
	defaultMessages := 1_000_000
	if command == "move" {
		defaultMessages = 2500 // the reactions to a million take over an hour
		flags.BoolVar(&s.skipsReactions, "skip-reactions", false, "import no reactions")
	}
	flags.IntVar(&s.targetMessages, "messages", defaultMessages, "number of messages that import, move and messages store")
	s.call.define(flags)
	_ = flags.Parse(args)
	if s.targetMessages < minMessages || s.targetMessages > maxMessages {
		fail("--messages must be from %d to %d", minMessages, maxMessages)
	}
	if *runs < 1 || *runs > maxRuns {
		fail("--runs must be from 1 to %d", maxRuns)
	}
	defer func() {
		if *keep {
			progress("kept: %s", s.dataDir)
			return
		}
		_ = os.RemoveAll(s.dataDir)
	}()
	s.create(ctx)
	binaries := []string{s.binary}
	if *otherBinary != "" {
		binaries = append(binaries, *otherBinary)
	}
	tables, failed := s.measureInTurns(ctx, measurements, binaries, *runs)
	table := tables[0].medians()
	if *otherBinary != "" { // show the values of the other build as the bases
		table.replaceBases(tables[1].medians(), *otherBinary)
	}
	table.print(os.Stdout)
	if failed > 0 {
		fail("%d measurements failed", failed)
	}
}

// measureInTurns runs each measurement several times with each build of the server. The builds take turns, so that a
// change in the machine's load affects all of them. It returns a table for each build, and the number of failures.
func (s *setup) measureInTurns(
	ctx context.Context, measurements []measurement, binaries []string, runs int,
) ([]resultTable, int) {
	tables, failed := make([]resultTable, len(binaries)), 0
	for _, measure := range measurements {
		for range runs {
			for i, binary := range binaries {
				s.binary, s.results = binary, &tables[i]
				err := catch(func() { measure(ctx, s) })
				check(ctx.Err()) // an interruption ends the command, a failed measurement does not
				if err != nil {
					fmt.Fprintln(os.Stderr, "bench:", err)
					failed++
				}
			}
		}
	}
	return tables, failed
}

// create creates the data directory. The server sets itself up, and SQL adds the users.
func (s *setup) create(ctx context.Context) { s.createWith(ctx, s.insertUsers) }

func (s *setup) createWith(ctx context.Context, insertUsers func(context.Context)) {
	began := time.Now()
	s.createDirectories()
	server := s.startServer(ctx)
	defer server.stop()
	created := setUpServer(ctx, client.API{Base: "http://" + server.addr})
	s.community, s.generalChannel = created.Community, created.General
	insertUsers(ctx)
	s.writeTokens()
	progress("setup: created %d users in %.1f s", len(s.users), time.Since(began).Seconds())
}

// setUpServer creates the first user and community, which gets the notification level of the default template.
func setUpServer(ctx context.Context, api client.API) *client.Owner {
	owner := must(api.Setup(ctx))
	level := map[string]string{"defaultNotificationLevel": "all"}
	check(api.WithToken(owner.Token).Call(ctx, "PATCH", "/api/community/"+owner.Community, level, nil))
	return owner
}

// newCommunity is a request for a community with the template that the web client preselects.
func newCommunity(name string, number int) map[string]string {
	return map[string]string{"name": fmt.Sprint(name, number), "template": "FRIENDS"}
}

func (s *setup) createDirectories() {
	if s.profileDir != "" {
		check(os.MkdirAll(s.profileDir, 0o755))
	}
	s.dataDir = must(os.MkdirTemp("", "rookery-bench-"))
	// Postgres may run as another system user, who must be able to enter the directory.
	check(os.Chmod(s.dataDir, 0o711))
}

// startServer starts the server on the data directory.
func (s *setup) startServer(ctx context.Context, flags ...string) *server {
	server := startServer(ctx, s.binary, s.dataDir, flags...)
	server.profileDir = s.profileDir
	return server
}

// writeTokens signs an access token for each user, as the server does after a login. It also writes
// the tokens to tokenFile.
func (s *setup) writeTokens() {
	signer := must(large.ReadSigner(s.dataDir))
	var lines strings.Builder
	for i := range s.users {
		u := &s.users[i]
		u.token = must(signer.Token(u.id, username(i)))
		lines.WriteString(u.token + "\n")
	}
	check(os.WriteFile(s.tokenFile(), []byte(lines.String()), 0o600))
}

// tokenFile returns the path of the file with the users' tokens, one per line.
func (s *setup) tokenFile() string { return filepath.Join(s.dataDir, "tokens") }

func username(i int) string { return fmt.Sprintf("bench%05d", i) }

func newID() string { return protocol.NewID[protocol.AnyID]().String() }

// progress prints what bench does.
func progress(format string, args ...any) {
	fmt.Printf("%s  "+format+"\n", append([]any{time.Now().Format(time.TimeOnly)}, args...)...)
}

// failure is the value with which check panics.
type failure struct{ error }

// check ends the measurement or command if err is not nil. Only the goroutine that runs catch may call it.
func check(err error) {
	if err != nil {
		panic(failure{err})
	}
}

// fail ends the measurement or command with an error.
func fail(format string, args ...any) { check(fmt.Errorf(format, args...)) }

// must returns value. Like check, it ends the measurement or command if err is not nil.
func must[T any](value T, err error) T {
	check(err)
	return value
}

// catch calls f, and returns the error with which check has ended it.
func catch(f func()) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case failure:
			err = v.error
		default:
			panic(v)
		}
	}()
	f()
	return nil
}

// together calls f for each i below n, each on a goroutine of its own, and waits for all of them. Like check, it ends
// the measurement if one of them fails.
func together(n int, f func(i int)) {
	var all errgroup.Group
	for i := range n {
		all.Go(func() error { return catch(func() { f(i) }) })
	}
	check(all.Wait())
}
