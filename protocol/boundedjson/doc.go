// Package boundedjson decodes JSON from clients in bounded memory. Every edge uses it instead of json.Unmarshal.
//
// A size limit alone isn't enough: in a list, the two bytes "0," become a struct of hundreds of bytes, even though their
// type is wrong. So Check first walks the text together with the Go type, and adds up what decoding would create.
//
// # Concurrency
//
// All functions are safe for concurrent use.
//
// # Decisions
//
//   - One limit on the number of values doesn't fit all requests. A bot's commands can have 50,000 small values, while as
//     many components of a message would take 100 MB.
//   - Fields that the type lacks cost nothing, because decoding skips them. Most of a webhook's payload is such fields.
package boundedjson
