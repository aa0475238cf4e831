package recorder

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
)

const storeTimeout = 45 * time.Second // for a clip; shorter than cutTimeout, for which the requester waits

// makeClip stores a part of a recording as a clip of the user. While it works, the user is listed in r.clipMakers.
func (r *Recorder) makeClip(request *protocol.MakeClip) (any, error) {
	r.mu.Lock()
	err := checkCutLimits(r.clipMakers, request.User)
	if err == nil {
		r.clipMakers[request.User] = true
	}
	r.mu.Unlock()
	if err != nil {
		return nil, err
	}
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.clipMakers, request.User)
	}()
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	return r.storeClip(ctx, request)
}

const maxCuts = 4 // a node makes at most this many clips at a time, and has at most this many downloads open

// checkCutLimits refuses a new clip or download if the user already has one in progress, or if maxCuts users have.
func checkCutLimits[T any](inProgress map[protocol.UserID]T, user protocol.UserID) error {
	if _, exists := inProgress[user]; exists {
		return protocol.ErrReplayCutting
	}
	if len(inProgress) >= maxCuts {
		return protocol.ErrReplayCutsFull
	}
	return nil
}

// newClip cuts a part from a recording, without storing it. The caller closes the clip.
func (r *Recorder) newClip(recordingID protocol.AnyID, part protocol.ReplayRange) (clip *fmp4.Clip, err error) {
	segments, err := r.buffer(recordingID)
	if err != nil {
		return nil, err
	}
	if part.Snapshot != nil {
		clip, err = r.cutSnapshot(recordingID, part)
	} else {
		clip, err = segments.Capture(replay.Range{Last: part.Last, From: part.From, To: part.To})
	}
	switch {
	case errors.Is(err, replay.ErrEmpty):
		return nil, protocol.ErrReplayNoSegment
	case errors.Is(err, fmp4.ErrRange):
		return nil, protocol.ErrReplayRange
	case errors.Is(err, fs.ErrNotExist): // the recording was stopped, which has deleted its segments
		return nil, protocol.ErrNoReplay
	}
	return clip, err
}

// storeClip stores the file before its rows, so that no row refers to a missing file. A periodic job deletes orphaned files.
func (r *Recorder) storeClip(ctx context.Context, request *protocol.MakeClip) (*protocol.MadeClip, error) {
	clip, err := r.newClip(request.Recording, request.Range)
	if err != nil {
		return nil, err
	}
	defer clip.Close()
	storageQuota, err := r.cfg.DB.UploadAllowance(ctx, request.User)
	if err != nil {
		return nil, err
	}
	if clip.Size > storageQuota.Remaining {
		return nil, protocol.ErrQuota(storageQuota.Remaining)
	}
	path := blob.NewPath()
	checksum, err := r.storeBytes(ctx, clip, path)
	if err != nil {
		return nil, err
	}
	now := protocol.InstantOf(time.Now())
	stem := cmp.Or(strings.NewReplacer("/", "-", `\`, "-").Replace(request.Name), "replay-"+strconv.FormatInt(int64(now), 10))
	row := persistence.NewClip{
		ID: request.ID, User: request.User, Channel: request.Channel, Seconds: int(math.Round(clip.Duration.Seconds())),
		File: protocol.NewRandomID[protocol.FileID](), Name: request.Name, Filename: filecheck.CleanName(stem + ".mp4"),
		Size: clip.Size, Checksum: checksum, Storage: r.cfg.Blobs.NewFileStorageType(), Path: path, At: now,
	}
	if err := r.cfg.DB.InsertClip(ctx, row); err != nil {
		return nil, err
	}
	if err := r.cfg.EnqueueThumbnail(ctx, row.File); err != nil {
		r.cfg.Log.Warn("the thumbnail of a clip is made later, when a regular job finds that it is missing", "error", err)
	}
	return &protocol.MadeClip{File: row.File, Seconds: row.Seconds, Size: row.Size}, nil
}

// storeBytes writes a clip to the storage and returns its SHA-256.
func (r *Recorder) storeBytes(ctx context.Context, clip *fmp4.Clip, path string) (checksum string, err error) {
	ctx, abort := context.WithCancel(ctx)
	defer abort()
	w, err := r.cfg.Blobs.Create(ctx, r.cfg.Blobs.NewFileStorageType(), path) // in the storage that is used for new files
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	_, err = io.Copy(io.MultiWriter(w, hash), io.NewSectionReader(clip, 0, clip.Size))
	if err != nil {
		abort() // so that Close stores nothing
	}
	return hex.EncodeToString(hash.Sum(nil)), errors.Join(err, w.Close())
}
