package community

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) newCategory(by protocol.Caller, name string) protocol.CategoryID {
	w.t.Helper()
	req := protocol.CreateCategory{ID: protocol.NewID[protocol.CategoryID](), Name: name}
	w.mustSucceed(w.run(w.s.createCategory(w.turn(by), req)))
	return req.ID
}

func (w *world) createIn(by protocol.Caller, category protocol.CategoryID, name, channelType string, isPrivate bool) result {
	w.t.Helper()
	return w.run(w.s.createChannel(w.turn(by), protocol.CreateChannel{
		ID: newChannelID(), Name: name, Type: channelType, IsPrivate: isPrivate, CategoryID: &category,
	}))
}

func (w *world) idOf(name string) *protocol.ChannelID {
	c, _ := w.s.channelNamed(name)
	return &c.ID
}

// flatList returns the channels as a client without categories orders them, each as category/name.
func (w *world) flatList() string {
	var names []string
	for i, c := range w.s.channels {
		if i > 0 && w.s.channels[i-1].Type == c.Type && w.s.channels[i-1].Position >= c.Position {
			w.t.Errorf("%s does not have a position after %s", c.Name, w.s.channels[i-1].Name)
		}
		k, _ := w.s.categoryByID(categoryOf(c))
		names = append(names, k.Name+"/"+c.Name)
	}
	return strings.Join(names, " ")
}

// categoriesOf returns the names of the categories in a user's list, which must be those of the first screen.
func (w *world) categoriesOf(user protocol.Caller) (names []string) {
	w.t.Helper()
	listed := *w.mustSucceed(w.run(w.s.listCategories(w.turn(user), protocol.ListCategories{}))).reply.(*[]protocol.Category)
	sidebar := w.mustSucceed(w.run(w.s.answerSidebar(w.turn(user), &protocol.AskSidebar{Caller: user}))).reply.(*protocol.Sidebar)
	if got := sidebar.Categories; !slices.Equal(got, listed) {
		w.t.Errorf("the first screen has the categories %v, the list %v", got, listed)
	}
	for _, k := range listed {
		names = append(names, k.Name)
	}
	return names
}

