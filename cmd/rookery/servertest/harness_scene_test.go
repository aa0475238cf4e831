package servertest

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// persona is a kind of user for which tests check permissions. testdata/matrix.txt has a column for each,
// with its letter.
type persona struct {
	letter    byte
	name      string
	owner     bool   // of the instance
	instance  string // role of the instance
	community string // role in the community of the scene; empty if not a member
	banned    bool   // from the community
	timedOut  bool   // in the community
	bot       bool
}

var anonymous = persona{letter: 'a', name: "anonymous"}

// personas are in the order of the columns of the matrix.
var personas = []persona{
	{letter: 'O', name: "owner of the instance", owner: true},
	{letter: 'A', name: "community admin", community: "Community Admin"},
	{letter: 'M', name: "moderator", community: "Moderator"},
	{letter: 'm', name: "member", community: "Member"},
	{letter: 'n', name: "non-member"},
	{letter: 'b', name: "banned", banned: true},
	{letter: 't', name: "timed out", community: "Member", timedOut: true},
	{letter: 'I', name: "instance admin", instance: "Instance Admin"},
	{letter: 'C', name: "community creator", instance: "Community Creator"},
	{letter: 'U', name: "user manager", instance: "User Manager"},
	{letter: 'V', name: "invite manager", instance: "Invite Manager"},
	anonymous,
	{letter: 'B', name: "bot", community: "Community Admin", bot: true},
}

func personaOf(letter byte) persona {
	for _, p := range personas {
		if p.letter == letter {
			return p
		}
	}
	panic("no persona " + string(letter))
}

// stage is a running instance with direct access to its database. Tests create scenes on it: a scene is
// written into Postgres with two round trips, so every test can have its own.
type stage struct {
	nodes          []*node
	db             *pgxpool.Pool
	accessTokenKey []byte // signs access tokens
	hash           string // of load.Password
	ownerID        string // user who set the instance up
	instanceRoles  map[string]protocol.AnyID
	files          string       // directory of uploads; only the shared stage has one
	usesFlags      bool         // its tokens are those of Semaphore Chat's current clients
	instanceActor  sync.Mutex   // see awaitCapacity
	scenes         atomic.Int64 // see analyzeAsItGrows
}

// newStage sets up an instance on running nodes.
func newStage(t testing.TB, databaseURL string, nodes ...*node) *stage {
	t.Helper()
	ctx := within(t)
	owner, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	db := connectPool(t, databaseURL)
	stage := &stage{nodes: nodes, db: db, ownerID: owner.UserID, instanceRoles: map[string]protocol.AnyID{}}
	if _, err := db.Exec(ctx, `UPDATE instance_settings SET allows_publishing = true`); err != nil { // the API needs --public-url
		t.Fatal(err)
	}
	stage.accessTokenKey = accessTokenKeyOf(t, nodes[0])
	if err := db.QueryRow(ctx, `SELECT password_hash FROM app_user WHERE username = 'owner'`).Scan(&stage.hash); err != nil {
		t.Fatal(err)
	}
	rows, _ := db.Query(ctx, `SELECT id, name FROM role WHERE community_id IS NULL`)
	var id protocol.AnyID
	var name string
	if _, err := pgx.ForEachRow(rows, []any{&id, &name}, func() error { stage.instanceRoles[name] = id; return nil }); err != nil {
		t.Fatal(err)
	}
	return stage
}

func accessTokenKeyOf(t testing.TB, n *node) []byte {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(n.data, secretsFile))
	if err != nil {
		t.Fatal(err)
	}
	var secrets struct {
		Access string `json:"jwtSecret"`
	}
	if err := json.Unmarshal(raw, &secrets); err != nil {
		t.Fatal(err)
	}
	return []byte(secrets.Access)
}

