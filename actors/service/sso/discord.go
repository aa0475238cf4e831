package sso

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/names"
)

var discordScopes = []string{"identify", "guilds.members.read"}

// IsDiscord reports whether the provider's attempts end with FinishDiscord.
func (p Provider) IsDiscord() bool { return p.Issuer == protocol.DiscordOrigin }

func (c *Client) discordOAuth(p Provider, redirectURI string) *oauth2.Config {
	return &oauth2.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, RedirectURL: redirectURI, Scopes: discordScopes,
		Endpoint: oauth2.Endpoint{AuthURL: c.Discord.Web + "/oauth2/authorize", TokenURL: c.Discord.API("/oauth2/token"), AuthStyle: oauth2.AuthStyleInHeader},
	}
}

// roundTripDiscord identifies itself as Discord demands, and waits out one short rate limit.
func roundTripDiscord(req *http.Request) (*http.Response, error) {
	const maxWait = 2 * time.Second
	req = req.Clone(req.Context())
	req.Header.Set("User-Agent", discord.UserAgent)
	resp, err := http.DefaultTransport.RoundTrip(req)
	if err != nil || resp.StatusCode != http.StatusTooManyRequests {
		return resp, err
	}
	wait, _ := time.ParseDuration(cmp.Or(resp.Header.Get("Retry-After"), "1") + "s")
	if wait > maxWait {
		return resp, nil
	}
	_ = resp.Body.Close()
	select {
	case <-req.Context().Done():
	case <-time.After(wait):
	}
	if req.GetBody != nil {
		req.Body, _ = req.GetBody() // a form in memory
	}
	return http.DefaultTransport.RoundTrip(req)
}

// Memberships are the answers to questions about some guilds.
type Memberships struct {
	Confirmed []protocol.GuildMembership
	Err       error // why a guild is undecided; a linked account can log in all the same
}

// FinishDiscord is Finish for Discord. It also asks about the guilds that guildsOf returns for the user's ID.
func (c *Client) FinishDiscord(ctx context.Context, p Provider, a Attempt, callbackURL string,
	guildsOf func(context.Context, string) ([]string, error)) (_ Claims, m Memberships, _ error) {
	token, err := c.redeem(ctx, p, a, callbackURL)
	if err != nil {
		return nil, m, err
	}
	defer c.revoke(ctx, p, token)
	var user discord.User
	if err := c.askDiscord(ctx, token, "/users/@me", &user); err != nil || user.ID == 0 {
		return nil, m, cmp.Or(err, errors.New("the Discord user has no ID"))
	}
	guilds, err := guildsOf(ctx, user.ID.String())
	for _, guild := range guilds {
		var member discord.Member
		switch err := c.askDiscord(ctx, token, "/users/@me/guilds/"+url.PathEscape(guild)+"/member", &member); {
		case errors.Is(err, statusError(http.StatusNotFound)):
		case err != nil:
			m.Err = err
		case !member.Pending && member.JoinedAt != 0: // a guest of a voice channel has never joined
			m.Confirmed = append(m.Confirmed, membershipOf(guild, member))
		}
	}
	return Claims{"sub": user.ID.String(), "preferred_username": user.Username, "name": protocol.ValueOr(user.GlobalName, user.Username)}, m, err
}

func membershipOf(guild string, member discord.Member) protocol.GuildMembership {
	m := protocol.GuildMembership{Guild: guild, IsTimedOut: protocol.Instant(member.TimedOutUntil).Time().After(time.Now())}
	if nickname := cleanText(protocol.ValueOr(member.Nick, ""), maxDisplayName); names.Visible(nickname) {
		m.Nickname = nickname
	}
	for _, role := range member.Roles {
		m.Roles = append(m.Roles, role.String())
	}
	return m
}

func (c *Client) askDiscord(ctx context.Context, token *oauth2.Token, route string, reply any) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.Discord.API(route), nil)
	if err != nil {
		return err
	}
	token.SetAuthHeader(req)
	resp, err := c.http.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	return json.NewDecoder(resp.Body).Decode(reply)
}

// revoke ignores failures, because nobody has stored the token.
func (c *Client) revoke(ctx context.Context, p Provider, token *oauth2.Token) {
	form := url.Values{"token": {token.AccessToken}, "token_type_hint": {"access_token"}}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.Discord.API("/oauth2/token/revoke"), strings.NewReader(form.Encode()))
	if err != nil {
		return
	}
	req.SetBasicAuth(p.ClientID, p.ClientSecret)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if resp, err := c.http.Do(req); err == nil {
		_ = resp.Body.Close()
	}
}
