package discordtest

import (
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// Authorize returns where the page at authorizeURL sends a user who agrees.
func (s *Server) Authorize(authorizeURL string, user ID) (callbackURL string) {
	page, _ := url.Parse(authorizeURL)
	s.Edit(func() { callbackURL = s.callback(page.Query(), user) })
	return callbackURL
}

func (s *Server) callback(query url.Values, user ID) string {
	result := url.Values{"state": {query.Get("state")}, "error": {"access_denied"}}
	if user != 0 && query.Get("client_id") == BotID.String() && query.Get("response_type") == "code" && query.Get("scope") == "identify guilds.members.read" {
		code := query.Get("state") + user.String()
		s.grants[code+query.Get("redirect_uri")] = user
		result = url.Values{"state": result["state"], "code": {code}}
	}
	return query.Get("redirect_uri") + "?" + result.Encode()
}

func (s *Server) addOAuth(routes *http.ServeMux) {
	routes.HandleFunc("GET /oauth2/authorize", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, `<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,"><h1>Fake Discord</h1>`)
		for _, m := range slices.Concat([]*Member{{Name: "nobody"}, {ID: Stranger, Name: "a stranger"}}, s.Members[:min(len(s.Members), 20)]) {
			_, _ = fmt.Fprintf(w, `<p><a href="%s">Authorize as %s</a>`, html.EscapeString(s.callback(r.URL.Query(), m.ID)), html.EscapeString(m.Name))
		}
	})
	asClient := func(path string, serve http.HandlerFunc) {
		routes.HandleFunc("POST /api/v10/oauth2"+path, func(w http.ResponseWriter, r *http.Request) {
			if id, secret, _ := r.BasicAuth(); id == BotID.String() && secret == ClientSecret && strings.HasPrefix(r.UserAgent(), "DiscordBot (") {
				serve(w, r)
			} else {
				reply(w, http.StatusUnauthorized, Object{"error": "invalid_client"})
			}
		})
	}
	hasLimited := false
	asClient("/token", func(w http.ResponseWriter, r *http.Request) {
		if !hasLimited {
			hasLimited = true
			w.Header().Set("Retry-After", "0")
			reply(w, http.StatusTooManyRequests, Object{"retry_after": 0})
			return
		}
		code := r.PostFormValue("code")
		user := s.grants[code+r.PostFormValue("redirect_uri")]
		if delete(s.grants, code+r.PostFormValue("redirect_uri")); user == 0 {
			reply(w, http.StatusBadRequest, Object{"error": "invalid_grant"})
			return
		}
		s.grants["Bearer "+code] = user
		answer(w, Object{"access_token": code, "token_type": "Bearer", "expires_in": 604800})
	})
	asClient("/token/revoke", func(_ http.ResponseWriter, r *http.Request) { delete(s.grants, "Bearer "+r.PostFormValue("token")) })
	asUser := func(w http.ResponseWriter, r *http.Request) {
		switch user, guild := s.grants[r.Header.Get("Authorization")], r.PathValue("guild"); {
		case r.Header.Get("Authorization") == "Bot "+Token && guild == "":
			answer(w, s.user(BotID))
		case user == 0:
			answer(w, unauthorized)
		case guild == "":
			answer(w, s.user(user))
		case guild == s.ID.String():
			answer(w, s.member(user))
		default:
			answer(w, unknown)
		}
	}
	routes.HandleFunc("GET /api/v10/users/@me", asUser)
	routes.HandleFunc("GET /api/v10/users/@me/guilds/{guild}/member", asUser)
}
