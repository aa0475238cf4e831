package servertest

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// response is an HTTP response whose body has been read.
type response struct {
	*http.Response
	body string
}

// fetch sends a request without a body. Header lines have the form "Name: value".
func fetch(t *testing.T, method, url, token string, header ...string) response {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), method, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	for _, line := range header {
		name, value, _ := strings.Cut(line, ": ")
		req.Header.Add(name, value)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response{res, string(body)}
}

// status returns the HTTP status of an error from the API, or 0.
func status(err error) int {
	if e, ok := errors.AsType[*load.StatusError](err); ok {
		return e.Status
	}
	return 0
}

// getStatus returns the status with which a URL answers.
func getStatus(ctx context.Context, t *testing.T, url string) int {
	t.Helper()
	req, err := http.NewRequestWithContext(ctx, "GET", url, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}

// expectError checks that the text of an error contains want.
func expectError(t *testing.T, request, want string, err error) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%s: got error %v, want %s", request, err, want)
	}
}
