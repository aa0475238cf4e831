package backup

import "fmt"

// maxStrayFiles is the most files that an archive may lack unless the operator allows more.
const maxStrayFiles = 10

// MissingFilesError means that too many of the files that the database names were not in the storage.
type MissingFilesError struct{ Missing, Files int64 }

func (e *MissingFilesError) Error() string {
	return fmt.Sprintf("%d of %d files are missing", e.Missing, e.Files)
}

// CheckMissing returns a *MissingFilesError if the archive lacks more files than the operator has allowed, and more than a
// few. A few lost files must not prevent all backups, whereas many indicate a wrong or unmounted storage. A few are one
// file, or a tenth of the files up to maxStrayFiles, but never all.
func (s *Summary) CheckMissing(allowed int64) error {
	few := min(max(1, s.Files/10), maxStrayFiles, s.Files-1)
	if s.Missing > max(few, allowed, 0) {
		return &MissingFilesError{Missing: s.Missing, Files: s.Files}
	}
	return nil
}
