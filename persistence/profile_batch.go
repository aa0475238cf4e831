package persistence

import (
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// userList is the key of one call of Profiles.
type userList = *[]protocol.UserID

// Profiles is PublicUsers for clients. Concurrent calls share a statement, because all readers of a page ask for its authors.
func (db *DB) Profiles(ctx context.Context, ids []protocol.UserID) ([]protocol.PublicUser, error) {
	found, _, err := db.profiles(ctx, &ids)
	return found, err
}

func (db *DB) readProfiles(ctx context.Context, lists []userList) (map[userList][]protocol.PublicUser, error) {
	wantedBy, found := map[protocol.UserID][]userList{}, make(map[userList][]protocol.PublicUser, len(lists))
	for _, list := range lists {
		found[list] = []protocol.PublicUser{}
		for _, id := range *list {
			wantedBy[id] = append(wantedBy[id], list)
		}
	}
	users, err := db.PublicUsers(ctx, slices.Collect(maps.Keys(wantedBy)))
	for _, user := range users {
		for _, list := range slices.Compact(wantedBy[user.ID]) { // a list can name a user twice
			found[list] = append(found[list], user)
		}
	}
	return found, err
}
