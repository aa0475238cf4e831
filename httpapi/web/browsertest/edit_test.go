package browsertest

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestTwoAdminsAtOnce changes an AutoMod rule through the API while its form is open.
func TestTwoAdminsAtOnce(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	rules := "/api/automod/community/" + community + "/rules"
	rule := protocol.AutoModSettings{Name: "Insults", Kind: "WORDS", Enabled: true, Block: true, Words: []string{"barnacle"}}
	id := webtest.Ask[protocol.AutoModRule](bea, "POST", rules, map[string]any{"rule": rule}).ID
	bea.Go("/c/" + community + "/settings/automod")
	bea.Click("Edit Insults")
	bea.Fill("Words and phrases", "barnacle, landlubber")
	bea.Fill("Explanation", "Be kind.")

	rule.Words = []string{"barnacle", "scallywag"}
	rule.Explanation = "No insults."
	rule.Alert = true
	webtest.Ask[any](bea, "PUT", rules+"/"+id.String(), map[string]any{"rule": rule})
	bea.Click("Save")
	bea.See("Someone else changed this while you were editing")
	bea.See("No insults.")
	bea.Screenshot("edit-conflict")

	bea.Click("Save")
	bea.See("Block · Alert moderators")
	all := webtest.Ask[[]protocol.AutoModRule](bea, "GET", rules, nil)
	got := all[slices.IndexFunc(all, func(r protocol.AutoModRule) bool { return r.ID == id })]
	if !slices.Equal(got.Words, []string{"barnacle", "scallywag", "landlubber"}) || got.Explanation != "Be kind." || !got.Alert {
		t.Errorf("the rule is %+v, want the words and the alert of both, and the explanation of the form", got)
	}
}
