package discordapi

import (
	"cmp"
	"image"
	"image/color"
	"image/png"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// Libraries build these links themselves, with any extension. A picture always has the format in which it was uploaded.
func init() {
	for path, serve := range map[string]func(*request) error{
		"/avatars/{user}/{name}":       pictureByHash(translate.AvatarTypes...),
		"/icons/{guild}/{name}":        pictureByHash(protocol.FileCommunityAvatar),
		"/banners/{guild}/{name}":      pictureByHash(protocol.FileCommunityBanner),
		"/guild-events/{event}/{name}": pictureByHash(protocol.FileEventCover),
		"/emojis/{name}":               pictureByID(discord.KindEmoji, protocol.FileEmoji, discord.ErrUnknownEmoji),
		"/stickers/{name}":             pictureByID(discord.KindSticker, protocol.FileSticker, discord.ErrUnknownSticker),
		"/embed/avatars/{name}":        serveDefaultAvatar,
		"/attachments/{token}/{name}":  serveAttachment,
	} {
		handle := func(r *request) (any, error) {
			if err := r.limitLookup("discord cdn"); err != nil {
				return nil, err
			}
			return nil, serve(r)
		}
		register(route{method: "GET", path: discord.CDNPath + path, handle: handle, public: true, isAbsolute: true})
	}
}

// nameWithoutExtension returns the last segment of the path up to its first dot.
func (r *request) nameWithoutExtension() string {
	name, _, _ := strings.Cut(r.params["name"], ".")
	return name
}

func (r *request) servePicture(file protocol.FileID, resourceTypes ...string) error {
	width, _ := strconv.Atoi(r.query("size")) // 0: the original
	return r.x.ServePicture(file, width, resourceTypes...)
}

func pictureByHash(resourceTypes ...string) func(*request) error {
	return func(r *request) error { return r.servePicture(r.PictureOf(r.nameWithoutExtension()), resourceTypes...) }
}

func pictureByID(kind discord.Kind, resourceType string, errUnknown error) func(*request) error {
	return func(r *request) error {
		file, err := r.FileOf(kind, r.nameWithoutExtension())
		if file.IsZero() {
			return cmp.Or(err, errUnknown)
		}
		return r.servePicture(file, resourceType)
	}
}

func serveAttachment(r *request) error {
	file, reader, isGenuine := r.ReadFileToken(r.params["token"])
	if !isGenuine {
		return protocol.ErrFileNotFound
	}
	err := r.x.ServeFile(file, reader)
	if protocol.HasCode(err, protocol.CodeForbidden) || protocol.HasCode(err, protocol.CodeUnauthorized) {
		return protocol.ErrFileNotFound
	}
	return err
}

var defaultAvatarColors = color.Palette{
	color.RGBA{0x5b, 0x6b, 0xc0, 0xff}, color.RGBA{0x75, 0x7e, 0x8a, 0xff}, color.RGBA{0x3f, 0x9a, 0x6a, 0xff},
	color.RGBA{0xd9, 0x9a, 0x2b, 0xff}, color.RGBA{0xc9, 0x50, 0x4d, 0xff}, color.RGBA{0xb8, 0x5a, 0x9e, 0xff},
}

// serveDefaultAvatar sends a square of one color.
func serveDefaultAvatar(r *request) error {
	const side = 128
	i, err := strconv.Atoi(r.nameWithoutExtension())
	if err != nil || i < 0 || i >= len(defaultAvatarColors) {
		return protocol.ErrFileNotFound
	}
	r.w.Header().Set("Content-Type", "image/png")
	r.w.Header().Set("Cache-Control", "public, max-age=86400")
	return png.Encode(r.w, image.NewPaletted(image.Rect(0, 0, side, side), defaultAvatarColors[i:i+1]))
}
