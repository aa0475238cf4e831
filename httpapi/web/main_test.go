package web_test

import (
	"os"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(webtest.Run(m)) }

// isSoak reports whether tests run all their repetitions instead of a sample.
func isSoak() bool { return os.Getenv("ROOKERY_TEST_SOAK") != "" }
