package main

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// TestIdleBucketRequests counts what each periodic task of a single node asks its bucket, and adds that up for a day.
func TestIdleBucketRequests(t *testing.T) {
	testenv.Part(t, "packages")
	const day = 24 * time.Hour
	var requests atomic.Int64
	var isDown atomic.Bool
	bucket, _ := s3test.Start(t)
	bucket, address, _ := strings.Cut(bucket, "http://")
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1); isDown.Load() {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	defer proxy.Close()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := t.Context()
	s := &server{cfg: &config{data: t.TempDir(), blobURL: bucket + proxy.URL}, db: pgtest.New(t), log: slog.New(slog.DiscardHandler)}
	must(nil, s.openBlobs(ctx))
	s.storage.survey.Store(&protocol.StorageSurvey{})
	tick := func(later time.Duration) {
		if s.isSurveyDue(ctx, time.Now().Add(later)) {
			s.surveyStorage(ctx)
		}
	}
	tick(0)
	sweeper, now := &blob.Sweeper{DB: s.db, Blobs: s.blobs}, protocol.InstantOf(time.Now())
	total := int64(day / blob.RenewInterval) // the writes of the claim, which is too fresh for one here
	for _, task := range []struct {
		name     string
		interval time.Duration
		run      func()
	}{
		{"storage check", storageCheckInterval, func() { tick(idleSurveyInterval - 5*time.Minute) }},
		{"survey", idleSurveyInterval, func() { tick(idleSurveyInterval) }},
		{"claim", blob.RenewInterval, func() { s.renewClaim(ctx) }},
		{"owner's tab", time.Minute, func() { s.recentOwnership(ctx) }},
		{"deleted files", 10 * time.Minute, func() { must(sweeper.SweepDeleted(ctx, now)) }},
		{"orphans", day, func() {
			var err error
			for more := true; more; must(nil, err) {
				more, err = sweeper.SweepOrphans(ctx, now)
			}
		}},
	} {
		requests.Store(0)
		task.run()
		total += requests.Load() * int64(day/task.interval)
		t.Logf("%s: %d every %v", task.name, requests.Load(), task.interval)
	}
	if total > 350 {
		t.Errorf("%d requests a day", total)
	}

	isDown.Store(true)
	s.renewClaim(ctx)
	if tick(0); s.storageProblem() == "" || s.recentOwnership(ctx) != protocol.OwnershipUnknown {
		t.Error("the outage goes unnoticed")
	}
	isDown.Store(false)
	if tick(failedSurveyInterval); s.storageProblem() != "" {
		t.Error("the end of the outage goes unnoticed")
	}
	must(s.db.Pool().Exec(ctx, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type,
		storage_path) VALUES (gen_random_uuid(), 'f', 'f/f', 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', $1, 'lost')`, protocol.StorageS3))
	if tick(0); !s.storage.survey.Load().LacksAll() {
		t.Error("the survey has not looked for a new file")
	}
}