// token returns an access token of a user without a login.
func (s *stage) token(t *testing.T, user protocol.AnyID, session protocol.AnyID) string {
	t.Helper()
	now := time.Now()
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"username": "u", "role": "USER", "sid": session.String(), "sub": user.String(), "jti": newID().String(),
		"iat": now.Unix(), "exp": now.Add(time.Hour).Unix(), "flags": s.usesFlags,
	}).SignedString(s.accessTokenKey)
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// scene is a community with members, messages and other data, and a caller who is one of the personas. The
// other users and all data have names, which requests use as $name.
type scene struct {
	botToken string // of "bot", unless that is the caller
	stage    *stage
	caller   persona
	token    string            // access token of the caller
	vars     map[string]string // ids and other values by name
	rows     []sceneRow        // that insertRows will store
}

// newID returns a random id.
func newID() protocol.AnyID { return protocol.NewRandomID[protocol.AnyID]() }

// newScene creates a scene with a persona as its caller. The caller's name is "me".
func (s *stage) newScene(t *testing.T, p persona) *scene {
	t.Helper()
	scene := s.prepareScene(t, p)
	scene.insertRows(t)
	return scene
}

// impliedNames lists what a request needs besides the value that it names.
var impliedNames = map[string][]string{
	"claimToken": {"placeholder"},
	"general":    {"second"}, // a channel moves past the next one
	"second":     {"general", "private"},
	"message":    {"reply", "othersReply"},
}

// newSceneFor creates the part of a scene that a request needs, which is much faster: the caller, the community with its
// founder and default roles, and what the request names.
func (s *stage) newSceneFor(t *testing.T, p persona, request string) *scene {
	t.Helper()
	names := []string{"me", "founder", "community", "memberRole", "moderatorRole", "adminRole"}
	for _, v := range variable.FindAllString(request, -1) {
		names = append(append(names, v[1:]), impliedNames[v[1:]]...)
	}
	scene := s.prepareScene(t, p)
	scene.keepOnly(names)
	scene.insertRows(t)
	return scene
}

// prepareScene adds all data to a new scene, without storing it.
func (s *stage) prepareScene(t *testing.T, p persona) *scene {
	t.Helper()
	scene := s.prepareCommunity(t, p)
	scene.addPlaceholder()
	scene.insert("newcomer", "community_id,user_id,joined_at", scene.id("community"), scene.id("target"), time.Now().Add(-30*time.Minute))
	scene.addBots()
	scene.addMessages()
	scene.addDirectMessages()
	scene.addFriends()
	scene.addIdentity()
	scene.addInvites()
	scene.addInstanceRoles()
	scene.addFiles()
	scene.addGroups()
	scene.addClip("clip", "me", "clipped", false)
	scene.addClip("foreignClip", "target", "confided", true)
	scene.addAttachments()
	scene.addScheduledEvent()
	scene.addNotifications()
	scene.addReports()
	scene.addQuarantine()
	scene.addApplications()
	return scene
}

// newCommunity creates a scene that has only users and a community.
func (s *stage) newCommunity(t *testing.T, p persona) *scene {
	t.Helper()
	scene := s.prepareCommunity(t, p)
	scene.insertRows(t)
	return scene
}

// prepareCommunity adds users and a community to a new scene, without storing them.
func (s *stage) prepareCommunity(t *testing.T, p persona) *scene {
	t.Helper()
	s.analyzeAsItGrows(t)
	scene := &scene{stage: s, caller: p, vars: map[string]string{}}
	scene.addUsers(t)
	scene.addCommunity()
	return scene
}

// setVar gives an id a name.
func (s *scene) setVar(name string, id protocol.AnyID) protocol.AnyID {
	s.vars[name] = id.String()
	return id
}

// id returns the id with a name.
func (s *scene) id(name string) protocol.AnyID {
	id, err := protocol.ParseID[protocol.AnyID](s.vars[name])
	if err != nil {
		panic("the scene has no id " + name)
	}
	return id
}

