// Package loadtest finds out how many users a server can handle. It adds simulated users of the web client (package
// crowd). The test runs in rounds: each round adds users and then measures their latencies. When the latency
// exceeds a limit, the test reports the number of users of the last good round.
//
// All users are members of one new community and read the same channel. So the number of deliveries grows with the
// square of the number of users. A real community of the same size causes less load.
//
// # What remains on the server
//
// Nothing. The test deletes its users, its community and its invite (together called the fixture), even when the
// operator interrupts it. For that reason it never cancels a request that is in flight: it would not know whether the
// request had created something to delete. Only a killed process leaves users behind. Their names begin with
// "loadtest-".
//
// # Concurrency
//
// Each user has two goroutines: one acts, and the other reads the user's socket. All users share one
// crowd.Crowd. The memory that a user needs does not grow with the duration of the test.
package loadtest
