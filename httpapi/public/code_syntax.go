package public

import (
	"slices"
	"strings"
	"sync"
)

// syntax is what it takes to color a family of languages.
type syntax struct {
	names, keywords string   // separated by spaces
	regions         []region // the first that matches wins
	keyEnd          string   // what follows the name of a setting
	ignoresCase     bool
	sortedKeywords  []string
}

// region is a comment, a string or a tag.
type region struct {
	class, start, end      string
	after                  string // the characters of which one must precede it; empty: any
	spansLines, hasEscapes bool
}

var (
	slashes      = region{class: "comment", start: "//"}
	slashStar    = region{class: "comment", start: "/*", end: "*/", spansLines: true}
	dashes       = region{class: "comment", start: "--"}
	hash         = region{class: "comment", start: "#", after: " \t\n"}
	xmlComment   = region{class: "comment", start: "<!--", end: "-->", spansLines: true}
	doubleQuotes = region{class: "string", start: `"`, end: `"`, hasEscapes: true}
	singleQuotes = region{class: "string", start: "'", end: "'", hasEscapes: true}
	tripleQuotes = region{class: "string", start: `"""`, end: `"""`, spansLines: true}
	backticks    = region{class: "string", start: "`", end: "`", spansLines: true}
	xmlTag       = region{class: "keyword", start: "<", end: ">", spansLines: true}
	addedLine    = region{class: "string", start: "+", after: "\n"}
	removedLine  = region{class: "number", start: "-", after: "\n"}
)

// literals have the color of numbers in all languages.
var literals = []string{"true", "false", "null", "nil", "nullptr", "undefined", "True", "False", "None", "NULL"}

var syntaxes = []*syntax{
	{
		names: "c h cpp c++ hpp objc arduino glsl", regions: []region{slashes, slashStar, doubleQuotes, singleQuotes},
		keywords: `break case continue default do else for if return switch while auto bool catch char class const constexpr define
			delete double endif enum extern float goto ifdef ifndef include inline int long namespace new private protected
			public short sizeof static struct template this throw try typedef typename union unsigned using virtual void`,
	},
	{
		names: "java cs csharp c# dart groovy", regions: []region{tripleQuotes, slashes, slashStar, doubleQuotes, singleQuotes},
		keywords: `break case continue default do else for if return switch while abstract async await bool boolean byte catch char
			class const double enum extends final finally float foreach implements import in instanceof int interface long
			namespace new override package private protected public readonly static string struct super this throw throws
			try using var void`,
	},
	{
		names: "kotlin kt swift scala", regions: []region{tripleQuotes, slashes, slashStar, doubleQuotes, singleQuotes},
		keywords: `break case continue default do else for if return switch while as async await catch class def enum extension fun
			func guard import in interface is let match object override package private protocol public self static struct
			suspend this throw try val var when`,
	},
	{
		names: "js javascript jsx mjs ts typescript tsx", regions: []region{slashes, slashStar, doubleQuotes, singleQuotes, backticks},
		keywords: `break case continue default do else for if return switch while as async await catch class const delete enum
			export extends finally from function import in instanceof interface let new of static super this throw try type
			typeof var void yield`,
	},
	{
		names: "go golang", regions: []region{slashes, slashStar, doubleQuotes, singleQuotes, backticks},
		keywords: `any bool break byte case chan const continue default defer else error for func go goto if import int interface
			map package range return select string struct switch type var`,
	},
	{
		names: "rust rs", regions: []region{slashes, slashStar, doubleQuotes},
		keywords: `as async await break const continue crate dyn else enum fn for if impl in let loop match mod move mut pub ref
			return self Self static struct super trait type unsafe use where while`,
	},
	{
		names: "php", regions: []region{hash, slashes, slashStar, doubleQuotes, singleQuotes},
		keywords: `break case continue default do else for if return switch while as catch class const echo elseif extends fn
			foreach function namespace new private protected public require static throw try use`,
	},
	{
		names: "python py gdscript gd", regions: []region{tripleQuotes, hash, doubleQuotes, singleQuotes},
		keywords: `and as assert async await break class continue def del elif else except extends finally for from func global if
			import in is lambda not or pass raise return try var while with yield`,
	},
	{
		names: "ruby rb elixir", regions: []region{hash, doubleQuotes, singleQuotes},
		keywords: `and begin case class def defmodule do else elsif end ensure fn for if in module not or raise require rescue
			return self then unless until when while yield`,
	},
	{
		names: "lua luau", regions: []region{dashes, doubleQuotes, singleQuotes},
		keywords: `and break do else elseif end for function if in local not or repeat return then until while`,
	},
	{
		names: "sh bash zsh shell console powershell ps1", regions: []region{hash, doubleQuotes, singleQuotes},
		keywords: `case cd do done echo elif else esac exit export fi for foreach function if in local return set source sudo then
			until while`,
	},
	{
		names: "dockerfile docker", regions: []region{hash, doubleQuotes, singleQuotes},
		keywords: `ADD ARG AS CMD COPY ENTRYPOINT ENV EXPOSE FROM LABEL RUN USER VOLUME WORKDIR`,
	},
	{
		names: "sql mysql pgsql postgresql", regions: []region{dashes, slashStar, singleQuotes}, ignoresCase: true,
		keywords: `alter and as by case create delete desc distinct drop else end exists from group having in index inner insert
			into is join key left like limit not on or order primary select set table then union update values when where
			with`,
	},
	{names: "json jsonc json5", regions: []region{slashes, slashStar, doubleQuotes}},
	{names: "yaml yml", regions: []region{hash, doubleQuotes, singleQuotes}, keyEnd: ":"},
	{names: "toml ini env properties nginx", regions: []region{hash, doubleQuotes, singleQuotes}},
	{names: "css scss less", regions: []region{slashStar, doubleQuotes, singleQuotes}, keyEnd: ": "},
	{names: "html xml svg vue", regions: []region{xmlComment, xmlTag}},
	{names: "diff patch", regions: []region{addedLine, removedLine}},
}

var syntaxByName = sync.OnceValue(func() map[string]*syntax {
	byName := map[string]*syntax{}
	for _, s := range syntaxes {
		s.sortedKeywords = slices.Sorted(strings.FieldsSeq(s.keywords))
		for name := range strings.FieldsSeq(s.names) {
			byName[name] = s
		}
	}
	return byName
})
