// Package persistence stores the server's data in Postgres. It owns the schema (see migrations/README.md), the SQL of every
// feature, the leases and the search index. Package importdb has the SQL of imports, and package blob the bytes of files.
//
// The package checks permissions only where the check must be in the same transaction as the change. The search index is our
// own, because a GIN index of Postgres would add about a hundred entries with every message.
//
// # Terms
//
//   - A thread is a message with its replies. Deleting that message deletes the thread, which hides the replies.
//   - An unread mark makes the last read messages count as unread again, without moving the receipt.
//   - Withdrawing a notification deletes it and updates the unread count on the user's devices.
//   - A folded name is a name in lower case and without accents, for searching (package fulltext).
//   - Rows with deleted_at are marked as deleted: clients do not see them, and the job PurgeDeleted deletes them later.
//     An account that is being deleted has leaving_at or, while its messages are deleted first, erasing_at.
//
// # Statements
//
// Each SQL text is declared with query, so that a test can check it against the schema. Constants such as publicUserColumns
// list the columns for a struct, with a fixed table alias (u users, m messages, f files). Other constants are conditions, such
// as threadVisible: m is not a reply in a deleted thread. Structs are read (scanStruct) and turned into arguments (Columns) by
// position, so their fields must be in the order of the columns. read.go has the functions that run statements.
//
// A zero ID or Instant (milliseconds since 1970) is NULL in SQL, unless zeroNotNull wraps it. The database rounds times to
// milliseconds, so truncate them first. Functions that list a page take the last row of the previous page as the argument
// "after", which is zero for the first page.
//
// Transactions that change many rows run disableTableScans, so that Postgres uses indexes. To avoid deadlocks, lock users
// before files, and rows in the order of their IDs. Text is sorted with COLLATE "C", which is the same on every system.
//
// # Who may write
//
// Only the activation that took an actor's Lease last may write. Each takeover raises the epoch. A write checks the epoch
// and locks the lease until the commit. So an old activation cannot write anymore, and the new one loads everything that
// was committed. Functions without a Lease lock the rows that they change instead. An activation writes with
//
//   - DB.Fenced, fencedTx, fencedBatch or fencedExec, which run one transaction and return its result, or with
//   - writebehind.Writer, which queues the Rows of many actors. A Statement stores many Rows at once, but no two with
//     the same Key. Inserts with a lower Stage run first. A Statement may run twice, and must allow for deleted rows.
//
// A change that other nodes must acknowledge, such as a lost right, has a number (Lease.Change). The number stays in the
// database until they all have acknowledged it, so that the next activation can publish the change again after a crash.
// Such an outbox exists for changes, for deleted files and for deleted accounts. Nodes of the previous release write and
// read all three, so jobs could only be a second path beside them.
//
// # Read replicas
//
// Searches and the large parts of exports use readPreferringReplica; nothing else may, and its results enter no cache. It asks
// the primary for its position in the write-ahead log, and reads from a replica only if that has replayed as much. So no
// caller has to allow for old data or an old schema. After any failure of the replica, the read runs again on the primary.
//
// # Concurrency
//
// DB is safe for concurrent use. Its methods block on the database, so actors must not call them during a turn. Close
// the Writer first, then the DB, then the embedded Postgres.
package persistence
