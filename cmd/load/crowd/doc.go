// Package crowd simulates people who use the web client. A Person sends the requests that the client sends, over the
// native protocol: for opening a channel, reading, typing, sending, and showing the member list. A Crowd collects how long
// its people wait, and what fails. The commands "bench crowd", "bench spread" and "rookery loadtest" use it.
//
// A person stays in one channel or DM, and never reconnects or retries, so that every failure is counted.
// TestSimulatedPerson in package browsertest compares a person's requests with those of the real client: change both together.
//
// # Concurrency
//
// All methods may be called from any goroutine. Each Person has one goroutine that reads the socket. It never waits for a
// reply; requests that follow from an event start on a timer. A person's memory grows only with the number of users.
//
// # Reasons
//
//   - Events are searched for a few fields and not decoded. A crowd receives thousands of events for each message that it
//     sends, and decoding them would take more CPU time than the server needs to deliver them.
//   - A person sends at a fixed interval, beginning at a random moment. So a crowd sends at its full rate from the start,
//     and a measurement can be shorter than the interval.
package crowd
