package translate

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// AvatarTypes are the resource types of the files that can be the avatar of a message.
var AvatarTypes = []string{protocol.FileUserAvatar, protocol.FileMessageAvatar, protocol.FileCommunityAvatar, protocol.FileEmoji}

var defaultAvatarPath = regexp.MustCompile(`^embed/avatars/[0-5]\.\w+$`)

// localFile is a file of this server that a link names.
type localFile struct {
	protocol.FileSummary        // zero for a default avatar
	url                  string // with this server's host; empty: the link leads elsewhere
}

// localFileOf resolves a link to Discord's hosts for files, or to this server's under any of its names.
func (v *View) localFileOf(link string) (local localFile, err error) {
	u, err := url.Parse(link)
	if err != nil {
		return local, nil //nolint:nilerr // it names no file
	}
	path, isCDN := strings.CutPrefix(discord.PathByHost[strings.ToLower(u.Host)]+u.EscapedPath(), discord.CDNPath+"/")
	if !isCDN {
		return local, nil
	}
	file, err := v.fileAt(strings.Split(path, "/"))
	if err == nil && !file.IsZero() {
		local.FileSummary, err = v.t.cfg.Store.FileSummary(v.Ctx, file)
	}
	if !local.ID.IsZero() || defaultAvatarPath.MatchString(path) {
		local.url = strings.TrimSuffix(v.Origin+discord.CDNPath+"/"+path+"?"+u.RawQuery, "?")
	}
	return local, err
}

// fileAt returns the file that the segments of a path below discord.CDNPath name. It may be zero or not exist.
func (v *View) fileAt(path []string) (file protocol.FileID, err error) {
	name, _, _ := strings.Cut(path[len(path)-1], ".")
	switch {
	case len(path) == 2 && path[0] == "emojis":
		return v.FileOf(discord.KindEmoji, name)
	case len(path) == 2 && path[0] == "stickers":
		return v.FileOf(discord.KindSticker, name)
	case len(path) != 3:
	case path[0] == "attachments":
		if file, _, isGenuine := v.ReadFileToken(path[1]); isGenuine {
			return file, nil
		}
	case path[0] == "avatars" || path[0] == "icons" || path[0] == "banners":
		file = v.PictureOf(name)
	}
	return file, nil
}

// FileOf returns the file of the emoji or sticker with a snowflake, or zero.
func (v *View) FileOf(kind discord.Kind, snowflake string) (file protocol.FileID, err error) {
	id, _ := discord.ParseSnowflake(snowflake) // nothing has the ID 0
	known, err := KnownIDs[protocol.AnyID](v, kind, []discord.Snowflake{id})
	if len(known) == 0 {
		return file, err
	}
	labels, err := v.Labels(known...)
	return labels[known[0]].File, err
}

// AvatarOf returns the file for a webhook's avatar_url, or zero to keep the default. Unless the file exists already,
// source is the URL to fetch it from.
func (v *View) AvatarOf(community protocol.CommunityID, link string) (file protocol.FileID, source string, err error) {
	local, err := v.localFileOf(link)
	isReadable := local.ResourceType == protocol.FileUserAvatar || local.Community == community && slices.Contains(AvatarTypes, local.ResourceType)
	if err != nil || isReadable {
		return local.ID, "", err
	}
	if local.url != "" { // a copy of an attachment would outlast its deletion
		return file, "", nil
	}
	file = protocol.FileID(uuid.NewSHA1(uuid.UUID(community), keyedSum(v.t.cfg.Files, "avatar", []byte(link))))
	if stored, err := v.t.cfg.Store.FileSummary(v.Ctx, file); err != nil || !stored.ID.IsZero() {
		return file, "", err
	}
	return file, link, nil
}
