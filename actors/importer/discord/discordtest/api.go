package discordtest

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"
)

type refusal struct {
	status  int
	Code    int    `json:"code"`
	Message string `json:"message"`
}

var (
	unauthorized   = refusal{http.StatusUnauthorized, 0, "401: Unauthorized"}
	missingAccess  = refusal{http.StatusForbidden, 50001, "Missing Access"}
	unknown        = refusal{http.StatusNotFound, 10004, "Unknown"}
	unknownMessage = refusal{http.StatusNotFound, 10008, "Unknown Message"}
	badLimit       = refusal{http.StatusBadRequest, 50035, "Invalid Form Body"}
)

func answer(w http.ResponseWriter, body any) {
	if r, isRefusal := body.(refusal); isRefusal {
		reply(w, r.status, r)
	} else {
		reply(w, http.StatusOK, body)
	}
}

func idOf(text string) ID {
	n, _ := strconv.ParseUint(text, 10, 64)
	return ID(n)
}

func (s *Server) botHas(bits uint64, c *Channel) bool {
	return s.Permissions(s.Member(BotID), c)&bits == bits
}

func (s *Server) addAPI(routes *http.ServeMux) {
	add := func(path string, needed uint64, serve func(*http.Request, *Channel) any) {
		routes.HandleFunc("GET /api/v10"+path, s.roughen(func(w http.ResponseWriter, r *http.Request) {
			if s.IsRough {
				s.spend(w, r)
			}
			switch c := s.Channel(r.PathValue("channel")); {
			case r.Header.Get("Authorization") != "Bot "+Token || !strings.HasPrefix(r.UserAgent(), "DiscordBot ("):
				answer(w, unauthorized)
			case c == nil && r.PathValue("channel") != "":
				answer(w, unknown)
			case !s.botHas(needed, c):
				answer(w, missingAccess)
			default:
				answer(w, serve(r, c))
			}
		}))
	}
	plain := func(path string, needed uint64, serve func() any) {
		add(path, needed, func(*http.Request, *Channel) any { return serve() })
	}
	guild, channel := "/guilds/"+s.ID.String(), "/channels/{channel}"
	plain("/applications/@me", 0, s.application)
	plain("/users/@me/guilds", 0, func() any {
		return []Object{{"id": s.ID, "name": s.Name, "permissions": ID(s.Permissions(s.Member(BotID), nil)), "features": []string{"COMMUNITY"}}}
	})
	plain(guild, 0, s.guild)
	plain(guild+"/channels", 0, func() any { return s.channels(func(c *Channel) bool { return !c.isThread() }) })
	plain(guild+"/threads/active", 0, func() any {
		return Object{"threads": s.channels(func(c *Channel) bool { return c.isThread() && c.ArchivedAt == 0 })}
	})
	plain(guild+"/soundboard-sounds", 0, func() any { return Object{"items": s.Sounds} })
	plain(guild+"/auto-moderation/rules", ManageGuild, func() any { return s.AutoMod })
	plain(guild+"/scheduled-events", 0, func() any { return s.Events })
	add(guild+"/scheduled-events/{event}/users", 0, func(r *http.Request, _ *Channel) any {
		return page(r, s.Interested, 100, func(id ID) any {
			return Object{"guild_scheduled_event_id": r.PathValue("event"), "user": s.user(id)}
		})
	})
	plain(guild+"/webhooks", Webhooks, func() any { return []Object{} })
	plain(guild+"/onboarding", 0, func() any { return Object{"enabled": false} })
	add("/users/{user}", 0, func(r *http.Request, _ *Channel) any { return s.user(idOf(r.PathValue("user"))) })
	add(guild+"/members/{user}", 0, func(r *http.Request, _ *Channel) any { return s.member(idOf(r.PathValue("user"))) })
	add(guild+"/members", 0, s.listMembers)
	add(guild+"/bans", Ban, func(r *http.Request, _ *Channel) any {
		return page(r, s.Banned, 1000, func(id ID) any { return Object{"user": s.user(id), "reason": "Spam"} })
	})
	add(channel+"/thread-members", View, func(r *http.Request, c *Channel) any {
		return page(r, c.Members, 100, func(id ID) any { return Object{"id": c.ID, "user_id": id, "member": s.member(id)} })
	})
	add(channel+"/threads/archived/public", View|History, func(r *http.Request, c *Channel) any { return s.archived(r, c, PublicThread) })
	add(channel+"/threads/archived/private", View|History|ManageThreads, func(r *http.Request, c *Channel) any { return s.archived(r, c, PrivateThread) })
	add(channel+"/messages", View, s.listMessages)
	for _, path := range []string{"/messages/{message}", "/messages/{message}/reactions/{emoji}", "/polls/{message}/answers/{answer}"} {
		add(channel+path, View|History, s.partOfMessage)
	}
	routes.HandleFunc("GET /api/v10/guilds/templates/{code}", func(w http.ResponseWriter, r *http.Request) {
		if r.PathValue("code") == TemplateCode {
			answer(w, s.Template())
		} else {
			answer(w, unknown)
		}
	})
}

