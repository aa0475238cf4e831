package servertest

import (
	"net/http"
	"strings"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/cmd/load"
)

func testEmailSummary(u *emailUser) {
	t, owner := u.t, u.stage.owner
	u.confirm("", u.confirmationToken(u.address))
	reader := newSocketClient(t, u.name, u.id, u.api.Token, u.stage.node)
	reader.call("PUT", "/api/account/email/summary", map[string]any{"summary": true}, nil)
	body := load.MessageBody(owner.General, "")
	body["spans"] = []any{reader.mention(), map[string]any{"type": "PLAINTEXT", "text": " the code is swordfish"}}
	reader.awaitEvent("newNotification", newSocketClient(t, "owner", owner.UserID, owner.Token, u.stage.node).send(body))

	pool, err := pgxpool.New(within(t), u.stage.database)
	if err != nil {
		t.Fatal(err)
	}
	defer pool.Close()
	u.expectRows(1, `UPDATE notification SET created_at = now() - interval '2 hours' WHERE user_id = $1`)
	u.expectRows(1, `UPDATE email_summary SET covered_until = now() - interval '1 day', due_at = '2020-01-01' WHERE user_id = $1`)
	runJob(t, pool, "email.summarize")
	m := u.receive(u.address, "unread messages")
	if !strings.Contains(m.Text, "#general") || !strings.Contains(m.HTML, ": 1 mention<") || strings.Contains(m.Text+m.HTML, "swordfish") ||
		m.Header.Get("List-Unsubscribe-Post") != "List-Unsubscribe=One-Click" {
		t.Errorf("the summary is %+v", m)
	}
	u.expectRows(1, `SELECT FROM email_summary WHERE user_id = $1 AND due_at > now() + interval '23 hours' AND covered_until > now() - interval '1 hour'`)

	link := strings.Replace(strings.Trim(m.Header.Get("List-Unsubscribe"), "<>"), emailPublicURL, u.stage.url(), 1)
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		form := "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n"
		req, _ := http.NewRequestWithContext(within(t), method, link, strings.NewReader(form))
		req.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		answer, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		if isOn := u.expect("", "GET /api/account/email")["summary"]; answer.StatusCode != http.StatusOK || isOn != (method == http.MethodGet) {
			t.Errorf("%s of the link: status %d, summary %v", method, answer.StatusCode, isOn)
		}
	}
}
