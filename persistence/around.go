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
	rows, _ := db.pool.Query(ctx, messageQueries.forPlace(in).around, in.ID(), id, perSide) // ForEachRow returns the error
	type message struct {
		seq  int64
		text []byte // JSON
	}
	var row messageScan // ForEachRow scans each row into it; row.m is the message
	var list []message
	page := &StoredPage{}
	_, err := pgx.ForEachRow(rows, row.targets(), func() error {
		if err := page.include(&row); err != nil {
			return err
		}
		list = append(list, message{row.m.Seq, row.appendJSON(nil)})
		return nil
	})
	if err != nil || len(list) == 0 {
		return nil, TranslateError(err, "read around message "+id.String())
	}
	center := list[0].seq
	slices.SortFunc(list, func(a, b message) int { return cmp.Compare(b.seq, a.seq) }) // newest first
	centerIndex := slices.IndexFunc(list, func(m message) bool { return m.seq == center })
	start, end := max(centerIndex-perSide, 0), min(centerIndex+perSide+1, len(list)) // the page is list[start:end]

	builder := protocol.Around{In: in} // builds the JSON text of the page
	if hasOlder := end < len(list); hasOlder {
		builder.Older = list[end-1].seq // the next older page continues from this seq
	}
	if hasNewer := start > 0; hasNewer {
		builder.Newer = list[start].seq
	}
	for _, m := range list[start:end] {
		builder.Add(m.text)
	}
	page.Text = builder.Text()
	return page, nil
}
