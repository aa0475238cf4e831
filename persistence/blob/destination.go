package blob

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Address is the path of a folder, or the URL of a bucket with an optional folder in it: s3://bucket/folder?region=...
type Address string

// IsBucket reports whether the address is a URL.
func (a Address) IsBucket() bool { return strings.Contains(string(a), "://") }

// Check returns an error for a URL that is not a bucket's.
func (a Address) Check() error {
	if a.IsBucket() && a.bucketURL() == nil {
		return errors.New("a bucket must look like s3://bucket/folder, azblob://container or gs://bucket")
	}
	return nil
}

func (a Address) bucketURL() *url.URL {
	u, err := url.Parse(string(a))
	if err != nil || u.Host == "" || storageTypes[u.Scheme] == "" || u.Scheme == "file" {
		return nil
	}
	return u
}

// String omits the parts of a URL that may contain a secret.
func (a Address) String() string {
	if u := a.bucketURL(); u != nil {
		return u.Scheme + "://" + u.Host + u.Path
	}
	return string(a)
}

var urlWithSecrets = regexp.MustCompile(`(\w://)(?:[^\s"/]*@)?([^\s"?#]*)[^\s"]*`)

// RedactURLs removes the login, query and fragment of each URL in a text. The errors of libraries can quote signed URLs.
func RedactURLs(text string) string { return urlWithSecrets.ReplaceAllString(text, "$1$2") }

// Destination is a folder or a bucket for backups. It is safe for concurrent use.
type Destination struct {
	store       *Store
	storageType string

	privileged func(func()) // see KeepAccess
	root       *os.Root     // the folder; nil before KeepAccess
}

// OpenDestination opens a destination. It creates no folder, because a missing one may be on a disk that isn't mounted.
func OpenDestination(ctx context.Context, address Address) (*Destination, error) {
	if err := address.Check(); err != nil {
		return nil, err
	}
	u := address.bucketURL()
	if u == nil {
		if _, err := os.ReadDir(string(address)); err != nil {
			return nil, err
		}
		store, err := Open(ctx, Config{Dir: string(address)})
		return &Destination{store: store, storageType: protocol.StorageLocal}, err
	}
	folder := strings.Trim(u.Path, "/")
	u.Path = ""
	skipOptionalChecksums(u)
	bucket, err := openURL(ctx, u.String())
	if err != nil {
		return nil, errors.New(strings.ReplaceAll(err.Error(), u.String(), address.String()))
	}
	if folder != "" {
		bucket = cloudblob.PrefixedBucket(bucket, folder+"/")
	}
	return &Destination{store: storeOf(bucket, u), storageType: storageTypes[u.Scheme]}, nil
}

// Close closes the destination.
func (d *Destination) Close() {
	_ = d.store.Close()
	if d.root != nil {
		_ = d.root.Close()
	}
}

// Dir returns the path of the folder, or "" for a bucket.
func (d *Destination) Dir() string { return d.store.dir }

// Names returns the names in a folder, which is empty or ends with a slash. So do the names of subfolders.
func (d *Destination) Names(ctx context.Context, folder string) (names []string, err error) {
	if d.Dir() != "" { // package fileblob would hide errors
		entries, err := os.ReadDir(filepath.Join(d.Dir(), folder))
		for _, entry := range entries {
			if entry.IsDir() {
				names = append(names, entry.Name()+"/")
			} else {
				names = append(names, entry.Name())
			}
		}
		return names, ignoreNotExist(err)
	}
	err = d.store.list(ctx, d.storageType, cloudblob.ListOptions{Prefix: folder, Delimiter: "/"}, func(page []*cloudblob.ListObject) error {
		for _, object := range page {
			names = append(names, strings.TrimPrefix(object.Key, folder))
		}
		return nil
	})
	return names, err
}

// ConfirmAbsent asks for a blob that Names or Sizes has omitted, and returns ErrIncompleteListing if it exists.
func (d *Destination) ConfirmAbsent(ctx context.Context, path string) error {
	return d.store.confirmAbsent(ctx, d.storageType, path)
}

