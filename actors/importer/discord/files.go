package discord

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxFiles        = 200_000 // exports; high, because every thread has its own export
	maxMediaFolders = 20      // folders to search for a downloaded file that is not where its export says
	maxText         = 4000    // characters of a name or topic
)

// file is an export.
type file struct {
	path       string
	size       int64
	guild      *guild // shared by the files of a guild
	channel    channel
	exportedAt time.Time // zero: unknown
}

// mediaName matches the hash and extension that end the name of a downloaded file, as in cat-0123456789abcdef.png.
// Older exporters write a short hash in upper case, as in cat-1A2B3.png.
var mediaName = regexp.MustCompile(`-(?:[0-9A-F]{5}|[0-9a-f]{16})\.[^.]*$`)

// isMedia reports whether a name is that of a file which the exporter has downloaded, such as an attachment. The
// extension does not show this, because an attachment can be a JSON file too.
func isMedia(name string) bool {
	hash := mediaName.FindString(name)
	// The hash must contain a letter. Otherwise an export named general-20240.json would be taken for a download.
	return strings.ContainsAny(strings.TrimSuffix(hash, path.Ext(hash)), "abcdefABCDEF")
}

// mediaFolder matches a folder with the downloaded files of one export, such as general.json_Files.
var mediaFolder = regexp.MustCompile(`(?i)^.*?_files/`)

// findFiles fills e.files with all exports.
func (e *Export) findFiles(ctx context.Context) error {
	for _, refused := range e.archive.Skipped { // the files that package archive has refused
		e.skip(refused.Name, refused.Reason)
	}
	guilds := map[guild]*guild{}                  // lets all exports of a guild share one copy of it
	others := map[string]int{}                    // how many other files there are, by extension
	for entry := range e.archive.WithPrefix("") { // all files
		extension := strings.ToLower(path.Ext(entry.Name))
		folder, isDownloaded := mediaFolderOf(entry.Name)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case isDownloaded:
			e.addMedia(folder, entry.Name)
		case extension != ".json":
			others[extension]++
		case len(e.files) == maxFiles:
			e.usage.Use(entry.Name)
			e.skip(entry.Name, "there are too many exports: import them in several parts")
		default:
			e.usage.Use(entry.Name) // it is either read or skipped with a better reason
			f, err := e.readHeader(entry)
			if err != nil {
				e.skip(entry.Name, err.Error())
				continue
			}
			if shared, isKnown := guilds[*f.guild]; isKnown {
				f.guild = shared
			} else {
				guilds[*f.guild] = f.guild
			}
			e.files = append(e.files, f)
		}
	}
	if len(e.files) == 0 {
		return e.archive.IncompleteOr(e.explainNoExports(others)) // if the zip file is truncated, reports that instead
	}
	return nil
}

// mediaFolderOf reports whether the exporter has downloaded a file, and returns the folder in which to look for such
// files. That is a.json_Files for a.json_Files/sub/cat.png, and media for media/cat-1A2B3.png.
func mediaFolderOf(name string) (folder string, isDownloaded bool) {
	if folder = mediaFolder.FindString(name); folder != "" {
		return path.Clean(folder), true
	}
	return path.Dir(name), isMedia(path.Base(name))
}

// addMedia remembers where a downloaded file is, so that findMedia can find it when an export refers to it.
func (e *Export) addMedia(folder, name string) {
	if len(e.mediaFolders) < maxMediaFolders && !slices.Contains(e.mediaFolders, folder) {
		e.mediaFolders = append(e.mediaFolders, folder)
	}
	// Zip programs may garble a name that is not ASCII. Such a file can still be found by the hash in its name.
	mayBeGarbled := strings.ContainsFunc(name, func(r rune) bool { return r >= utf8.RuneSelf })
	hash := longHash.FindString(name) // only a hash of 16 digits; the short ones are not unique
	if mayBeGarbled && hash != "" {
		e.byHash[hash] = name
	}
}