func TestLayout(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	a, b := w.newCategory(admin, "A"), w.newCategory(admin, "B")
	create := func(k protocol.CategoryID, name, channelType string) func() result {
		return func() result { return w.createIn(admin, k, name, channelType, public) }
	}
	move := func(name string, k *protocol.CategoryID, before string) func() result {
		return func() result {
			req := protocol.MoveChannel{ID: *w.idOf(name), CategoryID: k}
			if before != "" {
				req.BeforeID = w.idOf(before)
			}
			return w.run(w.s.moveChannel(w.turn(admin), req))
		}
	}
	step := func(name string, by int) func() result {
		return func() result { return w.run(w.s.stepChannel(w.turn(admin), *w.idOf(name), by)) }
	}
	for _, c := range []struct {
		name string
		do   func() result
		want string
	}{
		{"create in the last category", create(b, "x", protocol.ChannelText), "/general B/x"},
		{"create in an earlier one", create(a, "y", protocol.ChannelText), "/general A/y B/x"},
		{"create a voice channel", create(a, "v", protocol.ChannelVoice), "/general A/y B/x A/v"},
		{"move before a neighbor", move("x", &a, "y"), "/general A/x A/y A/v"},
		{"the same again", move("x", &a, "y"), "/general A/x A/y A/v"},
		{"move before a voice channel", move("x", &a, "v"), "/general A/y A/x A/v"},
		{"move into an empty category", move("general", &b, ""), "A/y A/x B/general A/v"},
		{"step up into a category", step("general", -1), "A/y A/general A/x A/v"},
		{"move out of all", move("x", nil, ""), "/x A/y A/general A/v"},
		{"step down into a category", step("x", 1), "A/y A/x A/general A/v"},
		{"move to the end", move("y", &b, ""), "A/x A/general B/y A/v"},
		{"move a category", func() result {
			return w.run(w.s.moveCategory(w.turn(admin), protocol.MoveCategory{ID: b, BeforeID: &a}))
		}, "B/y A/x A/general A/v"},
		{"rename a category", func() result {
			return w.run(w.s.renameCategory(w.turn(admin), protocol.RenameCategory{ID: b, Name: "C"}))
		}, "C/y A/x A/general A/v"},
		{"delete a category", func() result {
			return w.run(w.s.deleteCategory(w.turn(admin), protocol.DeleteCategory{ID: a}))
		}, "/x /general C/y /v"},
	} {
		if r := c.do(); r.err != nil || w.flatList() != c.want {
			t.Fatalf("%s: %q, %v; want %q", c.name, w.flatList(), r.err, c.want)
		}
	}
	wantError(t, move("x", &a, "")().err, errNoCategory)
	wantError(t, move("x", &b, "unknown")().err, errNoChannel)
	wantError(t, create(a, "z", protocol.ChannelText)().err, errNoCategory)
	wantError(t, create(b, "y", protocol.ChannelText)().err, errChannelNameTaken)
	wantError(t, w.run(w.s.moveCategory(w.turn(admin), protocol.MoveCategory{ID: b, BeforeID: &a})).err, errNoCategory)

	create(b, "x", protocol.ChannelText)()
	create(b, "x", protocol.ChannelVoice)()
	if got := w.flatList(); got != "/x /general C/y C/x /v C/x" {
		t.Fatalf("with equal names: %q", got)
	}
	loose, _ := w.s.channelNamed("x")
	wantError(t, move("x", &b, "")().err, errChannelNameTaken)
	wantError(t, w.update(admin, protocol.UpdateChannel{ID: loose.ID, Name: new("y")}).err, errChannelNameTaken)
	if err := w.update(admin, protocol.UpdateChannel{ID: loose.ID, Name: new("x")}).err; err != nil {
		t.Errorf("keeping the name: %v", err)
	}
	if r := w.run(w.s.deleteCategory(w.turn(admin), protocol.DeleteCategory{ID: b})); r.err != nil || w.flatList() != "/x /general /y /x-2 /v /x" {
		t.Errorf("without their category: %q, %v", w.flatList(), r.err)
	}
}

func TestMovedChannelIsSyncedIfItsOverridesAreEqual(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	open, staff := w.newCategory(admin, "Open"), w.newCategory(admin, "Staff")
	w.mustSucceed(w.run(w.s.setCategoryOverrides(w.turn(admin), protocol.SetCategoryOverrides{ID: staff, Preset: protocol.PresetModsOnly})))
	for i, c := range []struct {
		to                       *protocol.CategoryID
		sync, isSynced, isHidden bool
	}{
		{&open, false, true, false},
		{&staff, false, false, false},
		{&staff, true, true, true},
		{&open, false, false, true},
		{&staff, false, true, true},
		{nil, true, false, true},
	} {
		r := w.mustSucceed(w.run(w.s.moveChannel(w.turn(admin), protocol.MoveChannel{ID: *w.idOf("general"), CategoryID: c.to, SyncPermissions: &c.sync})))
		if list := *r.reply.(*[]protocol.Channel); !reflect.DeepEqual(list, w.s.channels) {
			t.Errorf("move %d: the reply is %v", i, list)
		}
		if got := w.s.channels[0]; got.PermissionsSynced != c.isSynced || w.s.isRestricted(got) != c.isHidden {
			t.Errorf("move %d: synced: %v, hidden: %v", i, got.PermissionsSynced, w.s.isRestricted(got))
		}
	}
}

func TestCategoryLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`INSERT INTO category (id, name, community_id, position)
		SELECT gen_random_uuid(), 'k', $1, n FROM generate_series(0, `+strconv.Itoa(protocol.MaxCategories-2)+`) AS n`, w.s.id)
	w.reload()
	last := protocol.CreateCategory{ID: w.newCategory(admin, "last"), Name: "last"}
	w.mustSucceed(w.run(w.s.createCategory(w.turn(admin), last))) // a retry
	last.ID = protocol.NewID[protocol.CategoryID]()
	wantError(t, w.run(w.s.createCategory(w.turn(admin), last)).err, errTooManyCategories)
}

