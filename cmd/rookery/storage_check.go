package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	storageCheckInterval = 5 * time.Second // between two surveys, and between two comparisons with the other nodes
	surveyTimeout        = 5 * time.Second
	compareTimeout       = time.Second // a probe of /readyz waits for it

	// Providers bill each request to a bucket. A node without others to compare with surveys it at these intervals, and
	// when the newest files change. renewClaim notices an outage in between.
	idleSurveyInterval   = time.Hour
	failedSurveyInterval = time.Minute

	// disputeTime is how long one node must miss a file that another one has found, before that counts as evidence. If
	// someone deletes a file from a shared storage, the nodes notice that at different times.
	disputeTime = 4 * storageCheckInterval
)

// storageCheck finds out whether this node has the server's files. Each node surveys its own storage. If the surveys of
// two nodes show that they use different storages, one of the two stops being ready: see mustYield. A single node is
// always ready, even without its files, because no other node could do better.
type storageCheck struct {
	survey  atomic.Pointer[protocol.StorageSurvey] // the last that succeeded; newServer stores an empty one
	failure atomic.Pointer[error]                  // of the last survey; nil if it succeeded
	verdict atomic.Pointer[error]                  // of the last comparison; nil if this node may serve files
	logged  atomic.Value                           // the last problem in the log, a string
	// isDisputed makes the next survey look again for the files that it has found, because another node misses one.
	isDisputed  atomic.Bool
	lastAttempt atomic.Pointer[surveyAttempt]

	mu           sync.Mutex // for the fields below; held during a comparison
	comparedAt   time.Time
	comparedWith []string // IDs of the nodes that answered
	missingSince map[protocol.FileID]time.Time
}

type surveyAttempt struct {
	at    time.Time
	files []persistence.BlobRef
}

// checkStorage is the periodic task.
func (s *server) checkStorage(ctx context.Context) {
	if len(s.node.View().Members) > 1 || s.isSurveyDue(ctx, time.Now()) {
		s.surveyStorage(ctx)
	}
	s.reportStorage(ctx)
	if s.storageProblem() != "" || s.storage.isDisputed.Load() {
		s.db.ExpectWork()
	}
}

func (s *server) usesBucket() bool { return s.blobs.NewFileDir() == "" }

// isSurveyDue decides for a node that is alone.
func (s *server) isSurveyDue(ctx context.Context, now time.Time) bool {
	last, interval := s.storage.lastAttempt.Load(), idleSurveyInterval
	if s.storage.failure.Load() != nil {
		interval = failedSurveyInterval
	}
	if !s.usesBucket() || last == nil || now.Sub(last.at) >= interval {
		return true
	}
	files, err := s.db.NewestFiles(ctx) // a node that joins must find a survey of the same files as its own
	return err == nil && !slices.Equal(files, last.files)
}

// reportStorage compares the last survey with those of the other nodes, and logs each new problem once.
func (s *server) reportStorage(ctx context.Context) {
	_ = s.compareStorage(ctx, 0) // storageProblem has the result
	problem := s.storageProblem()
	previous, _ := s.storage.logged.Swap(problem).(string)
	switch {
	case ctx.Err() != nil, problem == previous:
	case problem == "":
		s.log.Info("file storage works again")
	default:
		s.log.Warn("this node can't serve all files", "problem", problem, "fix", admin.StorageAdvice(problem))
	}
}

// surveyStorage looks for the newest files in the storage of this node.
func (s *server) surveyStorage(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	files, err := s.db.NewestFiles(ctx)
	if err != nil {
		return // checkDatabase reports that
	}
	s.storage.lastAttempt.Store(&surveyAttempt{time.Now(), files})
	previous := s.storage.survey.Load()
	if s.storage.isDisputed.Swap(false) {
		previous = &protocol.StorageSurvey{}
	}
	survey, err := s.blobs.Survey(ctx, files, previous)
	if isClustered := s.cfg.clusterListen != ""; err == nil && isClustered && survey.Writes == "" {
		s.storage.survey.Store(survey) // in case the storage is read-only
		if err = s.blobs.CreateStorageID(ctx, s.db); err == nil {
			survey, err = s.blobs.Survey(ctx, files, survey)
		}
	}
	if err != nil {
		s.storage.failure.Store(&err)
		return
	}
	s.storage.survey.Store(survey)
	s.storage.failure.Store(nil)
}

