package automod

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

type settings = protocol.AutoModSettings

func screenWith(t testing.TB, list ...settings) Screen {
	t.Helper()
	var rules []protocol.AutoModRule
	for _, rule := range list {
		rule.Name, rule.Block = "rule", !rule.Alert
		valid, err := Validate(rule)
		if err != nil {
			t.Fatal(err)
		}
		rules = append(rules, protocol.AutoModRule{AutoModSettings: valid})
	}
	return Compile(rules...).All()
}

func words(list ...string) settings    { return settings{Kind: protocol.AutoModWords, Words: list} }
func patterns(list ...string) settings { return settings{Kind: protocol.AutoModWords, Patterns: list} }
func links(list ...string) settings    { return settings{Kind: protocol.AutoModLinks, Sites: list} }

func allowing(rule settings, allowed ...string) settings {
	rule.Allowed = allowed
	return rule
}

func message(parts ...string) *Content {
	c := &Content{}
	for _, part := range parts {
		c.Spans = append(c.Spans, protocol.Span{Type: protocol.SpanPlaintext, Text: &part})
	}
	return c
}

func TestTexts(t *testing.T) {
	t.Parallel()
	type texts = []string
	for name, c := range map[string]struct {
		rule           settings
		caught, passed texts
	}{
		"whole words": {words("scam"), texts{"scam", "A SCAM!", "a_scam.png", "scam's", "scam™", "scam²", "これはscamです", "scam🇩🇪"},
			texts{"scampi", "descam", "sc am", "0scam1", "scamé", "", "s\ncam"}},
		"wildcards":     {words("cat*", "*dog", "*owl*"), texts{"catch", "hotdog", "bowls", "cat"}, texts{"wildcat", "dogma"}},
		"runs of stars": {words("f***", "**it", "*a**"), texts{"oh f*** it", "F***!", "**it", "bada**"}, texts{"a fine day", "f", "it", "edit", "a"}},
		"contractions": {words("don", "bob", "he", "ll", "idiot", "won*"), texts{"bob's", "bob’s", "'don'", "l'idiot", "idiot'd", "o'bob", "don'that", "won't"},
			texts{"don't", "DON’T", "don´t", "don`t", "he'll", "he'd've"}},
		"graphemes": {words("กู", "*กา*", "ក", "🇩🇪", "🖕", "蛋"), texts{"กูไป", "อีกา", "🇫🇷🇩🇪", "🖕🏽", "蛋\u0e49"},
			texts{"กู้เงิน", "เกา", "ស្ក", "កា", "🇮🇩🇪🇸"}},
		"keyboards": {words("ارنب", "أحمق", "كلب", "غبي", "half-wit", "știr", "1488", `"x"`),
			texts{"أرنب", "إرنب", "احمق", "کلب", "غبی", "half\u2011wit", "half–wit", "half−wit", "ştir", "١٤٨٨", "„x“"}, texts{"half wit", "١٤٨٩"}},
		"phrases": {words("free  nitro"), texts{"Free\n nitro", "free\u00a0nitro", "> free\n> nitro", "free\u2800nitro"}, texts{"free of nitro"}},
		"signs":   {words("f*ck", "$$$", "🍆", "don't"), texts{"F*CK", "a$$$b", "a🍆\ufe0f", ":eggplant:", "don’t"}, texts{"flock", "$$"}},
		"invisible": {words("scam"), texts{"sc\u200bam", "s\u00adc\u2060a\ufe0fm", "sc\u3164am", "sc\U000e0041am", "sc\x01am", "a \u202emacs\u202c!"},
			texts{"scam\u200bpi", "macs"}},
		"styles": {words("scam", "slime"), texts{"ｓｃａｍ", "𝐬𝐜𝐚𝐦", "𝕊ℂ𝔸𝕄", "ⓢⓒⓐⓜ", "🆂🅲🅰🅼", "🇸🇨🇦🇲", "ꜱᴄᴀᴍ", "ˢᶜᵃᵐ", "s̶c̶a̶m̶", "sIime", "SLİME"}, nil},
		"Markdown": {words("scam"),
			texts{"sc**a**m", "s||ca||m", "~~sc~~am", "`sc`**am**", "sc[am](https://a.example)", "# scam", "```\nscam\n```", "```scam\nx\n```", "| a |\n|---|\n| scam |"},
			texts{"**scam**pi", "- sc\n- am"}},
		"addresses":             {words("scam"), texts{"https://a.example/%73c%61m?100%", "[fine](https://scam.example)"}, texts{"100% fine %"}},
		"accents in the text":   {words("scam", "lodz"), texts{"śçäm", "sca\u0301m", "Łódź"}, nil},
		"accents in the rule":   {words("schön"), texts{"SCHÖN", "scho\u0308n", "sсhön"}, texts{"schon"}},
		"sharp s":               {words("straße", "masse"), texts{"STRASSE", "STRAẞE", "Maße"}, nil},
		"look-alikes":           {words("scam", "cop", "hot"), texts{"sсаm", "scαm", "ѕсам", "call a сор", "ΗΟΤ tea", "это sсam"}, nil},
		"real Russian":          {words("cop", "het", "*bot*", "pot", "mama"), nil, texts{"сор", "Нет", "ВОТ", "вот сор: https://a.example", "мама, рот! ok"}},
		"real Greek":            {words("to", "kai"), nil, texts{"ΤΟ ΚΑΙ", "το νερό και το wifi"}},
		"Russian rule":          {words("дурак", "ёж", "мой", "сор"), texts{"ДУРАК", "дypaк", "еж", "мои\u0306", "дура\u0301к"}, texts{"дураки", "мои", "a cop"}},
		"Greek rule":            {words("κακός"), texts{"ΚΑΚΟΣ", "κaκoς"}, texts{"άκακος"}},
		"equal letters":         {words("げーむ", "バカ", "فاطمه", "علی", "madur"), texts{"ゲーム", "ｹﾞｰﾑ", "فاطمة", "علي", "maður"}, texts{"ばかり"}},
		"katakana and accents":  {words("エロsite"), texts{"エロsíte"}, nil},
		"katakana in patterns":  {patterns(`^\p{Katakana}{3}$`, `[ァ-ヶ]{5}`), texts{"テスト", "あアイウエオ"}, texts{"てすと"}},
		"without spaces":        {allowing(words("バカ", "笨蛋", "โง่"), "バカンス"), texts{"お前はバカだ", "ﾊﾞｶ", "你是笨\u200b蛋吗", "คนโง่มาก"}, texts{"ハカ", "夏のバカンス"}},
		"other scripts":         {words("바보", "कम", "كلب"), texts{"이 바보!", "कम है", "كَلْب", "كـلـب"}, texts{"바보트", "काम", "कमी"}},
		"allowed words":         {allowing(words("*ass*", "ano", "free gift"), "class*", "año", "free"), texts{"class ass", "ano", "free gift", "classass", "é año áno"}, texts{"Classic", "é un año"}},
		"patterns":              {patterns(`fr[e3]{2}\s*nitro`, `\d{4}-\d{4}`, `^hey$`), texts{"FR33 **nitro**", "frее nitro", "１２３４-5678", "**hey**"}, texts{"fre nitro", "oh hey"}},
		"patterns beyond ASCII": {patterns(`\bдурак\b`, `straße\d`, `ηλίθι[οα]`), texts{"ты Дурак!", "Straße1", "ΗΛΙΘΙΟ"}, texts{"дураки"}},
		"folded classes":        {patterns(`[کگ]لب`, `[«“]x`), texts{"کلب", "گلب", "“x"}, texts{"قلب"}},
		"allowed for patterns":  {allowing(patterns(`sc[a4]m`), "scampi"), texts{"scampi sc4m"}, texts{"scampi, scampi"}},
		"all links": {allowing(links(), "good.example", "https://www.code.example/ours/", "müller.example", "例え.jp"),
			texts{
				"http://a.example", "WWW.a.example", "[good.example](https://a.example)", "`https://a.example`", "https://good.example@a.example",
				"https://good.example.a.example", "https://notgood.example", "https://gооd.example", `https://a.example\@good.example`,
				"https://code.example/ours/../theirs", "https://code.example/ourselves", "https://good.example,.a.example", "http://2130706433", "http://[::1]/",
				"看https://a.example获取", "https://good.example中a.example", "https://good.example中@a.example", "https://good.example中%2ea",
				"https://good.example和https://a.example", "链接:https://a.example", "https://good.example에서.a.example",
				"https://good.example．a.example",
			},
			texts{
				"see main.go, e.g. v1.2", "(https://good.example).", "<https://docs.GOOD.example:8443/a?b=c>", "https://code.example/ours/x", "awww.nice",
				"看https://good.example，好", "https://müller.example", "https://xn--mller-kva.example", "https://www.例え.jp/",
				"请访问https://good.example获取更多", "『https://good.example』", "https://good.example에서 보세요",
			}},
		"some sites": {links("*.bad.example"),
			texts{"bad.example", "go:a.bad.example/x", "https://%62ad.example", "[x](https://bad.example.)", "bаd．example", "b**ad**.example", "<https://bad。example>"},
			texts{"https://notbad.example", "https://a.example"}},
		"sites before a particle": {links("bad.example", "나쁜.한국"),
			texts{"bad.example에서", "https://bad.example을", "https://나쁜.한국", "https://bad.exa\u200bmple"}, texts{"https://좋은.한국"}},
		"invites": {allowing(settings{Kind: protocol.AutoModInvites}, "discord.gg/ours", "chat.example"),
			texts{"discord.gg/abc", "[x](https://discord.com/%69nvite/abc)", "disc\u200bord.gg/abc", "t.me/+abc", "https://signal.group/#abc", "https://a.example/join/Abc-ef_hijk1"},
			texts{"https://discord.com/blog", "discord.gg", "https://discord.gg/ours", "https://chat.example/join/Abc-ef_hijk1", "https://a.example/join/us"}},
	} {
		screen := screenWith(t, c.rule)
		for i, text := range append(c.caught, c.passed...) {
			if hits := screen.Check(message(text), 0); (hits != nil) != (i < len(c.caught)) {
				t.Errorf("%s: %q has the hits %+v", name, text, hits)
			}
		}
	}
}

