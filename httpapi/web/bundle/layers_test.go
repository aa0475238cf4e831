package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders of the client. A folder may import only those before it, also dynamically or for a type.
var layers = []string{
	"sdk",        // the protocol: socket, tokens, uploads, generated types; also the package for other clients
	"wire",       // the page's connection, REST, and browser APIs that can be missing
	"grammar",    // the parser of message text
	"text",       // languages, formats, and the explanations of failures
	"state",      // what the client knows, kept up to date by events
	"parts",      // buttons, fields, dialogs and other components without a feature
	"emoji",      // the picker and its data
	"markdown",   // the text of a message
	"attachment", // pictures, videos, sounds and other files of a message
	"composer",   // writing a message
	"settings",   // what all settings pages share: frame, navigation, tables
	"role",       // roles, their permissions, and mention groups
	"bot",        // the bots and webhooks of a community
	"channel",    // creating, arranging and configuring channels and categories
	"expression", // managing custom emoji and sounds
	"moderation", // sanctions, reports, member details and the audit log
	"safety",     // AutoMod and raid protection
	"community",  // a community's menu, invites, new members, and the list of its settings pages
	"command",    // the commands, components and modals of bots
	"call",       // calls, replays and clips
	"people",     // members, profiles, friends and groups
	"event",      // scheduled events and the calendar feed
	"notice",     // notifications
	"find",       // search and the quick switcher
	"offline",    // the offline copy, and what other apps share
	"chat",       // a conversation: messages, threads and pins
	"login",      // the pages for visitors: setup, login, invites, links
	"console",    // the live view of the cluster
	"import",     // imports from other platforms
	"account",    // the settings of the user
	"instance",   // the settings of the server
	"shell",      // the frame of the page, which chooses the screen for a route
	".",          // the entry points
	"tests",
}

// relativeImport matches static and dynamic imports of the client's own files, and captures the path.
var relativeImport = regexp.MustCompile(`\b(?:from|import)[\s(]*"(\.[^"]*)"`)

func TestClientFoldersImportOnlyLowerLayers(t *testing.T) {
	t.Parallel()
	client := os.DirFS("../client")
	imports := 0
	err := fs.WalkDir(client, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && name == "node_modules" {
			return fs.SkipDir
		}
		if ext := path.Ext(name); ext != ".ts" && ext != ".tsx" {
			return nil
		}
		own := slices.Index(layers, folderOf(client, name))
		if own < 0 {
			t.Errorf("the folder of %s is not listed in layers", name)
			return nil
		}
		source, err := fs.ReadFile(client, name)
		for _, match := range relativeImport.FindAllSubmatch(source, -1) {
			imports++
			target := path.Join(path.Dir(name), string(match[1]))
			if slices.Index(layers, folderOf(client, target)) > own {
				t.Errorf("%s imports %s, which is in a higher layer", name, target)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if imports == 0 {
		t.Error("found no imports")
	}
}

// folderOf returns the top folder of a path in the client, or "." for a file in the client's own folder.
func folderOf(client fs.FS, name string) string {
	top, _, _ := strings.Cut(name, "/")
	if info, err := fs.Stat(client, top); err != nil || !info.IsDir() {
		return "."
	}
	return top
}
