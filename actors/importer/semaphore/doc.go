// Package semaphore imports the database and the files of a server of Semaphore, another chat program. It keeps all
// ids, so that links and clients keep working, and the passwords and logins of users.
//
// The source, or old server, is the Semaphore server. "Here" and "this instance" mean the Rookery server that imports.
//
// The source database is untrusted input, so each column has a check (clean.go). A check is a function that gets a
// value as text, and returns the text to store in its place. A nil *string stands for NULL. The check can note a change
// for the report that the user sees, or refuse the whole row.
//
// An import is a list of steps, and most steps copy one table. tables.go lists the tables with their columns and
// checks, and rows.go reads them. messages.go (with spans.go and extra.go), files.go, logins.go, links.go and
// settings.go have the special steps, and role.go and overwrite.go those for the permissions of newer versions.
// sso.go has single sign-on, and encrypted.go keeps encrypted DMs out. loss.go reports the features that this server lacks,
// and unknown.go what no step reads, such as the tables and columns of a newer Semaphore.
//
// Each step gets an importer.Store, named "to", which writes to this instance and collects the report: to.Do runs a
// transaction, and to.LeaveOut reports a row that is not imported. In SQL, t is always the row that is being read.
//
// All tables are read in one read-only transaction, so they are consistent even if the old server is still running. A
// second import adds what is new, and follows what was changed or deleted: see age.go, change.go and overwrite_change.go.
package semaphore
