// Package validate decodes the path, query and body of a request into the typed command of its operation, and checks
// each field against the rules in its struct tag, such as `rule:"max=100,min=1,string"`. NewDecoder compiles the tags,
// and panics on an unknown rule. A new rule is a case in newRule.
//
// # Concurrency
//
// A Decoder does not change after NewDecoder, so any goroutine may use it. Decode never waits.
//
// # Decisions
//
//   - We validate requests with our own code. Existing clients expect an error for every broken rule of every field, and
//     rules that apply to JSON values. go-playground/validator stops at a field's first error and sees only Go values.
//   - A rule about strings fails for every value that is not a string. So a missing required field breaks all its
//     rules. Rules after "array" check the elements and are skipped without an array.
//   - Unknown fields are ignored, except those of unapplied.go: their senders would rely on a restriction that nothing enforces.
package validate
