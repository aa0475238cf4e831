package large

import (
	"context"
	_ "embed"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Size is how much Grow adds.
type Size struct{ Members, Channels, Messages int }

// Sizes are the two sizes whose costs are compared.
var Sizes = [2]Size{{10_000, 200, 100_000}, {100_000, 200, 1_000_000}}

// Added has the IDs of what Grow has added.
type Added struct {
	Members  []string // the first 100 have read all channels a month ago, and the others at most one
	Channels []string // only those in which all members may write
	Roles    []string // the first has 40 members, and each of the others a fiftieth of all
}

//go:embed grow.sql
var growSQL string

// Grow adds members, channels, colored roles and two years of history to a community that has a channel named general. No
// node may be running.
func (p *Postgres) Grow(ctx context.Context, community string, size Size) (a Added, err error) {
	args := pgx.NamedArgs{"community": community, "members": size.Members, "channels": size.Channels, "messages": size.Messages}
	for statement := range strings.SplitSeq(growSQL, ";\n") {
		if _, err := p.Admin.Exec(ctx, statement, pgx.QueryExecModeSimpleProtocol, args); err != nil {
			return a, fmt.Errorf("%.200s: %w", statement, err)
		}
	}
	if err := p.index(ctx, size); err != nil {
		return a, err
	}
	if _, err := p.Admin.Exec(ctx, `VACUUM ANALYZE`); err != nil {
		return a, err
	}
	err = p.Admin.QueryRow(ctx, `SELECT ARRAY (SELECT id::text FROM meter.member ORDER BY n),
		ARRAY (SELECT id::text FROM meter.room WHERE restricted IS NULL ORDER BY n), ARRAY (SELECT id::text FROM meter.color ORDER BY n)`,
	).Scan(&a.Members, &a.Channels, &a.Roles)
	return a, err
}

// index prepares searches, which a server would do in the background.
func (p *Postgres) index(ctx context.Context, size Size) error {
	db, err := persistence.Open(ctx, persistence.Config{URL: p.URL()})
	if err != nil {
		return err
	}
	defer db.Close()
	for count := 1; count > 0; {
		if count, err = db.FoldMissingNames(ctx); err != nil {
			return err
		}
	}
	if size.Messages == 0 {
		return nil
	}
	const markAllDue = `INSERT INTO search_due (context_id) SELECT id FROM channel UNION ALL SELECT id FROM direct_message_group`
	if _, err := p.Admin.Exec(ctx, markAllDue); err != nil {
		return err
	}
	var workers errgroup.Group
	for range 2 {
		workers.Go(func() error {
			for {
				if more, err := db.IndexMessages(ctx, protocol.InstantOf(time.Now())); !more || err != nil {
					return err
				}
			}
		})
	}
	return workers.Wait()
}
