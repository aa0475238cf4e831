package httpapi

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"path"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/protocol"
)

// convertedWidths has the resource types for which a HEIC photo is stored as a JPEG, and its largest width in pixels.
var convertedWidths = map[string]int{
	protocol.FileUserAvatar: 1024, protocol.FileCommunityAvatar: 1024, protocol.FileGroupAvatar: 1024, protocol.FileMessageAvatar: 1024,
	protocol.FileUserBanner: 1920, protocol.FileCommunityBanner: 1920, protocol.FileEventCover: 1920,
}

// convertHEIC replaces a received HEIC photo with a JPEG, which has none of its metadata. It leaves other files, and photos
// that it can't convert, for the check of their type.
func (u *upload) convertHEIC(resourceType string) error {
	width := convertedWidths[resourceType]
	if width == 0 || u.mimeType != protocol.TypeUnknown || u.isDamaged || u.content == nil || !picture.CanConvertHEIC() {
		return nil
	}
	if err := u.complete(); err != nil {
		return err
	}
	converted, err := u.readAsJPEG(width)
	switch {
	case errors.Is(err, picture.ErrFormat):
		return nil
	case errors.Is(err, picture.ErrNotConverted):
		u.x.log(slog.LevelWarn, "a HEIC photo could not be converted; its upload was refused", err)
		return nil
	case errors.Is(err, context.DeadlineExceeded):
		return errManyUploads
	case err != nil:
		return err
	}
	u.discard()
	u.mimeType, u.name = "image/jpeg", strings.TrimSuffix(u.name, path.Ext(u.name))+".jpg"
	u.size = int64(len(converted))
	u.received.n = u.size
	u.checksum.Reset()
	if err := u.create(); err != nil {
		return err
	}
	_, err = io.MultiWriter(u.checksum, u.content).Write(converted)
	return err
}

func (u *upload) readAsJPEG(width int) ([]byte, error) {
	ctx, cancel := context.WithTimeout(u.x.r.Context(), scaleTimeout)
	defer cancel()
	in, err := u.s.cfg.Blobs.Open(ctx, u.s.cfg.Blobs.NewFileStorageType(), u.path, 0 /* offset */, u.size)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	if _, _, err := picture.HEICSize(in); err != nil {
		return nil, picture.ErrFormat
	}
	if _, err := u.s.cfg.Service.Limiter().Hit(ctx, "convert|"+u.x.Caller.UserID.String(), ratelimit.Conversions); err != nil {
		return nil, err
	}
	release, err := u.s.pictures.acquire(ctx, true /* isHEIC */)
	if err != nil {
		return nil, err
	}
	defer release()
	if _, err := in.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	return picture.ConvertHEIC(ctx, in, width)
}
