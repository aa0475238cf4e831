package fulltext_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/fulltext"
)

// isFound reports whether a search finds the text, both in the index and by comparing.
func isFound(query, text string) bool {
	q := fulltext.Parse(query)
	return hasTerms(fulltext.AppendTerms(nil, fulltext.Fold(text)), q) && q.Match(fulltext.Fold(text)) != fulltext.NoMatch
}

func hasTerms(indexed []fulltext.Term, q fulltext.Query) bool {
	required, _ := q.Terms()
	return !slices.ContainsFunc(required, func(term fulltext.Term) bool { return !slices.Contains(indexed, term) })
}

// Each word of a row finds all others, in a text that begins with the given word.
func TestFormsFindEachOther(t *testing.T) {
	t.Parallel()
	for before, rows := range map[string][]string{
		"": {
			"ошибка ошибку ошибки ошибкой ошибками", "новый новая новое новых", "игра игры игру игрой", "сообщение сообщения сообщений",
			"работать работает работали", "канал каналы канала", "الكتاب كتاب بالكتاب", "مدرسة المدرسة مدرسه", "لاعب اللاعبون اللاعبين",
			"configuração configurações configuracao configurar", "mensagem mensagens", "Nachricht Nachrichten",
			"الإعدادات إعدادات", "البطولة بطولة", "الوظيفة وظيفة", "الكرة كرة", "سيارة سيارات السيارات", "والكتاب كتاب",
			"فاطمه فاطمة", "علی علي على", "کتاب كتاب", "محمد محـــمد", "げーむ ゲーム ｹﾞｰﾑ",
			"bug bugs bugged", "save saved saves saving", "vote votes voted voting", "run runs running", "fix fixes fixed fixing",
			"use uses used", "ask asks asked", "12345 ١٢٣٤٥ ۱۲۳۴۵ １２３４５", "дом дома домом",
		},
		"tô vendo as": {"configuração configurações", "imagem imagens"},
		"und": {
			"Haus Häuser Häusern", "spielen spiele Spiel", "Einstellung Einstellungen", "schnell schnellen schnelles", "Tag Tage Tagen",
		},
		"les": {
			"journal journaux", "installer installé installées installez", "premier première", "heureux heureuse",
			"jeu jeux", "ami amis l'ami d’amis", "eau l'eau", "installation l'installation",
		},
		"uma": {"botão botões", "opção opções", "canal canais", "jogador jogadores", "falar falando falamos"},
		"los": {
			"canción canciones", "configuración configuraciones", "hablar hablamos hablando", "bonito bonitas", "mes meses", "día días",
		},
	} {
		for _, row := range rows {
			for query := range strings.FieldsSeq(row) {
				for form := range strings.FieldsSeq(row) {
					if !isFound(query, before+" "+form) {
						t.Errorf("%q doesn't find %q", query, form)
					}
				}
			}
		}
	}
}

// Quotes stay exact, and neither a shared beginning nor the rules of another language make a match.
func TestOtherWordsAreNoForms(t *testing.T) {
	t.Parallel()
	for query, text := range map[string]string{
		`"ошибка"`: "ошибку", `"configuração"`: "configurações", `"الكتاب"`: "كتاب",
		"столы": "столица", "карта": "картина", "المدرسة": "مدريد", "パン": "ハン", "canciones": "la cancha",
		"corner": "corn", "former": "nice form", "container": "it may contain the key", "poster": "I post a lot", "pasta": "in the past",
		"note": "not now", "cars": "I care", "caring": "my car", "hoping": "hopping", "news": "new", "seed": "see", "bugs": "bugle",
	} {
		if isFound(query, text) {
			t.Errorf("%q finds %q", query, text)
		}
	}
}

// The index hides no form. Segments of version 2 still have each word as it was typed.
func TestTermsCoverForms(t *testing.T) {
	t.Parallel()
	pieces := rapid.SampledFrom([]string{
		"ال و ب كتاب ة ه ي ى ون ات ها س \u0640", "ошиб к а у ой и й ся н ость", "bot cas ão ões al aux ing y ies en ción e s ŋ",
	})
	testenv.Check(t, func(t *rapid.T) {
		word := rapid.SliceOfN(rapid.SampledFrom(strings.Fields(pieces.Draw(t, "script"))), 1, 4)
		query := strings.Join(word.Draw(t, "query"), "")
		text := string([]rune(query)[:len([]rune(query))*2/3]) + strings.Join(word.Draw(t, "ending"), "")
		if fulltext.Parse(query).Match(fulltext.Fold(text)) != fulltext.NoMatch && !isFound(query, text) {
			t.Fatalf("%q lacks a term of %q", text, query)
		}
		old := fulltext.ParseForVersion(query, 2)
		if !hasTerms(fulltext.AppendTerms(nil, fulltext.FoldVersion2(query)), old) {
			t.Fatalf("%q lacks a term of version 2", query)
		}
	})
}
