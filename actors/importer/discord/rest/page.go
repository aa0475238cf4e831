package rest

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// maxListed limits a list such as the members of a guild, which an import keeps in memory.
const maxListed = 1_000_000

// List reads all pages of a route that continues after an ID. route ends with ? or &.
func List[T any](ctx context.Context, c *Client, route string, pageSize int, idOf func(*T) discord.Snowflake) (all []T, err error) {
	for after := discord.Snowflake(0); len(all) <= maxListed; {
		var entries page[T]
		if err := c.Get(ctx, fmt.Sprintf("%slimit=%d&after=%s", route, pageSize, after), &entries); err != nil {
			return nil, err
		}
		last := after
		for i := range entries {
			if id := idOf(&entries[i]); id > after {
				all, last = append(all, entries[i]), max(last, id)
			}
		}
		if len(entries) < pageSize || last == after {
			return all, nil
		}
		after = last
	}
	return nil, fmt.Errorf("%s has more than %d entries", route, maxListed)
}

// page is an array, except that the voters of a poll come in an object.
type page[T any] []T

func (p *page[T]) UnmarshalJSON(b []byte) error {
	if b[0] == '{' {
		return json.Unmarshal(b, &struct{ Users *[]T }{(*[]T)(p)})
	}
	return json.Unmarshal(b, (*[]T)(p))
}
