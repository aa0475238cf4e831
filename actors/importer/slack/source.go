package slack

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// Config says what to import.
type Config struct {
	Path string // of a zip file or a folder
	// Name is the name of the community, because an export does not contain one. Empty: derive it from Path.
	Name string
}

// Source is an open export. It implements importer.NamedSource.
type Source struct {
	files      *archive.Archive
	usage      *archive.Usage
	top        string // folder with the lists, with a slash at its end; empty: the root of the archive
	workspaces []*workspace
	people     people
	channels   map[string]string // names of the public channels by id
	emoji      map[string]string // paths of the images of custom emoji, by name
	givenName  string            // Config.Name
}

// workspace is a workspace of an organisation, or the only one.
type workspace struct {
	folder        string // with the lists of the workspace, in the same form as Source.top
	key           importer.Key
	name          string
	nameHere      string    // of the community that an earlier import has created; empty: there is none
	createdAt     time.Time // of its oldest channel
	conversations []*conversation
}

var errNotSlack = errors.New("it is no export of Slack: it has neither channels.json nor another list of conversations")

// Open opens an export, and reads its lists.
func Open(ctx context.Context, cfg Config) (*Source, error) {
	files, err := archive.Open(cfg.Path)
	if err != nil {
		return nil, err
	}
	files.Unread = archive.NewUnreadFields(ignoredFields, nil)
	s := &Source{files: files, usage: archive.NewUsage(files), channels: map[string]string{}, givenName: cfg.Name}
	s.findWorkspaces(cfg)
	s.findEmoji()
	if len(s.workspaces) == 0 {
		// If the zip file is truncated, IncompleteOr reports that instead: the lists may be in the missing part.
		err = fmt.Errorf("%s: %w", cfg.Path, files.IncompleteOr(errNotSlack))
	}
	for _, w := range s.workspaces {
		err = errors.Join(err, s.listConversations(ctx, w))
	}
	if err = errors.Join(err, s.listPeople(ctx)); err != nil {
		_ = files.Close()
		return nil, err
	}
	return s, nil
}

// Close closes the export.
func (s *Source) Close() error { return s.files.Close() }

// lists are the names of the lists that an export can have at its top.
var lists = []string{
	"channels.json", // public channels
	"groups.json",   // private channels
	"mpims.json",    // direct conversations of more than two users
	"dms.json",      // direct conversations of two users
	"users.json",
	"org_users.json",
}

// findWorkspaces sets s.top and s.workspaces. s.top is the least deeply nested folder that contains a list. That need
// not be the root of the archive, because somebody may have unpacked the export and zipped its folder.
func (s *Source) findWorkspaces(cfg Config) {
	found := false
	for f := range s.files.WithPrefix("") {
		folder, name := path.Split(f.Name)
		isNearerToRoot := !found || strings.Count(folder, "/") < strings.Count(s.top, "/")
		if isNearerToRoot && slices.Contains(lists, strings.ToLower(name)) {
			s.top, found = folder, true
		}
	}
	s.files.Top = s.top // reports show paths relative to this folder
	if s.hasConversations(s.top) {
		s.workspaces = append(s.workspaces, &workspace{folder: s.top, key: "workspace", name: cfg.communityName(s.top)})
	}
	s.addTeamWorkspaces()
}

// addTeamWorkspaces adds a workspace for each folder teams/<name>/ that contains a list of conversations.
func (s *Source) addTeamWorkspaces() {
	teams := s.top + "teams/"
	previous := "" // name of the previous file's workspace
	for f := range s.files.WithPrefix(teams) {
		name, _, _ := strings.Cut(f.Name[len(teams):], "/")
		folder := f.Name[:len(teams)] + name + "/" // as the archive spells it: WithPrefix ignores the case of letters
		isFirstFile := name != previous            // paths are sorted, so the files of a workspace are adjacent
		if isFirstFile && s.hasConversations(folder) {
			s.workspaces = append(s.workspaces, &workspace{folder: folder, key: importer.Key("workspace/" + name), name: name})
		}
		previous = name
	}
}

// hasConversations reports whether folder contains one of the four lists of conversations, such as channels.json.
func (s *Source) hasConversations(folder string) bool {
	return slices.ContainsFunc(conversationLists, func(l conversationList) bool {
		_, found := s.files.Find(folder + l.file)
		return found
	})
}

// exportName matches the name that Slack gives to an export: "Garden Club Slack export Jan 1 2024 - Feb 1 2024.zip".
var exportName = regexp.MustCompile(`(?i)^(.+?)[ _]+slack[ _]+export\b`)

