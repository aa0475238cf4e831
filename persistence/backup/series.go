package backup

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/persistence/blob"
)

const (
	seriesPrefix  = "rookery-"
	archiveSuffix = ".tar.zst"
	listSuffix    = ".files"

	// The entries of an encrypted backup have names of their own, so that they can stand beside plain ones.
	encryptedSuffix = archiveSuffix + ".age"
	keyIDPattern    = `(?:-[0-9a-f]{12})?` // ends the names of a list and of a pool
)

var (
	isSeriesFolder = regexp.MustCompile(`^` + seriesPrefix + `[0-9a-f]{12}/$`).MatchString
	// backupEntry matches an archive or its list of files, even a half-written one. The group is the name of the backup.
	backupEntry = regexp.MustCompile(`^(\d{4}-\d\d-\d\d-\d{6}-[a-z2-7]{6})` +
		`\.(?:tar\.zst(?:\.age)?|files` + keyIDPattern + `)(?:\.[0-9a-f]+\.tmp)?$`)
	isInPool = regexp.MustCompile(`^files` + keyIDPattern + `/`).MatchString
	listLine = regexp.MustCompile(`^([0-9a-f]{64})(?: ([0-9a-f]{64}))? (0|[1-9]\d{0,17}) (.+)$`)
)

// newName begins its suffix with the milliseconds, so that two backups of one second also sort by age.
func newName(now time.Time) string {
	const digits = "234567abcdefghijklmnopqrstuvwxyz"
	ms := now.Nanosecond() / int(time.Millisecond)
	return now.UTC().Format("2006-01-02-150405-") + string([]byte{digits[ms/32], digits[ms%32]}) + strings.ToLower(rand.Text()[:4])
}

// series is the folder in a destination that has the backups of one database. Backups with the same keys share a pool.
type series struct {
	destination *blob.Destination
	folder      string // ends with a slash, unless it is the destination itself
	keyID       string // of the backups whose paths the methods return; empty: not encrypted
	checksumKey string // see masked

	expected []string // names of backups that should be there; see series.contents
}

func (s series) withKeyID(keyID string) series {
	s.keyID = keyID
	return s
}

func (s series) archivePath(name string) string {
	if s.keyID != "" {
		return s.folder + name + encryptedSuffix
	}
	return s.folder + name + archiveSuffix
}

func (s series) listPath(name string) string { return s.folder + name + listSuffix + s.keySuffix() }
func (s series) poolPath(path string) string { return s.folder + "files" + s.keySuffix() + "/" + path }

func (s series) keySuffix() string {
	if s.keyID == "" {
		return ""
	}
	return "-" + s.keyID
}

func seriesFolders(ctx context.Context, destination *blob.Destination) ([]string, error) {
	names, err := destination.Names(ctx, "")
	return slices.DeleteFunc(names, func(name string) bool { return !isSeriesFolder(name) }), err
}

// contents has the entries of a series' folder, by the name of their backup.
type contents map[string][]string

func (c contents) hasArchive(name string) bool {
	return slices.Contains(c[name], name+archiveSuffix) || slices.Contains(c[name], name+encryptedSuffix)
}

// isComplete relies on the archive being written last.
func (c contents) isComplete(name string) bool {
	s := series{keyID: c.keyID(name)}
	return slices.Contains(c[name], s.archivePath(name)) && slices.Contains(c[name], s.listPath(name))
}

// keyID returns "" for a backup that is not encrypted.
func (c contents) keyID(name string) string {
	for _, entry := range c[name] {
		if keyID, ok := strings.CutPrefix(entry, name+listSuffix+"-"); ok && !strings.HasSuffix(keyID, ".tmp") {
			return keyID
		}
	}
	return ""
}

// isShared reports whether a path in the folder of a series belongs to no single backup, but to a pool or its check.
func isShared(path string) bool { return isInPool(path) || strings.HasPrefix(path, checkStateName) }

// sharedEntries returns the set of such paths in the destination.
func (s series) sharedEntries(ctx context.Context) (map[string]bool, error) {
	sizes, err := s.destination.Sizes(ctx, s.folder)
	shared := map[string]bool{}
	for path := range sizes {
		if isShared(path) {
			shared[s.folder+path] = true
		}
	}
	return shared, err
}

// pooledFile is a line in a backup's list of files.
type pooledFile struct {
	checksum [sha256.Size]byte
	size     int64
	path     string

	// encryptedChecksum is of the bytes in an encrypted pool. A repair changes them, so only the newest list is right about it.
	encryptedChecksum [sha256.Size]byte
}

// line returns the line that eachFile reads.
func (s series) line(f pooledFile) string {
	if s.keyID == "" {
		return fmt.Sprintf("%x %d %s", f.checksum, f.size, f.path)
	}
	return fmt.Sprintf("%x %x %d %s", s.masked(f).checksum, f.encryptedChecksum, f.size, f.path)
}

func parsePooledFile(line string) (f pooledFile, isValid bool) {
	match := listLine.FindStringSubmatch(line)
	if match == nil || !isStoragePath(match[4]) {
		return f, false
	}
	_, _ = hex.Decode(f.checksum[:], []byte(match[1]))
	_, _ = hex.Decode(f.encryptedChecksum[:], []byte(match[2]))
	f.size, _ = strconv.ParseInt(match[3], 10, 64)
	f.path = strings.Clone(match[4])
	return f, true
}

// eachFile calls f with the files of a backup. It skips damaged lines, which Archive.Check counts as lost files.
func (s series) eachFile(ctx context.Context, name string, f func(pooledFile) error) error {
	list, _, err := s.destination.Open(ctx, s.listPath(name))
	if err != nil {
		return fmt.Errorf("read %s: %w", s.listPath(name), err)
	}
	defer list.Close()
	for lines := bufio.NewReader(&sourceReader{content: list}); ; {
		line, _, err := lines.ReadLine()
		if err == io.EOF { //nolint:errorlint // a wrapped EOF means a lost connection
			return nil
		}
		if file, isValid := parsePooledFile(string(line)); isValid {
			err = f(s.masked(file))
		}
		if err != nil {
			return err
		}
	}
}
