package persistence

import (
	"context"
	"math"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// fullness is an SQL expression: the fraction of the quota that the user u has used. An index has the same expression.
	fullness = `CASE WHEN u.storage_quota_bytes = 0 THEN 0 ELSE u.storage_used_bytes::float8 / u.storage_quota_bytes END`

	userStorageColumns = `u.id, u.username, u.storage_used_bytes, u.storage_quota_bytes,
		(SELECT count(*) FROM file f WHERE f.uploaded_by = u.id AND f.deleted_at IS NULL)`
)

var (
	selectUserStorage = query(`SELECT ` + userStorageColumns + ` FROM app_user u WHERE u.id = $1`)

	// selectFullestUsers lists the users who have used at least $3 percent of their quota. It skips $1 of them and returns
	// at most $2. A subquery selects these users first, so that only their files are counted.
	selectFullestUsers = query(`
		SELECT ` + userStorageColumns + ` FROM (
			SELECT u.* FROM app_user u WHERE ` + fullness + ` >= $3::float8 / 100
			ORDER BY ` + fullness + ` DESC, u.id DESC OFFSET $1 LIMIT $2
		) AS u ORDER BY ` + fullness + ` DESC, u.id DESC`)

	countFullestUsers = query(`SELECT count(*) FROM app_user u WHERE ` + fullness + ` >= $1::float8 / 100`)

	countUsersByFullness = query(`
		SELECT count(*), count(*) FILTER (WHERE f < 0.25), count(*) FILTER (WHERE f >= 0.25 AND f < 0.5),
			count(*) FILTER (WHERE f >= 0.5 AND f < 0.75), count(*) FILTER (WHERE f >= 0.75 AND f < 0.9), count(*) FILTER (WHERE f >= 0.9)
		FROM (SELECT ` + fullness + ` AS f FROM app_user u) AS user_fullness`)

	selectStorageByType = query(`
		SELECT resource_type, coalesce(sum(size), 0)::bigint, count(*) FROM file WHERE deleted_at IS NULL
		GROUP BY resource_type ORDER BY resource_type`)

	// selectStorageLimits uses max to get a row even if the table is empty. The row then has the defaults, 50 GiB and 500 MiB.
	selectStorageLimits = query(`
		SELECT coalesce(max(default_storage_quota_bytes), 53687091200), coalesce(max(max_file_size_bytes), 524288000) FROM instance_settings`)

	setUserQuota = query(`UPDATE app_user SET storage_quota_bytes = $2 WHERE id = $1`)

	// lockForRecount locks the next $2 users after $1. When a file is added or deleted, a trigger updates the user's
	// storage_used_bytes. So neither the files nor this stored sum can change while the user is locked.
	lockForRecount = query(`SELECT id FROM app_user WHERE id > coalesce($1, '00000000-0000-0000-0000-000000000000'::uuid)
		ORDER BY id LIMIT $2 FOR NO KEY UPDATE`)

	// recountStorage adds up the files of the users $1, and corrects the stored sums that are wrong.
	recountStorage = query(`
		UPDATE app_user u SET storage_used_bytes = counted.bytes FROM (
			SELECT w.id, coalesce(sum(f.size), 0)::bigint AS bytes
			FROM unnest($1::uuid[]) AS w (id) LEFT JOIN file f ON f.uploaded_by = w.id AND f.deleted_at IS NULL
			GROUP BY w.id
		) AS counted
		WHERE u.id = counted.id AND u.storage_used_bytes <> counted.bytes`)
)

func scanUserStorage(row pgx.CollectableRow) (s protocol.UserStorage, err error) {
	err = row.Scan(&s.UserID, &s.Username, &s.UsedBytes, &s.QuotaBytes, &s.FileCount)
	if s.QuotaBytes != 0 {
		s.PercentUsed = math.Round(float64(s.UsedBytes)/float64(s.QuotaBytes)*10000) / 100 // with two decimals
	}
	return s, err
}

// UserStorage reads how much a user stores. It returns NotFound if there is no such user.
func (db *DB) UserStorage(ctx context.Context, user protocol.UserID) (protocol.UserStorage, error) {
	return readRowOrError(ctx, db, "read storage of user", errNoUser, scanUserStorage, selectUserStorage, user)
}

