// Package webtest lets tests drive the web client as a user would. A test uses a real browser and a real server, and
// finds buttons and fields by their visible text. It creates its setup data, such as accounts and earlier messages, with
// REST requests or SQL.
//
// A Person is a simulated user with a browser tab. Every page in that tab gets the JavaScript functions find, centerOf,
// select, sees and afterEffects (from find.js), and ask (from ask.js), which sends a REST request as the logged-in user.
//
// A BasicPerson can do only what the main flow needs. Each has its own Firefox, which can't reach other hosts, or its
// own WebKit, which reaches the server over a slow link.
//
// # Concurrency
//
// Tests may run at the same time. Each starts its own server. All share one browser, in which each Person
// has separate cookies and storage. Only one goroutine at a time may use a Person.
package webtest
