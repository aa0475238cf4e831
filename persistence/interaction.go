package persistence

import (
	"context"
	"crypto/sha256"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Deadlines of interactions are computed by Postgres, so that nodes agree on them whatever their clocks say.

// InteractionContext is the part of an interaction that never changes. It has none of the values that the user has entered.
type InteractionContext struct {
	Source protocol.InteractionSource `json:"source"`
	In     protocol.Place             `json:"in"`
	Parent protocol.MessageID         `json:"parent,omitzero"` // of the thread
	Nonce  string                     `json:"nonce,omitempty"`

	Message     StoredAnswer   `json:"message,omitzero"`      // whose component has caused the interaction, or opened its modal
	Opener      protocol.AnyID `json:"opener,omitzero"`       // the interaction whose modal was submitted
	FocusedType string         `json:"focusedType,omitempty"` // of the option to complete
}

// StoredAnswer names a message or a private answer.
type StoredAnswer struct {
	ID        protocol.MessageID `json:"id"`
	IsPrivate bool               `json:"isPrivate"`
}

// Interaction is an interaction that has not expired.
type Interaction struct {
	InteractionContext
	Bot        protocol.UserID
	Answer     string          // the type of the first answer; empty: none yet
	Modal      *protocol.Modal // that the user can submit
	Original   StoredAnswer    // zero: none
	IsThinking bool
}

const interactionColumns = `i.context, i.bot_id, i.answer, i.modal, i.original_id, i.is_private, i.is_thinking`

var (
	insertInteraction = query(`
		INSERT INTO interaction (id, bot_id, user_id, token_hash, context, file_ids, answer_by, expires_at)
		VALUES ($1, $2, $3, $4, $5, $6, now() + $7::interval, now() + $8::interval)`)

	selectInteraction = query(`SELECT ` + interactionColumns + ` FROM interaction i WHERE i.id = $1 AND i.expires_at > now()`)

	selectInteractionByToken = query(`
		SELECT i.context, i.bot_id, ARRAY (SELECT p.id FROM private_answer p
			WHERE p.user_id = i.user_id AND p.bot_id = i.bot_id ORDER BY p.expires_at DESC LIMIT 200)
		FROM interaction i JOIN app_user u ON u.id = i.bot_id
		WHERE i.token_hash = $1 AND i.expires_at > now() AND NOT u.banned`)

	claimAnswer = query(`UPDATE interaction SET answer = $2, modal = $3 WHERE id = $1 AND answer = '' AND answer_by > now()`)

	releaseAnswer = query(`UPDATE interaction SET answer = '', modal = NULL WHERE id = $1`)

	updateOriginal = query(`UPDATE interaction SET original_id = $2, is_private = $3, is_thinking = $4 WHERE id = $1`)

	closeModal = query(`UPDATE interaction SET modal = NULL WHERE id = $1`)

	countFollowUp = query(`UPDATE interaction SET follow_ups = follow_ups + 1 WHERE id = $1 AND follow_ups < $2`)

	deleteExpiredInteractions = query(`
		WITH interactions AS (
			DELETE FROM interaction WHERE id = ANY (ARRAY (SELECT id FROM interaction WHERE expires_at < $1 LIMIT $2)) RETURNING id
		), answers AS (
			DELETE FROM private_answer WHERE id = ANY (ARRAY (SELECT id FROM private_answer WHERE expires_at < $1 LIMIT $2)) RETURNING id
		) SELECT (SELECT count(*) FROM interactions) = $2 OR (SELECT count(*) FROM answers) = $2`)

	selectChosenUsers = query(`SELECT id, username, display_name, avatar_file_id FROM app_user WHERE id = ANY ($1)`)

	selectChosenRoles = query(`SELECT id FROM role WHERE id = ANY ($1) AND community_id = $2`)

	// selectChosenChannels returns those of the channels and categories $1 of the community $2 that the user $3 can see;
	// $4: the user is an instance owner. A category is visible if it is empty or has a visible channel.
	selectChosenChannels = query(`
		WITH visible AS NOT MATERIALIZED (
			SELECT c.* FROM channel c WHERE c.community_id = $2 AND c.deleted_at IS NULL AND ($4::boolean
				OR EXISTS (SELECT FROM channel_permission($3, 'READ_CHANNEL', c.community_id, c.id, ` + isGated + `, c.view_overridden))))
		SELECT id, name, CASE WHEN forum IS NULL THEN type ELSE 'FORUM' END FROM visible WHERE id = ANY ($1)
		UNION ALL
		SELECT g.id, g.name, 'CATEGORY' FROM category g WHERE g.id = ANY ($1) AND g.community_id = $2 AND (
			EXISTS (SELECT FROM visible v WHERE v.category_id = g.id)
			OR NOT EXISTS (SELECT FROM channel c WHERE c.category_id = g.id AND c.deleted_at IS NULL))`)
)

// isInInteraction is an SQL condition: the file f was given to the bot $1 in a command, or is in a private answer to or by $1.
const isInInteraction = `(EXISTS (SELECT FROM interaction i WHERE i.bot_id = $1 AND f.id = ANY (i.file_ids) AND i.expires_at > now())
	OR EXISTS (SELECT FROM private_answer p WHERE (p.user_id = $1 OR p.bot_id = $1) AND f.id = ANY (p.file_ids) AND p.expires_at > now()))`

func scanInteraction(row pgx.CollectableRow) (i Interaction, err error) {
	err = row.Scan(&i.InteractionContext, &i.Bot, &i.Answer, &i.Modal, &i.Original.ID, &i.Original.IsPrivate, &i.IsThinking)
	return i, err
}

func hashInteractionToken(token string) []byte {
	hash := sha256.Sum256([]byte(token))
	return hash[:]
}

func fileIDsOf(attachments []protocol.Attachment) (ids []protocol.FileID) {
	for _, a := range attachments {
		ids = append(ids, a.ID)
	}
	return ids
}

// StoreInteraction stores a new interaction, with only a hash of its token.
func (db *DB) StoreInteraction(ctx context.Context, event *protocol.Interaction, origin *InteractionContext) error {
	lifetime := protocol.InteractionLifetime
	if event.Type == protocol.InteractionAutocomplete {
		lifetime = protocol.AnswerDeadline
	}
	return db.exec(ctx, "store interaction", insertInteraction, event.ID, event.BotID, event.User.ID, hashInteractionToken(event.Token),
		origin, fileIDsOf(event.Resolved.Attachments), protocol.AnswerDeadline, lifetime)
}

// Interaction reads an interaction, or returns protocol.ErrInteractionNotFound.
func (db *DB) Interaction(ctx context.Context, id protocol.AnyID) (Interaction, error) {
	return readRowOrError(ctx, db, "read interaction", protocol.ErrInteractionNotFound, scanInteraction, selectInteraction, id)
}

// AuthenticateInteraction finds the interaction of a token, or returns protocol.ErrInteractionNotFound, also if its bot is banned.
func (db *DB) AuthenticateInteraction(ctx context.Context, token string) (protocol.InteractionOrigin, error) {
	return readRowOrError(ctx, db, "read interaction", protocol.ErrInteractionNotFound,
		func(row pgx.CollectableRow) (origin protocol.InteractionOrigin, err error) {
			var c InteractionContext
			err = row.Scan(&c, &origin.Bot, &origin.PrivateAnswers)
			origin.ID, origin.Type, origin.In, origin.Parent = c.Source.ID, c.Source.Type, c.In, c.Parent
			return origin, err
		}, selectInteractionByToken, hashInteractionToken(token))
}

// ClaimAnswer records the type of the first answer. It returns false if there is one already, or if it is too late.
func (db *DB) ClaimAnswer(ctx context.Context, id protocol.AnyID, answer string, modal *protocol.Modal) (bool, error) {
	return db.execAndReportChange(ctx, "answer interaction", claimAnswer, id, answer, modal)
}

// ReleaseAnswer undoes ClaimAnswer, so that the bot can correct an answer that was refused.
func (db *DB) ReleaseAnswer(ctx context.Context, id protocol.AnyID) error {
	return db.exec(ctx, "release answer", releaseAnswer, id)
}

// SetOriginalAnswer records which message the bot means by protocol.OriginalAnswer.
func (db *DB) SetOriginalAnswer(ctx context.Context, id protocol.AnyID, original StoredAnswer, isThinking bool) error {
	return db.exec(ctx, "store original answer", updateOriginal, id, original.ID, original.IsPrivate, isThinking)
}

// CloseModal prevents further submissions of the modal that has answered an interaction.
func (db *DB) CloseModal(ctx context.Context, id protocol.AnyID) error {
	return db.exec(ctx, "close modal", closeModal, id)
}

// CountFollowUp returns false if the interaction already has protocol.MaxFollowUps.
func (db *DB) CountFollowUp(ctx context.Context, id protocol.AnyID) (bool, error) {
	return db.execAndReportChange(ctx, "count follow-up", countFollowUp, id, protocol.MaxFollowUps)
}

// SweepInteractions deletes some of the interactions and private answers that have expired.
func (db *DB) SweepInteractions(ctx context.Context, now protocol.Instant) (more bool, err error) {
	const limit = 2000
	return readValueOrZero[bool](ctx, db, "delete expired interactions", deleteExpiredInteractions, now, limit)
}

// Authors reads the names and pictures of those users who exist, in any order.
func (db *DB) Authors(ctx context.Context, ids []protocol.UserID) ([]protocol.Author, error) {
	return listRows(ctx, db, "read users", scanStruct[protocol.Author], selectChosenUsers, ids)
}

// Resolve reads what the references name, as far as the user may choose it in a community, or with a zero ID in a group.
func (db *DB) Resolve(
	ctx context.Context, user protocol.Caller, community protocol.CommunityID, references []protocol.Reference,
) (resolved protocol.Resolved, err error) {
	var ids []protocol.AnyID
	var fileIDs []protocol.FileID
	for _, r := range references {
		if r.Type == protocol.OptionAttachment {
			fileIDs = append(fileIDs, protocol.FileID(r.ID))
		} else {
			ids = append(ids, r.ID)
		}
	}
	if len(ids) > 0 {
		b := &pgx.Batch{}
		queueList(b, &resolved.Users, scanStruct[protocol.Author], selectChosenUsers, ids)
		queueList(b, &resolved.RoleIDs, pgx.RowTo[protocol.RoleID], selectChosenRoles, ids, community)
		queueList(b, &resolved.Channels, scanStruct[protocol.ChosenChannel], selectChosenChannels, ids, community, user.UserID, user.Owner)
		err = TranslateError(db.pool.SendBatch(ctx, b).Close(), "read chosen values")
	}
	if err != nil || len(fileIDs) == 0 {
		return resolved, err
	}
	files, err := db.StoredFiles(ctx, fileIDs, user.UserID)
	for _, f := range files {
		if f.Attachable {
			resolved.Attachments = append(resolved.Attachments, f.Attachment)
		}
	}
	return resolved, err
}
