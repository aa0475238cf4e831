package gif

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"
)

// ImagePath is the path at which the HTTP server must call ServeImage.
const ImagePath = "/api/gifs/image"

const (
	maxImageBytes     = 2 << 20
	maxImageRedirects = 2
	maxImageTransfers = 64 // at the same time on a node; others wait for up to requestTimeout
)

// signedURL returns the URL on this server for an image of the provider. It changes only once an hour, so browsers can
// cache the image.
func (p *Provider) signedURL(source string, now time.Time) string {
	expires := strconv.FormatInt(now.Truncate(time.Hour).Add(3*time.Hour).Unix(), 10)
	return p.cfg.PublicURL + ImagePath + "?" + url.Values{"url": {source}, "exp": {expires}, "sig": {p.sign(source, expires)}}.Encode()
}

func (p *Provider) sign(source, expires string) string {
	hash := hmac.New(sha256.New, p.cfg.SigningKey())
	fmt.Fprintf(hash, "gif %q %q", source, expires)
	return base64.RawURLEncoding.EncodeToString(hash.Sum(nil))
}

// ServeImage passes on the image that a GIF.PreviewURL names.
func (p *Provider) ServeImage(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	source, expires := query.Get("url"), query.Get("exp")
	expiresAt, _ := strconv.ParseInt(expires, 10, 64)
	if time.Now().Unix() > expiresAt || !hmac.Equal([]byte(query.Get("sig")), []byte(p.sign(source, expires))) {
		http.Error(w, "Invalid or expired signed URL", http.StatusForbidden)
		return
	}
	select {
	case p.imageSlots <- struct{}{}:
		defer func() { <-p.imageSlots }()
	case <-r.Context().Done():
		return
	case <-time.After(requestTimeout):
		http.Error(w, "Too many downloads at once, please retry", http.StatusServiceUnavailable)
		return
	}
	content, err := p.images.Download(r.Context(), source, "image/gif", maxImageBytes)
	mimeType := http.DetectContentType(content)
	if err != nil || mimeType != "image/gif" && mimeType != "image/webp" {
		http.Error(w, "The GIF provider sent no image", http.StatusBadGateway)
		return
	}
	h := w.Header()
	h.Set("Content-Type", mimeType)
	h.Set("Content-Length", strconv.Itoa(len(content)))
	h.Set("Cache-Control", "private, max-age=3600")
	h.Set("Content-Security-Policy", "sandbox")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(requestTimeout)) // a slow client must not keep the slot
	_, _ = w.Write(content)
}
