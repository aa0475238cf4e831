package slack

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// slackbot is the id of the user in whose name Slack itself writes. It is not in the lists.
const slackbot = "USLACKBOT"

// user is an element of users.json.
type user struct {
	ID         archive.Text `json:"id"`
	Team       archive.Text `json:"team_id"` // id of the workspace
	Name       archive.Text `json:"name"`
	RealName   archive.Text `json:"real_name"`
	Deleted    bool         `json:"deleted"`
	IsAdmin    bool         `json:"is_admin"` // also true for owners
	IsBot      bool         `json:"is_bot"`
	IsGuest    bool         `json:"is_restricted"` // also true for guests of a single channel
	IsStranger bool         `json:"is_stranger"`   // of another workspace, with which a channel is shared
	Profile    profile      `json:"profile"`
	Enterprise struct {
		ID archive.Text `json:"enterprise_id"` // id of the organisation
	} `json:"enterprise_user"`
}

// profile is the profile of a user. A message may contain one too, which is used if its author is in no list.
type profile struct {
	Name        archive.Text `json:"name"`
	RealName    archive.Text `json:"real_name"`
	DisplayName archive.Text `json:"display_name"`
	Title       archive.Text `json:"title"`
	Bot         archive.Text `json:"bot_id"`
}

func (u *user) displayName() string {
	return archive.CutName(string(cmp.Or(u.Profile.DisplayName, u.Profile.RealName, u.RealName, u.Name, u.ID)))
}

// people is what the conversion of messages needs to know about users.
type people struct {
	names         map[string]string // by id of the user
	userIDByBotID map[string]string // a bot has both a user id and a bot id
	isBot         map[string]bool   // by id of the user
	// cannotJoin has the ids of the users who must not become members of a community, even if a channel lists them:
	// Slackbot, guests, deleted users, and users of other workspaces.
	cannotJoin map[string]bool
	// team identifies who made the export. It is the id of an organisation if most users belong to one, and otherwise
	// the id of the workspace with the most users.
	team string
}

// userLists returns the paths of the lists of users: those in the export's main folder (s.top), and one for each workspace.
func (s *Source) userLists() []string {
	names := []string{s.top + "users.json", s.top + "org_users.json"}
	for _, w := range s.workspaces {
		if w.folder != s.top {
			names = append(names, w.folder+"users.json")
		}
	}
	return names
}

