package httpapi

import (
	"fmt"
	"io"
	"net/http"
	"testing"
)

// A client that waits for permission to send its body gets the error, too, when the server refuses the request after it
// has begun to read.
func TestRefusalOfExpectedBody(t *testing.T) {
	t.Parallel()
	c := dialRaw(t, startServer(t, Config{}, nil))
	c.send("PATCH", "/api/users/profile", "Content-Type: application/json", "Transfer-Encoding: chunked", "Expect: 100-continue")
	if res := c.response(); res.StatusCode != http.StatusContinue {
		t.Fatalf("got %d, want permission to send the body", res.StatusCode)
	}
	chunk := make([]byte, 1<<20)
	for range 32 { // more than the buffers of the connection take
		if _, err := fmt.Fprintf(c, "%x\r\n%s\r\n", len(chunk), chunk); err != nil {
			t.Fatalf("the server did not read the rest of the body: %v", err)
		}
	}
	if _, err := io.WriteString(c, "0\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	if res := c.response(); res.StatusCode != http.StatusRequestEntityTooLarge {
		t.Errorf("got %d, want %d", res.StatusCode, http.StatusRequestEntityTooLarge)
	}
}
