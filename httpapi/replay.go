package httpapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Recorders sends messages to the recorders of the nodes. A recorder keeps the last minutes of a user's screen share,
// from which the user can make clips. The files of a recording exist only on the node that made it.
//
// So each handler below first performs an operation that locates the caller's recording, and then asks that node's
// recorder. In these replies and messages, Session is the id of the recording, not of a login.
type Recorders interface {
	Ask(ctx context.Context, node string, msg any) (any, error)
}

const (
	segmentPrefix = "/api/livekit/replay/preview/segment/"
	// segmentCacheControl forbids caching, because all recordings use the same segment names. A cache would show old
	// segments in the next recording, or to the next user of the browser.
	segmentCacheControl = "private, no-store"
	// closeReplayTimeout is how long a request waits until the recorder has closed the video that was downloaded. After
	// a timeout, the recorder closes the video later by itself.
	closeReplayTimeout = 5 * time.Second
)

// segmentNames matches the names of segments. It accepts .ts although the recorder makes no such files, because
// existing clients expect the error "not found" for them, not "malformed name".
var segmentNames = regexp.MustCompile(`^[\w-]+\.(?:ts|m4s|mp4)$`)

// askRecorder sends a message to the recorder of a node and returns the answer. If the recorder has no such recording,
// it returns ErrNoReplayToShow, because existing clients expect exactly that text.
func askRecorder[T any](x *exchange, node string, msg any) (*T, error) {
	reply, err := x.s.cfg.Recorders.Ask(x.r.Context(), node, msg)
	clientErr, isClientErr := errors.AsType[*protocol.Error](err)
	hasNoRecording := isClientErr && clientErr.Message == protocol.ErrNoReplay.Message // errors.Is does not compare messages
	switch {
	case hasNoRecording:
		return nil, protocol.ErrNoReplayToShow
	case err != nil:
		return nil, err
	}
	typed, ok := reply.(*T)
	if !ok {
		return nil, fmt.Errorf("recorder returned %T", reply)
	}
	return typed, nil
}

// servePlaylist sends the playlist with which clients preview a recording. It lists the recording's segments, which
// are short video files.
func (s *Server) servePlaylist(x *exchange) error {
	recording, err := performAs[protocol.ReplayLocation](x, &protocol.ReplayPlaylist.Operation)
	if err != nil {
		return err
	}
	question := &protocol.AskReplayList{Recording: recording.Recording, Prefix: segmentPrefix}
	playlist, err := askRecorder[protocol.ReplayList](x, recording.Node, question)
	switch {
	case err != nil:
		return err
	case playlist.Text == "":
		return protocol.ErrReplayEmpty
	}
	x.w.Header().Set("Content-Type", protocol.ReplayPlaylist.Serves)
	x.w.WriteHeader(http.StatusOK)
	if x.r.Method != http.MethodHead {
		_, _ = io.WriteString(x.w, playlist.Text) // if it fails, the client has disconnected
	}
	return nil
}

// serveSegment sends one of the video files in the playlist.
func (s *Server) serveSegment(x *exchange) error {
	name := x.Input.Path["segmentFile"]
	if !segmentNames.MatchString(name) {
		return protocol.ErrReplayName
	}
	recording, err := performAs[protocol.ReplayLocation](x, &protocol.ReplaySegment.Operation)
	if err != nil {
		return err
	}
	return serveRanges(x, func(offset int64) (*protocol.ReplayPart, error) {
		question := &protocol.ReadRecording{Recording: recording.Recording, Name: name, Offset: offset}
		return askRecorder[protocol.ReplayPart](x, recording.Node, question)
	})
}

// serveSnapshot sends the snapshot of the caller's recording.
func (s *Server) serveSnapshot(x *exchange) error {
	recording, err := performAs[protocol.ReplayLocation](x, &protocol.ReplaySnapshotGet.Operation)
	if err != nil {
		return err
	}
	return serveRanges(x, func(offset int64) (*protocol.ReplayPart, error) {
		question := &protocol.ReadSnapshot{ID: *recording.Snapshot, Recording: recording.Recording, Offset: offset}
		return askRecorder[protocol.ReplayPart](x, recording.Node, question)
	})
}

// serveRanges sends a video of a recorder, or the ranges that the client requests.
func serveRanges(x *exchange, read func(offset int64) (*protocol.ReplayPart, error)) error {
	video := &recordingFile{read: read}
	first, err := video.load(0) // the answer also contains the size of the video
	if err != nil {
		return err
	}
	video.size = first.Size
	h := x.w.Header()
	h["Content-Type"], h["Cache-Control"] = []string{protocol.ReplaySegment.Serves}, []string{segmentCacheControl}
	r := x.r.Clone(x.r.Context())     // because normalizeRange changes its headers
	normalizeRange(r, video.size)     // removes a Range header that must be ignored
	w := newFileWriter(x, video.size) // its writes fail if the client is too slow
	http.ServeContent(w, r, "", time.Time{}, video.content())
	if err := video.failure(); err != nil && x.r.Context().Err() == nil {
		if !protocol.HasCode(err, protocol.CodeNotFound) { // recordings and snapshots may end while a player reads them
			x.log(slog.LevelWarn, "a recorder failed and the client received only a part of a video", err)
		}
		abortResponse() // closes the connection, so that the client notices that the body is incomplete
	}
	return nil
}

