package discord

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

func TestRolesAndNicknames(t *testing.T) {
	t.Parallel()
	const (
		low      = `{"id": "5", "name": "Garden", "color": null, "position": 1}`
		high     = `{"id": "6", "name": "Garden crew", "color": "#1ABC9C", "position": 7}`
		everyone = `{"id": "` + guildID + `", "name": "@everyone", "position": 0}`
	)
	with := func(user string, roles ...string) string {
		return strings.Replace(user, `"roles": []`, `"roles": [`+strings.Join(roles, ",")+`]`, 1)
	}
	reactions := `"reactions": [{"emoji": {"name": "👍"}, "count": 2, "users": [
		{"id": "` + ben + `", "name": "ben", "nickname": "Global name"}, {"id": "3", "name": "cleo", "nickname": "Cleo"}]}]`
	channel := strings.Replace(generalChannel, "Anything", "See <#"+generals+"> <:bean:7>", 1)
	e, err := Open(t.Context(), writeFolder(t, map[string]string{"general.json": document(t, channel, exported,
		written("1200000000000001000", with(author(ada, "ada"), low, everyone), "<@&6> <@&9> @Garden crew, @Garden @Gardener `@Garden`", reactions),
		written("1200000000000002000", with(author(ben, "Ben"), high, low), "Hello"),
	)}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if counted := archivetest.Of[importer.Role](archivetest.Read(t, e)); len(counted) != 2 {
		t.Errorf("the first reading has the roles %+v", counted)
	}
	out := archivetest.Read(t, e)
	var got []string
	for _, r := range out.Records {
		switch r := r.(type) {
		case importer.Role:
			got = append(got, "role "+r.Name+" "+r.Color)
		case importer.Channel:
			got = append(got, "topic "+r.Topic)
		case importer.User:
			if r.DisplayName != r.Username {
				t.Errorf("a nickname has become a display name: %+v", r)
			}
		case importer.Member:
			got = append(got, fmt.Sprintf("%s %q %v", r.User, r.Nickname, r.Roles))
		case importer.Message:
			got = append(got, archivetest.TextOf(r))
		}
	}
	want := []string{
		"topic See <#" + importer.IDs(e.Origin()).Channel(generals).String() + "> :bean:",
		"role Garden crew #1ABC9C", "role Garden ", ada + ` "" [5]`, ben + ` "" []`, `3 "Cleo" []`,
		"[role 6 @Garden crew] @role [role 6 @Garden crew], [role 5 @Garden] @Gardener `@Garden`", ben + ` "Ben" [6 5]`, "Hello",
	}
	if !slices.Equal(got, want) || len(out.LeftOut) > 0 {
		t.Errorf("got\n%s\nwant\n%s\nreport %q", strings.Join(got, "\n"), strings.Join(want, "\n"), out.LeftOut)
	}
}
