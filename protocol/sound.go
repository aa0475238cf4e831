package protocol

import "fmt"

// Limits of the soundboard. The rules of CreateSound and UpdateSound repeat those of the name and the emoji.
const (
	MaxSounds       = 500 // per community
	MaxSoundBytes   = 1 * mib
	MaxSoundSeconds = 30
	MaxSoundName    = 50 // characters
	MaxSoundEmoji   = 16 // characters; one emoji can consist of ten
)

// Sound is an audio file on a community's soundboard. No operation plays it: a client downloads the file and publishes it
// to the call as an audio track with the name "soundboard" and the source UNKNOWN.
type Sound struct {
	ID          SoundID     `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	Name        string      `json:"name"`
	Emoji       *string     `json:"emoji"`
	FileID      FileID      `json:"fileId"`
	CreatedBy   *UserID     `json:"createdBy"` // null: the account was deleted
	CreatedAt   Instant     `json:"createdAt"`
}

// ListSounds returns the sounds of a community, ordered by name. It is for members who may add or delete sounds, or play them in any
// channel.
type ListSounds struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// CreateSound adds a sound to a community's soundboard. Upload its file first, with the resource type SOUNDBOARD_SOUND and the
// community's ID.
type CreateSound struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"name,max=50,nonempty,string"`
	Emoji       *string     `json:"emoji" rule:"optional,atMost=16,string"`
	FileID      FileID      `json:"fileId" rule:"uuid"`

	ID SoundID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// UpdateSound changes the name or the emoji of a sound.
type UpdateSound struct {
	CommunityID CommunityID   `path:"communityId" json:"communityId" rule:"pathUUID"`
	SoundID     SoundID       `path:"soundId" json:"soundId" rule:"pathUUID"`
	Name        *string       `json:"name" rule:"optional,name,max=50,nonempty,string"`
	Emoji       Patch[string] `json:"emoji" rule:"optional,atMost=16,string"`
}

// DeleteSound deletes a sound with its file.
type DeleteSound struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	SoundID     SoundID     `path:"soundId" json:"soundId" rule:"pathUUID"`
}

// UploadForSound asks whether the caller may upload the file of a sound.
type UploadForSound UploadForCommunity

// Operations on sounds.
var (
	SoundList = DefineGranted[ListSounds, SoundsGrant, []Sound](Operation{
		Name: "sound.list", Method: "GET", Path: "/api/soundboard/community/{communityId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId",
	})
	SoundCreate = Define[CreateSound, Sound](Operation{
		Name: "sound.create", Method: "POST", Path: "/api/soundboard/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateSoundboardSound,
		Audit: LoggedChange(AuditSound),
	})
	SoundUpdate = Define[UpdateSound, Sound](Operation{
		Name: "sound.update", Method: "PATCH", Path: "/api/soundboard/community/{communityId}/{soundId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateSoundboardSound,
		Audit: LoggedChange(AuditSound),
	})
	SoundDelete = Define[DeleteSound, None](Operation{
		Name: "sound.delete", Method: "DELETE", Path: "/api/soundboard/community/{communityId}/{soundId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteSoundboardSound,
		Audit: LoggedChange(AuditSound),
	})
	FileForSound = Define[UploadForSound, None](Operation{
		Name: "file.forSound", Method: "GET", Path: "/api/file-upload/sound/{communityId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateSoundboardSound,
	})
)

// Events. All members get them, so they contain only ids.
var (
	// EventSoundCreated reports that a sound was added or restored. All members of the community get it.
	EventSoundCreated = DefineEvent[SoundChanged]("soundboardSoundCreated")
	// EventSoundUpdated reports that the name or the emoji of a sound has changed. All members of the community get it.
	EventSoundUpdated = DefineEvent[SoundChanged]("soundboardSoundUpdated")
	// EventSoundDeleted reports that a sound was deleted. All members of the community get it.
	EventSoundDeleted = DefineEvent[SoundChanged]("soundboardSoundDeleted")
)

// SoundChanged names the sound that an event is about.
type SoundChanged struct {
	CommunityID CommunityID `json:"communityId"`
	SoundID     SoundID     `json:"soundId"`
}

// Errors about sounds.
var (
	ReasonSoundNameTaken = defineReason("SOUND_NAME_TAKEN")
	ReasonSoundNotFound  = defineReason("SOUND_NOT_FOUND")
	ReasonSoundTooLong   = defineReason("SOUND_TOO_LONG")
	ReasonTooManySounds  = defineReason("TOO_MANY_SOUNDS")

	ErrSoundNotFound = NotFound(ReasonSoundNotFound, "Sound not found")
	ErrSoundTooLong  = unprocessable(ReasonSoundTooLong, "A sound must not be longer than %d seconds", MaxSoundSeconds)
	ErrTooManySounds = Conflict(ReasonTooManySounds, fmt.Sprintf("A community can have at most %d sounds", MaxSounds))
)
