// Package loosejson decodes JSON that other programs have written, such as exports and the payloads of webhooks. A value of
// the wrong type is skipped and doesn't fail the rest. Depth and lists are limited. Repair corrects common mistakes of syntax.
//
// # Concurrency
//
// All functions are safe for concurrent use.
package loosejson
