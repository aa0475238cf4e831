package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"
)

// What package importdb needs of this package.

// TranslateError is translateError.
func TranslateError(err error, operation string) error { return translateError(err, operation) }

// Collect is collect.
func Collect[T any](ctx context.Context, q querier, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	return collect(ctx, q, scan, sql, args...)
}

// PositionTime is positionTime.
const PositionTime = positionTime

// CollectMap is readMap.
func CollectMap[K comparable, V any](ctx context.Context, q querier, sql string, args ...any) (map[K]V, error) {
	return readMap[K, V](ctx, q, sql, args...)
}

// RowExists is rowExists.
func RowExists(from string) string { return rowExists(from) }

// EnsureSettings is ensureSettings.
var EnsureSettings = ensureSettings