// downloadReplay sends a part of the caller's recording as one video. The recorder makes the video when it
// receives OpenReplay, and keeps it until it receives CloseReplay.
func (s *Server) downloadReplay(x *exchange) error {
	recording, err := performAs[protocol.ReplayLocation](x, &protocol.ReplayStream.Operation)
	if err != nil {
		return err
	}
	videoID := protocol.NewRandomID[protocol.AnyID]()
	defer func() { // also if OpenReplay fails, because the recorder might have made the video and only its reply was lost
		ctx, cancel := context.WithTimeout(context.WithoutCancel(x.r.Context()), closeReplayTimeout)
		defer cancel()
		if _, err := s.cfg.Recorders.Ask(ctx, recording.Node, &protocol.CloseReplay{ID: videoID}); err != nil {
			x.log(slog.LevelDebug, "a download of a replay could not be closed; the recorder closes it later", err)
		}
	}()
	opened, err := askRecorder[protocol.OpenedReplay](x, recording.Node, &protocol.OpenReplay{
		ID: videoID, Recording: recording.Recording, User: x.Caller.UserID, Range: recording.ReplayRange,
	})
	switch {
	case protocol.HasCode(err, protocol.CodeNotFound) && recording.Snapshot == nil:
		return protocol.ErrNoReplayToDownload // has the text that existing clients expect for a download
	case err != nil:
		return err
	}
	mediaType := protocol.ReplayStream.Serves
	h := x.w.Header()
	h["Content-Type"], h["Cache-Control"] = []string{mediaType}, []string{"no-store"}
	h["Content-Length"] = []string{strconv.FormatInt(opened.Size, 10)}
	h["Content-Disposition"] = []string{`attachment; filename="replay-` + strconv.FormatInt(s.now().UnixMilli(), 10) + `.mp4"`}
	x.w.WriteHeader(http.StatusOK)
	if x.r.Method == http.MethodHead {
		return nil
	}
	replay := &recordingFile{size: opened.Size, read: func(offset int64) (*protocol.ReplayPart, error) {
		return askRecorder[protocol.ReplayPart](x, recording.Node, &protocol.ReadReplay{ID: videoID, Offset: offset})
	}}
	w := &pacedWriter{w: x.w, rc: http.NewResponseController(x.w)} // its writes fail if the client is too slow
	_, err = io.Copy(w, replay.content())
	if err != nil {
		if x.r.Context().Err() == nil {
			x.log(slog.LevelWarn, "the client received only a part of a replay", err)
		}
		abortResponse()
	}
	return nil
}

// recordingFile reads a file of a recorder. It keeps one part of the file in memory. It has a mutex, because for a
// request with several ranges, http.ServeContent reads in another goroutine, which can outlive the call.
type recordingFile struct {
	read func(offset int64) (*protocol.ReplayPart, error) // asks the recorder
	size int64

	mu        sync.Mutex
	part      []byte
	partStart int64 // offset of part in the file
	err       error // of the last failed ReadAt
}

func (f *recordingFile) content() *io.SectionReader { return io.NewSectionReader(f, 0, f.size) }

// failure returns the error of the last failed ReadAt.
func (f *recordingFile) failure() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.err
}

// load reads the part that starts at an offset into memory. The caller must hold f.mu, unless nobody else has f yet.
func (f *recordingFile) load(offset int64) (*protocol.ReplayPart, error) {
	part, err := f.read(offset)
	if err != nil {
		return nil, err
	}
	f.part, f.partStart = part.Data, offset
	return part, nil
}

// ReadAt implements io.ReaderAt. It asks the recorder for the parts that are not in memory.
func (f *recordingFile) ReadAt(b []byte, offset int64) (n int, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for n < len(b) {
		next := offset + int64(n)
		inMemory := f.partStart <= next && next < f.partStart+int64(len(f.part))
		if !inMemory {
			part, err := f.load(next)
			if err == nil && (len(part.Data) == 0 || part.Size != f.size) { // the file has changed
				err = io.ErrUnexpectedEOF
			}
			if err != nil {
				f.err = err
				return n, err
			}
		}
		n += copy(b[n:], f.part[next-f.partStart:])
	}
	return n, nil
}