// skip records why a file is left out. It records at most maxFiles files.
func (e *Export) skip(name, reason string) {
	if len(e.skipped) < maxFiles {
		e.skipped = append(e.skipped, archive.Skipped{Name: name, Reason: reason})
	}
}

// Reasons why a JSON file is left out.
var (
	errNotExport = errors.New("it is no export of a Discord channel")
	errNoChannel = errors.New("its channel has no valid id")
)

// readHeader reads the fields of an export other than the messages. DiscordChatExporter writes these fields before the
// messages, but other programs may write them after the messages.
func (e *Export) readHeader(entry archive.File) (*file, error) {
	in, err := e.archive.Open(entry.Name)
	if err != nil {
		return nil, errors.New("it cannot be read: " + archive.ReasonOf(err))
	}
	defer in.Close()
	f := &file{path: entry.Name, size: entry.Size, guild: &guild{}}
	hasGuild, hasChannel, hasMessages := false, false, false
	readField := func(name string, value []byte) (keepReading bool) {
		// If one field has the wrong type, Unmarshal returns an error but still fills the other fields. So a guild or
		// channel is accepted despite an error, as long as it has an id.
		switch name {
		case "guild":
			hasGuild = json.Unmarshal(value, f.guild) == nil || f.guild.ID != ""
		case "channel":
			hasChannel = json.Unmarshal(value, &f.channel) == nil || f.channel.ID != ""
		case "exportedAt":
			var at string
			_ = json.Unmarshal(value, &at)
			f.exportedAt = parseTime(at)
		case "messages":
			hasMessages = true
		}
		return !hasGuild || !hasChannel || !hasMessages
	}
	skipMessage := func([]byte, error) error { return nil }
	// The splitter calls readField for each top-level field. Damaged JSON does not matter here, as long as the guild, the
	// channel and the messages are found.
	err = newSplitter(in).document(readField, skipMessage)
	switch {
	case errors.Is(err, errUnreadable):
		return nil, err
	case !hasGuild || !hasChannel || !hasMessages:
		return nil, errNotExport
	case !isID(f.channel.ID):
		return nil, errNoChannel
	}
	for _, text := range []*string{&f.guild.Name, &f.guild.IconURL, &f.channel.Name, &f.channel.Topic, &f.channel.Category,
		&f.channel.Type} {
		*text = strings.Clone(protocol.Truncate(*text, maxText)) // a copy, so that the rest of the text does not stay in memory
	}
	if !isID(f.guild.ID) {
		f.guild.ID = "" // exports of direct messages have the guild id "0", which isID refuses
	}
	if !isID(f.channel.CategoryID) { // the channel's category, or the parent channel of a thread
		f.channel.CategoryID = ""
	}
	return f, nil
}

// explainNoExports says what to do with a folder without exports. others has the numbers of files by extension.
func (e *Export) explainNoExports(others map[string]int) error {
	const remedy = "export them again with DiscordChatExporter and the options --format Json --media --markdown false " +
		"--include-threads all --utc"
	if e.hasFile("messages/index.json") {
		return errors.New("this is the data package of one account, which has only its own messages: " + remedy)
	}
	if n := others[".html"] + others[".txt"] + others[".csv"]; n > 0 {
		return errors.New("there are exports in other formats, but none in JSON: " + remedy)
	}
	if len(e.skipped) > 0 {
		return fmt.Errorf("no export can be read; %s: %s", shortPath(e.skipped[0].Name), e.skipped[0].Reason)
	}
	return errors.New("there are no JSON files of DiscordChatExporter: " + remedy)
}

// maxPath is how many characters of a path the import's report shows. The report cuts off long texts, and a message id
// must still fit after the path.
const maxPath = 120

// shortPath returns the end of a path.
func shortPath(name string) string {
	if runes := []rune(name); len(runes) > maxPath {
		return "…" + string(runes[len(runes)-maxPath:])
	}
	return name
}
