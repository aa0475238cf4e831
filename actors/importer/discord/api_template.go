package discord

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"time"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const maxTemplateBytes = 8 << 20

var templateLink = regexp.MustCompile(`(?i)^<?(?:https?://)?(?:\w+\.)?discord(?:\.new|(?:app)?\.com/template)/([\w-]{1,64})/?(?:[?#].*)?>?$`)

// TemplateCode returns the code in the link of a template, or "".
func TemplateCode(link string) string {
	if found := templateLink.FindStringSubmatch(strings.TrimSpace(link)); found != nil {
		return found[1]
	}
	return ""
}

type template struct {
	IsDirty bool `json:"is_dirty"`
	Guild   *struct {
		discord.Guild
		Channels []discord.Channel `json:"channels"`
	} `json:"serialized_source_guild"`

	hasDerivedBits bool // see deriveBits
}

func (r Reader) fetchTemplate(ctx context.Context, code string, window time.Duration) (*Guild, error) {
	if code == "" {
		return nil, protocol.ErrDiscordTemplate
	}
	var t template
	err := rest.NewClient(r.Site, "" /* token */, r.retry(window)).Get(ctx, "/guilds/templates/"+code, &t)
	if rest.IsInaccessible(err) {
		err = protocol.ErrDiscordTemplate
	}
	if err != nil {
		return nil, err
	}
	return t.open()
}

// OpenTemplate opens a file with the JSON of a template. It leaves all other files to Open.
func OpenTemplate(path string) (g *Guild, isTemplate bool, err error) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxTemplateBytes {
		return nil, false, err
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, false, err
	}
	return parseTemplate(content)
}

func parseTemplate(content []byte) (g *Guild, isTemplate bool, err error) {
	content, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), content) // PowerShell saves UTF-16
	if err != nil || !bytes.HasPrefix(bytes.TrimSpace(content), []byte("{")) ||
		!bytes.Contains(content, []byte(`"serialized_source_guild"`)) {
		return nil, false, err
	}
	const maxValues = 500_000 // each may take far more memory than its JSON
	if bytes.Count(content, []byte(",")) > maxValues {
		return nil, true, errLargeTemplate
	}
	var t template
	if err := json.Unmarshal(content, &t); err != nil {
		return nil, true, unusableTemplate("damaged: " + err.Error())
	}
	g, err = t.open()
	return g, true, err
}

var errLargeTemplate = unusableTemplate("larger than Discord allows")

func unusableTemplate(why string) error {
	return protocol.BadRequest(protocol.ReasonDiscordTemplateUnusable, "The template is "+why)
}

// Blueprint reads a template for a new community. Its IDs are random, so it has nothing in common with any import.
func (r Reader) Blueprint(ctx context.Context, linkOrJSON string) (*protocol.Blueprint, error) {
	g, isJSON, err := parseTemplate([]byte(linkOrJSON))
	if !isJSON {
		g, err = r.fetchTemplate(ctx, TemplateCode(linkOrJSON), shortRetryWindow)
	}
	if err != nil {
		return nil, err
	}
	g.ids = importer.IDs(protocol.NewRandomID[protocol.AnyID]().String())
	g.prepare()
	return importer.NewBlueprint(ctx, g.ids, g.readStructure)
}

func hasDuplicates[T any](list []T, id func(T) discord.Snowflake) bool {
	return len(rules.Distinct(convertAll(list, id))) < len(list)
}

// open returns a guild with an origin of its own. The IDs in a template only count its entries, so they match neither
// those of the real guild nor those of another version.
func (t template) open() (*Guild, error) {
	switch {
	case t.Guild == nil || len(t.Guild.Roles) == 0:
		return nil, unusableTemplate("damaged: it has no roles")
	case len(t.Guild.Roles) > protocol.MaxRoles || len(t.Guild.Channels) > protocol.MaxChannels+protocol.MaxCategories:
		return nil, errLargeTemplate
	case hasDuplicates(t.Guild.Roles, func(r discord.Role) discord.Snowflake { return r.ID }),
		hasDuplicates(t.Guild.Channels, func(c discord.Channel) discord.Snowflake { return c.ID }):
		return nil, unusableTemplate("damaged: two roles or channels have the same ID")
	}
	content, _ := json.Marshal(t.Guild) // it was JSON before
	g := &Guild{ids: importer.IDs(fmt.Sprintf("Discord template %.8x", sha256.Sum256(content))), guild: t.Guild.Guild, channels: t.Guild.Channels}
	g.guild.ID, g.guild.Icon, g.guild.Emojis, g.guild.Stickers = g.guild.Roles[0].ID, nil, nil, nil
	for i := range g.guild.Roles {
		g.guild.Roles[i].Position = i
	}
	g.guild.Roles[0].Tags = nil // @everyone belongs to no bot
	if t.hasDerivedBits {
		g.leaveOut("template", kindFeature, "it is older than some permissions: those follow the ones from which Discord split them")
	}
	if t.IsDirty {
		g.warn("template", importer.KindCommunity, "the template is older than its server: sync it in Discord's server settings first")
	}
	g.prepare()
	return g, nil
}
