// Package apidocs describes the REST API: as an OpenAPI 3.1 document, and as an HTML page that shows the document.
//
// Document makes the document from the operations in package protocol, whose types describe the
// requests and replies. For example, the operation user.get and its request
//
//	type GetUser struct {
//		ID UserID `path:"id" rule:"pathUUID"`
//	}
//
// become GET /api/users/{id} with a parameter "id" of the format "uuid". The tag "rule" lists the validation rules of a
// field, which become JSON Schema keywords. The permission and the rate limits of an operation determine which error
// responses the document lists for it.
//
// Many clients are generated from the document. So the ids of operations and the names of schemas
// must not change; see names.go.
//
// Package httpapi serves the document and the page. All functions here run once, for the first request.
//
// # Decisions
//
//   - The schemas come from jsonschema-go by swaggest, because it lets us add keywords for each field.
//   - Errors have no schema, only a description that refers to the schema "Error". If errors had a schema, generated
//     clients would use it as the error type of their queries. Existing code that expects JavaScript's Error would then
//     not compile.
//   - The page is our own, because Swagger UI and Redoc have megabytes of code and need a
//     Content-Security-Policy that allows inline styles or eval.
package apidocs
