package ratelimit

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Limit allows at most Max hits in a window of length Per, which begins with the first hit. The hit that exceeds the
// limit starts a block, which also has the length Per. Hits during a block are refused and do not extend it.
type Limit struct {
	Name string // short, medium or long; clients see it in the names of headers
	Max  int
	Per  time.Duration
}

// ByClass has the limits of each rate class. Every operation belongs to one class; the class RateExempt has no limits.
// A hit is counted against the limits of its class one after the other, until one refuses it. Existing clients rely on
// these numbers.
var ByClass = map[protocol.RateClass][]Limit{
	protocol.RateDefault:      standardLimits(20, 500),
	protocol.RateLogin:        standardLimits(4, 10),
	protocol.RateLogout:       standardLimits(2, 5),
	protocol.RateRegister:     standardLimits(3, 10),
	protocol.RateSetup:        standardLimits(2, 5),
	protocol.RateInvite:       standardLimits(5, 20),
	protocol.RateSSO:          standardLimits(10, 120),
	protocol.RatePassword:     standardLimits(2, 5),
	protocol.RateReset:        standardLimits(3, 10),
	protocol.RatePerItem:      burstLimits, // differs from RateBurst in that it also limits calls over sockets
	protocol.RateBurst:        burstLimits,
	protocol.RateExport:       {{"short", 1, time.Second}, {"medium", 3, time.Minute}, {"long", 10, time.Hour}},
	protocol.RateNickname:     {{"short", 3, time.Second}, {"medium", 10, time.Minute}, {"long", 30, time.Hour}},
	protocol.RateEventChange:  {{"short", 20, time.Second}, {"medium", 40, time.Minute}, {"long", 300, time.Hour}},
	protocol.RateGIFSearch:    {{"short", 5, time.Second}, {"medium", 60, time.Minute}, {"long", 600, time.Hour}},
	protocol.RateDryRun:       {{"short", 3, time.Second}, {"medium", 20, time.Minute}, {"long", 200, time.Hour}},
	protocol.RateSnapshot:     {{"short", 3, time.Second}, {"medium", 10, time.Minute}, {"long", 200, time.Hour}},
	protocol.RateInteraction:  {{"short", 5, time.Second}, {"medium", 25, 10 * time.Second}, {"long", 100, time.Minute}},
	protocol.RateAutocomplete: {{"short", 10, time.Second}, {"medium", 60, 10 * time.Second}, {"long", 240, time.Minute}},
	protocol.RateCalendarFeed: {{"short", 10, time.Second}, {"medium", 20, time.Minute}, {"long", 120, time.Hour}},
	protocol.RateVisitor:      standardLimits(20, 240),
	protocol.RateVisitorFile:  {{"short", 100, time.Second}, {"medium", 600, time.Minute}, {"long", 3000, time.Hour}},
	// An operator may test each node of a cluster, and again after each change to a firewall.
	protocol.RateConnectionTest: {{"short", 2, time.Second}, {"medium", 10, time.Minute}, {"long", 100, time.Hour}},
	// At its start, a bot may register each of its commands, or its list for each of its communities.
	protocol.RateCommandChange: {{"short", 50, time.Second}, {"medium", 300, time.Minute}, {"long", 2000, time.Hour}},
	// The "short" limit of RateCapture is never reached. It exists because clients see it in headers.
	protocol.RateCapture: {{"short", 100, 10 * time.Second}, {"medium", 3, time.Minute}, {"long", 15, time.Hour}},
}

// burstLimits are for operations that clients call many times at once: they mark up to 100
// notifications as read when a channel is opened, and read every conversation after a reconnect.
var burstLimits = []Limit{{"short", 200, time.Second}, {"medium", 1000, 10 * time.Second}, {"long", 3000, time.Minute}}

// AppliesToSockets reports whether the limits of a class also count calls over sockets. The other classes limit only
// REST, because sockets have rate limits of their own.
func AppliesToSockets(class protocol.RateClass) bool {
	return class != protocol.RateDefault && class != protocol.RateExempt && class != protocol.RateBurst
}

var (
	// Refreshes limit the requests that exchange a valid refresh token for new tokens. They are high, because every
	// browser tab refreshes its token, and a client that is refused must log in again.
	Refreshes = standardLimits(20, 60)
	// Visits limit each of the cheap requests that every browser of a network sends without a login.
	Visits = []Limit{{"short", 500, time.Second}, {"medium", 1000, 10 * time.Second}, {"long", 2000, time.Minute}}
	// Refunds is how many successful attempts at one operation a network has for free. Further ones count like failures.
	Refunds = []Limit{{"long", 1000, 10 * time.Minute}}
	// RefundedRegistrations replaces Refunds for registrations with an invite. It bounds what a leaked invite allows.
	RefundedRegistrations = []Limit{{"long", 300, time.Hour}}
	// HelpSearches limit the searches of the manual from one network.
	HelpSearches = []Limit{{"long", 300, time.Minute}}
	// Conversions limit the HEIC photos of one user that are converted during their upload. Each holds up other previews.
	Conversions = []Limit{{"long", 30, 10 * time.Minute}}
	// Upgrades limit the upgrades to websockets from one network.
	Upgrades = []Limit{{"short", 500, time.Second}, {"medium", 1000, 10 * time.Second}, {"long", 2000, time.Minute}}
	// LoginAttempts limit the attempts at one account from one network. A successful login resets their counters.
	LoginAttempts = []Limit{{"short", 10, time.Minute}, {"medium", 20, 10 * time.Minute}, {"long", 50, time.Hour}}
	// LoginAttemptsFromNewNetworks limit the attempts at one account from all new networks together. A network is new if
	// nobody has logged in to the account from it. These limits stop an attacker who has many networks, while the user
	// can still log in from a known network.
	LoginAttemptsFromNewNetworks = []Limit{{"long", 100, time.Hour}}
)

// Values of Source.Factor.
const (
	ProxyFactor = 10
	// LoginFactor is for LoginAttempts. It allows a forger no more guesses an hour than LoginAttemptsFromNewNetworks.
	LoginFactor = 2
)

// standardLimits returns three limits: the two given ones, and between them a fixed one of 100 hits in 10 seconds.
func standardLimits(perSecond, perMinute int) []Limit {
	return []Limit{{"short", perSecond, time.Second}, {"medium", 100, 10 * time.Second}, {"long", perMinute, time.Minute}}
}

// maxLimits is the greatest number of limits that a hit is counted against.
const maxLimits = 3
