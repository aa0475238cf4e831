package discordapi

import (
	"cmp"
	"net/http"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/recurrence"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}/scheduled-events", handle: listEvents},
		route{method: "POST", path: "/guilds/{guild}/scheduled-events", handle: createEvent},
		route{method: "GET", path: "/guilds/{guild}/scheduled-events/{event}", handle: getEvent},
		route{method: "PATCH", path: "/guilds/{guild}/scheduled-events/{event}", handle: editEvent},
		route{method: "DELETE", path: "/guilds/{guild}/scheduled-events/{event}", handle: deleteEvent},
	)
}

var errEventFinished = discord.NewError(http.StatusBadRequest, 180000, "Cannot update a finished event")

type eventRequest struct {
	recurrence.Edit
	Name        *string                  `json:"name"`
	Description discord.Optional[string] `json:"description"`
	Image       discord.Optional[string] `json:"image"`
	EntityType  discord.EntityType       `json:"entity_type"`
	ChannelID   discord.Snowflake        `json:"channel_id"`
	Metadata    discord.EntityMetadata   `json:"entity_metadata"`
	Status      *discord.EventStatus     `json:"status"`
}

// event reads {event} in {guild}.
func (r *request) event() (protocol.ScheduledEvent, error) {
	community, errGuild := r.guild()
	id, err := r.id("event", discord.KindEvent)
	if err := cmp.Or(errGuild, err); err != nil {
		return protocol.ScheduledEvent{}, err
	}
	fields := translate.Fields{"communityId": community, "eventId": id}
	shown, err := translate.Do[protocol.ShownEvent](r.View, protocol.ScheduledEventGet, fields)
	return shown.ScheduledEvent, err
}

func eventFields(e protocol.ScheduledEvent) translate.Fields {
	return translate.Fields{"communityId": e.CommunityID, "eventId": e.ID}
}

func (r *request) eventReply(e protocol.ScheduledEvent, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	return r.ScheduledEvent(e)
}

func listEvents(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	return r.OpenEvents(community)
}

func getEvent(r *request) (any, error) { return r.eventReply(r.event()) }

func createEvent(r *request) (any, error) {
	var body eventRequest
	community, err := r.guild()
	if err := cmp.Or(r.read(&body), err); err != nil {
		return nil, err
	}
	if body.Start == 0 {
		return nil, discord.Invalid("scheduled_start_time", "This field is required.")
	}
	fields := translate.Fields{"communityId": community}
	if err := r.addEventChanges(fields, body, protocol.ScheduledEvent{}); err != nil {
		return nil, err
	}
	return r.eventReply(translate.Do[protocol.ScheduledEvent](r.View, protocol.ScheduledEventCreate, fields))
}

func editEvent(r *request) (any, error) {
	var body eventRequest
	e, err := r.event()
	if err := cmp.Or(r.read(&body), err); err != nil {
		return nil, err
	}
	if e.Status == protocol.StatusCompleted || e.Status == protocol.StatusCanceled {
		return nil, errEventFinished
	}
	fields := eventFields(e)
	if body.Status != nil {
		if fields["status"], err = translate.StatusOf(*body.Status); err != nil {
			return nil, err
		}
	}
	if err := r.addEventChanges(fields, body, e); err != nil {
		return nil, err
	}
	return r.eventReply(translate.Do[protocol.ScheduledEvent](r.View, protocol.ScheduledEventUpdate, fields))
}

// addEventChanges translates what creating and editing have in common. It stores the cover.
func (r *request) addEventChanges(fields translate.Fields, body eventRequest, old protocol.ScheduledEvent) error {
	schedule, isRescheduled, err := body.Apply(old)
	if err := cmp.Or(err, r.addEventPlace(fields, body, old)); err != nil {
		return err
	}
	if isRescheduled {
		fields["schedule"] = schedule
	}
	if body.Name != nil {
		fields["name"] = body.Name
	}
	if body.Description.Given {
		fields["description"] = body.Description.OrZero()
	}
	switch image := body.Image.OrZero(); {
	case !body.Image.Given || image == protocol.ValueOr(r.PictureHash(old.CoverID), ""):
	case image == "":
		fields["coverId"] = nil
	default:
		upload := protocol.UploadFile{ResourceType: protocol.FileEventCover, ResourceID: r.community.String()}
		fields["coverId"], err = r.storeImage("image", image, upload)
	}
	return err
}

// addEventPlace ignores the field that the entity type doesn't use.
func (r *request) addEventPlace(fields translate.Fields, body eventRequest, old protocol.ScheduledEvent) (err error) {
	oldType := discord.EntityVoice
	if old.Location != "" {
		oldType = discord.EntityExternal
	}
	switch cmp.Or(body.EntityType, oldType) {
	case discord.EntityStage:
		return discord.Unsupported("stages")
	case discord.EntityVoice:
		if body.ChannelID != 0 {
			fields["channelId"], err = r.Resolve(discord.KindChannel, body.ChannelID)
		} else if old.ChannelID == nil {
			err = discord.Invalid("channel_id", "An event of the type 2 needs a voice channel.")
		}
	case discord.EntityExternal:
		if body.Metadata.Location != "" {
			fields["location"] = body.Metadata.Location
		} else if old.Location == "" {
			err = discord.Invalid("entity_metadata.location", "An event of the type 3 needs a location.")
		}
	default:
		err = discord.Invalid("entity_type", "Must be 2 or 3.")
	}
	return err
}

func deleteEvent(r *request) (any, error) {
	e, err := r.event()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.ScheduledEventDelete, eventFields(e))
}