func TestEveryPartIsChecked(t *testing.T) {
	t.Parallel()
	type extra = protocol.MessageExtra
	screen := screenWith(t, words("scam"))
	for name, content := range map[string]*Content{
		"spans":   message("sc", "am"),
		"flags":   {Spans: []protocol.Span{{Type: protocol.SpanPlaintext, Text: new("sc"), Bold: true}, {Type: protocol.SpanPlaintext, Text: new("am")}}},
		"mention": {Spans: []protocol.Span{{Type: protocol.SpanUser, Text: new("@scam")}}},
		"label":   {Label: "scam"},
		"file":    {Files: []protocol.Attachment{{Filename: "scam.png"}}},
		"name":    {Extra: &extra{Name: "scam"}},
		"answer":  {Extra: &extra{Poll: &protocol.Poll{Answers: []protocol.PollAnswer{{Emoji: "scam"}}}}},
		"forward": {Extra: &extra{Forwarded: &protocol.Forwarded{Title: "scam"}}},
		"embed":   {Extra: &extra{Embeds: []protocol.Embed{{Fields: []protocol.EmbedField{{Value: "sc**am**"}}}}}},
		"emoji":   {Extra: &extra{Components: []protocol.ActionRow{{Components: []protocol.Component{{Emoji: "scam"}}}}}},
		"button":  {Extra: &extra{Components: []protocol.ActionRow{{Components: []protocol.Component{{Label: "scam"}}}}}},
	} {
		if screen.Check(content, 0) == nil || !strings.Contains(content.Text(), "scam") {
			t.Errorf("%s is not caught in %q", name, content.Text())
		}
	}
}

