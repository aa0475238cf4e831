package servertest

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const ageLogins = `
	WITH expired AS (DELETE FROM reauthentication WHERE user_id = $1)
	UPDATE refresh_token SET created_at = created_at - interval '11 minutes' WHERE user_id = $1`

// as logs in to an account of the scene, and reauthenticates.
func (u *factorUser) as(name string) *factorUser {
	u.t.Helper()
	other := u.withToken(u.does("session.login", "username", u.vars[name+".name"], "password", load.Password).AccessToken)
	other.does("session.reauthenticate", "password", load.Password)
	return other
}

func (u *factorUser) appoint(name string) *factorUser {
	u.t.Helper()
	u.does("user.role", "id", u.vars[name], "role", protocol.RoleOwner)
	return u.as(name)
}

func (u *factorUser) restore(name string) {
	u.t.Helper()
	u.does("user.restore", "id", u.vars[name])
	await(u.t, "the account is back", func() bool {
		return u.try("session.login", "username", u.vars[name+".name"], "password", load.Password).AccessToken != ""
	})
}

// detours lead from an owner's session to a fresh login in another account. Their names begin with the operation.
var detours = map[string]func(*factorUser) *factorUser{
	"user.role":       func(u *factorUser) *factorUser { return u.appoint("stranger") },
	"user.role twice": func(u *factorUser) *factorUser { return u.appoint("stranger").appoint("target") },
	"user.role and back": func(u *factorUser) *factorUser {
		accomplice := u.appoint("stranger")
		accomplice.does("account.setPassword", "id", u.vars["me"], "password", load.Password)
		return accomplice.as("me")
	},
	"account.setPassword": func(u *factorUser) *factorUser {
		u.does("account.setPassword", "id", u.vars["owner"], "password", load.Password)
		u.as("owner").does("account.password", "currentPassword", load.Password, "newPassword", load.Password)
		return u.as("owner")
	},
	"account.resetLink": func(u *factorUser) *factorUser {
		u.does("account.reset", "token", u.does("account.resetLink", "id", u.vars["founder"]).Token, "newPassword", load.Password)
		return u.as("founder")
	},
	"instanceRole.assign": func(u *factorUser) *factorUser {
		u.does("instanceRole.assign", "roleId", u.vars["instanceAdminRole"], "userId", u.vars["stranger"])
		return u.as("stranger")
	},
	"instanceRole.update": func(u *factorUser) *factorUser {
		u.does("instanceRole.update", "roleId", u.vars["givenInstanceRole"], "actions", []string{"UPDATE_USER"})
		return u.as("target")
	},
	"user.ban": func(u *factorUser) *factorUser {
		u.does("user.ban", "id", u.vars["stranger"], "banned", true)
		u.does("instanceRole.assign", "roleId", u.vars["instanceAdminRole"], "userId", u.vars["stranger"])
		u.does("user.ban", "id", u.vars["stranger"], "banned", false)
		return u.as("stranger")
	},
	"user.restore": func(u *factorUser) *factorUser {
		u.does("user.delete", "id", u.vars["target"])
		u.does("instanceRole.update", "roleId", u.vars["givenInstanceRole"], "actions", []string{"UPDATE_USER"})
		u.restore("target")
		return u.as("target")
	},
	"placeholder.link": func(u *factorUser) *factorUser {
		link := u.does("placeholder.link", "id", u.vars["placeholder"])
		u.vars["new.name"] = "u-" + newID().String()[24:]
		u.does("user.register", "code", link.Token, "username", u.vars["new.name"], "password", load.Password)
		return u.as("new")
	},
	"placeholder.memberLink": func(u *factorUser) *factorUser {
		link := u.does("placeholder.memberLink", "communityId", u.vars["community"], "userId", u.vars["placeholder"])
		claimer := u.as("stranger")
		claimer.does("placeholder.claim", "token", link.Token)
		return claimer
	},
}

func (u *factorUser) expectProbation(want bool) {
	u.t.Helper()
	got := u.try("community.setOwner", "id", u.vars["community"], "userId", u.vars["witness"]).ErrorCode
	if (got == protocol.ReasonOnProbation) != want {
		u.t.Errorf("got the error %q, want a probation: %v", got, want)
	}
}

func TestDetours(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for name, detour := range detours {
		t.Run(name+"/stolen", func(t *testing.T) {
			u := sharedStage(t).newFactorUser(t, 'O')
			u.stage.exec(t, ageLogins, u.id("me"))
			detour(u).expectProbation(true)
		})
		t.Run(name+"/just logged in", func(t *testing.T) {
			u := sharedStage(t).newFactorUser(t, 'O')
			detour(u.withToken(u.logIn("", load.Password).AccessToken)).expectProbation(false)
		})
	}
}

