package protocol

// ProfileChanged notifies a user actor that another actor has changed the user's profile in Postgres. The actor reads
// the profile again. If this notification gets lost, the actor keeps the old profile until the actor restarts.
type ProfileChanged struct{}
