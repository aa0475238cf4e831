package testenv

import (
	"flag"
	"os"
	"strings"
	"sync"
	"testing"
)

// partVariable names the part that runs besides the quick tests.
const partVariable = "ROOKERY_TEST_PART"

// testsInParts has the names of the tests that have called Part.
var testsInParts sync.Map

// Part moves a test from the quick suite to another part of the Makefile. The test then runs only with that part, or if
// "go test -run" selects it. The call must be the first statement of the test, where the command listpart looks for it.
func Part(t *testing.T, name string) {
	t.Helper()
	testsInParts.Store(t.Name(), true)
	if !runsPart(name, os.Getenv(partVariable), flag.Lookup("test.run").Value.String()) {
		t.Skipf("this test is in the part %s: select it with -run", name)
	}
}

func runsPart(name, chosenPart, runPattern string) bool {
	return chosenPart == name || chosenPart == "" && runPattern != ""
}

// refuseQuickTest keeps the quick suite from needing more than Go and Postgres, even on a machine that has everything.
func refuseQuickTest(t testing.TB, need string) {
	t.Helper()
	test, _, _ := strings.Cut(t.Name(), "/")
	if _, isInPart := testsInParts.Load(test); !isInPart && strings.HasPrefix(test, "Test") {
		t.Fatalf("this test needs %s, so it must begin with testenv.Part", need)
	}
}
