package httpapi

import (
	"bytes"
	"html/template"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/protocol"
)

// cardTemplate has the Open Graph tags from which other sites make the preview of a link.
var cardTemplate = template.Must(template.New("card").Parse(`<meta property="og:type" content="website">
<meta property="og:site_name" content="{{.Site}}">
<meta property="og:title" content="{{.Name}}">
{{with .Description}}<meta property="og:description" content="{{printf "%.300s" .}}">
{{end}}<meta property="og:url" content="{{.URL}}">
<meta property="og:image" content="{{.URL}}/icon">
<meta name="twitter:card" content="summary">
<meta name="robots" content="noindex">
`))

// inviteLookup returns the community to which the path of a request invites, or nil.
type inviteLookup func(x *exchange) *protocol.InvitedTo

func (s *Server) addInvitePages() {
	for path, lookUp := range map[string]inviteLookup{"/join/{code}": invitedByCode, "/discord/{id}": invitedFromDiscord} {
		for path, serve := range map[string]handler{path: lookUp.servePage, path + "/icon": lookUp.serveIcon} {
			s.router.add("GET", path, &route{name: path, handler: serve, rate: protocol.RateExempt, public: true})
		}
	}
}

// tryPublic runs a public operation within its own rate limit, so that pages are no faster way to guess codes.
func tryPublic[T any](x *exchange, op *protocol.Operation) *T {
	call := x.Call
	call.Name = op.Name + operation.PageSuffix
	if _, err := x.s.cfg.Service.Count(x.r.Context(), &call, op.Rate); err != nil {
		return nil
	}
	reply, err := performAs[T](x, op) // the client explains what is wrong
	x.s.cfg.Service.Finish(x.r.Context(), &call, err)
	return reply
}

func invitedByCode(x *exchange) *protocol.InvitedTo {
	invite := protocol.ValueOr(tryPublic[protocol.Invite](x, &protocol.InvitePublic.Operation), protocol.Invite{})
	for _, c := range invite.DefaultCommunities {
		if c.Community != nil {
			return c.Community
		}
	}
	return nil
}

func invitedFromDiscord(x *exchange) *protocol.InvitedTo {
	if invite := tryPublic[protocol.ArrivalInvite](x, &protocol.ArrivalInviteGet.Operation); invite != nil {
		return &invite.Community
	}
	return nil
}

// servePage ignores the header Accept, in which crawlers rarely ask for HTML.
func (lookUp inviteLookup) servePage(x *exchange) error {
	var card bytes.Buffer
	if community := lookUp(x); community != nil {
		err := cardTemplate.Execute(&card, map[string]string{
			"Site": x.s.instance(x.r.Context()).Name, "Name": community.Name, "Description": protocol.ValueOr(community.Description, ""),
			"URL": x.s.origin(x.r) + strings.TrimSuffix(x.r.URL.EscapedPath(), "/"),
		})
		if err != nil {
			return err
		}
	}
	return x.s.serveClientWith(x, card.Bytes())
}

// serveIcon has an address that lasts as long as the invite, unlike the link to the file.
func (lookUp inviteLookup) serveIcon(x *exchange) error {
	community := protocol.ValueOr(lookUp(x), protocol.InvitedTo{})
	x.w.Header().Set("Cache-Control", "no-store")
	http.Redirect(x.w, x.r, protocol.ValueOr(community.AvatarLink, "/icon-512.png"), http.StatusFound)
	return nil
}
