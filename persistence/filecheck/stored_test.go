package filecheck

import (
	"bytes"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/filecheck/patch"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// tiffStart has a directory that points to a GPS directory, whose only value is the 17 bytes that follow.
const tiffStart = "MM\x00*\x00\x00\x00\x08" + "\x00\x01\x88\x25\x00\x04\x00\x00\x00\x01\x00\x00\x00\x1a\x00\x00\x00\x00" +
	"\x00\x01\x00\x1c\x00\x07\x00\x00\x00\x11\x00\x00\x00\x2c\x00\x00\x00\x00"

func TestStoredFilesAreCleanedLikeUploads(t *testing.T) {
	const position = "+10.1234+020.5678"
	const exif = "\xff\xe1\x00\x19Exif\x00\x00" + position
	const movie = "\x00\x00\x00\x10ftypqt  \x00\x00\x00\x00"
	pixels := strings.Repeat("pixel", 30_000)
	packet := func(start string) string { return "time" + (start + pixels)[:188] }
	frame := packet("\x47\x41\x00\x10\x00\x00\x01\xe0") + strings.Repeat(packet("\x47\x01\x00\x10"), 500)
	heic, err := os.ReadFile("picture/testdata/tile.heic")
	if err != nil {
		t.Fatal(err)
	}
	for name, stored := range map[string]string{
		"JPEG":             "\xff\xd8" + exif + "\xff\xda\x00\x02" + pixels + "\xff\xd9" + position,
		"PNG":              "\x89PNG\r\n\x1a\n\x00\x00\x00\x11tEXt" + position + "csum\x00\x00\x00\x00IENDcsum",
		"motion photo":     string(heic) + "\x00\x00\x00\x19mpvd" + position,
		"tag":              movie + "\x00\x00\x00\x21moov\x00\x00\x00\x19loci" + position,
		"frame":            movie + "\x00\x00\x00\x00mdat" + pixels + exif + pixels,
		"transport stream": strings.Repeat(frame+packet("\x47\x41\x01\x10\x00\x00\x01\xbf"+position), 60),
		"TIFF":             tiffStart + position + pixels,
		"text":             pixels,
	} {
		t.Run(name, func(t *testing.T) {
			file := strings.NewReader(stored)
			spool := &Spool{Limit: file.Size()}
			defer spool.Close()
			_, upload, err := Clean(strings.NewReader(stored), "", nil, spool)
			if err != nil {
				t.Fatal(err)
			}
			want, err := io.ReadAll(upload)
			if err != nil || bytes.Contains(want, []byte(position)) {
				t.Fatalf("an upload keeps the position: %v", err)
			}
			want = append(want, make([]byte, len(stored)-len(want))...)
			cleaned, err := CleanStored(file, file.Size(), func(scan Scan) (patch.Mask, error) { return scan(file, file.Size()) })
			if err != nil {
				t.Fatal(err)
			}
			for _, from := range []int{strings.LastIndex(stored, position) + 1, 0, len(stored) - 1, len(stored) * 7 / 8, 3} {
				cleaned.Seek(int64(from), io.SeekStart)
				if got, err := io.ReadAll(cleaned); err != nil || !bytes.Equal(got, want[from:]) {
					t.Errorf("from byte %d: differs from an upload: %v", from, err)
				}
			}
		})
	}
}

func TestPaddingHidesNoLoss(t *testing.T) {
	cleaned, err := CleanStored(strings.NewReader("\xff\xd8\xff\xda\x00\x02pixel"), 100, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(cleaned); err == nil {
		t.Errorf("a file that the storage has cut off was read as %q", got)
	}
}

func TestOnlyEarlierFilesAreMarked(t *testing.T) {
	db := pgtest.Empty(t)
	for _, schema := range []int64{157, 167} {
		if err := db.MigrateTo(t.Context(), schema); err != nil {
			t.Fatal(err)
		}
		_, err := db.Pool().Exec(t.Context(), `
			INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
			VALUES (gen_random_uuid(), 'a', 'video/mp4', 'VIDEO', $1, '', 'MESSAGE_ATTACHMENT', 'a')`, schema)
		if err != nil {
			t.Fatal(err)
		}
	}
	var marked string
	err := db.Pool().QueryRow(t.Context(), `SELECT array_agg(size)::text FROM file WHERE may_have_metadata`).Scan(&marked)
	if marked != "{157}" {
		t.Errorf("marked the files of the schemas %s: %v", marked, err)
	}
}

// A node of the previous release stores its files like this, also after the migration.
func TestEarlierRawPhotosAreCleaned(t *testing.T) {
	db := pgtest.New(t)
	for _, c := range []struct {
		name, mimeType string
		want           bool
	}{{"scan", protocol.TypeUnknown, true}, {"b.CR3", "video/mp4", true}, {"c.mp4", "video/mp4", false}} {
		id := protocol.NewRandomID[protocol.FileID]()
		_, err := db.Pool().Exec(t.Context(), `
			INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
			VALUES ($1, $2, $3, 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', $2)`, id, c.name, c.mimeType)
		if err != nil {
			t.Fatal(err)
		}
		if file, err := db.FileAccess(t.Context(), id, protocol.UserID{}); err != nil || file.MayHaveMetadata != c.want {
			t.Errorf("%s: got %+v, %v", c.name, file, err)
		}
	}
}