func page(r *http.Request, ids []ID, maxLimit int, render func(ID) any) any {
	list, limit := []any{}, max(int(idOf(r.FormValue("limit"))), 1)
	if limit > maxLimit {
		return badLimit
	}
	for _, id := range slices.Sorted(slices.Values(ids)) {
		if id > idOf(r.FormValue("after")) && len(list) < limit {
			list = append(list, render(id))
		}
	}
	return list
}

func (s *Server) listMembers(r *http.Request, _ *Channel) any {
	if s.LacksMembersIntent {
		return missingAccess
	}
	var ids []ID
	for _, m := range s.Members {
		ids = append(ids, m.ID)
	}
	return page(r, ids, 1000, s.member)
}

// archived has short pages, so that few threads need several.
func (s *Server) archived(r *http.Request, parent *Channel, threadType int) any {
	const pageSize = 3
	before, err := time.Parse(time.RFC3339, r.FormValue("before"))
	threads := s.channels(func(c *Channel) bool {
		at, _ := time.Parse(time.RFC3339, c.ArchivedAt.Time())
		return c.Parent == parent.ID && c.Type == threadType && c.ArchivedAt != 0 && (err != nil || at.Before(before))
	})
	timeOf := func(thread Object) string { return fmt.Sprint(thread["thread_metadata"].(Object)["archive_timestamp"]) }
	slices.SortStableFunc(threads, func(a, b Object) int { return cmp.Compare(timeOf(b), timeOf(a)) })
	return Object{"threads": threads[:min(len(threads), pageSize)], "has_more": len(threads) > pageSize}
}

func (s *Server) listMessages(r *http.Request, c *Channel) any {
	list, limit, count := []Object{}, int(idOf(r.FormValue("limit"))), c.Filler+len(c.Messages)
	if limit > 100 {
		return badLimit
	}
	first := sort.Search(count, func(i int) bool { return s.messageAt(c, i).ID > idOf(r.FormValue("after")) })
	if r.FormValue("after") == "" {
		first = max(count-limit, 0)
	}
	for i := min(first+limit, count) - 1; i >= first && s.botHas(History, c); i-- {
		list = append(list, s.message(c, s.messageAt(c, i), s.IsRough))
	}
	return list
}

func (s *Server) partOfMessage(r *http.Request, c *Channel) any {
	i, isFound := sort.Find(c.Filler+len(c.Messages), func(i int) int {
		return cmp.Compare(idOf(r.PathValue("message")), s.messageAt(c, i).ID)
	})
	if !isFound {
		return unknownMessage
	}
	m := s.messageAt(c, i)
	switch {
	case r.PathValue("emoji") != "":
		return page(r, m.Reactions[r.PathValue("emoji")], 100, s.user)
	case r.PathValue("answer") != "":
		return Object{"users": page(r, m.Voters[idOf(r.PathValue("answer"))-1], 100, s.user)}
	}
	return s.message(c, m, false /* expired */)
}
