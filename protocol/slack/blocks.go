package slack

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// Blocks are the structured form of a message, which Slack calls Block Kit. If a message has blocks, Slack shows them and
// uses the text only for notifications. Blocks are read in place with gjson, because the same field is a string in one
// type of block and a nested block in another. loosejson.Decode has limited their depth.

// What a Converter can lose, in the words of an import's report.
const (
	LostControls = "it has buttons, menus or input fields that work only with a Slack app: left out"
	LostBlock    = "it has a block of an unknown type: only the text of the block is imported"
	LostImage    = "a block has an image that is stored at Slack: only its description is imported"
)

// Converter converts the blocks of one message to tagged Markdown.
type Converter struct {
	Losses []string // for the report, each once
}

func (c *Converter) lose(what string) {
	if !slices.Contains(c.Losses, what) {
		c.Losses = append(c.Losses, what)
	}
}

// Body returns the tagged Markdown of a message or card that has a text, blocks, or both.
//
// Slack makes the text of a user's message from its rich_text blocks, and leaves out only other blocks, such as tables.
// An app chooses text and blocks freely, so its text is kept unless the blocks repeat it.
func (c *Converter) Body(text string, blocks []json.RawMessage, isFromApp bool) string {
	var lines []string
	size, hasOnlyRichText, textStandsForBlocks := 0, true, false
	for _, data := range blocks {
		b := gjson.ParseBytes(data)
		isRichText := b.Get("type").Str == "rich_text"
		if isRichText && text != "" && !isFromApp {
			textStandsForBlocks = true
			continue
		}
		hasOnlyRichText = hasOnlyRichText && isRichText
		if line := c.convert(b); line != "" && size < MaxText {
			lines, size = append(lines, line), size+len(line)
		}
	}
	fromText, fromBlocks := ToMarkdown(text), strings.TrimRight(strings.Join(lines, "\n"), "\n")
	switch {
	case fromBlocks == "" || (hasOnlyRichText && fromText != "" && hasAllWords(fromText, fromBlocks)):
		return fromText
	case fromText == "" || (!textStandsForBlocks && hasAllWords(fromBlocks, fromText)):
		return fromBlocks
	}
	return fromText + "\n" + fromBlocks
}

// hasAllWords reports whether text has each word of other.
func hasAllWords(text, other string) bool {
	separates := func(r rune) bool { return !isLetterOrDigit(r) }
	words := map[string]bool{}
	for word := range strings.FieldsFuncSeq(text, separates) {
		words[word] = true
	}
	return !slices.ContainsFunc(strings.FieldsFunc(other, separates), func(word string) bool { return !words[word] })
}

// convert converts a block or an element of one.
func (c *Converter) convert(b gjson.Result) string {
	if !b.IsObject() {
		return ""
	}
	fields := b.Map()
	text := func(name string) string { return cut(fields[name].String()) }
	tagOf := func(sign, name string) string { return "<" + sign + escape.Replace(text(name)) + ">" }
	switch kind := fields["type"].Str; kind {
	case "text", "plain_text", "raw_text", "raw_number":
		return styled(text("text"), fields["style"])
	case "mrkdwn":
		return ToMarkdown(text("text"))
	case "markdown":
		return escape.Replace(text("text"))
	case "link", "message_mention":
		return markdownLink(escape.Replace(text("url")), Literal(text("text")))
	case "user":
		return tagOf("@", "user_id")
	case "channel":
		return tagOf("#", "channel_id")
	case "usergroup":
		return tagOf("!subteam^", "usergroup_id")
	case "broadcast":
		return tagOf("!", "range")
	case "emoji":
		return escape.Replace(Reaction(text("name")))
	case "color":
		return Literal(text("value"))
	case "date":
		if target := "date^" + text("timestamp") + "^" + cmp.Or(text("format"), "{date} {time}"); convertDate(target) != "" {
			return "<!" + escape.Replace(strings.ReplaceAll(target, "|", " ")) + ">"
		}
		return Literal(cmp.Or(text("fallback"), time.Unix(fields["timestamp"].Int(), 0).UTC().Format("2 January 2006, 15:04 UTC")))
	case "divider":
		return "---"
	case "header":
		return enclose(c.convert(fields["text"]), "**")
	case "image":
		if !IsPublicURL(text("image_url")) {
			c.lose(LostImage)
		}
		return linkTo(text("image_url"), cmp.Or(c.convert(fields["title"]), Literal(text("alt_text"))))
	case "video":
		link := linkTo(cmp.Or(text("title_url"), text("video_url")), c.convert(fields["title"]))
		return strings.TrimSpace(link + "\n" + c.convert(fields["description"]))
	case "button":
		if IsPublicURL(text("url")) {
			return linkTo(text("url"), c.convert(fields["text"]))
		}
		c.lose(LostControls)
		return ""
	case "section":
		return c.join("\n", fields["text"], fields["fields"], fields["accessory"])
	case "context", "actions":
		return c.join(" ", fields["elements"])
	case "rich_text":
		return c.join("\n", fields["elements"])
	case "rich_text_section":
		return strings.TrimSuffix(c.join("", fields["elements"]), "\n")
	case "rich_text_quote":
		return quoted(c.join("", fields["elements"]))
	case "rich_text_preformatted":
		return fenced(escape.Replace(codeOf(fields["elements"])))
	case "rich_text_list":
		return c.list(fields)
	case "table":
		return c.table(fields["rows"])
	default:
		if isControl(kind) {
			c.lose(LostControls)
			return ""
		}
		c.lose(LostBlock)
		return c.join("\n", fields["title"], fields["text"], fields["fields"], fields["elements"])
	}
}

