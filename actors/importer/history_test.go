package importer_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	rereading = protocol.DiscordSource{History: true, Reread: true}
	removing  = protocol.DiscordSource{History: true, Reread: true, RemoveDeleted: true}
)

// move imports from a fake Discord, with short pauses.
type move struct {
	*fake.Server
	t       *testing.T
	to      importer.Target
	onWait  func(until time.Time)
	options importer.Options
}

func newMove(t *testing.T) *move {
	t.Parallel()
	return &move{Server: startDiscord(t), t: t, to: newTargetWithOwner(t)}
}

func (m *move) try(ctx context.Context, source protocol.DiscordSource) (result protocol.ImportResult, _ error) {
	reader := readerOf(m.Server)
	reader.FirstDelay = 200 * time.Microsecond
	reader.OnWait = m.onWait
	guild, err := reader.Open(ctx, source, fake.Token)
	if err != nil {
		return result, err
	}
	job, err := importer.NewJob(ctx, guild, importer.Options{DB: m.to.DB})
	if err != nil {
		return result, err
	}
	return importer.Copy(ctx, m.to, job, m.options)
}

func (m *move) run(source protocol.DiscordSource) protocol.ImportResult {
	m.t.Helper()
	result, err := m.try(m.t.Context(), source)
	if err != nil {
		m.t.Fatal(err)
	}
	return result
}

// stopAt interrupts an import at the first request whose URL has this part.
func (m *move) stopAt(part string, source protocol.DiscordSource) {
	m.t.Helper()
	ctx, stop := context.WithCancel(m.t.Context())
	defer stop()
	m.intercept(func(_ http.ResponseWriter, url string) bool {
		if strings.Contains(url, part) {
			stop()
		}
		return false
	})
	if _, err := m.try(ctx, source); err == nil {
		m.t.Fatalf("no request for %s", part)
	}
}

func (m *move) intercept(f func(w http.ResponseWriter, url string) (isAnswered bool)) {
	m.Edit(func() { m.Intercept = func(w http.ResponseWriter, r *http.Request) bool { return f(w, r.RequestURI) } })
}

// answer replaces the responses for some URLs.
func (m *move) answer(status int, body string, applies func(url string) bool) {
	m.intercept(func(w http.ResponseWriter, url string) bool {
		if !applies(url) {
			return false
		}
		http.Error(w, body, status)
		return true
	})
}

func having(parts ...string) func(string) bool {
	return func(url string) bool {
		return slices.ContainsFunc(parts, func(p string) bool { return strings.Contains(url, p) })
	}
}

func (m *move) want(sql string, rows ...string) {
	m.t.Helper()
	wantRows(m.t, m.to, sql, rows...)
}

func (m *move) post(channel string, messages ...*fake.Message) {
	m.Edit(func() { m.Channel(channel).Messages = append(m.Channel(channel).Messages, messages...) })
}

const (
	countReactions = `SELECT count(*)::text FROM message_reaction`
	missingAccess  = `{"code": 50001, "message": "Missing Access"}`
)

func TestMessagesComeFirstAndInParallel(t *testing.T) {
	testenv.Part(t, "packages")
	const channels = 4
	m := newMove(t)
	m.Edit(func() {
		m.Channels = fake.Archive(channels, 400).Channels
		for _, member := range m.Members[:channels] {
			member.More = fake.Object{"user": fake.Object{"id": member.ID, "username": member.Name, "avatar": "a1"}}
		}
	})
	m.post("channel-0", &fake.Message{ID: fake.IDAt(5000), Author: fake.Mia, Files: []string{"a", "b", "c", "d"}})
	var mu sync.Mutex
	counts, together := map[string]int{}, map[string]chan struct{}{}
	for _, kind := range []string{"/threads/archived/", "/avatars/", "/messages?limit=100&after=0", "/attachments/", "/reactions/"} {
		together[kind] = make(chan struct{})
	}
	m.intercept(func(_ http.ResponseWriter, url string) bool {
		for kind, arrived := range together {
			if !strings.Contains(url, kind) {
				continue
			}
			mu.Lock()
			if counts[kind]++; counts[kind] == channels-1 {
				close(arrived)
			}
			mu.Unlock()
			select {
			case <-arrived:
			case <-time.After(30 * time.Second):
				t.Errorf("requests for %s go one at a time", kind)
			}
		}
		return false
	})
	var reloads []string
	m.to.Reload = func(context.Context) error {
		mu.Lock()
		defer mu.Unlock()
		stored := list(t, m.to.DB, `SELECT count(*)::text FROM message WHERE deleted_at IS NULL`)
		reloads = append(reloads, fmt.Sprint(stored, counts["/reactions/"]))
		return nil
	}
	var shares []float64
	m.options.OnProgress = func(p importer.Progress) { shares = append(shares, p.TotalShare) }
	m.run(withHistory)
	if !slices.Equal(reloads, []string{"[0] 0", "[401] 0"}) || counts["/reactions/"] != 80 || counts["/attachments/"] != 4 {
		t.Errorf("messages and requests for reactions at each reload: %q; requests: %v", reloads, counts)
	}
	if last := shares[len(shares)-1]; !slices.IsSorted(shares) || last <= 0 || last > 1 {
		t.Errorf("progress: %v", shares)
	}
	m.want(countReactions, "80")
}

