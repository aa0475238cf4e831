package persistence

import (
	"context"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectAlertEvidence = query(`SELECT subject, evidence FROM report WHERE subject = ANY ($1) AND ` + isMergeable + ` FOR NO KEY UPDATE`)
	countOpenAlerts     = query(`SELECT count(*) FROM report WHERE community_id = $1 AND status = 'open' AND kind = 'automod'`)

	// putAlert returns the entry's ID, which is $1 if the entry is new. It treats other channels as Alert.After does.
	putAlert = query(`
		INSERT INTO report (id, kind, subject, community_id, channel_id, message_id, user_id, count, evidence, automod, raid, created_at, updated_at)
		VALUES ($1, $2, $3, $4, $5, $6, (SELECT id FROM app_user WHERE id = $7), $8, coalesce($9::json, '[]'), $10, $11, $12, $12)
		ON CONFLICT (subject) WHERE ` + isMergeable + ` DO UPDATE SET count = report.count + excluded.count,
			evidence = CASE WHEN report.channel_id <> $5 THEN report.evidence ELSE excluded.evidence END,
			automod = CASE WHEN report.channel_id <> $5 THEN report.automod ELSE excluded.automod END,
			message_id = CASE WHEN report.channel_id <> $5 THEN report.message_id ELSE coalesce($6, report.message_id) END,
			raid = excluded.raid, updated_at = $12
		RETURNING id`)

	closeAlert = query(`
		UPDATE report SET status = $2, closed_by = (SELECT id FROM app_user WHERE id = $3), updated_at = $4
		WHERE subject = $1 AND status = 'open' RETURNING id`)
)

// Alert is one or more alerts that share an entry. Its RaiseAlert is the latest of them.
type Alert struct {
	protocol.RaiseAlert
	Count    int
	Evidence []protocol.Evidence
}

// Subject is equal for alerts that share an entry.
func (a Alert) Subject() string {
	if a.Raid != nil {
		return raidSubject(a.Raid.RaidID)
	}
	if a.OfRepeats {
		return "automod " + a.AutoMod.RuleID.String() + " " + a.User.String()
	}
	return "automod " + a.AutoMod.RuleID.String() + " " + a.Channel.String() + " " + a.User.String()
}

func raidSubject(raid protocol.AnyID) string { return "raid " + raid.String() }

// OnlyCounted returns an alert of AutoMod without its user and texts, so that all users share one entry.
func (a Alert) OnlyCounted() Alert {
	hit := *a.AutoMod
	hit.Text, hit.Matched = "", ""
	return Alert{Channel: a.Channel, AutoMod: &hit, Count: a.Count}
}

// After returns the alert merged with an earlier one, which may be zero. A hit in another channel is only counted, because
// those who see the entry may be unable to read that channel.
func (a Alert) After(earlier Alert) Alert {
	if earlier.OfRepeats && earlier.Channel != a.Channel {
		earlier.Count += a.Count
		return earlier
	}
	for _, e := range a.Evidence {
		earlier.Evidence, _ = protocol.AddEvidence(earlier.Evidence, e)
	}
	return Alert{RaiseAlert: a.RaiseAlert, Count: earlier.Count + a.Count, Evidence: earlier.Evidence}
}

// AlertBatch is what a community adds to its queue in one transaction.
type AlertBatch struct {
	Alerts      map[string]Alert // by Subject
	ClosedRaids []protocol.CloseRaidAlert
}

// StoreAlerts merges alerts into a community's queue, and then closes the entries of raids.
func (db *DB) StoreAlerts(ctx context.Context, community protocol.CommunityID, batch AlertBatch, at protocol.Instant) (changes protocol.AnnounceReports, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		stored, err := CollectMap[string, []protocol.Evidence](ctx, tx, selectAlertEvidence, slices.Collect(maps.Keys(batch.Alerts)))
		if err != nil {
			return err
		}
		var open int
		if err := tx.QueryRow(ctx, countOpenAlerts, community).Scan(&open); err != nil {
			return err
		}
		b := &pgx.Batch{}
		for subject, a := range batch.Alerts {
			kind := protocol.ReportOfAutoMod
			switch evidence, exists := stored[subject]; {
			case a.Raid != nil:
				kind = protocol.ReportOfRaid
			case exists:
				a = a.After(Alert{Evidence: evidence})
			case open < protocol.MaxOpenAlerts:
				open++
			default:
				a = a.OnlyCounted()
			}
			newID := protocol.NewID[protocol.AnyID]()
			b.Queue(putAlert, newID, kind, a.Subject(), community, a.Channel, a.Message, a.User, a.Count, a.Evidence, a.AutoMod, a.Raid, at).
				QueryRow(collectChange(&changes, newID))
		}
		for _, c := range batch.ClosedRaids {
			b.Queue(closeAlert, raidSubject(c.Raid), c.Status, c.By, at).QueryRow(collectChange(&changes, protocol.AnyID{}))
		}
		return tx.SendBatch(ctx, b).Close()
	})
	return changes, TranslateError(err, "store alerts")
}

// collectChange returns a function that adds the ID in a row, if there is one, to changes.
func collectChange(changes *protocol.AnnounceReports, newID protocol.AnyID) func(pgx.Row) error {
	return func(row pgx.Row) error {
		var id protocol.AnyID
		switch err := row.Scan(&id); {
		case err != nil:
			return replaceNoRows(err, nil)
		case id == newID:
			changes.Opened = append(changes.Opened, id)
		default:
			changes.Changed = append(changes.Changed, id)
		}
		return nil
	}
}
