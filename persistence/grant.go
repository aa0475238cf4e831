package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// JobSchema is the database schema with the tables of the job queue.
const JobSchema = "river"

// selectMissingGrants covers the server's own schema and the schema $1. A role that may create a missing schema needs no
// grant for it. current_schema() is NULL if the role may not use any schema of its search path.
var selectMissingGrants = query(`
	SELECT CASE WHEN n.oid IS NULL THEN format('CREATE SCHEMA %I AUTHORIZATION %I', s.name, current_user)
		ELSE format('GRANT USAGE, CREATE ON SCHEMA %I TO %I', s.name, current_user) END
	FROM (VALUES (coalesce(current_schema()::text, 'public'), false), ($1::text, true)) AS s (name, is_created_by_server)
	LEFT JOIN pg_namespace n ON n.nspname = s.name
	WHERE CASE WHEN n.oid IS NULL THEN NOT (s.is_created_by_server AND has_database_privilege(current_database(), 'CREATE'))
		ELSE NOT (has_schema_privilege(n.oid, 'USAGE') AND has_schema_privilege(n.oid, 'CREATE')) END
	ORDER BY s.is_created_by_server`)

// MissingGrants returns the SQL statements that the owner of the database must run before this role can create all
// tables of the server. It changes nothing, and needs no tables.
func (db *DB) MissingGrants(ctx context.Context) ([]string, error) {
	return listRows(ctx, db, "read the privileges of the role", pgx.RowTo[string], selectMissingGrants, JobSchema)
}

// IsPermissionDenied reports whether Postgres refused a statement because the role lacks a privilege, or has no schema
// that it may use.
func IsPermissionDenied(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && (pe.Code == "42501" || pe.Code == "3F000") // insufficient_privilege, invalid_schema_name
}