func TestReactionsComeLater(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	m.Edit(func() { m.Channel("general").Reacted = 2 })
	var requests atomic.Int32
	m.answer(http.StatusForbidden, missingAccess, func(url string) bool { return having("/reactions/")(url) && requests.Add(1) > 0 })
	m.run(protocol.DiscordSource{History: true, SkipReactions: true})
	if missing := m.run(withHistory).Missing; missing != 6 || requests.Load() != 1 {
		t.Errorf("%d missing after %d forbidden requests", missing, requests.Load())
	}

	// Meanwhile someone makes the same reaction here, a message is deleted, and a person who has reacted is erased.
	execute(t, m.to, `DELETE FROM message WHERE search_text LIKE 'message 50 %';
		INSERT INTO message_reaction (id, message_id, emoji, user_id)
		SELECT m.id, m.id, '👍', u.id FROM message m, app_user u WHERE m.pinned AND u.display_name = 'Olga'`)
	if err := m.to.DB.EraseDiscordUser(t.Context(), fake.Stranger.String(), 1); err != nil {
		t.Fatal(err)
	}
	m.Edit(func() { m.Intercept = nil })
	m.run(withHistory)
	m.want(countReactions+` UNION ALL SELECT 'waiting' FROM import_reaction`, "6")
}

func TestFailedDownloadsAreRetried(t *testing.T) {
	testenv.Part(t, "packages")
	const emptyFiles = `SELECT filename FROM file WHERE size = 0 UNION ALL SELECT 'waiting' FROM import_download`
	t.Parallel()
	t.Run("after a pause", func(t *testing.T) {
		m := newMove(t)
		var isOver atomic.Bool
		m.onWait = func(until time.Time) { isOver.CompareAndSwap(false, time.Until(until) > 30*time.Millisecond) }
		m.post("general", &fake.Message{ID: fake.IDAt(5000), Author: fake.Mia, Files: strings.Fields("a b c d e f")})
		m.answer(http.StatusServiceUnavailable, "", func(url string) bool { return having("/attachments/")(url) && !isOver.Load() })
		m.run(withHistory)
		m.want(emptyFiles, "deleted.txt")
	})
	t.Run("from the proxy, after a lost connection", func(t *testing.T) {
		m := newMove(t)
		m.intercept(func(_ http.ResponseWriter, url string) bool {
			if having("/external/")(url) {
				panic(http.ErrAbortHandler)
			}
			return false
		})
		if missing := m.run(withHistory).Missing; missing != 1 {
			t.Errorf("%d missing", missing)
		}
		m.Edit(func() { m.Intercept = nil })
		m.run(withHistory)
		m.want(emptyFiles, "deleted.txt")
	})
	t.Run("in the next import, with new links", func(t *testing.T) {
		m := newMove(t)
		m.answer(http.StatusServiceUnavailable, "", func(url string) bool { return !strings.HasPrefix(url, "/api/") })
		if missing := m.run(withHistory).Missing; missing != 10 {
			t.Errorf("%d missing", missing)
		}
		execute(t, m.to, `UPDATE import_download SET path = regexp_replace(path, 'ex=\w+', 'ex=1')`)
		m.Edit(func() { m.Intercept = nil })
		if missing := m.run(protocol.DiscordSource{}).Missing; missing != 0 {
			t.Errorf("%d still missing", missing)
		}
		m.want(emptyFiles, "deleted.txt")
		m.want(`SELECT f.filename FROM file f JOIN message m ON strpos(m.extra::text, f.id::text) > 0 ORDER BY m.seq`,
			"picture.png", "Wave.png")
		m.want(`SELECT display_name FROM app_user WHERE avatar_file_id IS NOT NULL UNION ALL SELECT name FROM custom_emoji`,
			"Olga", "sprout")
		m.want(`SELECT name FROM sticker`, "Wave")
	})
}

