package discord

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol"
)

// Options are choices that an export leaves open.
type Options struct {
	Public bool // every member of a community can read its channels
}

// Export is a folder with exports, or a zip file of it. It implements importer.Source.
type Export struct {
	isRemote bool // it only converts the messages of a Guild, whose references to files are rest.File

	options      Options
	archive      *archive.Archive
	usage        *archive.Usage
	unread       *archive.UnreadFields
	files        []*file           // the exports
	skipped      []archive.Skipped // files that are left out, with the reason
	mediaFolders []string          // folders that contain files which the exporter has downloaded
	places       map[string]*place // by their ids
	channelNames map[string]string // channel name -> id, or "" if several channels have that name

	// byHash finds downloaded files whose paths have non-ASCII characters, which zip programs may garble. The exporter
	// ends each file name with a hash and the extension, such as "-0123456789abcdef.png". That ending stays intact, so
	// it is the key. The value is the path.
	byHash map[string]string

	// An export lists roles only with the users who have them. The core reads all parts once before it imports them, so
	// these maps are complete when the import begins.
	roles      map[string]*knownRole   // by id
	guildRoles map[string][]*knownRole // by id of the guild
	profiled   map[membership]bool     // the users who appear in a guild as authors or in mentions
}

// Open finds the exports in a folder or zip file. The caller must call Close.
func Open(ctx context.Context, path string, options Options) (*Export, error) {
	a, err := archive.Open(path)
	if err != nil {
		return nil, err
	}
	a.StripEnclosingFolder() // in a zip file, removes the enclosing folder from all paths
	e := &Export{
		options: options, archive: a, usage: archive.NewUsage(a), unread: newUnreadFields(),
		byHash: map[string]string{}, places: map[string]*place{}, channelNames: map[string]string{},
		roles: map[string]*knownRole{}, guildRoles: map[string][]*knownRole{}, profiled: map[membership]bool{},
	}
	if err := e.findFiles(ctx); err != nil {
		_ = a.Close()
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	e.findPlaces()
	return e, nil
}

// Close implements io.Closer.
func (e *Export) Close() error { return e.archive.Close() }

// Damage implements importer.Damageable.
func (e *Export) Damage() error { return e.archive.Damage() }

// Origin implements importer.Source.
func (e *Export) Origin() string { return protocol.DiscordOrigin }

// Parts implements importer.Source. A part is what the core reads in one go. The first part is the list of channels.
// Then each place is a part, and channels come before their threads. The last part reports unused files.
func (e *Export) Parts(context.Context) ([]importer.Part, error) {
	parts := []importer.Part{{Read: e.readPlaces}}
	total := int64(0)
	for _, p := range e.sortedPlaces() {
		size := int64(0)
		for _, f := range p.files {
			size += f.size
		}
		total += size
		name := importer.SizedName(p.path, size) // such as "general.json (1234 bytes)"
		parts = append(parts, importer.Part{Name: name, Size: size, Read: p.reader(e)})
	}
	// A resumed import skips the parts that it has completed, and recognises them by name. Any new export may change the
	// list of channels, which must then be read again. So the name of the list contains the total size of the exports.
	parts[0].Name = importer.SizedName("list of channels", total)
	return append(parts, e.usage.LastPart()), nil
}
