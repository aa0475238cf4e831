// Package browsertest has the tests that use the web client in real browsers, against whole servers. Package webtest starts both.
//
// Test flows here, and rules in the client's unit tests. A new screen gets a row in screens_test.go.
package browsertest
