package admin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
)

const (
	postgresTimeout = 15 * time.Second
	// maxClockDifference is how far the clock of Postgres may differ from this machine's. It is small, because these
	// clocks decide when bans, invites and logins expire.
	maxClockDifference = time.Second
	dataLossShownFor   = 7 * 24 * time.Hour
)

// checkPostgres checks the database, and the keys for web push (VAPID keys), which may be stored there.
func (e *examination) checkPostgres(ctx context.Context) {
	const subject = "postgres"
	if e.DatabaseURL == "" { // the server uses its embedded Postgres, and is stopped
		e.checkStoppedPostgres(ctx)
		e.checkEncryption(ctx, nil)
		e.checkPush(e.Push) // the keys that the operator has set, if any
		return
	}
	ctx, cancel := context.WithTimeout(ctx, postgresTimeout)
	defer cancel()
	db, err := persistence.Open(ctx, persistence.Config{URL: e.DatabaseURL})
	if err != nil {
		e.problem(subject, "start Postgres or correct --database-url", "%s", firstLine(err))
		return
	}
	defer db.Close()
	d, err := db.Diagnose(ctx)
	if err != nil {
		e.problem(subject, "see the Postgres log", "%s", firstLine(err))
		return
	}
	e.ok(subject, "version %s is running", d.Version)
	e.checkPostgresVersion(d.MajorVersion)
	e.checkWrites(ctx, db, &d)
	e.checkRights(ctx, db, &d)
	e.checkConnections(db.Connections(), &d)
	e.checkPasskeys(ctx, db)
	wrongClocks, err := db.WrongClocks(ctx)
	if err != nil && !persistence.IsUndefinedTable(err) {
		e.note("clock", "see the Postgres log", "the clocks of the nodes were not checked: %s", firstLine(err))
	}
	for _, node := range wrongClocks {
		e.problem("clock", "let NTP set the clocks of that node and Postgres; the node checks again every minute", "node %s", node)
	}
	if difference := d.ClockAhead.Abs(); difference > maxClockDifference {
		e.problem("clock", "let NTP set the clocks of both machines", "the Postgres clock differs by %v from this machine's",
			difference.Round(time.Millisecond))
	} else if len(wrongClocks) == 0 {
		e.ok("clock", "the Postgres clock matches this machine's")
	}
	keys := e.Push
	if keys.PublicKey == "" { // the operator has set no keys, so the server generates and stores its own
		keys, _ = db.VAPID(ctx) // a new database has none
	}
	e.checkPush(keys)
	if d.HasTables {
		e.checkEncryption(ctx, db)
		e.checkDataLoss(ctx, db)
		e.checkWaiters(ctx, db)
	}
	e.checkReplicas(ctx, db)
}

// checkDataLoss reports that the database has recently gone back to an earlier state.
func (e *examination) checkDataLoss(ctx context.Context, db *persistence.DB) {
	const format = time.DateTime + " MST"
	if loss, err := db.LastDataLoss(ctx); err == nil && time.Since(loss.Until) < dataLossShownFor {
		e.note("postgres", "repeat the bans, deletions, and changes of passwords and permissions of that time; use synchronous replication",
			"the database has lost the changes from about %s to %s", loss.From.UTC().Format(format), loss.Until.UTC().Format(format))
	}
}

// checkReplicas checks that the server can use each read replica.
func (e *examination) checkReplicas(ctx context.Context, db *persistence.DB) {
	const subject = "replica"
	if e.ReplicaURL == "" {
		return
	}
	replicas, err := db.DiagnoseReplicas(ctx, e.ReplicaURL)
	if err != nil {
		e.problem(subject, "correct --database-replica-url", "%s", firstLine(err))
	}
	for _, r := range replicas {
		switch {
		case r.Problem == nil:
			e.ok(subject, "%s is up to date", r.Address)
		case errors.Is(r.Problem, persistence.ErrReplicaLags): // a moment of lag is normal
			e.note(subject, "if this lasts, see pg_stat_replication on the primary and the log of the replica",
				"%s is not used: %s", r.Address, firstLine(r.Problem))
		default:
			e.problem(subject, "check that it is running as a streaming standby of --database-url, and that --database-replica-url is correct",
				"%s is not used: %s", r.Address, firstLine(r.Problem))
		}
	}
}

// checkStoppedPostgres checks that the embedded Postgres is installed. It is not running, so it cannot be queried.
func (e *examination) checkStoppedPostgres(ctx context.Context) {
	version, err := embedded.Installed(ctx, e.Postgres)
	if err != nil {
		e.problem("postgres", "install what the message names", "%s", firstLine(err))
		return
	}
	e.ok("postgres", "version %d starts with the server; run doctor again then to check the database", version)
	e.checkPostgresVersion(version)
}

