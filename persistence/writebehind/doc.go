// Package writebehind stores rows in Postgres without making actors wait: an actor calls Writer.Enqueue, which returns
// at once, and a callback receives the result. Rows are stored only while the activation holds its persistence.Lease.
//
// # How a row is stored
//
//  1. Enqueue puts the write, which is one or more rows of one actor, into the queue of a lane. An actor stays on
//     its lane while it has incomplete writes, so their order is kept. There are at most four lanes.
//  2. The lane takes many writes, of any actors, as one batch.
//  3. plan merges the rows of the batch into few executions of statements: one INSERT of a thousand messages instead of
//     a thousand INSERTs. Each statement has a stage. An actor's inserts (stage 1 and up) may be reordered by stage;
//     rows of stage 0 keep their place. Two rows with the same key need two executions.
//  4. The lane sends one transaction in one round trip: the check of the actors' leases, with a persistence.Stamp
//     if a user waits, and the executions. Statements that need facts from Postgres read them before.
//  5. Each Write.Done receives its result.
//
// # What can go wrong
//
//   - An actor lost its lease: the lane refuses its writes with persistence.ErrFenced and sends the rest again.
//   - Postgres refuses a row: the lane halves the batch until the faulty write is alone, and refuses only that one.
//   - Another session has locked a row: the lane finds the actor in the same way, and retries its writes between other batches.
//   - Postgres cannot be reached: the lane retries until it can. The queue grows up to Config.MaxRows and
//     Config.MaxBytes; then Enqueue refuses new writes.
//   - The disk of the database is full: writes that their actor can undo fail at once, because senders wait for them,
//     and Writer.Full makes actors refuse new ones. See diskfull.go.
//   - The connection breaks before the answer to COMMIT arrives: the rows may be stored or not. The lane ends the lost
//     session on the server, so that it cannot commit later, and sends the batch again. Statements must be idempotent: see
//     persistence.Statement.
//
// # Concurrency
//
// A Writer is safe for concurrent use, and Enqueue never blocks. Each lane has one goroutine and one connection of the
// pool. Write.Done runs on the lane's goroutine and must not block. For one actor the results arrive in the order of
// Enqueue, except that writes of an actor that lost its lease may be refused before earlier writes of other epochs
// complete. Rows must not change after Enqueue. Close the Writer before the persistence.DB.
//
// # Reasons
//
//   - A lane waits for as many rows as its last batch had, but at most as long as the last transaction took and at most
//     5 ms. So latency is low when little happens, and batches grow with the load.
//   - A transaction costs Postgres several times as much as a row. So while many actors write, their writes go to the
//     first lane that keeps up, and wait there up to 5 ms for each other. Writes with CanWait always do. See router.go.
//   - The lane halves a batch only after an error. A savepoint for each write would always cost time.
//   - The check of the leases is part of the transaction, so that an old activation that was paused cannot store anything
//     after the new activation has loaded its state.
package writebehind
