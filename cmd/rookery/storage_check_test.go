package main

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Of two nodes with different storages exactly one yields. Nodes that share a storage never do, whatever it lacks.
func TestMustYield(t *testing.T) {
	t.Parallel()
	// survey takes the IDs of the storages, of which the first gets new files, and a letter for each file.
	survey := func(found, missing string, storages ...string) *protocol.StorageSurvey {
		s := &protocol.StorageSurvey{Reads: storages}
		if len(storages) > 0 {
			s.Writes = storages[0]
		}
		for _, letter := range []byte(found) {
			s.Found = append(s.Found, protocol.FileID{letter})
		}
		for _, letter := range []byte(missing) {
			s.Missing = append(s.Missing, protocol.FileID{letter})
		}
		return s
	}
	const older, newer = "1", "2"
	for _, row := range []struct {
		name          string
		first, second *protocol.StorageSurvey
		secondYields  bool
	}{
		{"shared and empty", survey("", "", older), survey("", "", older), false},
		{"shared, all files lost", survey("", "ab", older), survey("", "ab", older), false},
		{"shared, one survey is behind", survey("abc", "", older), survey("a", "", older), false},
		{"shared, a lost file is in one survey only", survey("bc", "", older), survey("b", "a", older), false},
		{"one has no survey yet", survey("ab", "", older), survey("", ""), false},
		{"a bucket is added to the shared directory", survey("ab", "", older), survey("ab", "", newer, older), false},
		{"not shared and empty", survey("", "", older), survey("", "", newer), true},
		{"not shared, the newer has the files", survey("ab", "", newer), survey("", "ab", older), true},
		{"not shared, the files are split", survey("ab", "c", newer), survey("c", "ab", older), true},
		{"not shared, split evenly", survey("a", "b", older), survey("b", "a", newer), true},
		{"a copy that lacks an upload", survey("ab", "", older), survey("a", "b", older), true},
		{"an empty read-only directory", survey("a", "", older), survey("", "a"), true},
		{"without the bucket that has new files", survey("ab", "", newer, older), survey("a", "b", older), true},
	} {
		if got := mustYield(row.second, row.first, row.second.Missing); got != row.secondYields {
			t.Errorf("%s: the second node yields: %v", row.name, got)
		}
		if mustYield(row.first, row.second, row.first.Missing) {
			t.Errorf("%s: the first node yields", row.name)
		}
	}
}

// Someone deletes a file from a shared storage. The node that notices it first must not yield before the others can.
func TestMissingFileCountsLater(t *testing.T) {
	t.Parallel()
	file, start := []protocol.FileID{{1}}, time.Now()
	own := &protocol.StorageSurvey{Writes: "1", Reads: []string{"1"}, Missing: file}
	other := &protocol.StorageSurvey{Writes: "1", Reads: []string{"1"}, Found: file}
	var c storageCheck
	for _, step := range []struct {
		after   time.Duration
		missing []protocol.FileID
		want    bool
	}{
		{0, file, false}, {disputeTime - 1, file, false}, {disputeTime, file, true},
		{2 * disputeTime, nil, false}, {3 * disputeTime, file, false},
	} {
		if got := mustYield(own, other, c.trackMissing(step.missing, start.Add(step.after))); got != step.want {
			t.Errorf("after %v the node yields: %v", step.after, got)
		}
	}
}