// UsersByStorage lists a page of the users who have used at least q.MinPercentUsed percent of their quota, the fullest
// quota first. It also counts all such users.
func (db *DB) UsersByStorage(ctx context.Context, q protocol.ListStorage) (l protocol.UserStorageList, err error) {
	b := &pgx.Batch{}
	queueList(b, &l.Users, scanUserStorage, selectFullestUsers, q.Skip, q.Take, q.MinPercentUsed)
	queueRowOrZero(b, &l.Total, countFullestUsers, q.MinPercentUsed)
	err = db.pool.SendBatch(ctx, b).Close()
	return l, TranslateError(err, "list storage of users")
}

// InstanceStorage adds up what all users store. It is slow: it reads all users and files. It leaves the field Server empty.
func (db *DB) InstanceStorage(ctx context.Context) (s protocol.InstanceStorage, err error) {
	userCounts := &s.UserStorageDistribution // a struct with five counts: under 25 % of the quota, 25 to 50 %, ...
	b := &pgx.Batch{}
	totalAndCounts := fieldPointers(&s.TotalUserCount, userCounts)
	b.Queue(countUsersByFullness).QueryRow(func(row pgx.Row) error { return row.Scan(totalAndCounts...) })
	queueList(b, &s.StorageByType, scanStruct[protocol.TypeStorage], selectStorageByType)
	b.Queue(selectStorageLimits).QueryRow(func(row pgx.Row) error { return row.Scan(&s.DefaultQuotaBytes, &s.MaxFileSizeBytes) })
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return s, TranslateError(err, "add up storage")
	}
	for _, t := range s.StorageByType {
		s.TotalStorageUsedBytes += t.Bytes
		s.TotalFileCount += t.Count
	}
	if s.TotalUserCount > 0 {
		s.AverageStoragePerUserBytes = int64(math.Round(float64(s.TotalStorageUsedBytes) / float64(s.TotalUserCount)))
	}
	s.UsersApproachingQuota = userCounts.Under90Percent // from 75 to 90 %
	s.UsersOverQuota = userCounts.Over90Percent         // despite its name, this field counts from 90 %
	return s, nil
}

// SetUserQuota sets how many bytes a user may store. It returns NotFound if there is no such user.
func (db *DB) SetUserQuota(ctx context.Context, lease Lease, user protocol.UserID, bytes int64) (protocol.UserStorage, error) {
	b := &pgx.Batch{}
	b.Queue(setUserQuota, user, bytes)
	return db.changeStorage(ctx, lease, "set quota of user", b, user)
}

// RecountUserStorage adds up the files of a user again, corrects the stored sum, and returns how much the user stores.
func (db *DB) RecountUserStorage(ctx context.Context, lease Lease, user protocol.UserID) (protocol.UserStorage, error) {
	b := &pgx.Batch{}
	b.Queue(lockAccount, user)
	b.Queue(recountStorage, []protocol.UserID{user})
	return db.changeStorage(ctx, lease, "recount storage of user", b, user)
}

// changeStorage runs the statements of b in a Fenced transaction, and returns how much the user stores after them.
func (db *DB) changeStorage(
	ctx context.Context, lease Lease, operation string, b *pgx.Batch, user protocol.UserID,
) (protocol.UserStorage, error) {
	var s *protocol.UserStorage
	queueRowOrNil(b, &s, scanUserStorage, selectUserStorage, user)
	err := db.fencedTx(ctx, lease, operation, func(tx pgx.Tx) error {
		if err := tx.SendBatch(ctx, b).Close(); err != nil || s != nil {
			return err
		}
		return errNoUser // within the transaction, so that the audit log gets no entry
	})
	if err != nil {
		return protocol.UserStorage{}, err
	}
	return *s, nil
}

// RecountStorage adds up the files of all users again, and returns how many stored sums were wrong. It works in short
// transactions, so users can upload and delete files at the same time.
func (db *DB) RecountStorage(ctx context.Context) (corrected int64, err error) {
	const batchSize = 500    // users whom one transaction locks while it adds up their files
	var last protocol.UserID // of the previous batch
	for {
		var ids []protocol.UserID
		err := db.InTx(ctx, func(tx pgx.Tx) (err error) {
			if ids, err = Collect(ctx, tx, pgx.RowTo[protocol.UserID], lockForRecount, last, batchSize); err != nil {
				return err
			}
			tag, err := tx.Exec(ctx, recountStorage, ids)
			corrected += tag.RowsAffected()
			return err
		})
		if err != nil || len(ids) < batchSize {
			return corrected, TranslateError(err, "recount storage")
		}
		last = ids[len(ids)-1]
	}
}
