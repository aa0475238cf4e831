package protocol

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
)

// decoded parses JSON in which ' stands for ".
func decoded[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := json.Unmarshal([]byte(strings.ReplaceAll(text, "'", `"`)), &v); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v
}

// brokenRules returns "field rule" for each field of an error.
func brokenRules(err error) string {
	var broken []string
	if e, isKnown := errors.AsType[*Error](err); isKnown {
		for _, f := range e.Fields {
			broken = append(broken, f.Field+" "+f.Rule)
		}
	}
	return strings.Join(broken, ", ")
}

// numbered repeats an element of a JSON list, with its number in place of #.
func numbered(element string, n int) string {
	list := make([]string, n)
	for i := range list {
		list[i] = strings.ReplaceAll(element, "#", fmt.Sprint(i))
	}
	return strings.Join(list, ",")
}

func TestCheckComponents(t *testing.T) {
	const button = `{'type':'BUTTON','style':'PRIMARY','label':'Go','customId':'#'}`
	row := func(components string) string { return `{'components':[` + components + `]}` }
	for _, c := range []struct{ rows, want string }{
		{row(numbered(button, 5)), ""},
		{row(`{'type':'BUTTON','style':'LINK','emoji':'📖','url':'https://example.org'}`), ""},
		{row(`{'type':'CHANNEL_SELECT','customId':'c','minValues':0,'maxValues':25,'channelTypes':['FORUM']}`), ""},
		{numbered(row(button), 21), "components arrayMaxSize"},
		{row(numbered(button, 6)), "components.0.components arrayMaxSize"},
		{row(""), "components.0.components arrayMinSize"},
		{row(button) + "," + row(button), "components.1.components.0.customId isValid"},
		{row(`{'type':'BUTTON','style':'PRIMARY','customId':'a'}`), "components.0.components.0 isValid"},
		{row(`{'type':'BUTTON','style':'LINK','label':'x','url':'javascript:alert(1)'}`), "components.0.components.0.url isValid"},
		{row(`{'type':'BUTTON','style':'DANGER','customId':'a','label':'` + strings.Repeat("é", 81) + `'}`), "components.0.components.0.label maxLength"},
		{row(button + `,{'type':'USER_SELECT','customId':'u'}`), "components.0.components.1 isValid"},
		{row(`{'type':'TEXT_INPUT','style':'SHORT','customId':'t'}`), "components.0.components.0 isValid"},
		{row(`{'type':'STRING_SELECT','customId':'s'}`), "components.0.components.0.options arrayMinSize"},
		{row(`{'type':'ROLE_SELECT','customId':'r','minValues':2}`), "components.0.components.0.minValues max"},
		{row(`{'type':'SLIDER','customId':'s'}`), "components.0.components.0.type isEnum"},
	} {
		if got := brokenRules(CheckComponents(decoded[[]ActionRow](t, "["+c.rows+"]"))); got != c.want {
			t.Errorf("%s: %q, want %q", c.rows, got, c.want)
		}
	}
}

func TestDescribeComponents(t *testing.T) {
	rows := decoded[[]ActionRow](t, `[
		{'components':[{'type':'BUTTON','emoji':'✅','label':'Yes'},{'type':'BUTTON','label':'Help','url':'https://example.org'}]},
		{'components':[{'type':'STRING_SELECT','placeholder':'Size','options':[{'label':'S'},{'label':'L'}]}]},
		{'components':[{'type':'USER_SELECT'}]}]`)
	if got, want := DescribeComponents(rows), "[✅ Yes] [Help] (https://example.org)\n[Size: S, L]\n[Select]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCheckCommands(t *testing.T) {
	chat := func(options string) string {
		return `{'type':'CHAT','name':'c#','description':'d','options':[` + options + `]}`
	}
	one := func(options string) string { return numbered(chat(options), 1) }
	option := func(kind, more string) string {
		return `{'type':'` + kind + `','name':'` + strings.ToLower(kind) + `','description':'d'` + more + `}`
	}
	subcommand := option("SUBCOMMAND", `,'options':[`+option("USER", "")+`]`)
	for _, c := range []struct{ commands, want string }{
		{numbered(chat(""), 100) + `,{'type':'USER','name':'c0'},{'type':'MESSAGE','name':'Report This'}`, ""},
		{one(subcommand + "," + option("GROUP", `,'options':[`+subcommand+`]`)), ""},
		{`{'type':'CHAT','name':'größe','description':'d','names':{'zh-CN':'大小'}}`, ""},
		{numbered(chat(""), 101), "commands isValid"},
		{numbered(`{'type':'USER','name':'#'}`, 16), "commands isValid"},
		{one("") + "," + one(""), "commands.1.name isValid"},
		{`{'type':'CHAT','name':'Ping','description':'d'}`, "commands.0.name isValid"},
		{`{'type':'CHAT','name':'a','description':'d','names':{'de':'a b'}}`, "commands.0.names.de isValid"},
		{`{'type':'CHAT','name':'a'}`, "commands.0.description minLength"},
		{`{'type':'USER','name':'a','description':'d'}`, "commands.0 isValid"},
		{one(subcommand + "," + option("USER", "")), "commands.0.options.1 isValid"},
		{one(option("SUBCOMMAND", `,'options':[`+subcommand+`]`)), "commands.0.options.0.options.0 isValid"},
		{one(option("GROUP", `,'options':[`+option("USER", "")+`]`)), "commands.0.options.0.options.0.type isEnum"},
		{one(option("USER", "") + "," + option("ROLE", `,'required':true`)), "commands.0.options.1.required isValid"},
		{one(option("BOOLEAN", `,'autocomplete':true`)), "commands.0.options.0 isValid"},
		{one(option("INTEGER", `,'choices':[{'name':'half','value':'0.5'}]`)), "commands.0.options.0.choices.0.value isValid"},
		{one(option("NUMBER", `,'minValue':2,'maxValue':1`)), "commands.0.options.0.minValue isValid"},
	} {
		if got := brokenRules(CheckCommands(decoded[[]CommandDefinition](t, "["+c.commands+"]"))); got != c.want {
			t.Errorf("%.200s: %q, want %q", c.commands, got, c.want)
		}
	}
}

