package slack

import (
	"cmp"
	"context"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// conversationList describes a file of the export that lists the conversations of one kind.
type conversationList struct {
	file      string
	isPrivate bool
	isDirect  bool
}

// conversationLists are the lists of a workspace. The private ones exist only in the extended export, which the owner
// of a workspace has to request from Slack.
var conversationLists = []conversationList{
	{file: "channels.json"},
	{file: "groups.json", isPrivate: true},                // private channels
	{file: "mpims.json", isPrivate: true, isDirect: true}, // direct conversations of more than two users
	{file: "dms.json", isPrivate: true, isDirect: true},
}

// listEntry is a conversation as the file of a conversationList describes it.
type listEntry struct {
	ID       archive.Name   `json:"id"`
	Name     archive.Name   `json:"name"`
	Created  archive.Number `json:"created"` // Unix time in seconds
	Archived bool           `json:"is_archived"`
	General  bool           `json:"is_general"`
	Members  []archive.Text `json:"members"`
	Topic    struct {
		Value archive.Text `json:"value"`
	} `json:"topic"`
	Purpose struct {
		Value archive.Text `json:"value"`
	} `json:"purpose"`
	Pins []struct {
		ID      archive.Text   `json:"id"` // ts of the message
		User    archive.Text   `json:"user"`
		Created archive.Number `json:"created"` // Unix time in seconds
	} `json:"pins"`
}

// conversation is what the package remembers of a channel or a direct conversation.
type conversation struct {
	id, name              string
	workspace             *workspace
	isDirect              bool
	isGeneral, isArchived bool
	pinsComeFromList      bool   // its listEntry names pins; if not, the pins are taken from its messages
	position              int    // among the channels of the workspace
	folder                string // contains the day files; no trailing slash; empty: there are no day files
	size                  int64  // of all day files, in bytes
}

// listConversations reads the lists of a workspace before the import begins, and sets w.conversations, w.createdAt and the
// names in s.channels. It ignores invalid entries, because readConversations reads the lists again and reports them.
func (s *Source) listConversations(ctx context.Context, w *workspace) error {
	seen := map[string]bool{}
	for _, list := range conversationLists {
		file := w.folder + list.file
		s.usage.Use(file)
		noReport := archive.Discard{}
		err := archive.ReadList(ctx, s.files, file, importer.KindChannel, noReport, func(_ string, e *listEntry) error {
			// The workspace counts as created when its oldest conversation was.
			at := unixTime(e.Created)
			isOldestSoFar := w.createdAt.IsZero() || at.Before(w.createdAt)
			if !at.IsZero() && isOldestSoFar {
				w.createdAt = at
			}
			c := &conversation{
				id: string(e.ID), name: string(e.Name), isDirect: list.isDirect, isGeneral: e.General, isArchived: e.Archived,
				pinsComeFromList: len(e.Pins) > 0 && !list.isDirect, workspace: w,
			}
			if c.id != "" && !seen[c.id] {
				seen[c.id] = true
				w.conversations = append(w.conversations, c)
				if !list.isPrivate && !list.isDirect {
					s.channels[c.id] = c.name
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	// Channels come before direct conversations, and active ones before archived ones. The general channel comes before
	// the other channels, which are sorted by name.
	slices.SortStableFunc(w.conversations, func(a, b *conversation) int {
		directLast := toInt(a.isDirect) - toInt(b.isDirect)
		archivedLast := toInt(a.isArchived) - toInt(b.isArchived)
		generalFirst := toInt(b.isGeneral) - toInt(a.isGeneral)
		return cmp.Or(directLast, archivedLast, generalFirst, strings.Compare(a.name, b.name))
	})
	takenFolders := map[string]bool{}
	for i, c := range w.conversations {
		c.position = i
		s.findFolder(w, c, takenFolders)
	}
	s.findEquivalentFolders(w, takenFolders)
	return nil
}

// findEquivalentFolders gives a conversation without a folder the one whose name differs only in the form of its
// characters, such as half-width katakana. It never guesses: a private channel's messages could become public.
func (s *Source) findEquivalentFolders(w *workspace, taken map[string]bool) {
	normalize := func(name string) string { return strings.ToLower(norm.NFKC.String(name)) }
	sizes := map[string]map[string]int64{} // by normalized name and folder
	for f := range s.files.WithPrefix(w.folder) {
		if folder := path.Dir(f.Name); w.isDayFile(f) && !taken[folder] {
			name := normalize(path.Base(folder))
			if sizes[name] == nil {
				sizes[name] = map[string]int64{}
			}
			sizes[name][folder] += f.Size
		}
	}
	candidates := map[string][]*conversation{}
	for _, c := range w.conversations {
		name := normalize(c.name)
		candidates[name] = append(candidates[name], c)
	}
	for name, folders := range sizes {
		if list := candidates[name]; len(list) == 1 && len(folders) == 1 && list[0].folder == "" {
			for folder, size := range folders {
				list[0].folder, list[0].size = folder, size
			}
		}
	}
}

// toInt returns a number for sorting: false comes first.
func toInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// dayFileName matches the names of day files. Other files in the same folders are uploads and canvases (documents).
var dayFileName = regexp.MustCompile(`(?i)^\d{4}-\d\d-\d\d.*\.json$`)

// isDayFile reports whether f, a file below w.folder, is a day file in a direct subfolder of w.folder.
func (w *workspace) isDayFile(f archive.File) bool {
	// In teams/acme/general/2024-01-31.json, there is one folder below teams/acme/.
	foldersBelow := strings.Count(f.Name, "/") - strings.Count(w.folder, "/")
	return foldersBelow == 1 && dayFileName.MatchString(path.Base(f.Name))
}

// findFolder sets c.folder and c.size. The folder of a conversation is named after its name or its id. Several
// conversations can have the same name, so findFolder skips the folders in taken, and adds the one that it chooses.
func (s *Source) findFolder(w *workspace, c *conversation, taken map[string]bool) {
	for _, name := range []string{c.name, c.id} {
		if name == "" || strings.Contains(name, "/") {
			continue
		}
		for f := range s.files.WithPrefix(w.folder + name + "/") { // ignores case, so it may find both General/ and general/
			folder := path.Dir(f.Name)
			belongsToAnother := taken[folder] && c.folder != folder
			if !w.isDayFile(f) || belongsToAnother {
				continue
			}
			taken[folder], c.folder = true, folder
			c.size += f.Size
		}
		if c.folder != "" {
			return
		}
	}
}

// readConversations returns the function that the core calls to read the lists. It passes on the conversations of w.
func (s *Source) readConversations(w *workspace) func(ctx context.Context, out importer.Output) error {
	return func(ctx context.Context, out importer.Output) error {
		known := make(map[string]*conversation, len(w.conversations))
		for _, c := range w.conversations {
			known[c.id] = c
		}
		for _, list := range conversationLists {
			kind := importer.KindChannel
			if list.isDirect {
				kind = importer.KindConversation
			}
			err := archive.ReadList(ctx, s.files, w.folder+list.file, kind, out, func(location string, e *listEntry) error {
				c := known[string(e.ID)]
				if c == nil { // listConversations has kept every entry that has an id
					out.LeaveOut(location, kind, "it has no id")
					return nil
				}
				if list.isDirect {
					return out.Add(location,
						importer.Conversation{Key: importer.Key(e.ID), Members: keys(e.Members), CreatedAt: unixTime(e.Created)})
				}
				return s.addChannel(location, w, list, e, c.position, out)
			})
			if err != nil {
				return err
			}
		}
		s.reportUnlisted(w, out)
		return nil
	}
}

// addChannel passes on a channel with its members and its pins.
func (s *Source) addChannel(location string, w *workspace, list conversationList, e *listEntry, position int,
	out importer.Output) error {
	key := importer.Key(e.ID)
	err := out.Add(location, importer.Channel{
		Key: key, Community: w.key, Name: string(e.Name), Topic: s.topicOf(e),
		Position: position, Private: list.isPrivate, Archived: e.Archived, CreatedAt: unixTime(e.Created),
	})
	if err != nil {
		return err
	}
	_, hasUsers := s.files.Find(w.folder + "users.json")
	for _, member := range keys(e.Members) {
		if list.isPrivate {
			if err := out.Add(location, importer.ChannelMember{Channel: key, User: member}); err != nil {
				return err
			}
		}
		// A workspace within an organisation may have no users.json. In that case the members of its channels become
		// the members of the community, except those in cannotJoin, such as guests and deleted users.
		if !hasUsers && !s.people.cannotJoin[string(member)] {
			if err := out.Add(location, importer.Member{Community: w.key, User: member}); err != nil {
				return err
			}
		}
	}
	for _, pin := range e.Pins {
		if pin.ID == "" {
			out.LeaveOut(location, importer.KindPin, "it pins a file, and this server pins only messages")
			continue
		}
		if err := out.Add(location, importer.Pin{Message: messageKey(string(e.ID), pin.ID), User: importer.Key(pin.User),
			At: unixTime(pin.Created)}); err != nil {
			return err
		}
	}
	return nil
}

func (s *Source) topicOf(e *listEntry) string {
	topic := markup.Topic(string(e.Topic.Value), string(e.Purpose.Value))
	return s.withNames(slack.ToMarkdown(topic))
}

// reportUnlisted reports the folders with day files that belong to no listed conversation. Their messages are not
// imported, because only the lists say who is allowed to read a conversation.
func (s *Source) reportUnlisted(w *workspace, out importer.Output) {
	skip := map[string]bool{} // folders that are listed, or already reported
	for _, c := range w.conversations {
		skip[c.folder] = true
	}
	for f := range s.files.WithPrefix(w.folder) {
		folder := path.Dir(f.Name)
		if !w.isDayFile(f) {
			continue
		}
		s.usage.Use(f.Name) // it is read later, or its folder is reported
		if !skip[folder] {
			skip[folder] = true
			location := strings.TrimPrefix(folder, s.top) // relative to the top folder of the export
			out.LeaveOut(location, importer.KindChannel,
				"it is in no list of the export, so nobody knows who may read it")
		}
	}
}

// keys converts ids, and leaves out empty ones.
func keys(ids []archive.Text) []importer.Key {
	list := make([]importer.Key, 0, len(ids))
	for _, id := range ids {
		if id != "" {
			list = append(list, importer.Key(id))
		}
	}
	return list
}

// unixTime converts seconds since 1970. If the export has no valid number, it returns the zero time.
func unixTime(at archive.Number) time.Time {
	if at <= 0 {
		return time.Time{}
	}
	return time.Unix(min(int64(at), maxSeconds), 0)
}

// maxSeconds caps Unix times so that they cannot overflow. It is after the year 9999, so the core still recognises a
// capped time as impossible, and repairs it.
const maxSeconds = 1e12
