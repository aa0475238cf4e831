package webhook

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/protocol/boundedjson/boundedjsontest"
)

func TestFilledListsTakeLittleMemory(t *testing.T) {
	boundedjsontest.FillLists(t, reflect.TypeFor[slackMessage](), func(body []byte) { _, _ = Slack(body) })
	boundedjsontest.FillLists(t, reflect.TypeFor[gitHubEvent](), func(body []byte) { _, _ = GitHub("push", body) })
}
