package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestUsernameSuggestion(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	mara := server.NewVisitor(t, webtest.Phone)
	mara.Open("/join/" + bea.Invite())
	mara.Fill("Username", "Mara López")
	mara.Fill("Password", webtest.Password)
	mara.Click("Join")
	mara.See("Use only letters")
	mara.Screenshot("username-suggestion")
	mara.Click("Use “mara.lopez”")
	mara.SeeNot("Use only letters")
	mara.Click("Join")
	mara.Say("Hola")
	bea.See("Mara López")
	user := webtest.Ask[struct{ DisplayName string }](bea, "GET", "/api/users/username/mara.lopez", nil)
	if user.DisplayName != "Mara López" {
		t.Errorf("the display name is %q", user.DisplayName)
	}
}

func TestEmojiNameInAnotherScript(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	settings := "/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/emoji"
	bea.Go(settings)
	bea.See("No custom emoji yet")
	webtest.Eval[bool](bea, `(async () => {
		const canvas = document.createElement("canvas"), dataTransfer = new DataTransfer();
		canvas.getContext("2d").fillRect(0, 0, 300, 150);
		dataTransfer.items.add(new File([await new Promise((resolve) => canvas.toBlob(resolve))], "草.png"));
		return find("control", "Upload emoji").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
	})()`)
	bea.See(":草:")

	bea.Go(bea.PathOf("general"))
	bea.Say("これは:草:です")
	bea.Until(`document.querySelector("[data-message] p img")?.alt === ":草:"`)
	menu(bea, "これは")
	bea.Click("Add reaction")
	bea.See("Smileys")
	bea.Until(`document.activeElement.matches("[role=dialog] *")`)
	bea.Click(":草:")
	bea.Until(`find("control", ":草: 1")`)

	bea.Go(settings)
	bea.Click("Rename :草:")
	bea.Fill("Emoji name", "Трава")
	bea.Click("Rename emoji")
	bea.See(":трава:")
}