// communityName returns cfg.Name if it is set. Otherwise it looks for the name of the workspace in cfg.Path, and then
// in the name of the export's top folder. If neither matches exportName, it returns the file name without ".zip".
func (cfg Config) communityName(top string) string {
	if cfg.Name != "" {
		return cfg.Name
	}
	full, err := filepath.Abs(cfg.Path) // because a path such as "." has no name
	if err != nil {
		full = cfg.Path
	}
	base := filepath.Base(full)
	if ext := filepath.Ext(base); strings.EqualFold(ext, ".zip") {
		base = strings.TrimSuffix(base, ext)
	}
	for _, name := range []string{base, path.Base(top)} {
		if found := exportName.FindStringSubmatch(name); found != nil {
			return found[1]
		}
	}
	return base
}

// Damage implements importer.Damageable.
func (s *Source) Damage() error { return s.files.Damage() }

// Origin implements importer.Source. It identifies the Slack workspace or organisation from which the export comes.
func (s *Source) Origin() string {
	id := s.people.team // Slack's id of the organisation or workspace
	if id == "" {       // older exports have none: use the id of the general channel, or else of the first conversation
		for _, w := range s.workspaces {
			for _, c := range w.conversations {
				if id == "" || c.isGeneral {
					id = c.id
				}
			}
		}
	}
	return "slack/" + id[:min(len(id), 100)] // stays well below the limit for an origin, which is 200 bytes
}

// FindRenamed implements importer.NamedSource. The key of a workspace is the name of its folder, which changes with the name
// of the workspace. So a workspace with a new key gets the key of the community that has its general channel, which
// can neither move nor be shared.
func (s *Source) FindRenamed(ctx context.Context, earlier importer.Earlier) error {
	for _, w := range s.workspaces {
		general := slices.IndexFunc(w.conversations, func(c *conversation) bool { return c.isGeneral })
		if general >= 0 && !slices.Contains(earlier.Communities, w.key) {
			w.key = cmp.Or(earlier.CommunityOf(importer.Key(w.conversations[general].id)), w.key)
		}
		var err error
		if w.nameHere, err = earlier.CommunityName(ctx, w.key); err != nil {
			return err
		}
	}
	return nil
}

// whyNameIsIgnored returns the line of the report for a workspace that does not get Config.Name, or "".
func (s *Source) whyNameIsIgnored(w *workspace) string {
	switch {
	case s.givenName == "" || s.givenName == cmp.Or(w.nameHere, w.name):
		return ""
	case w.nameHere != "":
		return `the given name has no effect: the workspace is already here as "` + w.nameHere + `"`
	}
	return "the given name has no effect: the workspaces of an organization keep their own names"
}

// OpenFile implements importer.Source.
func (s *Source) OpenFile(_ context.Context, name string) (io.ReadCloser, error) {
	return s.files.Open(name)
}

// Parts implements importer.Source. It lists the pieces of the export in the order in which the core reads them: the
// users, the conversations of each workspace, the messages of each conversation, and the files that are left.
func (s *Source) Parts(context.Context) ([]importer.Part, error) {
	var parts []importer.Part
	add := func(name string, size int64, read func(context.Context, importer.Output) error) {
		// SizedName appends the size. So an import that continues with a newer export reads a part again if it has grown.
		parts = append(parts, importer.Part{Name: importer.SizedName(name, size), Size: size, Read: read})
	}
	add("users", s.sizeOf(s.userLists()), s.readPeople)
	for _, w := range s.workspaces {
		var listPaths []string
		for _, l := range conversationLists {
			listPaths = append(listPaths, w.folder+l.file)
		}
		add(strings.TrimPrefix(w.folder, s.top)+"channels", s.sizeOf(listPaths), s.readConversations(w))
	}
	if len(s.emoji) > 0 {
		add("custom emoji", s.sizeOf(slices.Collect(maps.Values(s.emoji))), s.readEmoji)
	}
	for _, w := range s.workspaces {
		for _, c := range w.conversations {
			if hasDayFiles := c.folder != ""; hasDayFiles {
				add(strings.TrimPrefix(c.folder, s.top)+"/", c.size, s.readMessages(c))
			}
		}
	}
	return append(parts, s.usage.LastPart()), nil
}

// sizeOf returns the total size of the files with these paths. A missing file counts as empty.
func (s *Source) sizeOf(paths []string) (size int64) {
	for _, p := range paths {
		f, _ := s.files.Find(p)
		size += f.Size
	}
	return size
}