func TestLimits(t *testing.T) {
	t.Parallel()
	mentioning := func(users ...byte) *Content {
		c := &Content{Spans: []protocol.Span{{Type: protocol.SpanRole, RoleID: &protocol.RoleID{9}}}}
		for _, user := range users {
			c.Spans = append(c.Spans, protocol.Span{Type: protocol.SpanUser, UserID: &protocol.UserID{user}})
		}
		return c
	}
	mentions, repeats := settings{Kind: protocol.AutoModMentions, Limit: 2}, settings{Kind: protocol.AutoModRepeats, Limit: 2}
	young := settings{Kind: protocol.AutoModNewAccounts, AccountAgeHours: 1}
	for i, c := range []struct {
		rule     settings
		content  *Content
		age      protocol.Instant
		isCaught bool
	}{
		{young, &Content{Label: "free gift"}, 0, true},
		{young, &Content{Label: "ℹ"}, 0, false},
		{mentions, mentioning(1, 1, 1), 0, false},
		{mentions, mentioning(1, 2), 0, true},
		{repeats, &Content{Repeats: protocol.Repeats{Channels: 2, Copies: 6}}, 0, false},
		{repeats, &Content{Repeats: protocol.Repeats{Channels: 3}}, 0, true},
		{repeats, &Content{Repeats: protocol.Repeats{Copies: 7}}, 0, true},
		{young, message("hi"), 3_599_999, true},
		{young, message("hi"), 3_600_000, false},
		{young, &Content{Label: "👍"}, 0, false},
	} {
		if hits := screenWith(t, c.rule).Check(c.content, c.age); (hits != nil) != c.isCaught {
			t.Errorf("case %d has the hits %+v", i, hits)
		}
	}
}

