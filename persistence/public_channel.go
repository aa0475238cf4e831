package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// PublicChannel is all that visitors learn of a published channel.
type PublicChannel struct {
	ID          protocol.ChannelID
	Name        string
	Topic       string
	IsForum     bool
	Tags        []protocol.ForumTag
	Language    string
	CommunityID protocol.CommunityID
	Community   string
	Contact     string
	IsRequested bool   // see PublicChannels
	InviteCode  string // only if IsRequested and the invite works
}

// publicChannelsWhere returns a query for up to $2 channels. requested is an SQL expression for the ID of one.
func publicChannelsWhere(condition, requested string) string {
	return query(`
		SELECT c.id, c.name, coalesce(c.topic, ''), c.forum IS NOT NULL, c.forum -> 'tags', c.publication ->> 'language', co.id, co.name,
			(SELECT public_contact FROM instance_settings), c.id IS NOT DISTINCT FROM ` + requested + `,
			coalesce((SELECT i.code FROM instance_invite i WHERE c.id = ` + requested + ` AND i.id = (c.publication ->> 'inviteId')::uuid
				AND NOT i.disabled AND ` + creatorMayStillInvite + `), '')
		FROM channel c JOIN community co ON co.id = c.community_id
		WHERE ` + condition + ` AND ` + isPublished + ` ORDER BY co.name, c.position, c.id LIMIT $2`)
}

const requestedChannel = `coalesce((SELECT channel_id FROM message WHERE id = $1), $1)`

var (
	selectAllPublicChannels = publicChannelsWhere(`true`, `$1::uuid`)
	selectPublicChannels    = publicChannelsWhere(`c.community_id = (SELECT community_id FROM channel WHERE id = `+requestedChannel+`)`, requestedChannel)
)

// AllPublicChannels lists up to limit published channels, by community.
func (db *DB) AllPublicChannels(ctx context.Context, limit int) ([]PublicChannel, error) {
	return listRows(ctx, db, "list public channels", scanStruct[PublicChannel], selectAllPublicChannels, nil, limit)
}

// PublicChannels lists the published channels of the community that has a channel or message. That channel IsRequested.
func (db *DB) PublicChannels(ctx context.Context, channelOrMessage protocol.AnyID) ([]PublicChannel, error) {
	return listRows(ctx, db, "list public channels", scanStruct[PublicChannel], selectPublicChannels, channelOrMessage, protocol.MaxChannels)
}
