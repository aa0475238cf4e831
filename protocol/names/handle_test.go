package names

import "testing"

func TestToUsername(t *testing.T) {
	for name, want := range map[string]string{
		"mara.lopez": "mara.lopez", "Mara López": "mara_lopez", "J. R. Smith": "j_r_smith", ".a...b.": "a.b", "a__b-c": "a__b-c",
		"Ｍａｒａ．Ｌ": "mara.l", "elevenchars.x": "elevenchars", "山田": "", "..": "", "x": "",
	} {
		if got := ToUsername(name, 12); got != want || (got != "" && !IsUsername(got)) {
			t.Errorf("%q becomes %q, want %q", name, got, want)
		}
	}
}

func TestToGroupName(t *testing.T) {
	for name, want := range map[string]string{
		"Dev Team!": "Dev_Team", "運営": "運営", "Mode\u0301rateurs": "Modérateurs", "टीम": "टीम", "🎉 a.b": "a_b",
		"администраторы": "администрато", "\u0301\u0301": "", "\u3164": "", "x": "",
	} {
		if got := ToGroupName(name, 12); got != want {
			t.Errorf("%q becomes %q, want %q", name, got, want)
		}
	}
}
