package blob

import (
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"regexp"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// The statement of persistence.DB.OrphanPaths knows these folders too.
const (
	thumbnailFolder = "thumbnails/"
	importFolder    = "imports/"
	partFolder      = "parts/"
)

// NewPath returns a random path, which nobody can guess, in one of 256 folders.
func NewPath() string {
	var random [16]byte
	_, _ = rand.Read(random[:])
	name := hex.EncodeToString(random[:])
	return name[:2] + "/" + name[2:]
}

// ThumbnailPath returns the path of the thumbnail of a video.
func ThumbnailPath(id protocol.FileID) string { return thumbnailFolder + id.String() + ".jpg" }

// ScaledPath returns the path of a smaller version of an image.
func ScaledPath(id protocol.FileID, width int) string {
	return thumbnailFolder + id.String() + "-" + strconv.Itoa(width)
}

// FullWidth takes the place of the width in the PreviewPath of a HEIC photo that is converted in full size.
const FullWidth = 9999

// PreviewPath returns the path of a smaller version of an image. Its number is PreviewVersion, followed by four digits for
// the width.
func PreviewPath(id protocol.FileID, width int) string {
	return ScaledPath(id, protocol.PreviewVersion*10_000+width)
}

// NewPartPath returns a random path for a part of an upload or an import.
func NewPartPath() string { return partFolder + protocol.NewRandomID[protocol.AnyID]().String() }

// ImportFolder returns the folder of the numbered parts of an import.
func ImportFolder(id protocol.AnyID) string { return importFolder + id.String() + "/" }

// ImportPartPath returns the path of a numbered part in the storage that receives new files (NewFileStorageType).
func ImportPartPath(id protocol.AnyID, number int) string {
	return ImportFolder(id) + strconv.Itoa(number)
}

const filePattern = `[0-9a-f]{2}/[0-9a-f]{30}`

// isFile reports whether a path is from NewPath. Unlike other blobs, these can't be made again.
var isFile = regexp.MustCompile(`^` + filePattern + `$`).MatchString

// ownPath matches this server's own paths. SweepOrphans must spare all others: they may be the operator's files.
var ownPath = regexp.MustCompile(`^(?:` + filePattern + `|` +
	`thumbnails/[0-9a-f-]{36}(?:\.jpg|-[0-9]+)|` + // a thumbnail (ID.jpg) or a scaled image (ID-width)
	`parts/[0-9a-f-]{36}|` + // see NewPartPath
	`imports/[0-9a-f-]{36}/[0-9]+` + // an uploaded part of an import (ID/number)
	`)(?:\.[0-9a-f]+\.tmp)?$`) // any of them may be half-written

// folders has the folders of a storage: 256 for files (see NewPath), and one each for thumbnails, imports and parts.
var folders = func() []string {
	list := []string{thumbnailFolder, importFolder, partFolder}
	for n := range 256 {
		list = append(list, fmt.Sprintf("%02x/", n))
	}
	return list
}()
