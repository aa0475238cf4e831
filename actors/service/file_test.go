package service

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// channelStub replaces the owner of a channel. It counts the notifications of deleted files for each message.
type channelStub struct {
	t        *testing.T
	succeeds int // number of requests that succeed before the others fail; negative: all succeed
	notified map[protocol.MessageID]int
}

func (c *channelStub) Ask(_ context.Context, _, _ string, msg any) (any, error) {
	m, ok := msg.(*protocol.FilesDeleted)
	if !ok {
		c.t.Fatalf("asked %T", msg)
	}
	if c.succeeds == 0 {
		return nil, protocol.ErrUnavailable
	}
	c.succeeds--
	for _, id := range m.Messages {
		c.notified[id]++
	}
	return &protocol.Done{}, nil
}

func (*channelStub) Send(string, string, any) {}

func (c *channelStub) AskAsync(kind, id string, msg any, _ time.Duration, onAnswer func(any, error)) func() {
	onAnswer(c.Ask(context.Background(), kind, id, msg))
	return nil
}

// TestFileDeletionContinues deletes a file, but only the first notification succeeds. The job must notify the
// channel of the other messages, once for each, and only then may the row of the file be deleted.
func TestFileDeletionContinues(t *testing.T) {
	t.Parallel()
	channelOwner := &channelStub{t: t, succeeds: 1, notified: map[protocol.MessageID]int{}}
	s := newServiceWith(t, channelOwner)
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	const messageCount = 2*protocol.MaxMessagesInFilesDeleted + 50
	community, channel, file := protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.FileID]()
	exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, ada.UserID)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO channel (id, name, community_id, type) VALUES ($1, 'general', $2, 'TEXT')`, channel, community)
	exec(`INSERT INTO message (id, channel_id, seq, author_id, search_text) SELECT gen_random_uuid(), $1, n, $2, '' FROM generate_series(1, $3) n`, channel, ada.UserID, messageCount)
	exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, 'x', 'text/plain', 'DOCUMENT', 1, 'c', $2, 'MESSAGE_ATTACHMENT', '00/00000000000000000000000000000')`, file, ada.UserID)
	exec(`INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), id, $1 FROM message`, file)
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer blobs.Close()
	now := protocol.InstantOf(time.Now())
	remainingFiles := func() (n int) { // deletes the rows of files whose deletion is finished, and counts the others
		t.Helper()
		if _, err := (&blob.Sweeper{DB: s.cfg.DB, Blobs: blobs}).SweepDeleted(t.Context(), now); err != nil {
			t.Fatal(err)
		}
		if err := s.cfg.DB.Pool().QueryRow(t.Context(), `SELECT count(*) FROM file`).Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n
	}

	if _, err := s.dispatcher.Do(t.Context(), &protocol.FileDelete.Operation, ada, protocol.Input{Path: map[string]string{"id": file.String()}}); err != nil {
		t.Fatal(err)
	}
	if len(channelOwner.notified) != protocol.MaxMessagesInFilesDeleted || remainingFiles() != 1 {
		t.Errorf("notified of %d messages, and %d files have a row", len(channelOwner.notified), remainingFiles())
	}
	channelOwner.succeeds = -1
	if more, err := s.fileDeletions.Continue(t.Context(), now); more || err != nil || len(channelOwner.notified) != protocol.MaxMessagesInFilesDeleted {
		t.Errorf("while the request may still run: %t, %v", more, err)
	}
	now += protocol.Instant((2 * time.Minute).Milliseconds()) // the request has ended by then
	for more := true; more; {
		if more, err = s.fileDeletions.Continue(t.Context(), now); err != nil {
			t.Fatal(err)
		}
	}
	for id, times := range channelOwner.notified {
		if times != 1 {
			t.Errorf("notified of message %s %d times", id, times)
		}
	}
	if len(channelOwner.notified) != messageCount || remainingFiles() != 0 {
		t.Errorf("notified of %d messages, and %d files have a row", len(channelOwner.notified), remainingFiles())
	}
}

// TestFileOfUnstoredMessage reads a file of a message that is stored a moment later.
func TestFileOfUnstoredMessage(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	community, channel, file := protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.FileID]()
	exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, ada.UserID)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, ada.UserID, community)
	exec(`WITH r AS (INSERT INTO role (id, name, community_id, actions) VALUES (gen_random_uuid(), 'reader', $2, '{READ_MESSAGE}') RETURNING id)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, id FROM r`, ada.UserID, community)
	exec(`INSERT INTO channel (id, name, community_id, type) VALUES ($1, 'general', $2, 'TEXT')`, channel, community)
	exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
		VALUES ($1, 'x', 'text/plain', 'DOCUMENT', 1, 'c', 'MESSAGE_ATTACHMENT', 'p')`, file)
	get := func() error {
		_, err := s.dispatcher.Do(t.Context(), &protocol.FileMetadataGet.Operation, ada, protocol.Input{Path: map[string]string{"id": file.String()}})
		return err
	}
	s.storeTimeout = 0
	if err := get(); !errors.Is(err, protocol.ErrFileDenied) {
		t.Errorf("a file that no stored message shows: %v", err)
	}
	s.storeTimeout = time.Minute
	stored := make(chan struct{})
	go func() {
		defer close(stored)
		exec(`WITH m AS (INSERT INTO message (id, channel_id, seq) VALUES (gen_random_uuid(), $1, 1) RETURNING id)
			INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), id, $2 FROM m`, channel, file)
	}()
	if err := get(); err != nil {
		t.Error(err)
	}
	<-stored
}
