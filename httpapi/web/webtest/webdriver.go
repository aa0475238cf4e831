package webtest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"testing"
)

// webDriver drives WebKit with the classic WebDriver protocol. That has no events, so pages must run errors.js.
type webDriver struct {
	t       testing.TB
	url     string // of the session
	hasPage bool
}

// newSession makes the WebDriver server at url start its browser.
func newSession(t testing.TB, url string) *webDriver {
	t.Helper()
	d := &webDriver{t: t, url: url + "/session"}
	var session struct{ SessionID string }
	d.do("", object{"capabilities": object{"alwaysMatch": object{"timeouts": object{"script": waitTimeout.Milliseconds()}}}}, &session)
	d.url += "/" + session.SessionID
	return d
}

// post sends a command, and decodes its value into result unless that is nil.
func (d *webDriver) post(path string, params object, result any) error {
	body, err := json.Marshal(params)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), waitTimeout) // the test's context ends before its cleanup
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, "POST", d.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Close = true // the driver closes idle connections, and a command can't be repeated
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		failure, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s: %s", response.Status, failure)
	}
	return json.NewDecoder(response.Body).Decode(&struct{ Value any }{result})
}

// do is like post, but fails the test.
func (d *webDriver) do(path string, params object, result any) {
	d.t.Helper()
	if err := d.post(path, params, result); err != nil {
		d.t.Fatalf("%s %.300v: %v", path, params, err)
	}
}

func (d *webDriver) navigate(url string) {
	d.t.Helper()
	d.checkErrors()
	d.do("/url", object{"url": url}, nil)
	d.hasPage = true
}

// evaluate fails as soon as the page has had an error.
func (d *webDriver) evaluate(promise string) (string, error) {
	script := `return new Promise((resolve, reject) => {
		firstError.then((text) => reject(new Error("the page reported an error: " + text)));
		` + promise + `.then(resolve, reject);
	})`
	var value string
	err := d.post("/execute/sync", object{"script": script, "args": []any{}}, &value)
	return value, err
}

// checkErrors fails the test if the open page has had an error.
func (d *webDriver) checkErrors() {
	d.t.Helper()
	if !d.hasPage {
		return
	}
	if _, err := d.evaluate("settled().then(String)"); err != nil {
		d.t.Fatal(err)
	}
}

func (d *webDriver) perform(source object) {
	d.t.Helper()
	d.do("/actions", object{"actions": []object{source}}, nil)
}

// selectFile selects a file in the file input that an expression yields.
func (d *webDriver) selectFile(input, path string) {
	d.t.Helper()
	var element struct {
		ID string `json:"element-6066-11e4-a52e-4f735466cecf"` // a constant of the protocol
	}
	d.do("/execute/sync", object{"script": "return " + input, "args": []any{}}, &element)
	d.do("/element/"+element.ID+"/value", object{"text": path}, nil)
}
