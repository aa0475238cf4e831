package slack

import (
	"cmp"
	"regexp"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// file is an uploaded file as messages describe it.
type file struct {
	ID       archive.Text `json:"id"`
	Name     archive.Text `json:"name"`
	Title    archive.Text `json:"title"`
	Type     archive.Text `json:"mimetype"`
	Mode     archive.Text `json:"mode"`
	External bool         `json:"is_external"`
	URL      archive.Text `json:"url_private"`

	DurationMs archive.Number   `json:"duration_ms"`
	Levels     []archive.Number `json:"audio_wave_samples"` // of an audio clip, in percent
}

// memo returns the duration and waveform of an audio clip. Without valid ones it returns nil, and the clip is plain audio.
func (f file) memo() *protocol.Memo {
	levels := make([]byte, min(len(f.Levels), protocol.MaxWaveformLevels))
	for i := range levels {
		percent := f.Levels[i*len(f.Levels)/len(levels)]
		levels[i] = byte(min(max(percent, 0), 100) * 255 / 100)
	}
	memo, _ := protocol.NewMemo(float64(f.DurationMs), levels)
	return memo
}

// addFiles adds the files of a message to its record. A file that is hosted outside of Slack becomes a link in the text.
func (s *Source) addFiles(location string, c *conversation, files []file, record *importer.Message,
	out importer.Output) {
	for _, f := range files {
		name := string(cmp.Or(f.Name, f.Title, f.ID))
		switch {
		case f.Mode == "tombstone":
			out.LeaveOut(location, importer.KindFile, "it was deleted in Slack")
		case f.Mode == "hidden_by_limit":
			out.LeaveOut(location, importer.KindFile, "Slack has hidden it, because the workspace has no paid plan")
		case f.External:
			if !slack.IsPublicURL(string(f.URL)) {
				out.LeaveOut(location, importer.KindFile, "it is only a link, which is not valid or could reveal a token of Slack")
			}
			addLine(record, slack.Link(string(f.URL), string(cmp.Or(f.Title, f.Name))))
		default:
			record.Files = append(record.Files, importer.File{
				Key: importer.Key(f.ID), Name: name, MediaType: string(f.Type), Path: s.findUpload(c, string(f.ID)), Memo: f.memo(),
			})
		}
	}
}

// findUpload returns the path of the uploaded file with the given id, or "" if the export does not contain it. Programs
// that add uploads to an export put them at __uploads/ID/NAME or at CONVERSATION/attachments/ID-NAME.
func (s *Source) findUpload(c *conversation, id string) string {
	uploads := s.top + "__uploads/" // s.top is the folder with the lists
	return cmp.Or(s.firstFile(uploads, id, "/"), s.firstFile(c.folder+"/attachments/", id, "-"))
}

// plainID matches the ids that are safe to use in a path.
var plainID = regexp.MustCompile(`^\w{1,100}$`)

// firstFile returns the first path in the export that begins with folder+id+separator, or "" if there is none.
func (s *Source) firstFile(folder, id, separator string) string {
	if plainID.MatchString(id) {
		for f := range s.files.WithPrefix(folder + id + separator) {
			s.usage.Use(f.Name)
			return f.Name // the first match is enough
		}
	}
	return ""
}

// addLine adds a text to a message, in a line of its own.
func addLine(record *importer.Message, text string) {
	if text == "" {
		return
	}
	if len(record.Text) > 0 {
		text = "\n" + text
	}
	record.Text = append(record.Text, importer.Span{Text: text})
}
