package protocol

// ProfileChanged notifies a user actor that another actor has changed the user's profile in Postgres. The actor reads
// the profile again. If this notification gets lost, the actor keeps the old profile until the actor restarts.
type ProfileChanged struct{}

// ProfileImageRemoved makes a user actor read and publish the profile, from which admins have removed an image. The answer is *Done.
type ProfileImageRemoved struct{}

// ExpireStatus makes a user actor remove the user's status if its time is up. The answer is *Done.
type ExpireStatus struct{}
