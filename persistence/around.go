package persistence

import (
	"cmp"
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// MessagesAround reads the page around a message, with at most perSide older and perSide newer messages. If the message
// is a reply, the page is around the first message of its thread. The result is nil if there is no such message.
func (db *DB) MessagesAround(ctx context.Context, in protocol.Place, id protocol.MessageID,
	perSide int) (*StoredPage, error) {
	// The first row is the message in the middle. On each side of it, the query returns up to perSide+1 messages. The
	// last of them is not on the page: it only shows that there is another page on this side.
	rows, _ := db.pool.Query(ctx, messageQueries.of(in).around, in.ID(), id, perSide) // ForEachRow returns the error
	type message struct {
		seq  int64
		text []byte // JSON
	}
	var row messageScan // ForEachRow scans each row into it; row.m is the message
	var list []message
	page := &StoredPage{}
	_, err := pgx.ForEachRow(rows, row.targets(), func() error {
		page.includeSeq(row.m.Seq) // records the page's range of seqs: a change in that range makes a cached page stale
		list = append(list, message{row.m.Seq, row.appendJSON(nil)})
		return nil
	})
	if err != nil || len(list) == 0 {
		return nil, translateError(err, "read around message "+id.String())
	}
	center := list[0].seq
	slices.SortFunc(list, func(a, b message) int { return cmp.Compare(b.seq, a.seq) }) // newest first
	position := slices.IndexFunc(list, func(m message) bool { return m.seq == center })
	newest, oldest := max(position-perSide, 0), min(position+perSide, len(list)-1) // indexes of the ends of the page

	builder := protocol.Around{In: in} // builds the JSON text of the page
	if oldest < len(list)-1 {
		builder.Older = list[oldest].seq // where the next older page continues; it stays 0 if there is no such page
	}
	if newest > 0 {
		builder.Newer = list[newest].seq
	}
	for _, m := range list[newest : oldest+1] {
		builder.Add(m.text)
	}
	page.Text = builder.Text()
	return page, nil
}
