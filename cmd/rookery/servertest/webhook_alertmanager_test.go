package servertest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const alertmanagerConfig = `
route: {receiver: rookery, group_by: [alertname], group_wait: 0s}
receivers:
  - name: rookery
    discord_configs: [{webhook_url: %[1]q}]
    slack_configs: [{api_url: "%[1]s/slack", text: "<https://wiki.test|Runbook>"}]
`

// TestAlertmanager has the real Alertmanager post an alert in its modes for Discord and Slack, and count both as successes.
func TestAlertmanager(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	h := newHook(t, sharedStage(t).newCommunity(t, personaOf('A')), "second", protocol.WebhookDiscord)
	dir, addr := t.TempDir(), freeAddr(t)
	config := filepath.Join(dir, "alertmanager.yml")
	if err := os.WriteFile(config, fmt.Appendf(nil, alertmanagerConfig, h.base+h.path()), 0o600); err != nil {
		t.Fatal(err)
	}
	logFile, err := os.Create(filepath.Join(dir, "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer logFile.Close()
	log := func() string {
		text, _ := os.ReadFile(logFile.Name())
		return string(text)
	}
	program := testenv.Program(t, "prometheus-alertmanager", "alertmanager")
	cmd := exec.Command(program, "--config.file", config, "--storage.path", dir, "--log.level", "debug",
		"--web.listen-address", addr, "--web.external-url", "http://"+addr, "--cluster.listen-address=" /* no cluster */)
	cmd.Env, cmd.Stderr = []string{} /* no proxy */, logFile
	if err := cmd.Start(); err != nil {
		t.Fatalf("start Alertmanager: %v", err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Log(log())
		}
	})
	await(t, "Alertmanager to take the alert", func() bool {
		res, err := http.Post("http://"+addr+"/api/v2/alerts", "application/json", strings.NewReader(`[{"labels":{"alertname":"DiskFull"}}]`))
		return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusOK
	})
	await(t, "Alertmanager to report two successes", func() bool { return strings.Count(log(), "Notify success") == 2 })
	var shown []string
	for _, m := range h.messages() {
		shown = append(shown, describeHookMessage(m))
	}
	for _, want := range [][2]string{{"{#992d22 | [FIRING:1] DiskFull", "alertname = DiskFull"}, {"{#a30200 | [FIRING:1] DiskFull", "[Runbook](https://wiki.test)"}} {
		if !slices.ContainsFunc(shown, func(s string) bool { return strings.Contains(s, want[0]) && strings.Contains(s, want[1]) }) {
			t.Errorf("no message has %q: %q", want, shown)
		}
	}
}
