package servertest

import (
	"bytes"
	"testing"
)

// silentWAV returns a WAV file with 8,000 bytes a second.
func silentWAV(seconds int) []byte {
	const header = "RIFF\xff\xff\xff\xffWAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00\x40\x1f\x00\x00\x40\x1f\x00\x00\x01\x00\x08\x00data\xff\xff\xff\xff"
	return append([]byte(header), make([]byte, 8000*seconds)...)
}

func (u *uploadTest) testSounds(t *testing.T) {
	t.Helper()
	scene := u.stage.newScene(t, personaOf('M'))
	moderator := uploader{t, u.node, scene.token}
	fields := map[string]any{"resourceType": "SOUNDBOARD_SOUND", "resourceId": scene.vars["community"]}
	for _, tt := range []struct {
		name    string
		by      uploader
		content []byte
		status  int
		text    string
	}{
		{"sound for another community", u.uploader, silentWAV(1), 403, "Forbidden resource"},
		{"image as a sound", moderator, pixel, 422, "MP3, WAV, Ogg, WebM or AAC only"},
		{"empty sound", moderator, nil, 422, "MP3, WAV, Ogg, WebM or AAC only"},
		{"long sound", moderator, silentWAV(31), 422, "longer than 30 seconds"},
		{"large sound", moderator, silentWAV(132), 422, "Maximum allowed size is 1.00MB"},
	} {
		u.expectRefusal(t, tt.name, tt.status, tt.text, func() answer { return tt.by.try("a.wav", "audio/wav", bytes.NewReader(tt.content), fields) })
	}
	if f := moderator.mustUpload("a.wav", "audio/x-wav", silentWAV(30), fields); f.MimeType != "audio/wav" || f.CommunityID == nil {
		t.Errorf("the sound is stored as %+v", f)
	}
}
