package backup

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

const userTable = "app_user"

// Restoration distinguishes a restored server from its original, which has the same users. It is zero for an original.
type Restoration struct {
	ID   string    `json:"id"`
	From time.Time `json:"from"` // when the restored archive was created
}

// The Restoration is in instance_secret, which the schema of every release has.
const (
	selectRestoration = `SELECT coalesce((SELECT value FROM instance_secret WHERE name = 'restoration'), '{}')::json`
	upsertRestoration = `INSERT INTO instance_secret (name, value) VALUES ('restoration', $1::json::text)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value`
)

// IsOfAnotherServer reports whether a file is an archive with users, and db has none of its owners. Unlike an ID in the
// manifest, that works with archives of every release. A restored server shares only the history up to its archive
// with the original.
func IsOfAnotherServer(ctx context.Context, db *persistence.DB, name string) (bool, error) {
	file, err := os.Open(name) // not Open, which refuses the archives of newer releases
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer file.Close()
	if l := readLabel(io.NewSectionReader(file, 0, math.MaxInt64)); len(l.Owners) > 0 {
		return isOfAnotherServer(ctx, db, l)
	}
	manifest, err := readManifest(file)
	if _, isUnreadable := errors.AsType[*fs.PathError](err); isUnreadable {
		return false, err
	}
	if err != nil || manifest.Users() == 0 {
		return false, nil // it is no archive, such as an empty file from mktemp
	}
	owners, err := (&Archive{Manifest: manifest, name: name, file: file}).owners(ctx)
	if err != nil {
		return false, fmt.Errorf("read the users in %s: %w", name, err)
	}
	return isOfAnotherServer(ctx, db, newLabel(&manifest, owners))
}

func isOfAnotherServer(ctx context.Context, db *persistence.DB, l label) (isOther bool, err error) {
	var own Restoration
	if err := db.Pool().QueryRow(ctx, selectRestoration).Scan(&own); err != nil {
		return false, persistence.OneLine(err)
	}
	if l.Restoration != own.ID && l.Created.After(own.From) {
		return true, nil
	}
	const hasNoOwner = `SELECT NOT EXISTS (SELECT FROM app_user WHERE sha256(convert_to(id::text, 'UTF8')) = ANY ($1))`
	err = db.Pool().QueryRow(ctx, hasNoOwner, l.Owners).Scan(&isOther)
	return isOther, persistence.OneLine(err)
}

// owners returns the IDs of the server's owners. If it has none yet, as after an import, one of its users stands in.
func (a *Archive) owners(ctx context.Context) (owners []string, err error) {
	columns := a.Tables[slices.IndexFunc(a.Tables, func(t Table) bool { return t.Name == userTable })].Columns
	id, role := slices.Index(columns, "id"), slices.Index(columns, "role")
	errDone := errors.New("all users are read")
	var lastUser string
	err = a.read(ctx, nil /* no Progress */, func(e entry) error {
		table, _ := e.table()
		if table != userTable && lastUser != "" {
			return errDone
		}
		rows := bufio.NewScanner(e.content)
		rows.Buffer(nil, partSize)
		for table == userTable && rows.Scan() {
			values := strings.Split(rows.Text(), "\t")
			if len(values) != len(columns) || id < 0 || role < 0 {
				return errors.New("a row is damaged")
			}
			lastUser = values[id]
			if values[role] == "OWNER" {
				owners = append(owners, lastUser)
			}
		}
		return rows.Err()
	})
	if err != nil && !errors.Is(err, errDone) {
		return nil, err
	}
	if len(owners) == 0 {
		return []string{lastUser}, nil
	}
	return owners, nil
}
