package webhook

import (
	"encoding/json"
	"net/url"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// The messages that testdata/payloads.txt describes are checked on a running server, by TestWebhookPayloads in servertest.

func TestPayload(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]string{
		"\ufeff {\"a\":1}\n":          `{"a":1}`,
		`payload={"text":"1+1&2;3"}`:  `{"text":"1+1&2;3"}`,
		`x=%&payload_json=%7B%7D`:     `{}`,
		`text=a+b&channel=c`:          `{"text":"a b"}`,
		`text=a%00b`:                  `{"text":"ab"}`,
		`payload={"text":"95%",}`:     `{"text":"95%"}`,
		"{\"text\":\"f\xfcr\"}":       `{"text":"für"}`,
		`text=f%FCr&`:                 `{"text":"für"}`,
		`text=f%C3%BCr`:               `{"text":"für"}`,
		`content=disk 95% full`:       `{"content":"disk 95% full"}`,
		`text=C++; 100%dead%0A&x=1`:   `{"text":"C++; 100%dead\n"}`,
		`text=R & D&username=a`:       `{"text":"R \u0026 D","username":"a"}`,
		`text=http://a?b=1&c=2&tts=1`: `{"text":"http://a?b=1\u0026c=2"}`,
		`hello`:                       "", `[]`: "", ``: "",
	} {
		if got, err := Payload([]byte(body), "text/plain; charset=ISO-8859-1"); string(got) != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %s, %v, want %s", body, got, err, want)
		}
	}
}

func TestFormsKeepTheirPayload(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		want, _ := json.Marshal(map[string]string{"text": strings.ReplaceAll(rapid.String().Draw(t, "text"), "\x00", "")})
		form := url.Values{rapid.SampledFrom([]string{"payload", "payload_json"}).Draw(t, "field"): {string(want)}}
		if got, err := Payload([]byte(form.Encode()), ""); err != nil || string(got) != string(want) {
			t.Fatalf("got %s, %v, want %s", got, err, want)
		}
	})
}

func TestGitHubSignature(t *testing.T) {
	t.Parallel()
	// printf '{}' | openssl dgst -sha256 -hmac secret
	const signature = "sha256=77325902caca812dc259733aacd046b73817372c777b8d95b402647474516e13"
	if !IsSignedByGitHub([]byte("{}"), signature, "secret") {
		t.Error("a right signature is refused")
	}
	for _, c := range [][3]string{{"{} ", signature, "secret"}, {"{}", signature, "other"}, {"{}", "", "secret"}, {"{}", signature[:20], "secret"}} {
		if IsSignedByGitHub([]byte(c[0]), c[1], c[2]) {
			t.Errorf("%q is accepted", c)
		}
	}
}

func TestSlackIgnoresNoRestriction(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]string{
		`"channel":"#dev","response_type":"in_channel"`: "posted",
		`"unfurl_links":true,"unfurl_media":null`:       "posted",
		`"channel":"@mia"`:                              "refused",
		`"response_type":"ephemeral"`:                   "refused",
		`"unfurl_links":0`:                              "no previews",
		`"unfurl_media":false`:                          "no previews",
	} {
		for _, format := range []func([]byte) (*discord.WebhookMessageRequest, error){Slack, Mattermost} {
			got := "posted"
			if req, err := format([]byte(`{"text":"hi",` + fields + `}`)); err != nil {
				got = "refused"
			} else if req.Flags.OrZero() == discord.FlagSuppressEmbeds {
				got = "no previews"
			}
			if got != want {
				t.Errorf("%s: %s, want %s", fields, got, want)
			}
		}
	}
}

func TestDeepBlocksAreRefused(t *testing.T) {
	t.Parallel()
	if _, err := Slack([]byte(`{"blocks":` + strings.Repeat(`[{"elements":`, 100) + "[]" + strings.Repeat("}]", 100) + "}")); err == nil {
		t.Error("no error")
	}
}

// anyJSON generates values of any type under the names that the formats know.
func anyJSON(depth int) *rapid.Generator[any] {
	texts := rapid.SampledFrom([]string{"", "*a* <@U1> <!here>", "<https://a.test|b>", "section", "header", "opened", "refs/heads/a", "good"})
	kinds := []*rapid.Generator[any]{texts.AsAny(), rapid.String().AsAny(), rapid.Int().AsAny(), rapid.Bool().AsAny(), rapid.Just[any](nil)}
	if depth > 0 {
		kinds = append(kinds, rapid.SliceOfN(anyJSON(depth-1), 0, 12).AsAny(), anyObject(depth-1).AsAny())
	}
	return rapid.OneOf(kinds...)
}

func anyObject(depth int) *rapid.Generator[map[string]any] {
	names := strings.Fields("text username fallback pretext blocks attachments fields elements type title value color ts action ref commits message issue body sender")
	return rapid.MapOfN(rapid.SampledFrom(names), anyJSON(depth), 0, 6)
}

// TestWrongTypesLoseNoText: whatever the other fields are, the payload is accepted and keeps its text.
func TestWrongTypesLoseNoText(t *testing.T) {
	t.Parallel()
	objects := anyObject(3)
	testenv.Check(t, func(t *rapid.T) {
		fields := objects.Draw(t, "fields")
		fields["text"] = "disk full"
		payload, _ := json.Marshal(fields)
		fromSlack, err := Slack(payload)
		if err != nil || !strings.Contains(fromSlack.Content.OrZero(), "disk full") {
			t.Fatalf("Slack: %+v, %v", fromSlack, err)
		}
		fromMattermost, err := Mattermost(payload)
		if err != nil || fromMattermost.Content.OrZero() != "disk full" {
			t.Fatalf("Mattermost: %+v, %v", fromMattermost, err)
		}
		for _, event := range []string{"push", "issues"} {
			if m, err := GitHub(event, payload); err != nil || (m != nil && m.Content.Given) {
				t.Fatalf("GitHub: %+v, %v", m, err)
			}
		}
	})
}

func FuzzDecode(f *testing.F) {
	cases, err := os.ReadFile("testdata/payloads.txt")
	if err != nil {
		f.Fatal(err)
	}
	for _, c := range strings.Split(string(cases), "\n\n")[1:] {
		lines := strings.Split(c, "\n")
		f.Add(lines[0][strings.LastIndex(lines[0], " ")+1:], []byte(lines[1]))
	}
	f.Fuzz(func(t *testing.T, event string, body []byte) {
		payload, err := Payload(body, "")
		if err != nil {
			return
		}
		if m, _ := Slack(payload); m != nil && len(m.Embeds.OrZero()) > protocol.MaxEmbeds {
			t.Errorf("%d embeds", len(m.Embeds.OrZero()))
		}
		if m, _ := Mattermost(payload); m != nil && !utf8.ValidString(m.Content.OrZero()) {
			t.Errorf("invalid text %q", m.Content.OrZero())
		}
		if m, _ := GitHub(event, payload); m != nil && (m.Content.Given || len(m.Embeds.OrZero()) != 1) {
			t.Errorf("GitHub's event is more than one embed: %+v", m)
		}
	})
}