// Size returns the number of bytes of a blob, or ErrNotFound.
func (d *Destination) Size(ctx context.Context, path string) (int64, error) {
	return d.store.size(ctx, d.storageType, path)
}

// Sizes returns the sizes of all blobs below a folder, by their path in it. A bucket gets one request per 1,000 blobs.
func (d *Destination) Sizes(ctx context.Context, folder string) (map[string]int64, error) {
	sizes := map[string]int64{}
	if d.Dir() == "" {
		return sizes, d.store.list(ctx, d.storageType, cloudblob.ListOptions{Prefix: folder}, func(page []*cloudblob.ListObject) error {
			for _, object := range page {
				sizes[strings.TrimPrefix(object.Key, folder)] = object.Size
			}
			return nil
		})
	}
	return sizes, fs.WalkDir(os.DirFS(filepath.Join(d.Dir(), folder)), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return cmp.Or(ctx.Err(), ignoreNotExist(err))
		}
		info, err := entry.Info()
		if err == nil {
			sizes[path] = info.Size()
		}
		return err
	})
}

func ignoreNotExist(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Open returns a blob and its size, or ErrNotFound. A bucket gets one request.
func (d *Destination) Open(ctx context.Context, path string) (io.ReadSeekCloser, int64, error) {
	if d.Dir() != "" {
		return d.openFile(filepath.FromSlash(path))
	}
	r, err := d.store.OpenWhole(ctx, d.storageType, path)
	if err != nil {
		return nil, 0, err
	}
	return foreignObject{r}, r.size, nil
}

// KeepAccess prepares a folder for a process that is about to give up root. If Open is denied a file, it tries again inside
// privileged, which must run its argument with the former rights. That attempt follows no link out of the folder.
// Call KeepAccess before any concurrent use.
func (d *Destination) KeepAccess(privileged func(func())) (err error) {
	if d.Dir() != "" {
		d.privileged = privileged
		d.root, err = os.OpenRoot(d.Dir())
	}
	return err
}

// openFile avoids package fileblob, which would open the file again after a Seek, when the process may have fewer rights.
func (d *Destination) openFile(path string) (io.ReadSeekCloser, int64, error) {
	file, err := os.Open(filepath.Join(d.Dir(), path))
	if errors.Is(err, fs.ErrPermission) && d.root != nil {
		var again error
		d.privileged(func() { file, again = d.root.Open(path) })
		if again == nil || errors.Is(again, fs.ErrNotExist) {
			err = again
		}
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, 0, ErrNotFound
	}
	if err != nil {
		return nil, 0, err
	}
	info, err := file.Stat()
	if err != nil || info.IsDir() {
		_ = file.Close()
		return nil, 0, cmp.Or(err, ErrNotFound)
	}
	return file, info.Size(), nil
}

// Write stores what fill writes, unless fill fails. In a folder, it leaves the reserve of the disk.
func (d *Destination) Write(ctx context.Context, path string, fill func(io.Writer) error) error {
	ctx, abort := context.WithCancel(ctx)
	defer abort()
	w, err := d.store.Create(ctx, d.storageType, path)
	if err != nil {
		return err
	}
	if err = fill(w); err != nil {
		abort()
	}
	return persistence.OneLine(cmp.Or(err, d.store.withHint(w.Close())))
}

// Link makes a blob a hard link to a file, and reports whether that was possible.
func (d *Destination) Link(file, path string) bool {
	link := filepath.Join(d.Dir(), filepath.FromSlash(path))
	return d.Dir() != "" && os.MkdirAll(filepath.Dir(link), 0o700) == nil && os.Link(file, link) == nil
}

// Delete deletes a blob. It returns nil if there is none.
func (d *Destination) Delete(ctx context.Context, path string) error {
	return d.store.Delete(ctx, d.storageType, path)
}
