//go:build linux

package main

import (
	"archive/zip"
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	client "github.com/rookery-chat/rookery/cmd/load"
)

// The export has as many channels and authors as a large community.
const (
	exportChannels = 50
	exportAuthors  = 1000
)

// The ids in the export are made up, so that no two are equal. Authors, channels and messages count up from their first id.
const (
	firstAuthorID  = 500_000_000_000_000_000
	guildID        = firstAuthorID - 1
	categoryID     = firstAuthorID - 2
	firstChannelID = categoryID - exportChannels
	firstMessageID = 1_000_000_000_000_000_000
)

// A Discord id contains its time of creation: id>>22 is the number of milliseconds since discordEpoch.
const (
	secondInIDs  = 1000 << 22        // difference between the ids of two messages that were sent a second apart
	discordEpoch = 1_420_070_400_000 // time of the id 0, in milliseconds since 1970
)

// importing imports the history of a large community into a new, running server. It measures the speed and the memory
// of the import.
func importing(ctx context.Context, s *setup) {
	export := filepath.Join(s.dataDir, "export.zip")
	writeExport(export, s.targetMessages)
	measureImport(ctx, s, "an export of Discord", export)
}

// The fake Discord of moving.
const (
	movedChannels  = 10
	discordLatency = 150 * time.Millisecond
)

// moving is importing with a bot, from a fake Discord that has only the global rate limit.
func moving(ctx context.Context, s *setup) {
	guild := discordtest.Archive(movedChannels, s.targetMessages)
	for i := range exportAuthors {
		guild.Members = append(guild.Members, &discordtest.Member{ID: discordtest.IDAt(1000 + i), Name: fmt.Sprint("author", i)})
	}
	fake, tokenFile := discordtest.Start(guild), filepath.Join(s.dataDir, "token")
	fake.Edit(func() { fake.Latency = discordLatency })
	check(os.WriteFile(tokenFile, []byte(discordtest.Token), 0o600))
	args := append(fake.Flags(), "--token-file", tokenFile, "--history")
	if s.skipsReactions {
		args = append(args, "--skip-reactions")
	}
	measureImport(ctx, s, "Discord's API", args...)
	check(fake.Close())
}

func measureImport(ctx context.Context, s *setup, source string, args ...string) {
	fresh := &setup{binary: s.binary, dataDir: filepath.Join(s.dataDir, "import")} // a data directory without the shared users
	check(os.RemoveAll(fresh.dataDir))                                             // of an earlier run
	// Postgres may run as another user, who must be able to enter the directory.
	check(os.Mkdir(fresh.dataDir, 0o711))
	messages := s.targetMessages // the flag --messages
	server := fresh.startServer(ctx)
	defer server.stop()
	must((client.API{Base: "http://" + server.addr}).Setup(ctx)) // creates the first user and community
	progress("import: %d messages", messages)
	db := fresh.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	otherPrograms, began := watchOtherLoad(), time.Now()
	var untilReadable time.Duration
	var isReadable bool
	watch := func() {
		if !isReadable {
			check(db.QueryRow(ctx, "SELECT EXISTS (SELECT FROM import_part WHERE name = 'search index' AND done)").Scan(&isReadable))
			untilReadable = time.Since(began)
		}
	}
	peak, cpu := runImport(ctx, watch, s.binary, append([]string{"import", "discord", "--data", fresh.dataDir}, args...)...)
	seconds, otherCPUs := time.Since(began).Seconds(), otherPrograms.cpus()
	stored := fresh.queryNumber(ctx, "SELECT count(*) FROM import_row WHERE kind = 'message'")
	if stored != messages {
		fail("the import has stored %d of %d messages", stored, messages)
	}
	s.results.add(result{
		name: "imported messages per second, from " + source, value: float64(messages) / seconds,
		otherCPUs: otherCPUs,
		note: fmt.Sprintf("%d messages in %.0f s; the import used %.0f s of processor time, without Postgres",
			messages, seconds, cpu.Seconds()),
	})
	s.results.add(result{name: "time until the messages can be read and searched, s", value: untilReadable.Seconds(), otherCPUs: otherCPUs})
	s.results.add(result{name: "time until the import is done, s", value: seconds, otherCPUs: otherCPUs})
	s.results.add(result{
		name: "highest memory of the import, MB", value: float64(peak) / 1e6, otherCPUs: otherCPUs,
		note: "without the server and Postgres",
	})
}

// memoryInterval is how often runImport reads the peak memory of the import. It must poll, because /proc no longer has
// the value once the process has ended.
const memoryInterval = 50 * time.Millisecond

// runImport runs the server's binary with the arguments of an import. It returns the highest resident memory in bytes,
// and the processor time. It calls watch whenever it reads the memory.
func runImport(ctx context.Context, watch func(), binary string, args ...string) (peak int, cpu time.Duration) {
	var out bytes.Buffer
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Stdout, cmd.Stderr = &out, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	check(cmd.Start())
	done := make(chan error, 1)
	go func() { done <- cmd.Wait() }()
	tick := time.NewTicker(memoryInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			watch()
			peak = max(peak, peakRSS(cmd.Process.Pid))
		case err := <-done:
			if err != nil {
				fail("import: %w\n%s", err, out.Bytes())
			}
			return peak, cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		}
	}
}

// writeExport writes a zip file with an export as DiscordChatExporter makes it.
func writeExport(path string, messages int) {
	file := must(os.Create(path))
	packed := zip.NewWriter(file)
	for channel := range exportChannels {
		entry := must(packed.Create(fmt.Sprintf("export/Bench - Talk - channel-%d.json", channel)))
		w := bufio.NewWriterSize(entry, 1<<16)
		writeChannel(w, channel, messages)
		check(w.Flush())
	}
	check(errors.Join(packed.Close(), file.Close()))
}

// writeChannel writes one channel's share of all messages: message n is in channel n % exportChannels. It ignores write
// errors, because the caller gets them when it flushes w.
func writeChannel(w io.Writer, channel, messages int) {
	fmt.Fprintf(w, `{
  "guild": {"id": "%d", "name": "Bench", "iconUrl": ""},
  "channel": {"id": "%d", "type": "GuildTextChat", "categoryId": "%d", "category": "Talk", "name": "channel-%d", "topic": null},
  "dateRange": {"after": null, "before": null},
  "exportedAt": %q,
  "messages": [`, guildID, firstChannelID+channel, categoryID, channel, time.Now().Format(time.RFC3339Nano))
	separator := ""
	for n := channel; n < messages; n += exportChannels {
		id := firstMessageID + n*secondInIDs
		sentAt := time.UnixMilli(int64(id>>22) + discordEpoch).UTC() // the time that the id contains
		indexInChannel := n / exportChannels
		author := indexInChannel % exportAuthors // the authors take turns
		fmt.Fprintf(w, `%s
    {
      "id": "%d", "type": "Default", "timestamp": %q, "timestampEdited": null, "callEndedTimestamp": null, "isPinned": false,
      "content": "message %d says something of ordinary length, as people do",
      "author": {"id": "%d", "name": "author%d", "discriminator": "0000", "nickname": "Author %d", "color": null, "isBot": false, "roles": [], "avatarUrl": ""},
      "attachments": [], "embeds": [], "stickers": [], "reactions": [], "mentions": []
    }`, separator, id, sentAt.Format(time.RFC3339Nano), n, firstAuthorID+author, author, author)
		separator = ","
	}
	fmt.Fprint(w, "\n  ]\n}\n")
}