func TestLongRateLimitMeansWaiting(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	for part, status := range map[string]int{"/bans": 429, "/messages": 429, "/icons/": 503} {
		ctx, stop := context.WithCancel(t.Context())
		m.onWait = func(until time.Time) {
			if time.Until(until) > time.Hour {
				stop()
			}
		}
		m.intercept(func(w http.ResponseWriter, url string) bool {
			if strings.Contains(url, part) {
				w.Header().Set("Retry-After", "7200")
				w.WriteHeader(status)
			}
			return strings.Contains(url, part)
		})
		if _, err := m.try(ctx, withHistory); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v", part, err)
		}
		stop()
	}
}

func TestRemoveDeleted(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	m.stopAt("/reactions/", withHistory)
	execute(t, m.to, `UPDATE message SET edited_at = now() + interval '1 second' WHERE search_text = 'frost tonight';
		UPDATE message p SET extra = jsonb_set(p.extra::jsonb, '{thread,answerId}', to_jsonb(r.id))::json
			FROM message r WHERE r.parent_message_id = p.id AND p.extra #>> '{thread,name}' IN ('Question 0', 'Question 1');
		INSERT INTO message (id, channel_id, seq, parent_message_id, search_text)
		SELECT gen_random_uuid(), channel_id, seq + 1000, id, 'written here' FROM message WHERE extra #>> '{thread,name}' = 'Question 1'`)
	m.Edit(func() {
		m.Channel("general").Messages, m.Channel("staff").Filler = m.Channel("general").Messages[6:], 0
		m.Channel("staff").More = fake.Object{"last_message_id": fake.IDAt(103)}
		m.Channel("general").More = fake.Object{"last_message_id": fake.IDAt(9000)}
		m.Channels = slices.DeleteFunc(m.Channels, func(c *fake.Channel) bool { return having("Question 1", "Question 2")(c.Name) })
	})
	if r := m.run(rereading); r.Removable != 9 || r.Removed != 0 {
		t.Errorf("a reread: %d removable, %d removed", r.Removable, r.Removed)
	}
	m.options.KeepsMessages = true
	if r := m.run(removing); r.Removable != 9 || r.Removed != 0 {
		t.Errorf("without a fresh login: %d removable, %d removed", r.Removable, r.Removed)
	}
	m.options.KeepsMessages = false
	m.want(`SELECT (count(*) - 1)::text FROM message WHERE deleted_at IS NULL`, sampleMessages)
	m.stopAt(fake.IDAt(2030).String()+"/messages", removing)
	if first, second := m.run(removing).Removed, m.run(removing).Removed; first != 9 || second != 0 {
		t.Errorf("%d removed, and then %d", first, second)
	}
	m.want(`SELECT search_text FROM message WHERE search_text ~ 'frost|written|mondays|waters|not me' ORDER BY 1`,
		"frost tonight", "on mondays", "written here")
	m.want(`SELECT extra #>> '{thread,name}' FROM message WHERE extra #> '{thread,answerId}' IS NOT NULL`, "Question 0")
	m.want(`SELECT concat_ws(' ', extra #>> '{thread,name}', extra #>> '{thread,emptied}') FROM message
		WHERE extra -> 'thread' IS NOT NULL ORDER BY 1`, "Question 0", "Question 1 true", "Question 3", "Question 4 true", "Watering true")
	m.want(`SELECT filename FROM file WHERE resource_type = 'MESSAGE_ATTACHMENT' AND deleted_at IS NULL
		UNION ALL SELECT emoji FROM message_reaction UNION ALL SELECT 'listed' FROM import_listing`, "Wave.png")
}

