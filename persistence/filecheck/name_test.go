package filecheck

import "testing"

// TestCleanName checks that invisible characters are removed and that spaces between words stay.
func TestCleanName(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, want string }{
		{"Ju\u0308rgen.txt", "Jürgen.txt"},
		{"my  song.mp3 ", "my  song.mp3"},
		{"\u202egpj.exe", "gpj.exe"},
		{"ex\u200ba\u2060.md", "exa.md"},
		{"\u200b", "file"},
		{"👩\u200d💻.png", "👩\u200d💻.png"},
	} {
		if got := CleanName(c.name); got != c.want {
			t.Errorf("%+q becomes %+q, want %+q", c.name, got, c.want)
		}
	}
}
