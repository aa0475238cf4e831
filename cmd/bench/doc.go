// Command bench measures how much processor time and memory the server needs. It compares most results with those of a
// simpler program on the same machine, and prints all results with their goals in one table. deploy/benchmark.md lists
// the commands, their options and the present figures. If a result misses its goal, bench still succeeds.
//
// # Processes
//
// bench starts the server with its own Postgres and an empty data directory, and itself several
// times, with these commands:
//
//   - floor, the bare loop, sends events with the least possible work: an epoll loop writes prepared frames of
//     the server's size to all connections. With --tick it combines the frames of each tick.
//   - transport sends the same events with package actors/socket.
//   - subscribers opens many connections, and measures when each event arrives.
//   - senders opens many connections, and measures how long each message takes.
//   - returning opens many connections, and connects again when a server fails.
//
// They read orders from standard input and write results to standard output, as one JSON object
// per line. Each process does its work on one goroutine.
//
// # Errors
//
// A measurement has many steps that can fail, and it cannot continue after a failure. So most functions return no
// errors: check, must and fail end the measurement with a panic, which catch turns into an error again. Then bench goes
// on with the next measurement.
//
// # Reasons
//
//   - SQL creates the users, and bench signs their tokens with the server's secret. Ten thousand logins would hash
//     passwords for longer than all measurements take. All that is measured uses the server's public API.
//   - REST connections send the messages of the fan-out. Socket.IO clients would also receive them.
//   - Senders write to private channels with one member, to measure how fast messages are stored
//     and not how fast they are delivered.
//   - Recorded screens contain random data, because neither the media server nor the recorder
//     decodes video. The media server is a separate process and not counted.
//   - The long history has mentions, reactions and attachments only where bench reads pages, so
//     that a million messages are stored within seconds.
package main
