package httpapi

import (
	"net/http"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// Errors of requests for files. Clients depend on their texts.
var (
	errLinkIncomplete   = protocol.Unauthorized(protocol.ReasonSignedURLInvalid, "Missing signed URL parameters")
	errLinkMalformed    = protocol.Unauthorized(protocol.ReasonSignedURLInvalid, "Invalid signed URL")
	errLinkInvalid      = protocol.Unauthorized(protocol.ReasonSignedURLInvalid, "Invalid or expired signed URL")
	errLinkUser         = protocol.Unauthorized(protocol.ReasonUserNotFound, "User not found or banned")
	errNoValidFileToken = protocol.Unauthorized(protocol.ReasonUnauthenticated, "Authentication required")
)

// linkedOperations are the operations that accept signed links.
var linkedOperations = []string{protocol.FileGet.Name, protocol.FileThumbnail.Name, protocol.FileMetadataGet.Name}

// authenticateFile returns the user of a signed link or, if the URL has no signature, of an access token. An <img>
// element cannot send an Authorization header, so it uses a signed link, or a cookie with the access token.
func (s *Server) authenticateFile(x *exchange) (protocol.Caller, error) {
	q := x.r.URL.Query()
	if q.Has("sig") || q.Has("exp") || q.Has("uid") {
		return s.authenticateLink(x, q.Get("sig"), q.Get("exp"), q.Get("uid"))
	}
	// Other routes ignore the cookies if the Authorization header has a token. For files, existing clients expect the
	// server to fall back to the cookies if that token is invalid.
	tokens := s.cookieValues(x.r, accessCookie)
	if token := bearerToken(x.r); token != "" {
		tokens = append([]string{token}, tokens...)
	}
	caller, err := s.authenticate(x, tokens)
	if protocol.HasCode(err, protocol.CodeUnauthorized) {
		err = errNoValidFileToken
	}
	return caller, err
}

// authenticateLink returns the user for whom a link was signed. It does not check whether this user may
// read the file: the operation does that, as for any other caller. expires is a Unix time in seconds.
func (s *Server) authenticateLink(x *exchange, signature, expires, userID string) (protocol.Caller, error) {
	if signature == "" || expires == "" || userID == "" {
		return protocol.Caller{}, errLinkIncomplete
	}
	expiresAt, err := strconv.ParseInt(expires, 10, 64)
	if err != nil {
		return protocol.Caller{}, errLinkMalformed
	}
	fileID := x.Input.Path["id"]
	signer := s.cfg.Files
	if s.now().Unix() > expiresAt || !signer.Verify(signature, fileID, userID, expires) {
		return protocol.Caller{}, errLinkInvalid
	}
	user, err := protocol.ParseID[protocol.UserID](userID)
	if err != nil {
		return protocol.Caller{}, errLinkUser
	}
	return s.linkCaller(x, user)
}

// linkCaller returns the caller for a genuine link, unless its user was deleted or banned.
func (s *Server) linkCaller(x *exchange, user protocol.UserID) (protocol.Caller, error) {
	caller := protocol.Caller{UserID: user}
	account, err := s.cfg.DB.AccountState(x.r.Context(), caller.UserID, protocol.InstantOf(s.now()))
	switch {
	case protocol.HasCode(err, protocol.CodeNotFound):
		return protocol.Caller{}, errLinkUser
	case err != nil:
		return protocol.Caller{}, err
	case account.Banned:
		return protocol.Caller{}, errLinkUser
	}
	return caller, nil
}

// allowEmbedding lets browsers show a file in pages of other origins, such as those of the desktop client.
func allowEmbedding(h http.Header) { h["Cross-Origin-Resource-Policy"] = []string{"cross-origin"} }
