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
)

var (
	isSeriesFolder = regexp.MustCompile(`^` + seriesPrefix + `[0-9a-f]{12}/$`).MatchString
	// backupEntry matches an archive or its list of files, even a half-written one. The group is the name of the backup.
	backupEntry = regexp.MustCompile(`^(\d{4}-\d\d-\d\d-\d{6}-[a-z2-7]{6})\.(?:tar\.zst|files)(?:\.[0-9a-f]+\.tmp)?$`)
	listLine    = regexp.MustCompile(`^([0-9a-f]{64}) (0|[1-9]\d{0,17}) (.+)$`)
)

func newName(now time.Time) string {
	return now.UTC().Format("2006-01-02-150405-") + strings.ToLower(rand.Text()[:6])
}

// series is the folder in a destination that has the backups of one database.
type series struct {
	destination *blob.Destination
	folder      string // ends with a slash, unless it is the destination itself
}

func seriesFolders(ctx context.Context, destination *blob.Destination) ([]string, error) {
	names, err := destination.Names(ctx, "")
	return slices.DeleteFunc(names, func(name string) bool { return !isSeriesFolder(name) }), err
}

// contents has the entries of a series' folder, by the name of their backup.
type contents map[string][]string

func (s series) contents(ctx context.Context) (contents, error) {
	entries, err := s.destination.Names(ctx, s.folder)
	found := contents{}
	for _, entry := range entries {
		if match := backupEntry.FindStringSubmatch(entry); match != nil {
			found[match[1]] = append(found[match[1]], entry)
		}
	}
	return found, err
}

// isComplete relies on the archive being written last.
func (c contents) isComplete(name string) bool {
	return slices.Contains(c[name], name+archiveSuffix) && slices.Contains(c[name], name+listSuffix)
}

func (s series) poolPath(path string) string { return s.folder + filesFolder + path }

// pooledFile is a line in a backup's list of files.
type pooledFile struct {
	checksum [sha256.Size]byte
	size     int64
	path     string
}

func (f pooledFile) String() string { return fmt.Sprintf("%x %d %s", f.checksum, f.size, f.path) }

func parsePooledFile(line string) (f pooledFile, isValid bool) {
	match := listLine.FindStringSubmatch(line)
	if match == nil || !isStoragePath(match[3]) {
		return f, false
	}
	_, _ = hex.Decode(f.checksum[:], []byte(match[1]))
	f.size, _ = strconv.ParseInt(match[2], 10, 64)
	f.path = strings.Clone(match[3])
	return f, true
}

// eachFile calls f with the files of a backup. It skips damaged lines, which Archive.Check counts as lost files.
func (s series) eachFile(ctx context.Context, name string, f func(pooledFile) error) error {
	list, _, err := s.destination.Open(ctx, s.folder+name+listSuffix)
	if err != nil {
		return fmt.Errorf("read %s: %w", name+listSuffix, err)
	}
	defer list.Close()
	for lines := bufio.NewReader(list); ; {
		line, _, err := lines.ReadLine()
		if err == io.EOF { //nolint:errorlint // a wrapped EOF means a lost connection
			return nil
		}
		if file, isValid := parsePooledFile(string(line)); isValid {
			err = f(file)
		}
		if err != nil {
			return err
		}
	}
}