func TestUseCommand(t *testing.T) {
	command := decoded[BotCommand](t, `{'type':'CHAT','options':[{'type':'GROUP','name':'g','options':[{'type':'SUBCOMMAND','name':'s','options':[
		{'type':'INTEGER','name':'n','required':true,'minValue':1,'maxValue':6},
		{'type':'NUMBER','name':'x','choices':[{'value':'0.50'}]},
		{'type':'STRING','name':'text','minLength':2,'autocomplete':true},
		{'type':'BOOLEAN','name':'flag'},
		{'type':'USER','name':'who'}]}]}]}`)
	const id = "0190a000-0000-7000-8000-00000000000a"
	for _, c := range []struct{ path, options, focused, want string }{
		{"g s", "n=06 flag=true x=.5", "", "n=6 x=0.5 flag=true"},
		{"g s", "n=1 who=" + strings.ToUpper(id), "", "n=1 who=" + id + " USER"},
		{"g s", "", "", "n isNotEmpty"},
		{"g s", "n=7 x=1 text=a flag=yes who=ada", "", "n max, x isEnum, text minLength, flag isEnum, who isUuid"},
		{"g s", "n=1.5 x=NaN", "", "n isInt, x isNumber, x isEnum"},
		{"g s", "n=1 n=2", "", "options isValid"},
		{"g s", "n=1 other=2", "", "options isValid"},
		{"g", "", "", "subcommand isValid"},
		{"", "", "", "subcommand isValid"},
		{"g s", "n=7 flag=true text=a", "text", "text=a flag=true"},
		{"g s", "", "text", "text="},
		{"g s", "n=1", "n", "focused isValid"},
	} {
		req := UseCommand{Subcommand: strings.Fields(c.path), Focused: c.focused}
		for option := range strings.FieldsSeq(c.options) {
			name, value, _ := strings.Cut(option, "=")
			req.Options = append(req.Options, OptionValue{Name: name, Value: value})
		}
		used, references, err := command.Use(&req)
		got := brokenRules(err)
		if err == nil {
			for _, o := range used.Options {
				got += " " + o.Name + "=" + o.Value
			}
			for _, r := range references {
				got += " " + r.Type
			}
		}
		if got = strings.TrimSpace(got); got != c.want {
			t.Errorf("%q %q: %q, want %q", c.path, c.options, got, c.want)
		}
	}
}

func TestSubmitModal(t *testing.T) {
	modal := decoded[Modal](t, `{'customId':'m','title':'Order','fields':[
		{'text':'Hello'},
		{'label':'Name','component':{'type':'TEXT_INPUT','style':'SHORT','customId':'name','maxLength':3}},
		{'label':'Note','component':{'type':'TEXT_INPUT','style':'PARAGRAPH','customId':'note','minLength':2,'optional':true}},
		{'label':'Size','component':{'type':'STRING_SELECT','customId':'size','maxValues':2,'optional':true,
			'options':[{'label':'S','value':'s'},{'label':'L','value':'l'}]}}]}`)
	if err := modal.Check(); err != nil {
		t.Fatal(err)
	}
	const name = `{'customId':'name','values':['Ada']}`
	for _, c := range []struct{ fields, want string }{
		{name, "[{name [Ada]} {note []} {size []}]"},
		{`{'customId':'size','values':['l','s']},` + name, "[{name [Ada]} {note []} {size [l s]}]"},
		{``, "name minLength"},
		{`{'customId':'name','values':['Adam']},{'customId':'note','values':['x']}`, "name maxLength, note minLength"},
		{name + `,{'customId':'size','values':['xl']}`, "size isEnum"},
		{name + `,{'customId':'size','values':['s','s']}`, "size isValid"},
		{name + `,{'customId':'size','values':['s','l','s']}`, "size arrayMaxSize"},
		{name + `,{'customId':'admin','values':['true']}`, "fields isValid"},
	} {
		fields, _, err := modal.Submit(decoded[[]FieldValue](t, "["+c.fields+"]"))
		got := brokenRules(err)
		if err == nil {
			got = fmt.Sprint(fields)
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.fields, got, c.want)
		}
	}
}