// newDeletedScene creates a scene and deletes everything in it through the server. All its ids are unknown
// afterwards, or in the trash.
func (s *stage) newDeletedScene(t *testing.T, rows []row) *scene {
	t.Helper()
	scene := s.newScene(t, personaOf('A'))
	owner := s.newScene(t, personaOf('O'))
	for _, r := range rows { // so that the server has loaded everything
		if r.op.Method == http.MethodGet {
			call{r.op, scene.fill(t, r.request)}.send(t, s.nodes[0], owner.token)
		}
	}
	api := s.nodes[0].api().WithToken(owner.token)
	for _, path := range []string{"messages/$message", "moderation/message/$secret", "channels/$hidden", "alias-groups/$alias",
		"roles/community/$community/$role", "roles/instance/$instanceRole", "friends/$friendship",
		"invite/$invite", "invite/$foreignInvite", "invite/$ownersInvite", "invite/$communityInvite", "community/$community",
		"trash/communities/$trashedCommunity",
		"users/admin/$bot", "users/admin/$ownBot", "users/admin/$publicBot", "users/admin/$privateBot", "users/admin/$me", "users/admin/$target",
		"users/admin/$stranger", "users/admin/$friend", "users/admin/$asker", "users/admin/$asked", "users/admin/$banned",
		"users/admin/$silenced", "users/admin/$witness", "users/admin/$blocked", "users/admin/$founder"} {
		path = variable.ReplaceAllStringFunc("/api/"+path, func(name string) string { return scene.vars[name[1:]] })
		caller := api
		if strings.HasPrefix(path, "/api/friends/") { // only the user can
			caller = api.WithToken(scene.token)
		}
		if err := caller.Call(within(t), "DELETE", path, nil, nil); err != nil {
			t.Fatalf("delete the scene: %v", err)
		}
	}
	s.purgeDeleted(t)
	var ids []protocol.AnyID
	for name := range scene.vars {
		if id, err := protocol.ParseID[protocol.AnyID](scene.vars[name]); err == nil {
			ids = append(ids, id)
		}
	}
	// the server keeps some rows of these
	for _, table := range []string{"direct_message_group", "role", "app_user", "file", "report", "trash_account", "quarantine"} {
		if _, err := s.db.Exec(within(t), "DELETE FROM "+table+" WHERE id = ANY ($1)", ids); err != nil {
			t.Fatal(err)
		}
	}
	return scene
}

// awaitAccountDeletions waits until the server has deleted all accounts that it deletes in the background, such as
// placeholders that somebody has claimed.
func (s *stage) awaitAccountDeletions(t *testing.T) {
	t.Helper()
	await(t, "deletion of accounts", func() bool {
		var done bool
		if err := s.db.QueryRow(within(t), `SELECT NOT EXISTS (SELECT FROM gone_user) AND NOT EXISTS (
			SELECT FROM app_user WHERE merging_into IS NOT NULL OR leaving_at IS NOT NULL OR erasing_at IS NOT NULL)`).Scan(&done); err != nil {
			t.Fatal(err)
		}
		return done
	})
}

// purgeDeleted removes the rows that the server has marked as deleted. The server does the same every minute,
// which could disturb a test that compares tables.
func (s *stage) purgeDeleted(t *testing.T) {
	t.Helper()
	ctx := within(t)
	db, err := persistence.Open(ctx, persistence.Config{URL: s.db.Config().ConnString(), MaxConns: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for {
		more, err := db.PurgeDeleted(ctx, 1000)
		if err != nil {
			t.Fatal(err)
		}
		if !more {
			return
		}
	}
}

func (s *stage) exec(t *testing.T, sql string, args ...any) {
	t.Helper()
	if _, err := s.db.Exec(within(t), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// analyzeAsItGrows counts a scene, and stands in for autovacuum whenever their number has doubled. Otherwise the nodes would keep
// the plans that they made for empty tables, which take minutes with hundreds of scenes.
func (s *stage) analyzeAsItGrows(t *testing.T) {
	t.Helper()
	if n := s.scenes.Add(1); n >= 16 && n&(n-1) == 0 {
		if _, err := s.db.Exec(within(t), `ANALYZE (SKIP_LOCKED)`); err != nil {
			t.Fatal(err)
		}
	}
}
