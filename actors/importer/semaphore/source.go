package semaphore

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// Config says where the data of the old server are.
type Config struct {
	Database *pgx.ConnConfig
	Files    string // folder with the uploaded files, or a zip file of it; empty: none are copied
	Bucket   string // URL of the old server's S3 bucket; empty: its objects are looked up in Files
	// RefreshKey is the JWT_REFRESH_SECRET with which the old server signs logins. Empty: users have to log in again.
	RefreshKey string
	// WithoutStaff makes the old server's owners and admins ordinary users, even if all owners here have come from it.
	WithoutStaff bool
}

// connectTimeout applies to each address of the database host, unless the URL of the database sets a timeout.
const connectTimeout = 10 * time.Second

// source is an open database of a Semaphore server.
type source struct {
	cfg     Config
	conn    *pgx.Conn
	tx      pgx.Tx
	files   *archive.Archive           // nil without Config.Files
	bucket  *blob.ForeignBucket        // nil without Config.Bucket
	columns map[string]map[string]bool // columns[table][column] is true if the source has that column
	actions protocol.ActionSet         // those that the source knows
	now     protocol.Instant           // the time of the import, by the clock of the source database
	origin  string                     // identifies the old server, such as "semaphore/<its id>"

	passwordsAreOff bool // the old server allows only single sign-on
	hasOtherOwners  bool // this instance has owners of its own: those of the old server become ordinary users

	isRepeated   bool   // an earlier import has stored rows of the old server
	whyWithheld  string // why changes and deletions on the old server aren't applied; empty: they are
	hasOldSchema bool   // see importdb.ErrOldSchema
}

// unknownOrigin is shared by all databases without settings.
const unknownOrigin = "semaphore/unknown"

// FilesError is the error of Open if Config.Files cannot be opened.
type FilesError struct{ error }

func (e *FilesError) Unwrap() error { return e.error }

// BucketError is the error of Open if Config.Bucket cannot be opened. All other errors of Open concern the database.
type BucketError struct{ error }

func (e *BucketError) Unwrap() error { return e.error }

// Open opens the database of a Semaphore server, only for reading. closeSource must be called at the end.
func Open(ctx context.Context, cfg Config) (job importer.Job, closeSource func(), err error) {
	s := &source{cfg: cfg, columns: map[string]map[string]bool{}}
	defer func() {
		if err != nil {
			s.close()
		}
	}()
	if err := s.connect(ctx); err != nil {
		return job, nil, persistence.OneLine(err)
	}
	// List the files only after connect has taken the snapshot of the database. The old server may still be receiving
	// uploads, so an earlier list could lack a file that the snapshot refers to.
	if cfg.Files != "" {
		if s.files, err = archive.Open(cfg.Files); err != nil {
			return job, nil, &FilesError{err}
		}
		s.files.StripEnclosingFolder() // if a zip file wraps everything in one folder, drop that folder from the paths
	}
	if cfg.Bucket != "" {
		if s.bucket, err = blob.OpenForeignBucket(ctx, cfg.Bucket); err != nil {
			return job, nil, &BucketError{err}
		}
	}
	job, err = s.job(ctx)
	return job, s.close, persistence.OneLine(err)
}

func (s *source) close() {
	if s.conn != nil {
		_ = s.conn.Close(context.Background())
	}
	if s.files != nil {
		_ = s.files.Close()
	}
	if s.bucket != nil {
		_ = s.bucket.Close()
	}
}

// Errors for a database that does not belong to a Semaphore server.
var (
	errNoTables  = errors.New("this database has no tables of Semaphore")
	errIsRookery = errors.New("this is the database of a Rookery server, not of Semaphore")
)

// connect begins the transaction in which everything is read.
func (s *source) connect(ctx context.Context) error {
	cfg := s.cfg.Database.Copy()
	cfg.RuntimeParams["client_encoding"] = "UTF8"
	if cfg.ConnectTimeout == 0 {
		cfg.ConnectTimeout = connectTimeout
	}
	var err error
	if s.conn, err = pgx.ConnectConfig(ctx, cfg); err != nil {
		return err
	}
	s.tx, err = s.conn.BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly})
	if err != nil {
		return err
	}
	// The first two settings decide how times look as texts. The others let the transaction last for hours.
	if _, err := s.tx.Exec(ctx, `SET LOCAL datestyle = 'ISO, YMD'; SET LOCAL timezone = 'UTC';
		SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0`); err != nil {
		return err
	}
	if err := s.readColumns(ctx); err != nil {
		return err
	}
	if err := s.readPasswordLogin(ctx); err != nil {
		return err
	}
	return s.readActions(ctx)
}

// readColumns finds out which tables and columns there are: older versions of Semaphore lack some.
func (s *source) readColumns(ctx context.Context) error {
	rows, _ := s.tx.Query(ctx, `SELECT table_name::text, column_name::text FROM information_schema.columns
		WHERE table_schema = current_schema()`) // ForEachRow returns the error
	var table, column string
	_, err := pgx.ForEachRow(rows, []any{&table, &column}, func() error {
		if s.columns[table] == nil {
			s.columns[table] = map[string]bool{}
		}
		s.columns[table][column] = true
		return nil
	})
	if err != nil {
		return err
	}
	isSemaphore := s.columns["User"] != nil && s.columns["Message"] != nil && s.columns["MessageSpan"] != nil
	switch {
	case isSemaphore:
		return nil
	case s.columns["app_user"] != nil: // Rookery's table of users
		return errIsRookery
	default:
		return errNoTables
	}
}

// job counts the rows of all tables, and lists the steps of the import. It also sets s.now and s.origin.
func (s *source) job(ctx context.Context) (importer.Job, error) {
	job := importer.Job{}
	var now int64
	if err := s.tx.QueryRow(ctx, `SELECT (extract(epoch FROM now()) * 1000)::bigint`).Scan(&now); err != nil {
		return job, err
	}
	s.now = protocol.Instant(now)
	instanceID := "unknown"
	if s.columns["InstanceSettings"] != nil {
		err := s.tx.QueryRow(ctx, `SELECT id FROM "InstanceSettings" ORDER BY "createdAt", id LIMIT 1`).Scan(&instanceID)
		if err != nil && !errors.Is(err, pgx.ErrNoRows) {
			return job, err
		}
	}
	const maxIDBytes = 100 // the whole origin may have 200 bytes
	s.origin = "semaphore/" + instanceID[:min(len(instanceID), maxIDBytes)]
	job.Origin = s.origin
	for _, step := range s.steps() {
		if s.columns[step.table] == nil { // this version of Semaphore does not have the table
			continue
		}
		var count int64
		if err := s.tx.QueryRow(ctx, `SELECT count(*) FROM `+quote(step.table)).Scan(&count); err != nil {
			return job, err
		}
		if step.kind != "" { // only steps with a kind appear in the summary before the import
			job.Found = append(job.Found, importer.Found{Kind: step.kind, Count: count})
		}
		job.Steps = append(job.Steps, importer.Step{Name: step.name, Size: count, Run: step.run, Repeats: step.repeats})
	}
	job.Notes = []string{"All ids, times and passwords stay as they are. Nobody is notified."}
	if s.files != nil {
		job.Damage = s.files.Damage
	}
	job.Notes = append(job.Notes, s.passwordNotes()...)
	var err error
	if job.Warning, err = s.versionWarning(ctx); err != nil {
		return job, err
	}
	job.Communities, err = s.communityNames(ctx)
	return job, err
}

func quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
