package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// Searches in tests must find all matches, however slow the machine is.
func init() { searchTimeout, searchSoftTimeout = time.Minute, time.Minute }

// SetSearchSoftTimeout sets the time after which searches return what they have found.
func (db *DB) SetSearchSoftTimeout(d time.Duration) { db.searchSoftTimeout = d }

// SearchIn runs a search without text in a transaction of the caller, who can then ask Postgres what it has read.
func SearchIn(ctx context.Context, tx pgx.Tx, q MessageSearch) (SearchResult, error) {
	s := newSearch(q, fulltext.Parse(""), anyIDs(q.Channels))
	s.tx, s.softTimeout = tx, searchSoftTimeout
	return s.run(ctx)
}

// NotifyIn is NotifyStep in a transaction of the caller.
func NotifyIn(ctx context.Context, tx pgx.Tx, now protocol.Instant, who Attendance) (NotifyStepResult, error) {
	r := NotifyStepResult{At: now}
	err := r.notify(ctx, tx, who)
	return r, err
}

// SilenceTimeout is silenceTimeout.
const SilenceTimeout = silenceTimeout

// TCPUserTimeout is tcpUserTimeout.
const TCPUserTimeout = tcpUserTimeout

// LimitSilence is limitSilence.
var LimitSilence = limitSilence

// CheckCompatible is checkCompatible.
var CheckCompatible = checkCompatible

// FoundBrokenConn reports whether the pool has found a broken connection.
func (db *DB) FoundBrokenConn() bool { return db.brokenConnFound.Load() != 0 }

// PeopleSearches returns the statements that search people by a part of their name, with their arguments.
func PeopleSearches(part string, community protocol.CommunityID) map[string][]any {
	with := func(args ...any) []any {
		list := nameArgs(part)
		list[0] = pgx.QueryExecModeExec
		return append(list, args...)
	}
	none := protocol.UserID{}
	return map[string][]any{
		searchUsers:         with(none, 10, protocol.CommunityID{}, none, false, nil, "{"+community.String()+"}", nil),
		searchMembersByName: with(none, 10, community),
		selectAdminUsers:    with(10, none, nil, ""),
	}
}

// ExpiredMessagesSQL is the statement of ExpiredMessages for channels.
var ExpiredMessagesSQL = selectRetentionCandidates.channel

// ExportQueries returns the SQL texts that read the export of an account.
func ExportQueries() (all string) {
	for _, part := range exportParts {
		all += part.sql
	}
	for _, part := range pagedExportParts {
		all += part.page
	}
	return all
}

// ReadTopics reads the topics of several users with one statement.
var ReadTopics = (*DB).readTopics

// UseReplicasWith is UseReplicas with the limits of replicaTimes.
func (db *DB) UseReplicasWith(url string, catchUp, answer, check, stable time.Duration) error {
	return db.useReplicas(url, replicaTimes{catchUp, answer, check, stable})
}

// CheckReplicasNow does at once what happens in the background.
func (db *DB) CheckReplicasNow(ctx context.Context) {
	for _, r := range db.replicas.all {
		db.updateUsable(ctx, r)
	}
}

// ReadPreferringReplica is readPreferringReplica.
var ReadPreferringReplica = (*DB).readPreferringReplica

// UserReference is what tests see of a line of userReferences.
type UserReference struct {
	Table, Column, WhyNotExported string
	IsMerged                      bool
}

// UserReferences returns the lines by table.column.
func UserReferences() map[string]UserReference {
	all := map[string]UserReference{}
	for _, r := range userReferences {
		all[r.name] = UserReference{r.table, r.column, r.whyNotExported, r.merge != "" || r.isMergedOnClaim}
	}
	return all
}

// RenewStamp is the Pulse of a process that has used the database.
func (db *DB) RenewStamp(ctx context.Context) error {
	db.activity.uses.Add(1)
	return db.Pulse(ctx)
}
