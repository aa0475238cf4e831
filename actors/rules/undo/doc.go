// Package undo says what each operation can destroy, and which requests undo an entry of the audit log. They are ordinary requests
// of the person who undoes, so undoing needs no permission checks of its own.
package undo
