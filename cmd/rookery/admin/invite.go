package admin

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/protocol"
)

func inviteCommand() cli.Command {
	return cli.Command{Name: "invite", Usage: "create an invite link for new users", Flags: []cli.Flag{
		&cli.StringSliceFlag{Name: "community", Usage: "`name` or ID of a community that the users join; can be repeated"},
		&cli.IntFlag{Name: "uses", Usage: "maximum `number` of uses; 0 means no limit", Value: 1},
		&cli.IntFlag{Name: "days", Usage: "number of `days` until the link expires; 0 means never", Value: 7},
		jsonFlag(),
	}}
}

// createdInvite is what invite prints as JSON.
type createdInvite struct {
	URL string `json:"url"`
	protocol.Invite
}

// invite implements "rookery invite".
func invite(ctx context.Context, h *Host, command *cli.Command) error {
	uses, days := command.Int("uses"), command.Int("days")
	switch {
	case uses < 0:
		return fmt.Errorf("--uses must not be negative, %w", ErrUsage)
	case days < 0 || days > 3650:
		return fmt.Errorf("--days must be from 0 to 3650, %w", ErrUsage)
	}
	var request protocol.CreateInvite
	if uses > 0 {
		request.MaxUses = &uses
	}
	if days > 0 {
		request.ValidUntil = protocol.InstantOf(time.Now().AddDate(0, 0, days)).Ptr()
	}
	c, closeServer, err := h.connectOrStart(ctx)
	if err != nil {
		return err
	}
	defer closeServer()
	if request.CommunityIDs, err = findCommunities(ctx, c, command.StringSlice("community")); err != nil {
		return err
	}
	created, err := call(ctx, c, protocol.InviteCreate, request)
	if err != nil {
		return err
	}
	url := c.URL + "/join/" + created.Code
	return printResult(command, createdInvite{url, created}, func(out io.Writer) {
		fmt.Fprintf(out, "%s\n\n%s\n", url, validity(&created))
		c.warnIfLocalURL(out) // without a public URL, the link may work only on this machine
	})
}

// validity says how many users can register with an invite, and until when.
func validity(i *protocol.Invite) string {
	text := "Any number of users can register with it"
	if i.MaxUses != nil {
		text = pluralize(*i.MaxUses, "user") + " can register with it"
	}
	if i.ValidUntil != nil {
		text += ", until " + localMinute(*i.ValidUntil)
	}
	return text + "."
}

// findCommunities finds communities by id, or by name ignoring case.
func findCommunities(ctx context.Context, c *client, namesOrIDs []string) ([]protocol.CommunityID, error) {
	found := []protocol.CommunityID{}
	if len(namesOrIDs) == 0 {
		return found, nil
	}
	all, err := allCommunities(ctx, c)
	if err != nil {
		return nil, err
	}
	for _, name := range namesOrIDs {
		var matches []protocol.CommunityID
		for i := range all {
			if strings.EqualFold(all[i].Name, name) || all[i].ID.String() == strings.ToLower(name) {
				matches = append(matches, all[i].ID)
			}
		}
		switch len(matches) {
		case 0:
			return nil, fmt.Errorf("--community: there is no community %q", name)
		case 1:
			found = append(found, matches[0])
		default:
			return nil, fmt.Errorf("--community: %d communities are called %q, name one by its id: %v", len(matches), name,
				matches)
		}
	}
	return found, nil
}

// allCommunities reads all pages of the list of communities.
func allCommunities(ctx context.Context, c *client) ([]protocol.CommunityStats, error) {
	var all []protocol.CommunityStats
	request := protocol.ListCommunities{Limit: protocol.MaxCommunities} // Limit is the page size
	for {
		page, err := call(ctx, c, protocol.CommunityPages, request)
		if err != nil {
			return nil, err
		}
		all = append(all, page.Communities...)
		if page.ContinuationToken == nil {
			return all, nil
		}
		request.ContinuationToken = page.ContinuationToken.String()
	}
}
