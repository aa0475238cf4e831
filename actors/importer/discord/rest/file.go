package rest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
)

// File is a file on one of Discord's file servers.
type File struct {
	IsMedia     bool   // it is on Site.Media instead of Site.CDN
	Path, Query string // escaped
	Message     string // the route that has a new link if this one has expired
}

// FileAt returns the file at a link. It ignores the host.
func FileAt(link string) File {
	u, err := url.Parse(link)
	if err != nil || !strings.HasPrefix(u.EscapedPath(), "/") {
		return File{}
	}
	return File{Path: u.EscapedPath(), Query: u.RawQuery}
}

// String returns the argument of Open, which ends with the file's name. It is empty without a Path.
func (f File) String() string {
	if f.Path == "" {
		return ""
	}
	return strings.Join([]string{strconv.FormatBool(f.IsMedia), f.Message, f.Query, f.Path}, "#")
}

// Open downloads a whole File before it returns, so that it can start over if the connection breaks.
func (c *Client) Open(ctx context.Context, file string) (io.ReadCloser, error) {
	parts := strings.Split(file, "#")
	if len(parts) != 4 {
		return nil, fs.ErrNotExist
	}
	f := File{IsMedia: parts[0] == "true", Message: parts[1], Query: parts[2], Path: parts[3]}
	temporary, err := os.CreateTemp("", "rookery-import-")
	if err != nil {
		return nil, fmt.Errorf("%w: %w", importer.ErrUnreachable, err)
	}
	_ = os.Remove(temporary.Name()) // it lasts until it is closed, and not beyond a crash
	err = c.download(ctx, f, temporary)
	if _, isRefused := errors.AsType[*Refusal](err); isRefused && f.Message != "" && strings.Contains(f.Query, "ex=") {
		var message any
		if err = c.Get(ctx, f.Message, &message); err == nil {
			f.Query = queryOf(f.Path, message)
			err = c.download(ctx, f, temporary)
		} else if IsForbidden(err) {
			err = importer.ErrUnavailable
		} else if !IsInaccessible(err) {
			err = fmt.Errorf("%w: %w", importer.ErrUnreachable, err)
		}
	}
	if isAboutDisk(err) {
		err = fmt.Errorf("%w: %w", importer.ErrUnreachable, err)
	}
	if err != nil {
		return nil, errors.Join(err, temporary.Close())
	}
	return temporary, nil
}

func isAboutDisk(err error) bool {
	_, isAboutFile := errors.AsType[*fs.PathError](err)
	return isAboutFile || errors.Is(err, protocol.ErrNoDiskSpace)
}

func (c *Client) download(ctx context.Context, f File, to *os.File) error {
	address, from, failures := c.site.CDN, &c.cdn, 0
	if f.IsMedia {
		address, from = c.site.Media, &c.media
	}
	address = strings.TrimSuffix(address+f.Path+"?"+f.Query, "?")
	isProxied := strings.HasPrefix(f.Path, "/external/") // from a website, which may be long gone
	return from.retry(ctx, func() error {
		if err := cmp.Or(from.awaitResume(ctx), to.Truncate(0)); err != nil {
			return err
		}
		content := disk.KeepReserve(os.TempDir(), io.NewOffsetWriter(to, 0))
		status, header, err := c.get(ctx, address, "" /* token */, content, protocol.MaxUpload+1)
		err = cmp.Or(err, from.errorOf(status, header, nil))
		_, isRefused := errors.AsType[*Refusal](err)
		switch {
		case err == nil || isRefused || isRateLimit(err) || isAboutDisk(err):
		case isProxied && status == 0 && !errors.Is(err, context.Canceled): // only silence can be the website's fault
			return importer.ErrUnavailable
		case isProxied && status != http.StatusServiceUnavailable && status != http.StatusOK:
			if failures++; failures > 1 {
				return &Refusal{Status: status}
			}
		case status != 0:
			return importer.ErrUnavailable
		}
		return err
	})
}

// queryOf finds the signature of a file anywhere in a message.
func queryOf(path string, value any) (query string) {
	switch value := value.(type) {
	case []any:
		for _, element := range value {
			query = cmp.Or(query, queryOf(path, element))
		}
	case map[string]any:
		link, _ := value["proxy_url"].(string)
		if f := FileAt(link); f.Path == path {
			return f.Query
		}
		return queryOf(path, slices.Collect(maps.Values(value)))
	}
	return query
}
