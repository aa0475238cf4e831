package service

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/draw"
	_ "image/jpeg" // for image.Decode
	"image/png"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.InstanceSetIcon, (*Service).setIcon)
}

var errIcon = protocol.BadRequest(protocol.ReasonValidationFailed, "image must be a PNG or JPEG of 512 by 512 pixels in base64")

// setIcon encodes the image again, so that only its pixels become public.
func (s *Service) setIcon(c command[protocol.SetIcon]) (protocol.None, error) {
	if c.Req.Image == "" {
		return protocol.None{}, s.cfg.DB.SetIcon(c, nil)
	}
	sent, errBase64 := base64.StdEncoding.DecodeString(c.Req.Image)
	size, format, _ := image.DecodeConfig(bytes.NewReader(sent))
	if errBase64 != nil || (format != "png" && format != "jpeg") || size.Width != protocol.IconSize || size.Height != protocol.IconSize {
		return protocol.None{}, errIcon
	}
	decoded, _, err := image.Decode(bytes.NewReader(sent))
	if err != nil {
		return protocol.None{}, errIcon
	}
	pixels := image.NewNRGBA(decoded.Bounds()) // package png would write a JPEG with 16 bits per color
	draw.Draw(pixels, pixels.Rect, decoded, pixels.Rect.Min, draw.Src)
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, pixels); err != nil {
		return protocol.None{}, err
	}
	return protocol.None{}, s.cfg.DB.SetIcon(c, encoded.Bytes())
}
