// Command bench measures how much processor time and memory the server needs. It compares most results with those of a
// simpler program on the same machine, and prints all results with their goals in one table. deploy/docs/benchmark.md has
// the present figures. If a result misses its goal, bench still succeeds.
//
// # Processes
//
// bench starts the server with its own Postgres and an empty data directory. It also starts copies of itself as child
// processes, which run these commands:
//
//   - floor, the bare loop, sends events with the least possible work: an epoll loop writes prepared frames of
//     the server's size to all connections. With --tick it combines the frames of each tick.
//   - transport sends the same events with package actors/socket.
//   - subscribers opens many connections, and measures when each event arrives.
//   - senders opens many connections, and measures how long each message takes.
//   - returning opens many connections, and connects again when a server fails.
//
// A child process reads orders from standard input and writes results to standard output, as one JSON object per line.
// The field "event" of a result says which kind of line it is. Each process does its work on one goroutine.
//
// # Terms
//
//   - A target is a program whose delivery of events is measured: the server, the floor or the transport. A load says
//     how many events it sends, and how fast. A round is one run of a load. A delivery is one event to one client.
//   - The setup, s in the code, is the data that all measurements share: one community with allUsers members. All can
//     read its general channel. The constant senders is the number of users who also have a private channel each.
//   - A result is a row of the table. Its value is measured with the server, and its base with whatever the server is
//     compared to. otherCPUs is how many processors unrelated programs used during the measurement.
//   - The marker in the text of a message holds the message's number and the time when it was due (messageText).
//   - Times of type int64 are nanoseconds from monotonic, a clock that all processes share.
//   - The commands crowd, spread, page and sizes have a Postgres and a community of their own (package large). Their people (package
//     crowd) run in bench's process.
//   - Clients speak Socket.IO or Rookery's own, native protocol. Package client is cmd/load.
//   - The seq of a message is its position in its channel, starting at 1.
//
// # Errors
//
// A measurement has many steps that can fail, and it cannot continue after a failure. So most functions return no
// errors: check, must and fail end the measurement with a panic, which catch turns into an error again. Then bench goes
// on with the next measurement. together(n, f) runs f on n goroutines, waits for them, and fails if one of them fails.
//
// # Reasons
//
//   - SQL creates the users, and bench signs their tokens with the server's secret. Ten thousand logins would hash
//     passwords for longer than all measurements take. Everything measured uses the server's public API.
//   - The messages of the fan-out are sent over REST, because authors with a socket would also receive them.
//   - Senders write to private channels with one member, to measure how fast messages are stored
//     and not how fast they are delivered.
//   - Recorded screens contain random data, because neither the media server nor the recorder
//     decodes video. The media server is a separate process, which only the command call counts.
//   - The long history has mentions, reactions and attachments only where bench reads pages, so
//     that a million messages are stored within seconds.
package main
