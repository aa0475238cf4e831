// Package webtest lets tests drive the web client as a user would. A test uses a real browser and a real server, and
// finds buttons and fields by their visible text. It creates its setup data, such as accounts and earlier messages, with
// REST requests or SQL.
//
// A Person is a simulated user with a browser tab. Every page in that tab gets the JavaScript functions find, centerOf,
// select, sees, lacks and settled (from find.js), and ask (from ask.js), which sends a REST request as the logged-in user.
//
// A BasicPerson can do only what the main flow needs. Each has its own Firefox, which can't reach other hosts, or its
// own WebKit, which reaches the server over a slow link.
//
// A test fails if a browser reports an error, or if its server logs an error or a panic. Servers have the default rate
// limits, and a test also fails if one of them refuses the client, unless it calls ExpectRateLimit.
//
// # Waiting
//
// The client marks its page as settled while it waits for no code, reply or effect. Methods wait for that before they act,
// evaluate or assert an absence. The mark doesn't cover events from other users, uploads or media: wait for those with See
// or Until.
//
// # Concurrency
//
// Tests may run at the same time. Each starts its own server. All share one browser, in which each Person
// has separate cookies and storage. Only one goroutine at a time may use a Person.
package webtest
