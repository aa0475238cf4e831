// Package rawjson finds the parts of a JSON text without decoding them. The websocket protocols
// use it: they need the outer array or object of a message, and pass its payload on unchanged.
//
// Check the text with json.Valid first. For invalid text the functions return meaningless results,
// but they neither panic nor loop forever.
//
// # Concurrency
//
// All functions are pure.
//
// # Reasons
//
//   - Decoding into json.RawMessage would check and copy each payload a second time.
//   - A new jsontext.Decoder for each message needs 1.3 times the time of SkipValue, and five to eight more allocations.
package rawjson