// listPeople fills s.people from the lists of users, before the import begins. It ignores invalid entries, because
// readPeople reads the lists again and reports them.
func (s *Source) listPeople(ctx context.Context) error {
	s.people = people{
		names: map[string]string{slackbot: "Slackbot"}, userIDByBotID: map[string]string{},
		isBot: map[string]bool{slackbot: true}, cannotJoin: map[string]bool{slackbot: true},
	}
	usersByWorkspace, usersByOrganisation, userCount := map[string]int{}, map[string]int{}, 0
	origins := map[string]origin{} // by id of the user
	var noReports archive.Discard
	for _, name := range s.userLists() {
		s.usage.Use(name)
		err := archive.ReadList(ctx, s.files, name, importer.KindUser, noReports, func(_ string, u *user) error {
			id := string(u.ID)
			if id == "" {
				return nil
			}
			s.people.names[id], origins[id] = u.displayName(), u.origin()
			if u.IsBot {
				s.people.isBot[id] = true
			}
			if u.Deleted || u.IsGuest || u.IsStranger {
				s.people.cannotJoin[id] = true
			}
			if u.Profile.Bot != "" {
				s.people.userIDByBotID[string(u.Profile.Bot)] = id
			}
			if !u.IsStranger {
				usersByWorkspace[string(u.Team)]++
				usersByOrganisation[string(u.Enterprise.ID)]++
				userCount++
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	s.people.team = mostFrequent(usersByWorkspace)
	// An organisation needs a majority, because a shared channel can bring a few users of a foreign one into the lists.
	organisation := mostFrequent(usersByOrganisation)
	if hasMajority := 2*usersByOrganisation[organisation] > userCount; hasMajority {
		s.people.team = organisation
	}
	for id, from := range origins {
		if !s.belongsToExport(from) {
			s.people.cannotJoin[id] = true
		}
	}
	return nil
}

// mostFrequent returns the key with the highest count, or "" if there is none. It first deletes the key "" from counts.
func mostFrequent(counts map[string]int) string {
	delete(counts, "")
	best := ""
	for _, key := range slices.Sorted(maps.Keys(counts)) { // sorted, so that a tie always has the same winner
		if counts[key] > counts[best] {
			best = key
		}
	}
	return best
}

// readPeople passes on the workspaces, the users and their memberships. It also reports the files of the export that
// cannot be read. It is a function for importer.Part.Read.
func (s *Source) readPeople(ctx context.Context, out importer.Output) error {
	for _, f := range s.files.Skipped {
		out.LeaveOut(f.Name, importer.KindFile, f.Reason)
	}
	for _, w := range s.workspaces {
		const location = "channels.json" // a workspace has no entry of its own in the export
		if err := out.Add(location, importer.Community{Key: w.key, Name: w.name, CreatedAt: w.createdAt}); err != nil {
			return err
		}
		if why := s.whyNameIsIgnored(w); why != "" {
			out.Repaired(location, importer.KindCommunity, why)
		}
	}
	// No list contains Slackbot, so its location is "Slack" instead of a file name.
	if err := out.Add("Slack", importer.User{Key: slackbot, Username: "slackbot", DisplayName: "Slackbot"}); err != nil {
		return err
	}
	for _, name := range s.userLists() {
		err := archive.ReadList(ctx, s.files, name, importer.KindUser, out, func(location string, u *user) error {
			if err := out.Add(location, s.convertUser(u)); err != nil {
				return err
			}
			u.reportLosses(location, out)
			if u.ID == "" { // a membership needs the id of its user
				return nil
			}
			for _, w := range s.workspaces {
				if w.folder+"users.json" == name { // only the workspace's own list makes a user a member
					return s.addMember(location, w, u, out)
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (u *user) reportLosses(location string, out importer.Output) {
	if realName := cmp.Or(u.Profile.RealName, u.RealName); realName != "" && string(realName) != u.displayName() {
		out.Repaired(location, importer.KindUser, "it has a display name and a full name: only the display name is imported")
	}
}

func (s *Source) convertUser(u *user) importer.User {
	r := importer.User{
		Key: importer.Key(u.ID), Username: string(u.Name), DisplayName: u.displayName(), About: string(u.Profile.Title),
	}
	// The avatar is the first file whose path begins with __avatars/<id>/.
	if picture := s.firstFile(s.top+"__avatars/", string(u.ID), "/"); picture != "" {
		r.Avatar = &importer.File{Name: picture, Path: picture}
	}
	return r
}

// addMember makes a user a member of the community. It leaves out deleted users. It also leaves out guests and users of
// other workspaces, because as members they would see channels that they could not read in Slack.
func (s *Source) addMember(location string, w *workspace, u *user, out importer.Output) error {
	switch {
	case u.Deleted:
		return nil
	case u.IsGuest:
		out.LeaveOut(location, importer.KindMember,
			"as a guest it could read only some channels, but members can read all public ones")
		return nil
	case u.IsStranger, !s.belongsToExport(u.origin()):
		out.LeaveOut(location, importer.KindMember, "it belongs to another workspace, with which channels were shared")
		return nil
	}
	member := importer.Member{Community: w.key, User: importer.Key(u.ID)}
	if u.IsAdmin {
		return importer.AddAdmin(out, location, member)
	}
	return out.Add(location, member)
}

// origin has the ids of a user's workspace and organisation. Older exports name neither.
type origin struct{ workspace, organisation string }

func (u *user) origin() origin { return origin{string(u.Team), string(u.Enterprise.ID)} }

// belongsToExport reports whether a user belongs to the workspace or organisation of the export, or has no origin.
func (s *Source) belongsToExport(from origin) bool {
	return from == origin{} || from.workspace == s.people.team || from.organisation == s.people.team
}