func TestProbationHoldsBackEverythingIrreversible(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'O')
	u = u.withToken(u.logIn("", load.Password).AccessToken)
	u.stage.exec(t, ageLogins, u.id("me"))
	u.logIn("", load.Password) // in another session
	if !u.does("account.factors").IsLoginStale {
		t.Error("the client isn't told to ask for the password")
	}
	appointed, isTested := u.appoint("stranger"), map[string]bool{}
	for _, r := range readMatrix(t) {
		if r.op.WaitsForProbation() && !isTested[r.op.Name] {
			isTested[r.op.Name] = true
			expectRefusedWith(t, r.name, protocol.ErrOnProbation,
				call{r.op, u.fill(t, r.request)}.send(t, u.stage.nodes[0], appointed.token))
		}
	}
	appointed.does("account.beginAuthenticator")

	// These give nothing that a thief could use.
	u.does("user.role", "id", u.vars["owner"], "role", protocol.RoleOwner)
	u.does("instanceRole.assign", "roleId", u.vars["instanceAdminRole"], "userId", u.vars["owner"])
	u.does("instanceRole.assign", "roleId", u.vars["instanceRole"], "userId", u.vars["witness"])
	u.as("witness").expectProbation(false)

	u.as("owner").does("user.approve", "id", u.vars["stranger"])
	appointed.expectProbation(false)
}

func TestOwnDeletionOnProbationIsRestorable(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, deletion := range []string{"account.delete", "account.erase"} {
		u := sharedStage(t).newFactorUser(t, 'O')
		u.stage.exec(t, ageLogins, u.id("me"))
		u.does("account.setPassword", "id", u.vars["target"], "password", load.Password)
		u.stage.exec(t, `UPDATE probation SET started_at = now() - interval '6 days' WHERE user_id = $1`, u.id("target"))
		u.as("target").does(deletion, "currentPassword", load.Password)
		runJob(t, u.stage.db, "report.removals")
		it := &interactionTest{scene: u.scene, t: t}
		if !it.isTrue(`count(*) = 1 FROM report WHERE subject = 'removals ' || $1 AND on_server`, u.vars["target"]) {
			t.Error("the owners aren't alerted")
		}
		u.restore("target")
		u.as("target").expectProbation(true)
		if it.isTrue(`bool_and(started_at < now() - interval '1 day') FROM probation WHERE user_id = $1`, u.id("target")) {
			t.Error("the probation went on while no owner could see it")
		}

		u.as("witness").does(deletion, "currentPassword", load.Password)
		u.fails(protocol.ReasonNotInTrash, "user.restore", "id", u.vars["witness"])
	}
}

func TestBotDeletedOnProbationIsRestorable(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'O')
	u.stage.exec(t, `INSERT INTO probation (user_id, cause) VALUES ($1, $2)`, u.id("me"), protocol.UserRole.Name)
	u.does("bot.delete", "botId", u.vars["ownBot"])
	u.does("user.restore", "id", u.vars["ownBot"])
}

func TestImportWithoutFreshLoginKeepsMessages(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	u, api := &importUploader{n: n, token: owner.Token}, n.api().WithToken(owner.Token)
	expectAfterImport := func(want, fields string) {
		t.Helper()
		export := readFile(t, archivetest.Files{
			"users.json":             `[{"id":"U1","team_id":"T1","name":"ann"}]`,
			"channels.json":          `[{"id":"C1","name":"plants","created":1700000000,"members":["U1"]}]`,
			"plants/2023-11-14.json": `[{"user":"U1","ts":"1700000001.000100",` + fields + `}]`,
		}.Zip(t, "export.zip"))
		id := u.create(t, "slack", "Garden Club Slack export.zip", len(export)).ID
		if _, _, err := u.send(t, id, 0, bytes.NewReader(export), len(export)); err != nil {
			t.Fatal(err)
		}
		i := u.awaitState(t, id, protocol.ImportReady)
		u.call(t, "POST", "/"+id.String()+"/start", nil, &i)
		i = u.awaitState(t, id, protocol.ImportDone)
		history, err := api.History(within(t), findChannel(t, api, "Garden Club", "plants"))
		if err != nil || len(history) != 1 || history[0].Text() != want {
			t.Fatalf("got %+v, %v, want %q", history, err, want)
		}
		if isReported := strings.Contains(fmt.Sprint(i.Result), "log in again"); isReported == strings.Contains(fields, want) {
			t.Errorf("the result is %+v", i.Result)
		}
	}
	if _, err := connectDatabase(t, url).Exec(within(t), `UPDATE refresh_token SET is_from_login = false`); err != nil {
		t.Fatal(err)
	}
	const edited = `"text":"second","edited":{"user":"U1","ts":"1700000009.000000"}`
	expectAfterImport("first", `"text":"first"`)
	expectAfterImport("first", edited)
	if err := api.Call(within(t), "POST", "/api/auth/reauthenticate", map[string]string{"password": load.Password}, nil); err != nil {
		t.Fatal(err)
	}
	expectAfterImport("second", edited)
}

