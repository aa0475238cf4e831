package ratelimit

import "time"

// Bots replace the limits of RateDefault for bots, which serve many people at once.
var Bots = []Limit{{"short", 50, time.Second}, {"medium", 300, 10 * time.Second}, {"long", 1500, time.Minute}}
