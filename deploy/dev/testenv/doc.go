// Package testenv says when a test runs, how large it is, and what happens if the machine lacks something that it needs.
//
//	func TestThumbnail(t *testing.T) {
//		testenv.Part(t, "media") // without this line, "go test ./..." runs the test
//		ffmpeg := testenv.Program(t, "ffmpeg")
//
// If the machine lacks a program, a built file or root, the test skips and says why. If the variable CI is set, the test
// fails instead, so that CI can't lose coverage unnoticed. A quick test that asks for one of them fails on every machine.
//
// The cache of go test sees the files that a test reads, but not those that its child processes read. Server, MediaServer and
// Watch tell it.
//
// # Concurrency
//
// Call the functions on the goroutine of the test, as t.Skip requires.
package testenv
