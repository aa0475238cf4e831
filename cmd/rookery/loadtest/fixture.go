package loadtest

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cmd/load"
)

const (
	// parallelRequests is how many users are created or deleted at the same time. More would not be faster, because
	// hashing a password keeps one core of the server busy.
	parallelRequests = 4
	// deleteTimeout limits the whole cleanup, in case the server does not answer.
	deleteTimeout = 10 * time.Minute
)

// fixture is what the test creates on the server.
type fixture struct {
	owner     *account
	prefix    string // name of the community, and prefix of all usernames
	community string // id; empty: not created
	channel   string // id
	invite    string // code

	mu    sync.Mutex
	users []*account
}

// logInOwner logs in an owner of the instance and returns the account. Only owners may test a server.
// api has the server's URL and the password. onLimited is called whenever a rate limit refuses a request.
func logInOwner(ctx context.Context, api load.API, name string, onLimited func()) (*account, error) {
	owner := &account{name: name, api: api, onLimited: onLimited}
	if err := owner.login(ctx); err != nil {
		if hasStatus(err, http.StatusUnauthorized) {
			return nil, fmt.Errorf("%s rejected the username or password: only an owner can run a load test",
				api.Base)
		}
		return nil, fmt.Errorf("log in at %s: %w", api.Base, err)
	}
	var profile struct{ Role string }
	if err := owner.call(ctx, "GET", "/api/users/profile", nil, &profile); err != nil {
		return nil, fmt.Errorf("read the role of %s: %w", name, err)
	}
	if profile.Role != "OWNER" {
		return nil, fmt.Errorf("%s is not a server owner, and only an owner can run a load test", name)
	}
	return owner, nil
}

// newFixture creates a community, and an invite with which maxUsers users can register. The result is not nil even
// after an error, so that the caller can call clear to delete what was already created.
func newFixture(ctx context.Context, owner *account, maxUsers int) (*fixture, error) {
	f := &fixture{owner: owner, prefix: "loadtest-" + rand.Text()[:6]}
	var community struct{ ID string }
	if err := owner.call(ctx, "POST", "/api/community", map[string]string{"name": f.prefix}, &community); err != nil {
		return f, fmt.Errorf("create a community: %w", err)
	}
	f.community = community.ID
	var channels []struct{ ID, Type string }
	if err := owner.call(ctx, "GET", "/api/channels/community/"+f.community, nil, &channels); err != nil {
		return f, fmt.Errorf("list its channels: %w", err)
	}
	for _, c := range channels {
		if c.Type == "TEXT" {
			f.channel = c.ID
			break
		}
	}
	if f.channel == "" {
		return f, errors.New("the new community has no text channel")
	}
	var invite struct{ Code string }
	if err := owner.call(ctx, "POST", "/api/invite",
		map[string]any{"communityIds": []string{f.community}, "maxUses": maxUsers}, &invite); err != nil {
		return f, fmt.Errorf("create an invite: %w", err)
	}
	f.invite = invite.Code
	return f, nil
}

// register creates a user with a random password and logs the user in.
func (f *fixture) register(ctx context.Context) (*account, error) {
	f.mu.Lock()
	name := fmt.Sprintf("%s-%d", f.prefix, len(f.users)+1)
	u := &account{name: name, api: f.owner.api, onLimited: f.owner.onLimited}
	u.api.Password = rand.Text()
	f.users = append(f.users, u) // remember u now, because even a failed request may create the user
	f.mu.Unlock()
	// retryLimited repeats the request for as long as a rate limit refuses it.
	err := u.retryLimited(ctx, func(ctx context.Context) error {
		var created struct{ ID string }
		err := u.api.Call(ctx, "POST", "/api/users",
			map[string]string{"code": f.invite, "username": name, "password": u.api.Password}, &created)
		u.id = created.ID
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("register %s: %w", name, err)
	}
	if err := u.login(ctx); err != nil {
		return nil, fmt.Errorf("log %s in: %w", name, err)
	}
	return u, nil
}

// clear deletes everything that the test has created and logs the owner out. It works even if ctx has ended.
func (f *fixture) clear(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), deleteTimeout)
	defer cancel()
	var mu sync.Mutex
	var errs []error
	remove := func(what, path string) {
		if err := f.owner.call(ctx, "DELETE", path, nil, nil); err != nil && !hasStatus(err, http.StatusNotFound) {
			mu.Lock()
			errs = append(errs, fmt.Errorf("delete %s: %w", what, err))
			mu.Unlock()
		}
	}
	if f.invite != "" {
		remove("the invite", "/api/invite/"+f.invite)
	}
	var group errgroup.Group
	group.SetLimit(parallelRequests)
	for _, u := range f.users {
		group.Go(func() error {
			if id := f.idOf(ctx, u); id != "" {
				remove("the user "+u.name, "/api/users/admin/"+id)
			}
			return nil
		})
	}
	_ = group.Wait() // remove collects the errors
	if f.community != "" {
		remove("the community "+f.prefix, "/api/community/"+f.community)
	}
	_ = f.owner.call(ctx, "POST", "/api/auth/logout", nil, nil) // if this fails, the login expires by itself
	return errors.Join(errs...)
}

// idOf returns the id of a user, or "" if there is no such user. It asks the server if the id is unknown, because an
// overloaded server may have created the user without answering in time.
func (f *fixture) idOf(ctx context.Context, u *account) string {
	if u.id != "" {
		return u.id
	}
	var found struct{ ID string }
	_ = f.owner.call(ctx, "GET", "/api/users/username/"+u.name, nil, &found) // after an error, ID stays empty
	return found.ID
}
