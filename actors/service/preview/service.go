package preview

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	workers       = 16
	avatarWorkers = 4                // of their own, so that slow avatars delay no previews
	maxQueued     = 1000             // links
	jobTimeout    = 45 * time.Second // to fetch, store and deliver a preview
)

// Config holds what a Service needs.
type Config struct {
	DB           *persistence.DB
	Blobs        *blob.Store
	Cluster      dispatch.Asker
	Guard        outbound.Guard
	RefusedTypes []string     // media types that must not be stored
	Log          *slog.Logger // nil: no logs
}

// Service fetches the link previews that the conversations of a node request.
type Service struct {
	cfg     Config
	fetcher *fetcher
	cache   *cache
	queue   chan job

	avatarQueue    chan job
	storingAvatars singleflight.Group

	linksByAuthor    *budgets[protocol.UserID]
	avatarsByWebhook *budgets[protocol.WebhookID]
	bytesByAuthor    *budgets[protocol.UserID]

	cancel  context.CancelFunc
	running sync.WaitGroup
}

// job is one link of a message.
type job struct {
	in        protocol.Place
	message   protocol.MessageID
	author    protocol.UserID
	link      string
	isPicture bool            // of a program's embed
	avatar    protocol.FileID // to store the image as; zero: it is no avatar
}

// Start starts the workers.
func Start(cfg Config) *Service {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	ctx, cancel := context.WithCancel(context.Background())
	s := &Service{
		cfg: cfg, fetcher: newFetcher(cfg.Guard, cfg.RefusedTypes), cache: newCache(), queue: make(chan job, maxQueued), cancel: cancel,
		linksByAuthor:    newBudgets[protocol.UserID](linksPerAuthor, time.Minute),
		avatarQueue:      make(chan job, maxQueued),
		avatarsByWebhook: newBudgets[protocol.WebhookID](avatarsPerWebhook, time.Minute),
		bytesByAuthor:    newBudgets[protocol.UserID](bytesPerAuthor, 24*time.Hour),
	}
	for range workers {
		s.running.Go(func() { s.work(ctx, s.queue) })
	}
	for range avatarWorkers {
		s.running.Go(func() { s.work(ctx, s.avatarQueue) })
	}
	return s
}

// Stop drops the queue and waits for the workers.
func (s *Service) Stop() {
	s.cancel()
	s.running.Wait()
}

// Request queues the links and pictures of a message. It drops those that exceed the author's rate or the queue.
func (s *Service) Request(r protocol.PreviewRequest) {
	for i, link := range slices.Concat(r.Pictures, r.Links) {
		if !s.linksByAuthor.spend(r.Author, 1, time.Now()) {
			return
		}
		select {
		case s.queue <- job{in: r.In, message: r.Message, author: r.Author, link: link, isPicture: i < len(r.Pictures)}:
		default:
			s.cfg.Log.Debug("a link gets no preview because too many are waiting", "message", r.Message)
		}
	}
}

func (s *Service) work(ctx context.Context, queue <-chan job) {
	for {
		select {
		case <-ctx.Done():
			return
		case j := <-queue:
			s.run(ctx, j)
		}
	}
}

// run never logs the link, which is part of a message.
func (s *Service) run(ctx context.Context, j job) {
	defer panics.Log(s.cfg.Log, "fetch a link preview")
	ctx, cancel := context.WithTimeout(ctx, jobTimeout)
	defer cancel()
	found, err := s.cache.get(j.link, func() (*result, error) { return s.fetcher.fetch(ctx, j.link) })
	if err != nil {
		s.cfg.Log.Debug("a link gets no preview", "message", j.message, "error", err)
		return
	}
	if !j.avatar.IsZero() {
		if err := s.addAvatar(ctx, j, found); err != nil {
			s.cfg.Log.Debug("a message gets no avatar", "message", j.message, "error", err)
		}
		return
	}
	var picture *protocol.EmbedPicture
	if found.image != nil && s.bytesByAuthor.spend(j.author, len(found.image.content), time.Now()) {
		if picture, err = s.store(ctx, j.message, found.image); err != nil && !errors.Is(err, context.Canceled) {
			s.cfg.Log.Warn("the image of a link preview could not be stored", "message", j.message, "error", err)
		}
	}
	fetched := &protocol.PreviewsFetched{Message: j.message}
	switch embed, showsAnything := found.embed(j.link, picture); {
	case j.isPicture && picture != nil:
		picture.URL = j.link
		fetched.Pictures = []protocol.EmbedPicture{*picture}
	case !j.isPicture && showsAnything:
		fetched.Previews = []protocol.Embed{embed}
	default:
		return
	}
	if _, err := dispatch.AskPlace(ctx, s.cfg.Cluster, j.in, fetched); err != nil {
		// The conversation may have added the preview, so the image stays. It is deleted with the message.
		s.cfg.Log.Debug("a link preview may not have reached its message", "message", j.message, "error", err)
	}
}

// store stores an image as a file of a message. It returns nil if the message was deleted. Content that gets no row is
// left to the job that deletes orphaned files.
func (s *Service) store(ctx context.Context, message protocol.MessageID, img *image) (*protocol.EmbedPicture, error) {
	file, path, err := s.write(ctx, img)
	if err != nil {
		return nil, err
	}
	file.ID, file.MessageID = protocol.NewRandomID[protocol.FileID](), &message
	if isStored, err := s.cfg.DB.StorePreviewImage(ctx, file, path); err != nil || !isStored {
		return nil, err
	}
	return &protocol.EmbedPicture{FileID: &file.ID, MimeType: img.mimeType, Width: img.width, Height: img.height}, nil
}

// write stores the bytes of an image, and describes them.
func (s *Service) write(ctx context.Context, img *image) (file protocol.File, path string, err error) {
	checksum := sha256.Sum256(img.content)
	file, path = protocol.File{
		Filename: "image." + strings.TrimPrefix(img.mimeType, "image/"), MimeType: img.mimeType, Size: int64(len(img.content)),
		Checksum: hex.EncodeToString(checksum[:]), StorageType: s.cfg.Blobs.NewFileStorageType(), Width: &img.width, Height: &img.height,
	}, blob.NewPath()
	w, err := s.cfg.Blobs.Create(ctx, file.StorageType, path)
	if err != nil {
		return file, path, err
	}
	_, err = w.Write(img.content)
	if err = errors.Join(err, w.Close()); err != nil {
		return file, path, fmt.Errorf("write image: %w", err)
	}
	return file, path, nil
}