func TestRepeats(t *testing.T) {
	t.Parallel()
	var repeats Repeats
	for i, c := range []struct {
		author, channel byte
		text            string
		at              protocol.Instant
		want            int
	}{
		{1, 1, "Free gift", 0, 1}, {1, 1, "Free gift", 1, 1}, {1, 2, "**FRЕЕ** gi\u200bft", 2, 2}, {2, 3, "Free gift", 3, 1},
		{1, 3, "Free lift", 4, 1}, {1, 3, "frée gift", textWindow, 3}, {1, 4, "Free gift", textWindow + 2, 2},
		{3, 1, "https://a.example/pull/101", 0, 1}, {3, 2, "https://a.example/pull/202", 0, 1}, {3, 3, "https://a.example/pull/101 7", 0, 2},
		{4, 1, "a.example/?id=1", 0, 1}, {4, 2, "a.example/?id=2", 0, 1},
	} {
		seen := seenIn(int(c.channel), i, message(c.text))
		seen.Author = protocol.UserID{c.author}
		if got := repeats.Count(seen, c.at); got.Channels != c.want {
			t.Errorf("message %d is in %d channels, want %d", i, got.Channels, c.want)
		}
		repeats.Add(seen, c.at)
	}
}

func TestEventTextsAreReadBothWays(t *testing.T) {
	for text, want := range map[string]string{"scam": "scam", "sc**a**m": "scam\n\nsc**a**m"} {
		if got := (&Content{Texts: []string{text}}).Text(); got != want {
			t.Errorf("%q reads %q, want %q", text, got, want)
		}
	}
}

func TestFingerprints(t *testing.T) {
	for text, isShort := range map[string]bool{
		"thanks": true, "Thank you so much! 🎉": true, ":partying_parrot: :partying_parrot:": true,
		":поздравляю_с_праздником:": true, "t.me/x": false, "www.a.example": false, "Claim your free prize": false,
	} {
		if got := seenIn(0, 0, message(text)).IsShort(); got != isShort {
			t.Errorf("%q is short: %v", text, got)
		}
	}
	withFile := func(caption string, size int64) Print {
		c := message(caption)
		c.Files = []protocol.Attachment{{ID: protocol.NewID[protocol.FileID](), Size: size}}
		return Fingerprint(c)
	}
	if p := withFile("look", 100); p.letters != 0 || p.hash != withFile("look", 100).hash || p.hash == withFile("look", 101).hash {
		t.Error("a file must count by its size")
	}
	named := func(name string) uint64 {
		return Fingerprint(&Content{Files: []protocol.Attachment{{Filename: name, Size: 5}}}).hash
	}
	if named("part1.rar") == named("part2.rar") {
		t.Error("a file must count by its name")
	}
}

func TestActionsAddUp(t *testing.T) {
	t.Parallel()
	alerting, blocking := words("scam"), links()
	alerting.Alert, alerting.TimeoutSeconds, blocking.TimeoutSeconds, blocking.Explanation = true, 60, 600, "No links"
	content := message("scam at https://a.example")
	hits := screenWith(t, alerting, blocking).Check(content, 0)
	if alert := hits.Alert(content); alert.Matched != "scam" || !alert.Blocked || hits.Timeout(protocol.UserID{}).Seconds != 600 ||
		!strings.HasSuffix(hits.Refusal().Error(), "No links") {
		t.Errorf("hits = %+v, alert = %+v", hits, alert)
	}
}

