package protocol

// RoleUsersGrant means that the caller may read who has a role. The edge then reads these users from Postgres.
type RoleUsersGrant struct {
	RoleID RoleID `json:"r"` // zero: the community has no such role
}
