package preview

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	acceptImage = "image/jpeg, image/png, image/gif, image/webp"

	maxPixels      = 25_000_000
	cardImageWidth = 960 // wider images of pages are scaled down
	minBannerWidth = 400
)

var errImage = errors.New("not an image of a supported type and size")

// image is an image without metadata.
type image struct {
	content       []byte
	mimeType      string
	width, height int
}

// isBanner reports whether the image is shown below the text of a preview. Others, such as logos, are shown beside it.
func (i *image) isBanner() bool {
	return i.mimeType == "image/gif" || i.width >= minBannerWidth && 4*i.width >= 5*i.height
}

// cleanImage checks an image like an upload. It goes by the content, whatever type the website has declared.
func cleanImage(content []byte, refusedTypes []string) (*image, error) {
	img := &image{mimeType: http.DetectContentType(content)}
	if !slices.Contains(strings.Split(acceptImage, ", "), img.mimeType) {
		return nil, errImage
	}
	_, cleaned, err := filecheck.Clean(bytes.NewReader(content), img.mimeType, refusedTypes, &filecheck.Spool{} /* no videos */)
	if err != nil {
		return nil, err
	}
	if img.content, err = io.ReadAll(cleaned); err != nil {
		return nil, err
	}
	img.width, img.height, err = picture.Size(bytes.NewReader(img.content))
	if err != nil || int64(img.width)*int64(img.height) > maxPixels {
		return nil, errImage
	}
	return img, nil
}

// fetchCardImage fetches the image that a page names.
func (v visit) fetchCardImage(ctx context.Context, address string) (*image, error) {
	content, err := v.browser.Download(ctx, address, acceptImage, protocol.MaxPreviewImage)
	if err != nil {
		return nil, err
	}
	img, err := cleanImage(content, v.refusedTypes)
	if err != nil {
		return nil, err
	}
	return v.scaledDown(img, cardImageWidth)
}

func (f *fetcher) scaledDown(img *image, width int) (*image, error) {
	if img.width <= width {
		return img, nil
	}
	f.scaling.Lock()
	defer f.scaling.Unlock()
	scaled, err := picture.Scale(bytes.NewReader(img.content), width)
	if err != nil {
		return nil, err
	}
	if scaled == nil || len(scaled) >= len(img.content) {
		return img, nil
	}
	return cleanImage(scaled, f.refusedTypes)
}
