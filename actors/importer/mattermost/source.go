package mattermost

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// Config says what to import.
type Config struct {
	Path string // of a zip file, a folder or a JSONL file
	// Server names the Mattermost server, because an export does not say where it comes from. It is needed only to
	// import the exports of several servers.
	Server string
}

// Source is an open export. It implements importer.NamedSource.
type Source struct {
	cfg       Config
	files     files
	archive   *archive.Archive // the same as files; nil if the export is only the JSONL file
	usage     *archive.Usage   // of archive; nil if that is
	unread    *archive.UnreadFields
	jsonlDir  string // folder of the JSONL file, such as "export/"; empty: the root of the export
	jsonlPath string // within the export
	jsonlSize int64  // in bytes
	openJSONL func() (io.ReadCloser, error)
	known     survey // the users and channels of the export
	keys      keys
}

// files opens files by their paths.
type files interface {
	Open(name string) (io.ReadCloser, error)
	Close() error
}

const extension = ".jsonl"

// attachmentFolders are the folders next to the JSONL file that can contain attachments. Mattermost writes the first
// one, and its older versions write the last one. The tool that converts the exports of other chat servers writes the second.
var attachmentFolders = []string{"data", "bulk-export-attachments", "exported_emoji"}

// Open opens an export, and reads its users and channels.
func Open(ctx context.Context, cfg Config) (*Source, error) {
	s := &Source{cfg: cfg, unread: archive.NewUnreadFields(ignoredFields, map[string]any{"props": props{}})}
	if err := s.openFiles(); err != nil {
		return nil, err
	}
	if err := s.readSurvey(ctx); err != nil {
		_ = s.Close()
		return nil, fmt.Errorf("%s: %w", cfg.Path, err)
	}
	return s, nil
}

// openFiles opens the export, in whichever form it comes.
func (s *Source) openFiles() error {
	info, err := os.Stat(s.cfg.Path)
	if err != nil {
		return err
	}
	if info.Mode().IsRegular() && (strings.EqualFold(filepath.Ext(s.cfg.Path), extension) || archive.IsJSON(s.cfg.Path)) {
		return s.openBareJSONL(info.Size())
	}
	return s.openZipOrFolder()
}

// openBareJSONL opens an export whose path names the JSONL file itself. The attachments are in folders next to it.
func (s *Source) openBareJSONL(size int64) error {
	attachments, err := archive.OpenBeside(s.cfg.Path, attachmentFolders...)
	if err != nil {
		return err
	}
	s.files, s.jsonlPath, s.jsonlSize = attachments, filepath.Base(s.cfg.Path), size
	s.openJSONL = func() (io.ReadCloser, error) { return os.Open(s.cfg.Path) }
	return nil
}

// openZipOrFolder opens an export that is a zip file or a folder, and finds the JSONL file in it.
func (s *Source) openZipOrFolder() error {
	a, err := archive.Open(s.cfg.Path)
	if err != nil {
		return err
	}
	found := cmp.Or(topmostFile(a, extension), topmostFile(a, ".json"))
	s.jsonlPath, s.jsonlSize = found.Name, found.Size
	if s.jsonlPath == "" {
		_ = a.Close()
		// If the zip file is truncated, IncompleteOr reports that instead: the JSONL file may be in the missing part.
		return fmt.Errorf("%s: %w", s.cfg.Path, a.IncompleteOr(errNoJSONL))
	}
	s.jsonlDir, _ = path.Split(s.jsonlPath)
	s.files, s.archive, s.usage = a, a, archive.NewUsage(a)
	s.usage.Use(s.jsonlPath)
	s.openJSONL = func() (io.ReadCloser, error) { return a.Open(s.jsonlPath) }
	return nil
}

// topmostFile returns the least deeply nested file with an extension, because deeper ones may be attachments.
func topmostFile(a *archive.Archive, extension string) (topmost archive.File) {
	for f := range a.WithPrefix("") { // all files
		isNearerToRoot := topmost.Name == "" || strings.Count(f.Name, "/") < strings.Count(topmost.Name, "/")
		if isNearerToRoot && strings.EqualFold(path.Ext(f.Name), extension) {
			topmost = f
		}
	}
	return topmost
}

var errNoJSONL = errors.New("it is no bulk export of Mattermost: it has no file that ends with " + extension)

// Close closes the export.
func (s *Source) Close() error { return s.files.Close() }

// Damage implements importer.Damageable.
func (s *Source) Damage() error {
	if s.archive == nil {
		return nil
	}
	return s.archive.Damage()
}

// Origin implements importer.Source. It identifies the server from which the export comes.
func (s *Source) Origin() string {
	server := cmp.Or(s.cfg.Server, "server")
	server = server[:min(len(server), 100)]                // keeps the origin well below its limit of 200 bytes
	return "mattermost/" + strings.ToValidUTF8(server, "") // the cut may have split a character
}

// Parts implements importer.Source. The whole JSONL file is one part. A resumed import skips completed parts by their
// names, so the name includes the size: if the export has grown, it is read again.
func (s *Source) Parts(context.Context) ([]importer.Part, error) {
	parts := []importer.Part{{Name: importer.SizedName(s.jsonlPath, s.jsonlSize), Size: s.jsonlSize, Read: s.read}}
	if s.usage != nil {
		parts = append(parts, s.usage.LastPart())
	}
	return parts, nil
}

// OpenFile implements importer.Source. It looks for an attachment first in the folder "data", and then in the folder of
// the JSONL file, which serves names such as "bulk-export-attachments/a.png".
func (s *Source) OpenFile(_ context.Context, name string) (io.ReadCloser, error) {
	file, err := s.files.Open(s.jsonlDir + "data/" + name)
	if errors.Is(err, fs.ErrNotExist) {
		return s.files.Open(s.jsonlDir + name)
	}
	return file, err
}

// read passes on all records of the export. It is the importer.Part.Read of the JSONL file.
func (s *Source) read(ctx context.Context, out importer.Output) error {
	if s.archive != nil {
		for _, f := range s.archive.Skipped {
			out.LeaveOut(f.Name, importer.KindFile, f.Reason)
		}
	}
	return s.readLines(ctx, out, s.known.twins.newCounter())
}

func (s *Source) readLines(ctx context.Context, out importer.Output, counter *twinCounter) error {
	posts := &postReader{Source: s, out: out, twins: counter}
	return s.eachLine(ctx, out, func(location string, lineNumber int, l *line) error {
		switch {
		case l.Team != nil:
			return s.addTeam(location, l.Team, out)
		case l.Channel != nil:
			return s.addChannel(location, l.Channel, out)
		case l.User != nil:
			return s.addUser(location, l.User, out)
		case l.Bot != nil:
			return s.addBot(location, l.Bot, out)
		case l.Emoji != nil:
			return s.addEmoji(location, l.Emoji, out)
		case l.Post != nil:
			return posts.addThread(location, lineNumber, l.Post)
		case l.DirectChannel != nil:
			return out.Add(location, s.keys.conversation(l.DirectChannel.members()))
		case l.DirectPost != nil:
			// Pass on the direct conversation first, because some exports have no DirectChannel line for it.
			if err := out.Add(location, s.keys.conversation(l.DirectPost.Members)); err != nil {
				return err
			}
			return posts.addThread(location, lineNumber, l.DirectPost)
		case l.Type != "version":
			out.LeaveOut(location, kindLine, "its type is unknown, or it lacks the content of its type")
		}
		return nil
	})
}