// TestOwnerLockedOut has a thief who removes the only owner, and then waits.
func TestOwnerLockedOut(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newEmailStage(t, "--backup-to", t.TempDir())
	owner, thief, db := s.ownerWithAddress(t), s.newUser(t, "thief"), connectDatabase(t, s.database)
	exec := func(sql string, args ...any) {
		if _, err := db.Exec(within(t), sql, args...); err != nil {
			t.Fatal(err)
		}
	}
	exec(ageLogins, owner.id)
	owner.expect("", "PATCH /api/users/admin/"+thief.id+"/role", "role", protocol.RoleOwner)
	if status := owner.expect("", "GET /api/retention/status"); status["probations"] == nil || status["pause"] != nil {
		t.Errorf("the owner sees %v", status)
	}
	thief.expect("", "PATCH /api/users/admin/"+owner.id+"/role", "role", protocol.RoleUser)
	exec(`UPDATE probation SET started_at = started_at - interval '8 days'`)
	stopNodes(t, s.node)
	s.start() // instead of waiting for the next check
	owner.receive(owner.address, "needs your review")
	thief.expect("ON_PROBATION", "DELETE /api/instance/backups")
	if thief.expect("", "GET /api/retention/status")["pause"] == nil {
		t.Error("retention and the trash go on deleting")
	}

	runCommand(t, "user", "make-owner", "--data", s.data, owner.id)
	owner.expect("", "POST /api/auth/reauthenticate", "password", load.Password)
	owner.expect("", "GET /api/instance/backups/download/check")
	thief.expect("ON_PROBATION", "GET /api/instance/backups/download/check")

	stopNodes(t, s.node)
	exec(`DELETE FROM instance_secret WHERE name = 'clock'`) // ends the pause
	s.start()
	await(t, "the probation ends", func() bool { return owner.expect("", "GET /api/retention/status")["probations"] == nil })
	thief.expect("", "GET /api/instance/backups/download/check")
}

// noDetours are the changes to the server that neither need Reauth nor hand anything over, by the reason.
var noDetours = map[string]string{
	"it can be changed back": "instance.setIcon instance.setTerms storage.quota storage.recount storage.settings " +
		"node.drain report.closeOnServer",
	"it takes access away":  "instanceRole.delete instanceRole.unassign invite.delete session.revokeAll",
	"it gives no privilege": "community.create instanceRole.create invite.create email.test",
	"it goes to the trash":  "community.remove report.deleteMessage user.banMany user.delete",

	"it asks MayActIrreversibly":              "backup.start import.start user.erase",
	"a shorter retention period waits":        "instance.update",
	"it only hides an image or file":          "quarantine.add user.removeImage",
	"it deletes only the upload and its task": "import.delete",
	"an import adds no server owner or admin": "import.create import.semaphore import.discord",
}

func TestNoUnknownDetour(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	var excused []string
	for _, names := range noDetours {
		excused = append(excused, strings.Fields(names)...)
	}
	for _, op := range protocol.Operations() {
		handsOver := op.HandsOver != protocol.HandsOverNothing
		changesServer := op.IsLogged() && (op.Resource == protocol.ResourceInstance || op.OwnersOnly)
		switch {
		case handsOver != (detours[op.Name] != nil):
			t.Errorf("%s needs both HandsOver and an entry in detours", op.Name)
		case op.Reauth && !op.WaitsForProbation() && !strings.HasPrefix(op.Path, "/api/account/"):
			t.Errorf("%s works on probation, but isn't about the caller's account", op.Name)
		case (changesServer && !op.Reauth && !handsOver) != slices.Contains(excused, op.Name):
			t.Errorf("%s: a change to the server needs either Reauth, HandsOver or a reason in noDetours", op.Name)
		}
	}
}
