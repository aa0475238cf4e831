// Package worker carries out the imports that owners of the instance start in the web client.
//
//	UPLOADING ─ last part ─► CHECKING ─► READY ─ owner ─► IMPORTING ─► DONE
//	                             └──────────► FAILED ◄──────────┘
//
// An owner uploads an export in parts, which the server keeps in its file storage. A worker has two tasks for each
// import. First it checks the export, which is a dry run. Later, when the owner starts the import, it imports
// them. For Semaphore, another chat program, the worker reads the database of the old server instead of an export, and
// the owner can upload a zip file with the files of that server.
//
// A source is the package that reads the exports of one chat program, such as slack. A job (importer.Job) is an opened
// and counted export that is ready to be imported. The target is this instance: its database and its file storage.
//
// Each node has one worker. The worker claims an import in the table import_task, and keeps extending the claim while it
// works. It joins the parts in a temporary file, because sources read local files. If its node fails, the claim expires
// and the worker of another node continues. Package importer recognises the records that are stored already. An export may
// be what crashed the node, so maxAttempts limits this.
//
// The type failure is an error that a retry would not fix. It gives the import the state FAILED and an explanation for
// the owner. After any other error, such as an unreachable database or file storage, a worker retries later.
//
// # Concurrency
//
// A Worker runs its tasks, and with them the sources, one at a time on one goroutine. During a task, a second goroutine
// extends the claim. The worker recovers from panics of a source, because a damaged export must not stop the server.
package worker
