package web_test

import (
	"os"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(webtest.Run(m)) }
