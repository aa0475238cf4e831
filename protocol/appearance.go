package protocol

// Appearance contains the colors that a user has chosen for the client.
type Appearance struct {
	ID          AnyID   `json:"id"`
	UserID      UserID  `json:"userId"`
	ThemeMode   string  `json:"themeMode"`
	AccentColor string  `json:"accentColor"`
	Intensity   string  `json:"intensity"`
	CreatedAt   Instant `json:"createdAt"`
	UpdatedAt   Instant `json:"updatedAt"`

	// The server only stores the other fields, for the clients of Semaphore Chat.
	BaseColor         string      `json:"baseColor"`         // #rrggbb
	CustomBaseColor   string      `json:"customBaseColor"`   // another name for BaseColor
	CustomIntensity   string      `json:"customIntensity"`   // another name for Intensity
	MatchSystem       bool        `json:"matchSystem"`       // the operating system chooses between dark and light
	LoadRemoteContent bool        `json:"loadRemoteContent"` // clients load pictures from other sites; the built-in one never does
	DarkTheme         *string     `json:"darkTheme"`         // null: CustomDark applies
	LightTheme        *string     `json:"lightTheme"`        // null: CustomLight applies
	CustomDark        *CustomLook `json:"customDark"`        // null: BaseColor and Intensity apply
	CustomLight       *CustomLook `json:"customLight"`       // the same
}

// CustomLook is a theme that a user has mixed.
type CustomLook struct {
	Base   string  `json:"base" required:"true"`   // #rrggbb
	Accent string  `json:"accent" required:"true"` // #rrggbb
	Tint   float64 `json:"tint" required:"true"`   // how strongly Base colors the backgrounds, from 1 to 6
	Shade  string  `json:"shade" required:"true"`  // the client's name for the backgrounds, up to 32 lowercase letters, digits and hyphens
}

// UpdateAppearance changes the caller's theme and colors. Absent fields keep their value.
type UpdateAppearance struct {
	ThemeMode   *string `json:"themeMode" rule:"optional,enum=dark;light"`
	AccentColor *string `json:"accentColor" rule:"optional,enum=teal;blue;indigo;purple;rose;red;orange;amber;lime;emerald;cyan;slate"`
	Intensity   *string `json:"intensity" rule:"optional,enum=minimal;balanced;vibrant"`

	// Without BaseColor, a change of AccentColor also sets the base color. CustomBaseColor and CustomIntensity are other names
	// for BaseColor and Intensity.
	BaseColor         *string           `json:"baseColor,omitempty" rule:"optional,pattern=^#[0-9a-fA-F]{6}$"`
	CustomBaseColor   *string           `json:"customBaseColor,omitempty" rule:"optional,pattern=^#[0-9a-fA-F]{6}$"`
	CustomIntensity   *string           `json:"customIntensity,omitempty" rule:"optional,enum=minimal;balanced;vibrant"`
	MatchSystem       *bool             `json:"matchSystem,omitempty" rule:"optional,bool"`
	LoadRemoteContent *bool             `json:"loadRemoteContent,omitempty" rule:"optional,bool"`
	DarkTheme         Patch[string]     `json:"darkTheme" rule:"optional,pattern=^[a-z][a-z0-9-]{0\\,31}$"`
	LightTheme        Patch[string]     `json:"lightTheme" rule:"optional,pattern=^[a-z][a-z0-9-]{0\\,31}$"`
	CustomDark        Patch[CustomLook] `json:"customDark" rule:"optional,object"`
	CustomLight       Patch[CustomLook] `json:"customLight" rule:"optional,object"`
}

// NeededRevision implements RevisionDependent.
func (r UpdateAppearance) NeededRevision() Revision {
	return revisionIf(r != UpdateAppearance{ThemeMode: r.ThemeMode, AccentColor: r.AccentColor, Intensity: r.Intensity}, 10)
}

// Operations on appearance settings.
var (
	// AppearanceGet returns the caller's theme and colors.
	AppearanceGet = Define[None, Appearance](Operation{
		Name: "appearance.get", Method: "GET", Path: "/api/appearance-settings", Home: KindEdge,
	})
	AppearanceUpdate = Define[UpdateAppearance, Appearance](Operation{
		Name: "appearance.update", Method: "PATCH", Path: "/api/appearance-settings", Home: KindUser, Key: KeyCaller,
	})
)