// compareStorage returns an error if this node lacks the storage of the other nodes. It asks them, unless all of them
// have answered within maxAge.
func (s *server) compareStorage(ctx context.Context, maxAge time.Duration) error {
	c := &s.storage
	waitingSince := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	isCurrent := time.Since(c.comparedAt) < maxAge
	for _, m := range s.node.View().Members {
		isCurrent = isCurrent && slices.Contains(c.comparedWith, m.ID)
	}
	if !isCurrent && c.comparedAt.Before(waitingSince) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), compareTimeout) // other callers get the result too
		defer cancel()
		s.compareWithNodes(ctx)
	}
	if err := c.verdict.Load(); err != nil {
		return *err
	}
	return nil
}

// compareWithNodes asks all nodes for their surveys, and stores the verdict. The caller holds s.storage.mu.
func (s *server) compareWithNodes(ctx context.Context) {
	c := &s.storage
	var verdict *error
	own, allAnswered := c.survey.Load(), true
	longMissing := c.trackMissing(own.Missing, time.Now())
	c.comparedWith = nil
	for _, answer := range s.nodeDirectory.Loads(ctx) {
		load, ok := answer.Reply.(*protocol.NodeLoad)
		if !ok {
			allAnswered = false
			continue
		}
		c.comparedWith = append(c.comparedWith, answer.Node.ID)
		if overlap(load.Storage.Missing, own.Found) {
			c.isDisputed.Store(true)
		}
		if answer.Node.ID != s.node.ID() && verdict == nil && mustYield(own, load.Storage, longMissing) {
			verdict = new(fmt.Errorf("it doesn't share the directory or bucket for files with node %s at %s",
				cmp.Or(answer.Node.Name, answer.Node.ID), answer.Node.Address()))
		}
	}
	c.comparedAt = time.Now()
	if verdict != nil || allAnswered { // a node that is slow to answer does not lift the verdict
		c.verdict.Store(verdict)
		s.blobs.SetUnshared(verdict != nil)
	}
}

// trackMissing records the files that are missing now, and returns those that have been missing for disputeTime.
func (c *storageCheck) trackMissing(missing []protocol.FileID, now time.Time) (longMissing []protocol.FileID) {
	previous := c.missingSince
	c.missingSince = map[protocol.FileID]time.Time{}
	for _, f := range missing {
		c.missingSince[f] = cmp.Or(previous[f], now)
		if now.Sub(c.missingSince[f]) >= disputeTime {
			longMissing = append(longMissing, f)
		}
	}
	return longMissing
}

func overlap(a, b []protocol.FileID) bool {
	return slices.ContainsFunc(a, func(f protocol.FileID) bool { return slices.Contains(b, f) })
}

// mustYield reports whether a node must stop serving because of the survey of another node. That requires evidence that
// it cannot read what the other node stores. Then the storage with more of the newest files wins, or else the older one.
func mustYield(own, other *protocol.StorageSurvey, longMissing []protocol.FileID) bool {
	hasOtherID := own.Writes != "" && other.Writes != "" && !slices.Contains(own.Reads, other.Writes)
	// A copy of a storage has the same ID, but not the files that were uploaded since.
	lacksFile := overlap(longMissing, other.Found)
	if !hasOtherID && !lacksFile {
		return false
	}
	return cmp.Or(cmp.Compare(len(own.Found), len(other.Found)), cmp.Compare(other.Writes, own.Writes)) < 0
}

// storageProblem returns what is wrong with the storage of this node, or "".
func (s *server) storageProblem() string {
	if err := s.storage.verdict.Load(); err != nil {
		return (*err).Error()
	}
	if err := s.storage.failure.Load(); err != nil {
		return admin.StorageFailed + blob.RedactURLs((*err).Error())
	}
	if s.storage.survey.Load().LacksAll() {
		return "its storage has none of the newest files"
	}
	return ""
}