// checkPostgresVersion reports a major version that still runs, but has lost its support.
func (e *examination) checkPostgresVersion(major int) {
	if major >= persistence.SupportedPostgres {
		return
	}
	remedy := "stop all nodes and upgrade Postgres with pg_upgrade (pg_upgradecluster on Debian and Ubuntu), or through your provider"
	if e.HasEmbeddedPostgres {
		remedy = embedded.UpgradeAdvice()
	}
	e.note("postgres", remedy, "version %d is no longer supported; the server keeps running, but use %d or newer",
		major, persistence.SupportedPostgres)
}

// checkWrites checks that the database accepts a write like those of the server.
func (e *examination) checkWrites(ctx context.Context, db *persistence.DB, d *persistence.Diagnosis) {
	const subject = "writes"
	if err := db.CheckWritable(ctx); err != nil {
		e.problem(subject, "connect to the primary server, and see whether its disk is full", "%s", firstLine(err))
		return
	}
	if !d.HasTables {
		e.ok(subject, "the database accepts them; the server creates its tables at the first start")
		return
	}
	switch err := db.CheckFencedWrite(ctx); {
	case err == nil:
		e.ok(subject, "a test write was committed")
	case persistence.IsPermissionDenied(err):
		e.problem(subject, "make the role of --database-url the owner of all tables and functions", "%s", firstLine(err))
	default:
		e.problem(subject, "restart Postgres if it was updated; otherwise see its log and its standbys", "%s", firstLine(err))
	}
}

// checkRights checks the privileges of the Postgres role in --database-url, and the collation of the database.
func (e *examination) checkRights(ctx context.Context, db *persistence.DB, d *persistence.Diagnosis) {
	const subject = "privileges"
	switch grants, err := db.MissingGrants(ctx); {
	case err != nil:
		e.problem(subject, "see the Postgres log", "%s", firstLine(err))
	case len(grants) > 0:
		e.problem(subject, "run this as the owner of the database: "+strings.Join(grants, "; "),
			"the role can't create all tables, so the first start or an upgrade fails")
	case d.TablesOfOthers > 0:
		e.problem(subject, "REASSIGN OWNED BY their owner TO the role of --database-url",
			"%d tables belong to another role, so new versions cannot migrate them", d.TablesOfOthers)
	default:
		e.ok(subject, "the role can write and migrate the database")
	}
	if d.FoldsCase {
		e.ok("collation", "case-insensitive matching works in all scripts")
	} else {
		e.note("collation", "create the database with LC_CTYPE 'C.UTF-8' and restore a backup into it",
			"the database knows upper and lower case only of A to Z, so names with accents are sorted behind others")
	}
}

// checkConnections checks that Postgres allows enough connections for all nodes. Each node opens up to perNode
// connections.
func (e *examination) checkConnections(perNode int, d *persistence.Diagnosis) {
	const subject = "connections"
	nodes := max(1, len(e.nodes)) // e.nodes is empty if the server is stopped
	needed := nodes * perNode
	const minPerNode = 5 // a server refuses to start with fewer
	remedy := fmt.Sprintf("raise max_connections in Postgres, or add ?pool_max_conns=%d to --database-url",
		max(minPerNode, d.MaxConnections/nodes))
	switch {
	case needed > d.MaxConnections:
		e.problem(subject, remedy, "Postgres allows %d, but %s may open %d", d.MaxConnections, pluralize(nodes, "node"), needed)
	case e.server == nil && d.Connections+perNode > d.MaxConnections: // the server is stopped: would its connections fit?
		e.problem(subject, remedy, "Postgres allows %d, and others have opened %d, but this node may open %d",
			d.MaxConnections, d.Connections, perNode)
	default:
		e.ok(subject, "Postgres allows %d, %s may open %d", d.MaxConnections, pluralize(nodes, "node"), needed)
	}
}

// checkPush checks the VAPID keys, with which this instance identifies itself to web push services.
func (e *examination) checkPush(keys persistence.VAPID) {
	const subject = "push keys"
	if keys.PublicKey == "" {
		e.ok(subject, "the server generates them at its first start")
		return
	}
	if _, err := push.New(push.Config{Keys: keys}); err != nil {
		e.problem(subject, "set both keys of one pair, or neither", "%v", err)
		return
	}
	// Push services contact the operator at a URL or e-mail address. VAPID calls this contact "Subject".
	// The server prefers the configured contact, then its public URL, then the contact that is stored with the keys.
	contact := push.FirstValidSubject(e.Push.Subject, e.PublicURL, keys.Subject)
	if contact == push.DefaultSubject { // the fallback if none of the three is valid
		e.note(subject, "set --public-url or --vapid-subject",
			"they are valid, but push services have no contact for this server")
		return
	}
	e.ok(subject, "they are valid")
}
