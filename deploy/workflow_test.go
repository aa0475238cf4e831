package deploy_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestWorkflowRunsEveryPart(t *testing.T) {
	t.Parallel()
	workflow := readPage(t, "../.github/workflows/test.yml")
	parts := regexp.MustCompile(`(?m)^([a-z]+):`).FindAllStringSubmatch(readPage(t, "dev/parts.txt"), -1)
	if len(parts) == 0 {
		t.Error("no parts were found")
	}
	for _, part := range parts {
		if !strings.Contains(workflow, "- test-all PART="+part[1]+"\n") {
			t.Errorf("test.yml doesn't run the part %s", part[1])
		}
	}
}
