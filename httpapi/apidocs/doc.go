// Package apidocs describes the API: REST as an OpenAPI 3.1 document, the native websocket as an AsyncAPI 3 document, and
// both on an HTML page.
//
// The documents are made from the operations and events of package protocol, whose types describe the requests, replies
// and payloads. For example, the operation user.get and its request
//
//	type GetUser struct {
//		ID UserID `path:"id" rule:"pathUUID"`
//	}
//
// become GET /api/users/{id} with a parameter "id" of the format "uuid". The tag "rule" lists the validation rules of a
// field, which become JSON Schema keywords. The permission and the rate limits of an operation determine which error
// responses OpenAPI lists for it. The sentences come from package description. A field of the type json.RawMessage
// gets its real type from rawFields.
//
// Many clients are generated from the OpenAPI document. So its ids of operations and names of schemas
// must not change; see names.go. AsyncAPI uses the native names, and those of the Go types.
//
// Package httpapi serves the documents and the page. All functions here run once, for the first request.
// cmd/rookery/servertest checks real answers and frames against the documents.
//
// # Decisions
//
//   - We walk the Go types ourselves. Whether a field is required, nullable or limited depends on our tags and on the
//     direction, so a library's result would have to be replaced for nearly every field.
//   - A type of both requests and replies has two schemas in AsyncAPI. In OpenAPI it has one, because a second name would
//     change the types of generated clients.
//   - Each operation and event has its own AsyncAPI channel, and all have the address /ws: they share one socket. Tools
//     resolve an operation's channel with all its messages, so with one channel their work would grow quadratically.
//   - Schemas allow unknown fields, because clients must accept those of later releases. The tests forbid them.
//   - REST errors have no schema, only a description that refers to the schema "Error". If errors had a schema, generated
//     clients would use it as the error type of their queries. Existing code that expects JavaScript's Error would then
//     not compile.
//   - The page is our own, because Swagger UI and Redoc have megabytes of code and need a
//     Content-Security-Policy that allows inline styles or eval.
package apidocs
