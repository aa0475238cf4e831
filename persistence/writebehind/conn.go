package writebehind

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// configureConnection makes Postgres plan each statement only once, because planning costs more than storing a small batch. It
// also discourages sequential scans: a plan made while a table was small would keep scanning it after it has grown.
const configureConnection = `
	SELECT set_config('plan_cache_mode', 'force_generic_plan', false), set_config('enable_seqscan', 'off', false),
		set_config('lock_timeout', $1, false)`

var errNoConnection = errors.New("no connection to the database")

// laneConn is the database connection of a lane. The lane keeps it while the Writer runs, so that storing does not
// compete with reads for a connection. After an error it opens a new one.
type laneConn struct {
	db   *persistence.DB
	cfg  *Config
	conn *pgxpool.Conn         // nil before the first transaction and after a loss
	lost []persistence.Backend // Postgres sessions of broken connections; their last transaction may still be running

	buffer []byte // has the arguments of the transaction that is being sent; reused
}

// run stores the whole transaction, or returns an error after the timeout.
func (c *laneConn) run(ctx context.Context, t transaction, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := c.open(ctx); err != nil {
		return err
	}
	err := c.read(ctx, t)
	if err == nil {
		err = c.send(ctx, t)
	}
	if conn := c.conn.Conn(); conn.IsClosed() || isConnectionUnusable(err) {
		c.lost = append(c.lost, persistence.BackendOf(conn))
		c.close()
	}
	return err
}

// read calls each Statement.Read, and renews the arguments of its execution.
func (c *laneConn) read(ctx context.Context, t transaction) (err error) {
	defer panics.Recover(&err)
	var all []persistence.Row
	for i, e := range t.executions {
		if e.statement.Read == nil {
			continue
		}
		if all == nil {
			for _, other := range t.executions {
				all = append(all, other.rows...)
			}
		}
		if err := e.statement.Read(ctx, c.conn.Conn(), e.rows, all); err != nil {
			return fmt.Errorf("%s: %w", e.statement.Name, err)
		}
		t.args[i] = e.statement.Args(e.rows)
	}
	return nil
}

// send runs the lease check and the executions as one pipeline, which Postgres commits as a whole without BEGIN. It encodes
// all arguments first: if encoding failed halfway through sending, Postgres would commit the statements sent so far.
func (c *laneConn) send(ctx context.Context, t transaction) error {
	b := &pgx.Batch{} // only collects the statements and their arguments; the pipeline sends them
	var stamp persistence.Stamp
	if t.isAwaited {
		stamp = c.db.CheckLeasesAndStamp(b, t.leases)
	} else {
		persistence.CheckLeases(b, t.leases)
	}
	names := []string{"check leases"} // of the statements, for errors
	for i, e := range t.executions {
		b.Queue(e.statement.SQL, t.args[i]...)
		names = append(names, e.statement.Name)
	}
	c.buffer = c.buffer[:0]
	bound := make([]boundStatement, b.Len())
	for i, q := range b.QueuedQueries {
		var err error
		if bound[i], err = c.bind(ctx, q); err != nil {
			return fmt.Errorf("%s: %w", names[i], err)
		}
	}
	pipeline := c.conn.Conn().PgConn().StartPipeline(ctx)
	argumentFormats := []int16{pgx.BinaryFormatCode} // a single entry applies to all arguments
	for _, s := range bound {
		pipeline.SendQueryStatement(s.description, s.values, argumentFormats, nil /* results are text */)
	}
	err := pipeline.Sync()
	var scanErr error // doesn't prevent the commit
	for i := 0; i < len(names) && err == nil; i++ {
		var result any
		if result, err = pipeline.GetResults(); err == nil && i > 0 && t.executions[i-1].statement.Scan != nil {
			e, reader := t.executions[i-1], result.(*pgconn.ResultReader)
			scanErr = cmp.Or(scanErr, c.scan(e, reader))
			_, err = reader.Close()
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", names[i], err)
		}
	}
	if err = cmp.Or(err, pipeline.Close()); err == nil { // Close waits for the commit
		c.db.StampCommitted(stamp)
		if scanErr != nil {
			c.cfg.Log.Error("cannot read the results of stored rows", "error", scanErr)
		}
	}
	return err
}

func (c *laneConn) scan(e execution, reader *pgconn.ResultReader) (err error) {
	defer panics.Recover(&err)
	return e.statement.Scan(e.rows, pgx.RowsFromResultReader(c.conn.Conn().TypeMap(), reader))
}

type boundStatement struct {
	description *pgconn.StatementDescription
	values      [][]byte
}

// bind prepares a statement, unless the session has it already, and encodes its arguments. pgx could do the same, but
// it would allocate new buffers for each batch.
func (c *laneConn) bind(ctx context.Context, q *pgx.QueuedQuery) (s boundStatement, err error) {
	defer panics.Recover(&err) // arguments encode themselves
	conn := c.conn.Conn()
	if s.description, err = conn.Prepare(ctx, q.SQL, q.SQL); err != nil { // the SQL text is also the statement's name
		return s, err
	}
	if len(q.Arguments) != len(s.description.ParamOIDs) {
		return s, fmt.Errorf("%d arguments for %d parameters", len(q.Arguments), len(s.description.ParamOIDs))
	}
	s.values = make([][]byte, len(q.Arguments))
	for i, argument := range q.Arguments {
		start := len(c.buffer)
		extended, err := conn.TypeMap().Encode(s.description.ParamOIDs[i], pgx.BinaryFormatCode, argument, c.buffer)
		if err != nil {
			return s, err
		}
		if extended != nil { // Encode appends the argument to the buffer, or returns nil for NULL
			c.buffer, s.values[i] = extended, extended[start:]
		}
	}
	return s, nil
}

// open opens a connection if there is none, and ends all lost sessions.
func (c *laneConn) open(ctx context.Context) error {
	if c.conn == nil {
		conn, err := c.db.Pool().Acquire(ctx)
		if err != nil {
			return fmt.Errorf("%w: %w", errNoConnection, err)
		}
		c.conn = conn
		if _, err := conn.Exec(ctx, configureConnection, strconv.FormatInt(c.cfg.LockTimeout.Milliseconds(), 10)); err != nil {
			c.close()
			return fmt.Errorf("%w: %w", errNoConnection, err)
		}
	}
	for len(c.lost) > 0 {
		if err := persistence.TerminateBackend(ctx, c.conn.Conn(), c.lost[0]); err != nil {
			c.close()
			return fmt.Errorf("%w: %w", errNoConnection, err)
		}
		c.lost = c.lost[1:]
	}
	return nil
}

// close closes the connection instead of reusing it, so that no other user of the pool gets configureConnection's settings.
func (c *laneConn) close() {
	if c.conn == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = c.conn.Conn().Close(ctx)
	c.conn.Release() // the pool drops a closed connection
	c.conn = nil
}

// isConnectionUnusable reports whether the session has lost a prepared statement, as can happen behind a connection pooler.
func isConnectionUnusable(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pe.Code == "26000" // invalid_sql_statement_name
}

// isRetryable reports whether the same transaction can succeed later. err is the error that run returned.
func (c *laneConn) isRetryable(err error) bool {
	if errors.Is(err, errNoConnection) || errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	if _, fromServer := errors.AsType[*pgconn.PgError](err); fromServer {
		return persistence.IsUnreachable(err) // also true for temporary errors, such as a deadlock or a lost prepared statement
	}
	return c.conn == nil // nil: the connection broke; otherwise pgx could not encode an argument, and would fail again
}
