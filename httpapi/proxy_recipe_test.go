package httpapi

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/discordapi"
)

// This recipe serves another web client beside the server. All others forward every path.
func TestNginxRecipeForwardsAllPaths(t *testing.T) {
	recipe, err := os.ReadFile("../deploy/nginx/rookery.conf")
	if err != nil {
		t.Fatal(err)
	}
	location := regexp.MustCompile(`location ~\* (\S+) \{\s+proxy_pass`).FindSubmatch(recipe)
	if location == nil {
		t.Fatal("the recipe has no location for the server")
	}
	forwarded := regexp.MustCompile(string(location[1]))
	routed := slices.Collect(maps.Keys(New(Config{APIDocs: true, Discord: &discordapi.API{}}).router.root.literals))
	others := []string{"public", "robots.txt", "sitemap.xml", "metrics"} // of public.Has and Config.Routes
	for _, segment := range slices.Concat(routed, serverPaths, others) {
		if !forwarded.MatchString("/"+segment) || !forwarded.MatchString("/"+segment+"/below") {
			t.Errorf("the recipe doesn't forward /%s", segment)
		}
	}
	for _, path := range []string{"/", "/assets/index.js", "/community/1", "/reset-password"} {
		if forwarded.MatchString(path) {
			t.Errorf("the recipe takes %s from the client", path)
		}
	}
}
