//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"strings"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// insertUsers creates allUsers members of the community, and the private channels. Restart the server
// afterwards, because it keeps the community in memory and does not see the new rows.
func (s *setup) insertUsers(ctx context.Context) {
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	s.insertMembers(ctx, db, allUsers)
	// User 0 is the only member of the channel own0, user 1 of own1, and so on.
	s.senderChannels = s.insertChannels(ctx, db, "own", senders, func(i int) []user { return s.users[i : i+1] })
	// measureInserts bypasses the server and writes to these channels with plain SQL, so they need no members.
	s.plainSQLChannels = s.insertChannels(ctx, db, "plain", senders, func(int) []user { return nil })
	// The channel for the long history. The constant readers is the number of its members.
	s.historyChannel = s.insertChannels(ctx, db, "archive", 1, func(int) []user { return s.users[:readers] })[0]
	must(db.Exec(ctx, "ANALYZE app_user, membership, role_assignment, channel, channel_membership"))
}

// insertMembers stores n further users as members of the community.
func (s *setup) insertMembers(ctx context.Context, db *pgx.Conn, n int) {
	first := len(s.users)
	for range n {
		s.users = append(s.users, user{id: newID()})
	}
	copyRows(ctx, db, "app_user", []string{"id", "username", "password_hash"}, n, func(i int) []any {
		return []any{s.users[first+i].id, username(first + i), "none"} // nobody logs in with a password
	})
	copyRows(ctx, db, "membership", []string{"id", "user_id", "community_id"}, n, func(i int) []any {
		return []any{newID(), s.users[first+i].id, s.community}
	})
	must(db.Exec(ctx, `
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), m.user_id, m.community_id, r.id
		FROM membership m JOIN role r ON r.community_id = m.community_id AND r.kind = 'MEMBER'
		WHERE m.community_id = $1
		ON CONFLICT DO NOTHING`, s.community))
}

// connectDatabase connects to the Postgres of the running server.
func (s *setup) connectDatabase(ctx context.Context) *pgx.Conn {
	return must(pgx.Connect(ctx, s.databaseURL(ctx)))
}

// execute runs a statement in the Postgres of the running server.
func (s *setup) execute(ctx context.Context, sql string, args ...any) {
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	must(db.Exec(ctx, sql, args...))
}

// queryNumber returns the number that a query finds in the Postgres of the running server.
func (s *setup) queryNumber(ctx context.Context, sql string, args ...any) (n int) {
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	check(db.QueryRow(ctx, sql, args...).Scan(&n))
	return n
}

// databaseURL returns the address of the Postgres that the server has started. It asks the server's binary.
func (s *setup) databaseURL(ctx context.Context) string {
	url := must(exec.CommandContext(ctx, s.binary, "postgres-url", "--data", s.dataDir).Output())
	return strings.TrimSpace(string(url))
}

// copyRows stores n rows in a table. row returns the values of row i.
func copyRows(ctx context.Context, db *pgx.Conn, table string, columns []string, n int, row func(i int) []any) {
	i := 0
	must(db.CopyFrom(ctx, pgx.Identifier{table}, columns, pgx.CopyFromFunc(func() ([]any, error) {
		if i == n {
			return nil, nil // no more rows
		}
		i++
		return row(i - 1), nil
	})))
}

// insertChannels creates n private text channels and returns their ids. membersOf returns the members of channel i.
func (s *setup) insertChannels(ctx context.Context, db *pgx.Conn, namePrefix string, n int,
	membersOf func(i int) []user) []string {
	ids := make([]string, n)
	for i := range ids {
		ids[i] = newID()
		must(db.Exec(ctx, "INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, $2, $3, true)",
			ids[i], fmt.Sprint(namePrefix, i), s.community))
		for _, u := range membersOf(i) {
			must(db.Exec(ctx, "INSERT INTO channel_membership (id, user_id, channel_id) VALUES ($1, $2, $3)",
				newID(), u.id, ids[i]))
		}
	}
	return ids
}

// insertVoiceChannel creates a voice channel at the end of the community's list, and returns its id.
func (s *setup) insertVoiceChannel(ctx context.Context) string {
	id := newID()
	s.execute(ctx, `INSERT INTO channel (id, community_id, name, type, is_private, position)
		VALUES ($1, $2, $3, 'VOICE', false, 99)`, id, s.community, "voice-"+id)
	return id
}

// eventSize returns the size of the Socket.IO packet that the server makes from a message with textSize bytes of text.
func (s *setup) eventSize(ctx context.Context, server *server, textSize int) int {
	lengths := make(chan int, 1)
	onEvent := func(name string, payload json.RawMessage) {
		if name == "newMessage" {
			select {
			case lengths <- len(payload) + eventOverhead: // the bytes that Socket.IO puts around the payload
			default: // one length is enough
			}
		}
	}
	author := s.users[len(s.users)-1] // the author's socket receives the event, too
	socket := must(client.Dial(ctx, server.addr, client.Options{Token: author.token, OnEvent: onEvent}))
	defer socket.Close()
	must(socket.SendMessage(ctx, s.generalChannel, string(messageText(0 /* number */, textSize, monotonic()))))
	select {
	case length := <-lengths:
		return length
	case <-ctx.Done():
		panic(failure{ctx.Err()})
	}
}
