// Package turn runs the requests of virtual actors. All kinds of actors share it: a kind supplies its state, a way to
// load it, and one handler for each type of request. Package cluster decides on which node an actor runs.
//
// # Turns
//
// A turn is the processing of one request by the goroutine of the actor:
//
//  1. Check that the caller has the permission that the operation requires.
//  2. Check that the request is valid.
//  3. Call the handler. It decides, changes the state and returns an Outcome, which describes all other effects.
//  4. Publish the events of the Outcome, queue its rows, and reply.
//
// There are two kinds of handlers: hot ones for frequent requests, and structural ones for rare requests, which change
// things that others depend on, such as channels and roles.
//
// A hot handler changes the state at once and returns Rows. Example: alice sends a message. The handler adds it to the
// state. The relays deliver the event while package writebehind stores the row. After the commit, alice gets her reply.
// If Postgres refuses the row, Outcome.OnRefused removes the message again.
//
// A structural handler stores first. Example: alice creates a channel. The handler returns a Task, which runs
// on its own goroutine and inserts the channel. The function that the Task returns then runs as a turn and adds
// the channel to the state. That turn has no Caller. Other structural requests of this actor wait until then, in order, so
// what a handler has checked remains true. Hot requests do not wait.
//
// # Repeated commands
//
// A caller sends a command again when the connection broke before the answer arrived. A structural command should
// still run only once:
//   - The activation remembers recent commands and gives the repeated command the first answer.
//   - After a failover that answer is lost. If the reply says only that the command succeeded, or the handler has the
//     option RunsOnce, Postgres has stored the id of the command together with its effect. The new activation finds
//     the id and replies with success (successIfStored) or the present state. Other commands may run again.
//
// A client that repeats a message creates a new command, so package conversation also compares the client's nonce.
//
// # Changes that others must acknowledge
//
// Some changes, such as the removal of a member, take effect only when other actors and nodes know about them. The
// transaction that stores such a change also inserts a row that marks it as unacknowledged. The acknowledgement deletes
// that row. An activation that finds unacknowledged changes sends the whole current state again (redeliver.go).
//
// # Concurrency
//
// Only the goroutine of the actor touches the state, and it never waits. Loading and Tasks run on their own
// goroutines. Their results, and the answers of other actors, arrive through the mailbox.
package turn
