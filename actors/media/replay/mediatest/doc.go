// Package mediatest makes media files for tests, with H.264 and Opus as browsers send them, and inspects files that the
// tested code has made.
package mediatest
