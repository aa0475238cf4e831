package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// baseColor is the base color of the settings s. Until the user chooses one, it's the color that the accent names.
const baseColor = `coalesce(s.base_color, '{"teal": "#0d9488", "blue": "#3b82f6", "indigo": "#6366f1", "purple": "#8b5cf6",
	"rose": "#f43f5e", "red": "#ef4444", "orange": "#f97316", "amber": "#f59e0b", "lime": "#84cc16", "emerald": "#10b981",
	"cyan": "#06b6d4", "slate": "#64748b"}'::jsonb ->> s.accent_color, '#3b82f6')`

const appearanceColumns = `s.id, s.user_id, s.theme_mode, s.accent_color, s.intensity, s.created_at, s.updated_at,
	` + baseColor + `, ` + baseColor + `, s.intensity, s.match_system, s.load_remote_content,
	s.dark_theme, s.light_theme, s.custom_dark, s.custom_light`

var (
	ensureAppearance = ensureSettings("user_appearance_settings", appearanceColumns)

	// changeAppearance sets the values that are not null. A new row gets the defaults for the others. From $10 on, each column has two
	// arguments: whether a value is given, and the value.
	changeAppearance = query(`
		INSERT INTO user_appearance_settings AS s (id, user_id, created_at, updated_at, theme_mode, accent_color, intensity,
			base_color, match_system, load_remote_content, dark_theme, light_theme, custom_dark, custom_light)
		VALUES ($1, $2, $3, $3, coalesce($4, 'dark'), coalesce($5, 'blue'), coalesce($6, 'minimal'),
			$7, coalesce($8, false), coalesce($9, true), $11, $13, $15, $17)
		ON CONFLICT (user_id) DO UPDATE SET updated_at = $3, theme_mode = coalesce($4, s.theme_mode),
			accent_color = coalesce($5, s.accent_color), intensity = coalesce($6, s.intensity),
			base_color = CASE WHEN $5 <> s.accent_color THEN $7 ELSE coalesce($7, s.base_color) END,
			match_system = coalesce($8, s.match_system), load_remote_content = coalesce($9, s.load_remote_content),
			dark_theme = CASE WHEN $10 THEN $11 ELSE s.dark_theme END, light_theme = CASE WHEN $12 THEN $13 ELSE s.light_theme END,
			custom_dark = CASE WHEN $14 THEN $15 ELSE s.custom_dark END, custom_light = CASE WHEN $16 THEN $17 ELSE s.custom_light END
		RETURNING ` + appearanceColumns)
)

// Appearance reads the appearance settings of a user. The first call stores the defaults.
func (db *DB) Appearance(ctx context.Context, user protocol.UserID, at protocol.Instant) (protocol.Appearance, error) {
	return readRowOrZero(ctx, db, "read appearance settings", scanStruct[protocol.Appearance], ensureAppearance,
		protocol.NewRandomID[protocol.AnyID](), user, at)
}

// ChangeAppearance changes the settings that are given in c, except for CustomBaseColor and CustomIntensity.
func (db *DB) ChangeAppearance(ctx context.Context, user protocol.UserID, c protocol.UpdateAppearance,
	at protocol.Instant) (protocol.Appearance, error) {
	return readRowOrZero(ctx, db, "change appearance settings", scanStruct[protocol.Appearance], changeAppearance,
		protocol.NewRandomID[protocol.AnyID](), user, at, c.ThemeMode, c.AccentColor, c.Intensity, // $1 to $6
		c.BaseColor, c.MatchSystem, c.LoadRemoteContent, // $7 to $9
		c.DarkTheme.Given, c.DarkTheme.Value, c.LightTheme.Given, c.LightTheme.Value, // $10 to $13
		c.CustomDark.Given, c.CustomDark.Value, c.CustomLight.Given, c.CustomLight.Value) // $14 to $17
}