func TestValidate(t *testing.T) {
	t.Parallel()
	for want, list := range map[string][]settings{
		"kind isEnum":           {{}},
		"words isNotEmpty":      {words(" ")},
		"words isWord":          {words("**"), words("\u200b"), words("a\x00")},
		"words maxLength":       {words(strings.Repeat("é", maxWord+1))},
		"words arrayMaxSize":    {words(manyWords(maxEntries + 1)...)},
		"patterns isPattern":    {patterns("("), patterns("a*"), patterns(`a|\b`), patterns("(?=a)"), patterns("(abc){1000}"), patterns("(?-i)[A-Z]{9}"), patterns(`\x{200b}`)},
		"sites isSite":          {links("two words"), links("https://"), links("a*.example")},
		"limit min":             {{Kind: protocol.AutoModMentions}},
		"accountAgeHours min":   {{Kind: protocol.AutoModNewAccounts}},
		"timeoutSeconds min":    {{Kind: protocol.AutoModLinks, TimeoutSeconds: -1}},
		"explanation maxLength": {{Kind: protocol.AutoModLinks, Explanation: strings.Repeat("x", protocol.MaxAutoModExplanation+1)}},
	} {
		for i, rule := range list {
			rule.Name, rule.Block = "rule", true
			_, err := Validate(rule)
			if e, ok := errors.AsType[*protocol.Error](err); !ok || e.Fields[0].Field+" "+e.Fields[0].Rule != want {
				t.Errorf("%s, case %d: %v", want, i, err)
			}
		}
	}
}

func TestSharedCompilesOnce(t *testing.T) {
	t.Parallel()
	shared := func(word string) *Filter {
		rules := []protocol.AutoModRule{{AutoModSettings: words(word)}}
		return Shared(Digest(rules), rules)
	}
	if first := shared("a"); first != shared("a") || first == shared("b") {
		t.Error("rules must share a filter if, and only if, they are equal")
	}
}

const prose = "We met at the harbor around 7, and I think everyone agreed that the new boat needs another coat of paint. "

func manyWords(n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprintf("%c%c%cq%d", 'a'+i%26, "aeiouhr"[i%7], 'a'+i%23, i))
	}
	return list
}

func usualRule() settings {
	rule := patterns(`fr[e3]{2}\s*nitro`, `\b\d{3}[- ]\d{3}[- ]\d{4}\b`, `[\w.]+@\w+\.\w+`, `(buy|sell) followers`, `\b\w{40,}\b`, `s+c+[a4]+m+`)
	rule.Words = manyWords(1000)
	return rule
}

func costlyRule() settings {
	rule := patterns(`[\pL ]{900}\d`, `(\pL?){400}a\d`)
	rule.TimeoutSeconds = 60
	return rule
}

// TestLongList has more states than the automaton's table has rows.
func TestLongList(t *testing.T) {
	t.Parallel()
	list := manyWords(maxEntries)
	screen := screenWith(t, words(list...))
	for _, word := range list {
		if screen.Check(message(word+"x "+word), 0) == nil || screen.Check(message(word+word), 0) != nil {
			t.Fatalf("%q is not matched as a whole word", word)
		}
	}
}

func TestLongestMessage(t *testing.T) {
	t.Parallel()
	long := "é sсаn a@ " + strings.Repeat(prose, protocol.MaxMessageText/len(prose))
	if hits := screenWith(t, usualRule()).Check(message(long), 0); hits != nil {
		t.Errorf("usual patterns have the hits %+v", hits)
	}
	screen, content, w := screenWith(t, costlyRule()), message(strings.Repeat("a", protocol.MaxMessageText)), new(worker)
	if w.matchContent(screen, content); w.steps < -4*maxInstructions {
		t.Errorf("the check took %d steps too many", -w.steps)
	}
	if hits := screen.Check(content, 0); hits.Refusal() == nil || hits.Timeout(protocol.UserID{}) != nil {
		t.Errorf("an undecided check must block without a timeout: %+v", hits)
	}
}

func TestPlainTextTakesNoAllocation(t *testing.T) {
	screen, content, w := screenWith(t, usualRule()), message(prose), new(worker)
	if n := testing.AllocsPerRun(10, func() { w.matchContent(screen, content) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func BenchmarkCheck(b *testing.B) {
	for _, c := range []struct {
		name, text string
		rule       settings
	}{
		{"words", prose, words(manyWords(1000)...)},
		{"patterns", prose, usualRule()},
		{"Markdown", "**Hi!** " + prose, usualRule()},
		{"Russian", strings.Repeat("Мы встретились в гавани около семи. ", 3), usualRule()},
		{"longest", strings.Repeat(prose, protocol.MaxMessageText/len(prose)), usualRule()},
		{"worst", strings.Repeat("a", protocol.MaxMessageText), costlyRule()},
	} {
		b.Run(c.name, func(b *testing.B) {
			screen, content := screenWith(b, c.rule), message(c.text)
			b.ReportAllocs()
			for b.Loop() {
				screen.Check(content, 0)
			}
		})
	}
}
