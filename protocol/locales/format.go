package locales

import (
	"strconv"
	"strings"
	"time"
)

// Date returns the day of t, in t's time zone.
func (l *Language) Date(t time.Time) string {
	words := l.Format()
	months := [...]func() string{
		words.MonthJanuary, words.MonthFebruary, words.MonthMarch, words.MonthApril, words.MonthMay, words.MonthJune,
		words.MonthJuly, words.MonthAugust, words.MonthSeptember, words.MonthOctober, words.MonthNovember, words.MonthDecember,
	}
	return words.Date(strconv.Itoa(t.Day()), months[t.Month()-1](), strconv.Itoa(t.Year()))
}

// DateAndTime uses the 24-hour clock, and names t's time zone.
func (l *Language) DateAndTime(t time.Time) string {
	words := l.Format()
	return words.DateAndTime(l.Date(t), words.Time(t.Format("15"), t.Format("04"), t.Format("MST")))
}

// List joins items without a word such as "and".
func (l *Language) List(items []string) string {
	return strings.Join(items, l.Format().ListSeparator())
}
