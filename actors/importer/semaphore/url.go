package semaphore

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// errURL does not include the error of the parser, which could quote the URL with its password.
var errURL = errors.New("this is no URL of a Postgres database, such as postgres://user:password@localhost:5432/semaphore; " +
	"special characters in the password are written as in %40 for @")

// ParseURL parses a database URL that an instance owner has typed in the web client.
//
// The password comes only from the URL. This machine may have passwords for other databases in its files or its
// environment, and an instance owner must not get access to them.
//
// ParseURL ignores all URL parameters except sslmode and schema. Semaphore adds others for its own connections.
func ParseURL(text string) (*pgx.ConnConfig, error) {
	u, err := url.Parse(text)
	if err != nil {
		return nil, errURL
	}
	isPostgres := u.Scheme == "postgres" || u.Scheme == "postgresql"
	if !isPostgres || u.Hostname() == "" || u.User.Username() == "" {
		return nil, errURL
	}
	database := strings.TrimPrefix(u.Path, "/")
	if database == "" || strings.ContainsAny(database, "/@") { // happens if the password has an unescaped "/"
		return nil, errURL
	}
	given, kept := u.Query(), url.Values{}
	if given.Has("sslmode") {
		kept.Set("sslmode", given.Get("sslmode"))
	}
	u.RawQuery, u.Fragment = kept.Encode(), ""
	cfg, err := pgx.ParseConfig(u.String())
	if err != nil {
		return nil, errURL
	}
	cfg.Password, _ = u.User.Password() // ParseConfig may have taken one from PGPASSWORD or .pgpass
	if schema := given.Get("schema"); schema != "" {
		cfg.RuntimeParams["search_path"] = pgx.Identifier{schema}.Sanitize()
	}
	return cfg, nil
}

// Check connects to a database and returns an error unless it is that of a Semaphore server. It changes nothing there.
func Check(ctx context.Context, database *pgx.ConnConfig) error {
	s := &source{cfg: Config{Database: database}, columns: map[string]map[string]bool{}}
	defer s.close()
	return s.connect(ctx) // also fills s.columns, and checks that the tables are those of Semaphore
}

// Place returns "host:port/name" of a database, to show to users.
func Place(database *pgx.ConnConfig) string {
	return addressOf(database) + "/" + database.Database
}

func addressOf(database *pgx.ConnConfig) string {
	return net.JoinHostPort(database.Host, strconv.Itoa(int(database.Port)))
}

// Explain describes an error of ParseURL, Check or Open to an instance owner. For an error of ParseURL, pass nil as
// database.
func Explain(err error, database *pgx.ConnConfig) string {
	return Refusal(err, database).Message
}

// Refusal is like Explain, but returns an error for clients.
func Refusal(err error, database *pgx.ConnConfig) *protocol.Error {
	unreadable := func(what, diagnosis string) *protocol.Error {
		text := fmt.Sprintf("The database %s %s: %s", Place(database), what, diagnosis)
		return protocol.BadRequest(protocol.ReasonImportSourceUnreadable, text).With(protocol.ErrorDetails{Diagnosis: diagnosis})
	}
	sentence := func() string { return strings.ToUpper(err.Error()[:1]) + err.Error()[1:] }
	refused, isRefused := errors.AsType[*pgconn.PgError](err)
	switch {
	case isRefused:
		return unreadable("refuses this", refused.Message)
	case errors.Is(err, errURL):
		return protocol.BadRequest(protocol.ReasonImportURLInvalid, sentence())
	case errors.Is(err, errNoTables), errors.Is(err, errIsRookery):
		return protocol.BadRequest(protocol.ReasonImportSourceInvalid, sentence())
	case persistence.IsUnreachable(err), errors.Is(err, context.DeadlineExceeded):
		address := addressOf(database)
		return protocol.BadRequest(protocol.ReasonImportSourceUnreachable, "No Postgres answers at "+address).
			With(protocol.ErrorDetails{Address: address})
	}
	return unreadable("cannot be read", persistence.OneLine(err).Error())
}

// checkTimeout is how long CheckURL tries to reach a database.
const checkTimeout = 5 * time.Second

// CheckURL checks whether the Semaphore Chat database at a URL can be imported. It returns "host:port/name" of the
// database. Unlike the URL, this text contains no password, so it can be shown to the user.
func CheckURL(ctx context.Context, text string) (displayName string, err error) {
	database, err := ParseURL(text)
	if err != nil {
		return "", Refusal(err, nil /* no database */)
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if err := Check(ctx, database); err != nil {
		return "", Refusal(err, database)
	}
	return Place(database), nil
}