func TestUnreadMessagesAreNotRemoved(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	m.run(withHistory)
	for name, sabotage := range map[string]func(){
		"empty pages":       func() { m.answer(http.StatusOK, "[]", having("/messages?")) },
		"empty later pages": func() { m.answer(http.StatusOK, "[]", having("/messages?limit=100&after=1")) },
		"hidden channels":   func() { m.answer(http.StatusForbidden, missingAccess, having("/messages")) },
		"hidden threads":    func() { m.answer(http.StatusForbidden, missingAccess, having("/threads/archived/")) },
		"no permission":     func() { m.Edit(func() { m.Roles[3].Permissions = 0 }) },
		"no intent": func() {
			m.intercept(func(_ http.ResponseWriter, url string) bool {
				m.Edit(func() { m.LacksContentIntent = m.LacksContentIntent || having("/messages")(url) })
				return false
			})
		},
	} {
		sabotage()
		if r, err := m.try(t.Context(), removing); r.Removed > 0 || (err != nil) != (name == "no intent") {
			t.Errorf("%s: %d removed, %v", name, r.Removed, err)
		}
		m.Edit(func() { m.Intercept, m.LacksContentIntent, m.Roles[3].Permissions = nil, false, fake.Administrator })
	}
	m.want(`SELECT count(*)::text FROM message WHERE deleted_at IS NULL`, sampleMessages)
}

func TestGIFsButtonsAndFileLinks(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const cdn, gif = "https://cdn.discordapp.com/attachments/1/", "https://tenor.com/view/cat"
	picture := func(link string) fake.Object { return fake.Object{"url": link, "proxy_url": link} }
	pasted := func(at int, link string) *fake.Message {
		embed := fake.Object{"type": "image", "url": link, "thumbnail": picture(link + "?ex=ffffffffff")}
		return &fake.Message{ID: fake.IDAt(at), Author: fake.Leo, Content: link + "?ex=1&", More: fake.Object{"embeds": []any{embed}}}
	}
	for name, isReread := range map[string]bool{"at once": false, "in a reread": true} {
		t.Run(name, func(t *testing.T) {
			m := newMove(t)
			still, row := fake.Object{"type": "gifv", "url": gif, "thumbnail": picture(fake.Nowhere + "/cat.png")}, fake.Object{"type": 1}
			m.post("staff",
				&fake.Message{ID: fake.IDAt(5000), Author: fake.Leo, Content: gif, More: fake.Object{"embeds": []any{still}}},
				&fake.Message{ID: fake.IDAt(5001), Author: fake.BotID, Content: "Read", More: fake.Object{"components": []any{row}}},
				pasted(5002, cdn+(fake.IDAt(1000)+2).String()+"/bed.png"), pasted(5003, cdn+"7/foreign.png"),
				&fake.Message{ID: fake.IDAt(5004), Author: fake.Leo, Content: cdn + "8/expired.zip?ex=1&"})
			if isReread {
				m.run(withHistory)
			}
			m.Edit(func() {
				still["video"], row["components"] = picture(fake.Nowhere+"/cat.mp4"), []fake.Object{
					{"type": 2, "style": 5, "label": "Rules", "url": "https://example.com/rules"},
					{"type": 2, "style": 5, "label": "Odd", "url": "javascript:1"}, {"type": 2, "style": 1, "custom_id": "a"},
				}
			})
			m.to.URL = "https://chat.test"
			m.run(rereading)
			m.want(`SELECT f.filename FROM message m JOIN file f ON f.id::text = m.extra #>> '{embeds,0,videoId}'
				WHERE m.extra #> '{embeds,0,image,fileId}' IS NOT NULL AND f.size > 0`, "GIF.mp4")
			m.want(`SELECT extra ->> 'components' FROM message WHERE extra -> 'components' IS NOT NULL`,
				`[{"components":[{"type":"BUTTON","style":"LINK","label":"Rules","url":"https://example.com/rules"}]}]`)
			m.want(`SELECT concat_ws(' ', f.filename, f.message_id = m.id, json_array_length(m.extra -> 'embeds')) FROM message m
				JOIN file f ON m.spans #>> '{0,text}' = 'https://chat.test/api/file/' || f.id ORDER BY 1`, "bed.png f 1", "foreign.png t")
			m.want(`SELECT search_text FROM message WHERE concat(spans, extra) ~ 'discordapp'`, cdn+"8/expired.zip?ex=1&")
		})
	}
}
