package recorder

import (
	"errors"
	"io"
	"io/fs"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/protocol"
)

// findRunning returns the recording if it is running or starting, and otherwise nil.
func (r *Recorder) findRunning(id protocol.AnyID) *recording {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.running[id]
}

// buffer returns the Buffer with a recording's segments, or ErrNoReplay if the recording is starting or not on this node.
func (r *Recorder) buffer(id protocol.AnyID) (*replay.Buffer, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := r.recovered[id] // nil unless an earlier process of this node made the recording
	if rec := r.running[id]; rec != nil {
		select {
		case <-rec.started:
			b = rec.buffer
		default: // still starting
		}
	}
	if b == nil {
		return nil, protocol.ErrNoReplay
	}
	return b, nil
}

// describe returns a recording's length and state.
func (r *Recorder) describe(m *protocol.AskRecording) (any, error) {
	isRunning := r.findRunning(m.Recording) != nil
	b, err := r.buffer(m.Recording)
	if err != nil && isRunning { // it is starting
		return &protocol.Recording{Running: true}, nil
	}
	if err != nil {
		return nil, err
	}
	// If the user will see the answer, Info makes the buffer keep these segments longer, so that the user can select a clip.
	info := b.Info(m.ForViewer)
	answer := &protocol.Recording{Running: isRunning, Segments: info.Segments, Duration: info.Duration.Milliseconds()}
	if !info.Began.IsZero() {
		answer.Began = protocol.InstantOf(info.Began)
	}
	if !info.Ended.IsZero() {
		answer.Ended = protocol.InstantOf(info.Ended)
	}
	return answer, nil
}

// playlist returns the HLS playlist of a recording; its text is empty while there are no segments.
func (r *Recorder) playlist(m *protocol.AskReplayList) (any, error) {
	b, err := r.buffer(m.Recording)
	if err != nil {
		return nil, err
	}
	text, err := b.Playlist(m.Prefix) // the prefix goes before each file name in the playlist
	if errors.Is(err, replay.ErrEmpty) {
		return &protocol.ReplayList{}, nil
	}
	return &protocol.ReplayList{Text: text}, err
}

// readSegment returns a part of a file that the playlist names.
func (r *Recorder) readSegment(m *protocol.ReadRecording) (any, error) {
	b, err := r.buffer(m.Recording)
	if err != nil {
		return nil, err
	}
	file, err := b.Open(m.Name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, protocol.NotFound(protocol.ReasonReplaySegmentNotFound, "Segment "+m.Name+" not found.")
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	stat, err := file.Stat()
	if err != nil {
		return nil, err
	}
	return readChunk(file, stat.Size(), m.Offset)
}

const (
	idleDownloadTimeout = time.Minute
	maxDownloadTime     = 30 * time.Minute
)

// download is a part of a recording that an HTTP server reads in chunks. It ends with protocol.CloseReplay, or when
// nobody has read it for idleDownloadTimeout. After maxDownloadTime it can't be read any more.
type download struct {
	id        protocol.AnyID
	clip      *fmp4.Clip
	expires   time.Time
	idleTimer *time.Timer
}

// openDownload opens the download m.ID, a part of the recording m.Session. A user can have one download at a time.
func (r *Recorder) openDownload(m *protocol.OpenReplay) (any, error) {
	r.downloadsMu.Lock()
	defer r.downloadsMu.Unlock()
	if d := r.downloads[m.User]; d != nil && d.id == m.ID { // a repeated request
		return &protocol.OpenedReplay{Size: d.clip.Size}, nil
	}
	if err := checkCutLimits(r.downloads, m.User); err != nil { // refuses a user's second download, or too many in total
		return nil, err
	}
	clip, err := r.newClip(m.Recording, m.Range)
	if err != nil {
		return nil, err
	}
	r.downloads[m.User] = &download{
		id: m.ID, clip: clip, expires: time.Now().Add(maxDownloadTime),
		idleTimer: time.AfterFunc(idleDownloadTimeout, func() { r.closeDownload(m.ID) }),
	}
	return &protocol.OpenedReplay{Size: clip.Size}, nil
}

// readDownload returns a chunk of a download. It holds downloadsMu, so that nobody closes the files while it reads.
func (r *Recorder) readDownload(m *protocol.ReadReplay) (any, error) {
	r.downloadsMu.Lock()
	defer r.downloadsMu.Unlock()
	for _, d := range r.downloads {
		if d.id == m.ID && time.Now().Before(d.expires) {
			d.idleTimer.Reset(idleDownloadTimeout)
			return readChunk(d.clip, d.clip.Size, m.Offset)
		}
	}
	return nil, protocol.ErrReplayCutClosed
}

func (r *Recorder) closeDownload(id protocol.AnyID) {
	r.downloadsMu.Lock()
	defer r.downloadsMu.Unlock()
	for user, d := range r.downloads {
		if d.id == id {
			d.idleTimer.Stop()
			d.clip.Close()
			delete(r.downloads, user)
		}
	}
}

// readChunk reads at most protocol.ReplayChunk bytes, starting at offset. Outside the file, it returns no data.
func readChunk(file io.ReaderAt, size, offset int64) (any, error) {
	part := &protocol.ReplayPart{Size: size}
	if offset < 0 || offset >= size {
		return part, nil
	}
	part.Data = make([]byte, min(protocol.ReplayChunk, size-offset))
	_, err := file.ReadAt(part.Data, offset)
	return part, err
}
