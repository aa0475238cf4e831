package public

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The cost of formatting a text is estimated before parsing it. The unit is one character that may be markup.
const (
	pageBudget     = 16_000
	maxMessageCost = pageBudget / 2
	lineCost       = 3
	bytesPerUnit   = 32
)

// chooseFormatted returns which messages of a page fit into its budget: the first one, and then the cheapest. So a costly
// reply takes nothing from ordinary ones.
func chooseFormatted(messages []persistence.PublicMessage) []bool {
	costs, order := make([]int, len(messages)), make([]int, len(messages))
	for i := range messages {
		costs[i], order[i] = messageCost(&messages[i]), i
	}
	slices.SortStableFunc(order[min(1, len(order)):], func(a, b int) int { return cmp.Compare(costs[a], costs[b]) })
	isFormatted, left := make([]bool, len(messages)), pageBudget
	for _, i := range order {
		if costs[i] <= min(left, maxMessageCost) {
			isFormatted[i], left = true, left-costs[i]
		}
	}
	return isFormatted
}

func messageCost(m *persistence.PublicMessage) (cost int) {
	for _, span := range m.Extra.WithoutFallback(m.Spans) {
		cost += textCost(protocol.ValueOr(span.Text, ""))
	}
	for _, text := range extraTexts(m) {
		cost += textCost(text)
	}
	return cost
}

func textCost(text string) int {
	cost := lineCost + len(text)/bytesPerUnit
	for i := range len(text) {
		switch text[i] {
		case '\n':
			cost += lineCost
		case '*', '_', '~', '|', '`', '\\', '[', '<', '>', ':':
			cost++
		case 'h', 'H', 'w', 'W':
			start := text[i:min(len(text), i+len("http"))]
			if strings.EqualFold(start, "http") || strings.EqualFold(start, "www.") {
				cost += lineCost
			}
		}
	}
	return cost
}
