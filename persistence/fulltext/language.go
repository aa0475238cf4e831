package fulltext

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/arabic"
	"github.com/blevesearch/snowballstem/french"
	"github.com/blevesearch/snowballstem/german"
	"github.com/blevesearch/snowballstem/portuguese"
	"github.com/blevesearch/snowballstem/russian"
	"github.com/blevesearch/snowballstem/spanish"
)

// language is a language other than English whose word forms a search finds. All its texts are folded.
type language struct {
	script  *unicode.RangeTable
	stemmer func(*snowballstem.Env) bool
	// article matches what is attached before a word, and captures the rest. The stemmer removes it only from some words.
	article *regexp.Regexp
	// respellings prepare a word for the stemmer. They restore the signs that Fold removes from endings, and make a few
	// frequent plurals regular. Only the first that matches applies.
	respellings []respelling
	// changingEnds are ends of stems that some forms lack, such as the l of "journal" in "journaux".
	changingEnds []string
	// vowels may follow a stem in any number. The stemmer takes "канала" for a verb, but not "каналы".
	vowels string
	// frequentWords show that a text is in this language. They are rare in English.
	frequentWords map[string]bool
}

type respelling struct {
	ending *regexp.Regexp
	to     string
}

func respell(ending, to string) respelling { return respelling{regexp.MustCompile(ending + "$"), to} }

var languages = []language{
	{
		script: unicode.Arabic, stemmer: arabic.Stem, article: regexp.MustCompile(`^(?:[وفبك]?ال|لل)(.{3,})`),
		respellings: []respelling{respell("ه", "ة"), respell("(...)ات", "${1}ة")},
	},
	{
		script: unicode.Cyrillic, stemmer: russian.Stem, vowels: "аеиоуыьюя",
		respellings: []respelling{respell("([аеиоуыя])и(те|ся|тесь)?", "${1}й$2")},
	},
	{
		script: unicode.Latin, stemmer: german.Stem,
		frequentWords: setOf(`der die das dem den des ein eine einen einem einer und oder ist sind nicht kein keine ich du wir ihr sie es
			mit von zu zum zur auf fur im bei auch noch schon wie aber habe haben mein meine`),
	},
	{
		script: unicode.Latin, stemmer: french.Stem, changingEnds: []string{"l", "x"},
		respellings: []respelling{respell("ee(s?)", "ée$1"), respell("iere(s?)", "ière$1"), respell("^(.eu)x", "$1")},
		frequentWords: setOf(`le la les l un une des de du et ou est sont pas ne je j tu il elle nous vous ils que qui dans avec sur ce
			cette ces mon mes au aux en`),
	},
	{
		script: unicode.Latin, stemmer: portuguese.Stem, changingEnds: []string{"l"},
		respellings: []respelling{respell("c(ao|oes)", "ção"), respell("(ao|oes)", "ão"), respell("ns", "m"), respell("ais", "al")},
		frequentWords: setOf(`o os um uma de da dos das e ou esta sao nao eu voce ele ela que com para por em na nos nas meu minha
			mais muito tem foi`),
	},
	{
		script: unicode.Latin, stemmer: spanish.Stem,
		respellings: []respelling{respell("ion", "ión"), respell("ia(s|n|mos)?", "ía$1")},
		frequentWords: setOf(`el la los las un una unos unas de del al y es esta estan yo tu que con para por en se lo mi mis su sus mas
			muy pero hay`),
	},
}

// frequentEnglishWords show that a text is in English. They are rare in the other languages.
var frequentEnglishWords = setOf(`the and is are of i you we they it that this with have not my your be but what can just`)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

// stem returns the folded stem of a folded word.
func (l *language) stem(word string) string {
	if l.article != nil {
		word = l.article.ReplaceAllString(word, "$1")
	}
	env := snowballstem.NewEnv(l.respelled(word))
	l.stemmer(env)
	stem := Fold(env.Current())
	if l.article != nil && utf8.RuneCountInString(stem) < minRoot { // the word is still found with and without the article
		return word
	}
	return stem
}

func (l *language) respelled(word string) string {
	for _, r := range l.respellings {
		if r.ending.MatchString(word) {
			return r.ending.ReplaceAllString(word, r.to)
		}
	}
	return word
}

func (l *language) canSpell(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return !unicode.Is(l.script, r) })
}
