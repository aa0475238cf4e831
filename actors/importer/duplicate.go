package importer

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
)

// A source may add a message several times, for instance if exports overlap, and the first copy is stored. The report shows
// the later copies, and tells those with other content apart, because they are a loss.

const (
	reasonSameID = "a different message in the export has the same id: only the first is imported"
	reasonCopy   = "it is a copy of another message in the export, which is imported"
)

// reportCopy reports an entry whose id an earlier one with this fingerprint has.
func (w *recordWriter) reportCopy(later spooled, firstFingerprint uint32) {
	switch {
	case later.Message != nil && later.Message.IsStandIn:
	case later.fingerprint() != firstFingerprint:
		w.LeaveOut(later.Location, KindMessage, reasonSameID)
	case later.Message != nil:
		w.LeaveOut(later.Location, KindMessage, reasonCopy)
	}
}

func decodeSpooled(data []byte) (entry spooled, err error) {
	if err := json.Unmarshal(data, &entry); err != nil {
		return entry, fmt.Errorf("read a message of the spool: %w", err)
	}
	return entry, nil
}

// fingerprint is equal for copies of one message, and for all pins.
func (e spooled) fingerprint() uint32 {
	hash := fnv.New32a()
	if m := e.Message; m != nil {
		fmt.Fprintf(hash, "%q %q %q", m.Channel, m.Conversation, m.Author)
		for _, s := range m.Text {
			fmt.Fprint(hash, s.Text)
		}
		for _, f := range m.Files {
			fmt.Fprintf(hash, " %q", f.Name)
		}
	}
	return hash.Sum32()
}

// storeInSpool stores the pending messages in the spool, and reports those whose id belongs to another message.
func (w *recordWriter) storeInSpool(tx pgx.Tx) error {
	kept, err := w.Import.Spool(w.ctx, tx, w.messages)
	if err != nil {
		return err
	}
	if len(w.spooledIDs) > maxCachedIDs {
		clear(w.spooledIDs)
	}
	for _, m := range w.messages {
		isRepeated := w.spooledIDs[m.ID] // equal data alone may be from before an interruption
		w.spooledIDs[m.ID] = true
		if data, isKept := kept[m.ID]; !isKept || (!isRepeated && bytes.Equal(data, m.Data)) {
			continue
		}
		first, err := decodeSpooled(kept[m.ID])
		if err != nil {
			return err
		}
		later, err := decodeSpooled(m.Data)
		if err != nil {
			return err
		}
		w.reportCopy(later, first.fingerprint())
	}
	return nil
}

// bypassSpool is what a dry run does with the pending messages: it checks them at once, in any order.
func (w *recordWriter) bypassSpool() error {
	var firstCopies []importdb.SpooledMessage
	for _, m := range w.messages {
		entry, err := decodeSpooled(m.Data)
		if err != nil {
			return err
		}
		key := w.dryRun.keyOf("import_message", m.ID.String())
		switch first, isCopy := w.dryRun.fingerprints[key]; {
		case !isCopy:
			firstCopies = append(firstCopies, m)
			if len(w.dryRun.fingerprints) < maxPredicted {
				w.dryRun.fingerprints[key] = entry.fingerprint()
			}
		default:
			w.reportCopy(entry, first)
		}
	}
	return w.storeBatch(firstCopies)
}