func isControl(kind string) bool {
	return slices.ContainsFunc([]string{"select", "picker", "input", "buttons", "_button", "overflow", "checkboxes"},
		func(suffix string) bool { return strings.HasSuffix(kind, suffix) })
}

// each converts values, each of which is a string, a block or a list of blocks. It stops when the results are too long for
// a message, because each level of quotes makes them longer.
func (c *Converter) each(values ...gjson.Result) (texts []string) {
	size := 0
	add := func(_, value gjson.Result) (keepGoing bool) {
		text := c.convert(value)
		if value.Type == gjson.String {
			text = Literal(value.Str)
		}
		texts, size = append(texts, cut(text)), size+len(text)
		return size < MaxText
	}
	for _, value := range values {
		if value.IsArray() {
			value.ForEach(add)
		} else if value.Exists() {
			add(gjson.Result{}, value)
		}
	}
	return texts
}

func (c *Converter) join(separator string, values ...gjson.Result) string {
	return strings.Join(slices.DeleteFunc(c.each(values...), func(text string) bool { return text == "" }), separator)
}

func (c *Converter) list(fields map[string]gjson.Result) string {
	const maxIndent = 8
	indent := strings.Repeat("   ", int(min(max(fields["indent"].Int(), 0), maxIndent)))
	items := c.each(fields["elements"])
	for i, item := range items {
		marker := "- "
		if fields["style"].Str == "ordered" {
			marker = strconv.FormatInt(fields["offset"].Int()+int64(i)+1, 10) + ". "
		}
		items[i] = indent + marker + item
	}
	return strings.Join(items, "\n")
}

// inCell replaces what would end a cell. Clients do not know an escape for "|" in a table.
var inCell = strings.NewReplacer("\n", " ", `\|`, "¦", "|", "¦")

// table returns a table, and the line break that ends it. Markdown needs a header, which is the first row, and shows only
// as many columns as that has.
func (c *Converter) table(rows gjson.Result) string {
	var lines []string
	size, columns, headerColumns := 0, 0, 0
	rows.ForEach(func(_, row gjson.Result) (keepGoing bool) {
		cells := c.each(row)
		line := "|"
		if len(cells) > 0 {
			for i, cell := range cells {
				cells[i] = inCell.Replace(cell)
			}
			line = "| " + strings.Join(cells, " | ") + " |"
		}
		if len(lines) == 0 {
			headerColumns = len(cells)
		}
		lines, size, columns = append(lines, line), size+len(line), max(columns, len(cells))
		return size < MaxText
	})
	if columns == 0 {
		return ""
	}
	lines[0] += strings.Repeat(" |", columns-headerColumns) + "\n|" + strings.Repeat(" --- |", columns)
	return strings.Join(lines, "\n") + "\n"
}

// codeOf returns the unconverted text of the elements of a code block.
func codeOf(elements gjson.Result) string {
	var code strings.Builder
	elements.ForEach(func(_, element gjson.Result) (keepGoing bool) {
		code.WriteString(cmp.Or(element.Get("text").Str, element.Get("url").Str))
		return true
	})
	return cut(code.String())
}

// styled returns a text with the marks of its style, such as {"bold": true}.
func styled(text string, style gjson.Result) string {
	tagged := Literal(text)
	if style.Get("code").Bool() && !strings.Contains(text, "`") {
		tagged = enclose(escape.Replace(text), "`")
	}
	for _, s := range []struct{ name, mark string }{{"italic", "*"}, {"bold", "**"}, {"strike", "~~"}} {
		if style.Get(s.name).Bool() {
			tagged = enclose(tagged, s.mark)
		}
	}
	return tagged
}

// enclose puts a mark around each line of a text. White space stays outside, because a mark must touch its text.
func enclose(text, mark string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if inner := strings.TrimSpace(line); inner != "" {
			line = strings.Replace(line, inner, mark+inner+mark, 1)
		}
		b.WriteString(line)
	}
	return b.String()
}
