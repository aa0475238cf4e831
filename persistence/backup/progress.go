package backup

import "context"

// Progress is called often with how much of a step is done. step is a short text for people, such as "files"; the units
// of done and total differ between steps.
type Progress func(step string, done, total int64)

// The steps, with the units of their progress.
const (
	stepRows    = "database"             // Create: rows
	stepFiles   = "files"                // Create: bytes of files
	stepCheck   = "checking the archive" // first reading of an archive: its bytes
	stepRestore = "restoring"            // second reading: its bytes
	stepIndexes = "building indexes"     // end of Restore: SQL statements
)

// counter adds up the finished work of one step, and reports each new sum.
type counter struct {
	ctx         context.Context // only for Write
	report      Progress        // may be nil
	step        string
	done, total int64
}

func (c *counter) add(n int64) {
	c.done += n
	if c.report != nil {
		c.report(c.step, c.done, c.total)
	}
}

// Write counts bytes. It fails when the context has ended, which aborts an io.TeeReader that writes to the counter.
func (c *counter) Write(p []byte) (int, error) {
	c.add(int64(len(p)))
	return len(p), c.ctx.Err()
}
