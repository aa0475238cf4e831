package admin

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestEncode: each field of a request is where REST has it, and optional fields without a value are left out.
func TestEncode(t *testing.T) {
	t.Parallel()
	id := protocol.UserID{15: 1}
	for _, c := range []struct {
		op         *protocol.Operation
		req        any
		path, body string
	}{
		{&protocol.UserRole.Operation, protocol.SetUserRole{ID: id, Role: "OWNER"}, "/api/users/admin/" + id.String() + "/role", `{"role":"OWNER"}`},
		{&protocol.UserByName.Operation, protocol.GetUserByName{Name: "a/b?c"}, "/api/users/username/a%2Fb%3Fc?", ""},
		{&protocol.UserAdminList.Operation, protocol.ListAccounts{Limit: new(5), Search: "a b"}, "/api/users/admin/list?limit=5&search=a+b", ""},
		{&protocol.UserAdminList.Operation, protocol.ListAccounts{Limit: new(1_000_000)}, "/api/users/admin/list?limit=1000000", ""},
		{&protocol.InviteCreate.Operation, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{}}, "/api/invite", `{"communityIds":[]}`},
	} {
		path, body, err := encode(c.op, c.req)
		if err != nil || path != c.path || string(body) != c.body {
			t.Errorf("%s: %s %s, %v, want %s %s", c.op.Name, path, body, err, c.path, c.body)
		}
	}
}

// TestMessageOf reads the texts of all error responses.
func TestMessageOf(t *testing.T) {
	t.Parallel()
	for reply, want := range map[string]string{
		`{"message":"one","statusCode":400}`: "one", `{"message":["one","two"]}`: "one, two", "bad gateway\n": "bad gateway",
	} {
		if got := messageOf([]byte(reply)); got != want {
			t.Errorf("%s: %q, want %q", reply, got, want)
		}
	}
}

// TestFindCommunities: a community is found on any page of the list.
func TestFindCommunities(t *testing.T) {
	t.Parallel()
	id := protocol.CommunityID{15: 1}
	pages := map[string]string{ // by token
		"":          `{"communities":[{"name":"First"}],"continuationToken":"` + id.String() + `"}`,
		id.String(): `{"communities":[{"name":"Second","id":"` + id.String() + `"}]}`,
	}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, pages[r.URL.Query().Get("continuationToken")])
	}))
	defer api.Close()
	c := &client{host: api.Listener.Addr().String(), http: api.Client()}
	if found, err := findCommunities(t.Context(), c, []string{"second"}); err != nil || !slices.Equal(found, []protocol.CommunityID{id}) {
		t.Errorf("%v, %v", found, err)
	}
}
