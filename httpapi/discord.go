package httpapi

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/httpapi/discordapi"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/charsets"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// addDiscordRoutes registers the routes of package discordapi. They check tokens and rate limits themselves, because their
// errors have another form.
func (s *Server) addDiscordRoutes() {
	for _, r := range discordapi.Routes() {
		for _, path := range r.Paths {
			s.router.add(r.Method, path, &route{
				name: "discord " + r.Method + " " + r.Name, rate: protocol.RateExempt, public: true, rawBody: true,
				handler: func(x *exchange) error { return s.serveDiscord(x, r) },
			})
		}
	}
}

// isUnknownDiscordRoute reports whether a request is for Discord's API, but has no route.
func (s *Server) isUnknownDiscordRoute(r *http.Request) bool {
	if s.cfg.Discord == nil || !discordapi.Owns(r.URL.Path) {
		return false
	}
	found, _ := s.router.find(r.Method, r.URL.EscapedPath())
	return found == nil
}

func (s *Server) serveDiscord(x *exchange, r discordapi.Route) error {
	rc := http.NewResponseController(x.w)                 // errors are ignored: some tests have no connection
	_ = rc.SetWriteDeadline(time.Now().Add(writeTimeout)) // runHandler has removed it for an upload
	if x.r.ContentLength == 0 {
		_ = rc.SetReadDeadline(time.Time{}) // it would cancel a long download
	}
	ctx := protocol.WithRequestID(x.r.Context(), x.RequestID)
	err := s.cfg.Discord.Serve(discordExchange{x}, r, x.w, x.r.WithContext(ctx), x.Input.Path)
	if _, isForClient := errors.AsType[*discord.Error](err); isForClient {
		discardBody(x)
		return nil
	}
	return err // exchange.fail logs it unless it is the client's fault
}

// discordExchange implements discordapi.Exchange.
type discordExchange struct{ x *exchange }

func (d discordExchange) Address() discord.Address {
	return discord.Address{Origin: d.x.s.origin(d.x.r), IsRelayed: d.x.r.Header.Get(discord.LauncherHeader) != ""}
}

func (d discordExchange) HasAnswered() bool { return d.x.response.status != 0 }

func (d discordExchange) Authenticate() (protocol.Caller, error) {
	if token := bearerToken(d.x.r); token != "" {
		return d.x.s.authenticate(d.x, []string{token})
	}
	return protocol.Caller{}, protocol.ErrUnauthorized
}

func (d discordExchange) ActAs(caller protocol.Caller) protocol.Caller {
	caller = d.x.describeClient(caller)
	caller.Reason = protocol.ParseAuditReason(d.x.r.Header.Get(protocol.AuditReasonHeader))
	d.x.Caller = caller
	return caller
}

func (d discordExchange) ReadBody(limit int64) ([]byte, error) {
	if d.x.r.ContentLength == 0 { // readLimited would leave a deadline that no end of a body clears
		return nil, nil
	}
	return readLimited(d.x.w, d.x.r, limit)
}

var errManyFiles = protocol.BadRequest(protocol.ReasonTooManyAttachments, "A message can have at most 10 files")

func (d discordExchange) ReceiveForm(
	limit int64, purpose protocol.UploadFile,
) (fields map[string]string, files []protocol.FileID, err error) {
	release, err := d.x.s.uploads.acquire(d.x.r.Context(), d.x.Caller.UserID)
	if err != nil {
		return nil, nil, err
	}
	defer release()
	fields = map[string]string{}
	err = d.x.readParts(maxParts+protocol.MaxAttachments, func(part *multipart.Part, body *pacedReader) error {
		if fileName(part) == "" {
			value, err := readField(part, body, limit)
			fields[part.FormName()] = string(charsets.Decode([]byte(value), part.Header.Get("Content-Type")))
			limit -= int64(len(value))
			return err
		}
		if len(files) == protocol.MaxAttachments {
			return errManyFiles
		}
		body.budget = protocol.MaxUpload + maxPartHeaders
		file, err := d.store(purpose, fileName(part), part.Header.Get("Content-Type"), part)
		files = append(files, file)
		return asStorageError(err) // store has translated it already
	})
	return fields, files, err
}

func (d discordExchange) StoreFile(purpose protocol.UploadFile, name string, content io.Reader) (protocol.FileID, error) {
	return d.store(purpose, name, "" /* the content shows its type */, content)
}

func (d discordExchange) store(purpose protocol.UploadFile, name, declaredType string, content io.Reader) (protocol.FileID, error) {
	f, err := d.x.s.storeUpload(d.x, func(u *upload) error {
		u.hasFile, u.name = true, filecheck.CleanName(name)
		u.fields["resourceType"], u.fields["resourceId"] = purpose.ResourceType, purpose.ResourceID
		if err := u.receiveContent(content, declaredType); err != nil {
			return receiveError(err)
		}
		return nil
	})
	if err != nil {
		return protocol.FileID{}, err
	}
	if f.MayHaveLocation { // Discord's replies have no field for it
		d.x.w.Header().Add("Rookery-May-Have-Location", f.ID.String())
	}
	return f.ID, nil
}

func (d discordExchange) SetFileDetails(file protocol.FileID, details protocol.FileDetails) error {
	return d.x.s.cfg.DB.SetFileDetails(d.x.r.Context(), file, details)
}

func (d discordExchange) ServeFile(file protocol.FileID, reader protocol.UserID) error {
	caller, err := d.x.s.linkCaller(d.x, reader)
	if err != nil { // the link may be in a message of a webhook
		if w, errWebhook := d.x.s.cfg.DB.Webhook(d.x.r.Context(), protocol.WebhookID(reader)); errWebhook == nil && !w.IsStopped {
			caller, err = w.Caller(), nil
		}
	}
	if err != nil {
		return err
	}
	d.ActAs(caller)
	d.x.Input.Path = map[string]string{"id": file.String()}
	return d.x.s.serveFile(d.x)
}

func (d discordExchange) ServePicture(file protocol.FileID, width int, resourceTypes ...string) error {
	access, err := d.x.s.cfg.DB.FileAccess(d.x.r.Context(), file, protocol.UserID{})
	if err != nil {
		return err
	}
	if !slices.Contains(resourceTypes, access.File.ResourceType) {
		return protocol.ErrFileNotFound
	}
	d.x.r.URL.RawQuery = "w=" + strconv.Itoa(width) // where the scaler reads it
	return d.x.s.sendGranted(d.x, &access.FileGrant)
}
