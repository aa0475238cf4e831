package user

import (
	"cmp"
	"context"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	lookColor = regexp.MustCompile(`^#[0-9a-f]{6}$`)
	lookShade = regexp.MustCompile(`^[a-z][a-z0-9-]{0,31}$`)

	errInvalidLook = protocol.BadRequest(protocol.ReasonValidationFailed,
		"customDark and customLight need base and accent as #rrggbb, a tint from 1 to 6, and the name of a shade")
)

// updateAppearance changes how the user's clients look, such as their colors, and replies with all such settings.
func (s *State) updateAppearance(t turn.Turn, req protocol.UpdateAppearance) (turn.Outcome, error) {
	req.Intensity = cmp.Or(req.CustomIntensity, req.Intensity)
	if color := cmp.Or(req.CustomBaseColor, req.BaseColor); color != nil {
		req.BaseColor = new(strings.ToLower(*color))
	}
	for _, field := range []*protocol.Patch[protocol.CustomLook]{&req.CustomDark, &req.CustomLight} {
		if field.Value == nil {
			continue
		}
		look := *field.Value
		look.Base, look.Accent = strings.ToLower(look.Base), strings.ToLower(look.Accent)
		hasColors := lookColor.MatchString(look.Base) && lookColor.MatchString(look.Accent)
		if !hasColors || look.Tint < 1 || look.Tint > 6 || !lookShade.MatchString(look.Shade) {
			return turn.Outcome{}, errInvalidLook
		}
		field.Value = &look
	}
	return turn.AwaitReply(func(ctx context.Context) (protocol.Appearance, error) {
		return s.db.ChangeAppearance(ctx, s.id, req, t.Now)
	})
}
