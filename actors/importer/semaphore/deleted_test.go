package semaphore

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/importertest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestImportAnew(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMigration(t)
	m.changeOld(currentRows)
	m.changeOld(currentColumns)
	m.run(importcli.Command{})
	importertest.CheckImportAnew(t, m.to.DB, func() { m.run(importcli.Command{}) })
}