// A member learns of a category only through a channel in it that the member may see.
func TestCategoryIsHiddenWithItsChannels(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	member := w.newMember(admin, "bea")
	w.connect(admin, member)
	received := func(r result, user protocol.Caller) (names []string) {
		for _, e := range w.mustSucceed(r).events {
			if strings.Contains(string(e.Payload), "Staff") || strings.HasPrefix(e.Name, "category") {
				isReceiver := func(topic protocol.Topic) bool {
					return topic == protocol.UserTopic(user.UserID) || w.socketTopics[user.UserID][topic]
				}
				if slices.ContainsFunc(e.Topics, isReceiver) {
					names = append(names, e.Name)
				}
			}
		}
		return names
	}
	staff := protocol.NewID[protocol.CategoryID]()
	rename := func() result {
		return w.run(w.s.renameCategory(w.turn(admin), protocol.RenameCategory{ID: staff, Name: "Staff " + w.now.Time().String()}))
	}
	moveGeneral := func(to *protocol.CategoryID) func() result {
		return func() result {
			return w.run(w.s.moveChannel(w.turn(admin), protocol.MoveChannel{ID: *w.idOf("general"), CategoryID: to}))
		}
	}
	for _, c := range []struct {
		name              string
		do                func() result
		toAdmin, toMember string // the event about the category
		isListed          bool   // for the member, afterwards
	}{
		{"create", func() result {
			return w.run(w.s.createCategory(w.turn(admin), protocol.CreateCategory{ID: staff, Name: "Staff"}))
		}, "categoryCreated", "", false},
		{"add a private channel", func() result { return w.createIn(admin, staff, "plans", protocol.ChannelText, private) }, "categoryUpdated", "", false},
		{"rename while hidden", rename, "categoryUpdated", "", false},
		{"add a public channel", moveGeneral(&staff), "categoryUpdated", "categoryUpdated", true},
		{"rename while visible", rename, "categoryUpdated", "categoryUpdated", true},
		{"remove the public channel", moveGeneral(nil), "", "", false},
		{"delete", func() result {
			return w.run(w.s.deleteCategory(w.turn(admin), protocol.DeleteCategory{ID: staff}))
		}, "categoryDeleted", "", false},
	} {
		r := c.do()
		toAdmin, toMember := strings.Join(received(r, admin), " "), strings.Join(received(r, member), " ")
		if toAdmin != c.toAdmin || toMember != c.toMember {
			t.Errorf("%s: the admin got %q and the member %q, want %q and %q", c.name, toAdmin, toMember, c.toAdmin, c.toMember)
		}
		if got := w.categoriesOf(member); (len(got) > 0) != c.isListed {
			t.Errorf("%s: the member's categories are %v", c.name, got)
		}
		if got := w.categoriesOf(admin); len(got) != len(w.s.categories) {
			t.Errorf("%s: the admin's categories are %v", c.name, got)
		}
	}
}

func TestTopicAndArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	id := *w.idOf("general")
	update := func(req protocol.UpdateChannel) (c protocol.Channel, isConfirmedByChannel bool) {
		req.ID = id
		r := w.mustSucceed(w.update(admin, req))
		return *r.reply.(*protocol.Channel), slices.Contains(r.trace, "AccessChanged")
	}
	update(protocol.UpdateChannel{Topic: protocol.To("Tides")})
	archived, isConfirmed := update(protocol.UpdateChannel{Archived: new(true)})
	if archived.ArchivedAt == nil || protocol.ValueOr(archived.Topic, "") != "Tides" || !isConfirmed {
		t.Fatalf("archived: %+v, confirmed: %v", archived, isConfirmed)
	}
	if again, _ := update(protocol.UpdateChannel{Archived: new(true), Topic: protocol.To("")}); *again.ArchivedAt != *archived.ArchivedAt || again.Topic != nil {
		t.Errorf("archived again, with an empty topic: %+v", again)
	}
	if restored, isConfirmed := update(protocol.UpdateChannel{Archived: new(false)}); restored.ArchivedAt != nil || !isConfirmed {
		t.Errorf("restored: %+v, confirmed: %v", restored, isConfirmed)
	}
}
