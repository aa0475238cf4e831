package validate

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// rule is one compiled rule of a field. Most rules set name, message and passes. A few set only failures.
type rule struct {
	name    string // identifies the rule in errors; existing Socket.IO clients expect these names
	message string // the error text for a value that breaks the rule
	limit   int    // of the rules min, max and atMost

	passes   func(v jsonValue) bool                  // reports whether the value obeys the rule
	failures func(v jsonValue) []protocol.FieldError // for a rule with several error texts; returns nil for a valid value
}

// ruleSet is the compiled rule tag of a field. The options that convert a value, such as trim, are applied in decoder.go.
type ruleSet struct {
	rules         []rule
	optional      bool // skip the rules for a missing field or null
	optionalBlank bool // skip them also for an empty string

	trim        bool // remove spaces at both ends, which phone keyboards add; never set for passwords
	nfc         bool // normalize to Unicode NFC, because some systems send letter and accent separately
	visibleName bool // a name that other users see; names.Clean cleans it before the rules are checked
	numeric     bool // accept numbers as text
	endOfDay    bool // a date without a time means the end of that day

	pathUUID  bool      // an id in the path; a malformed id is an error
	pathID    bool      // an id in the path; a malformed id becomes the zero id, which matches nothing
	queryUUID bool      // an id in the query, which may be missing or empty
	queryInt  *intQuery // an integer in the query; nil for other fields
}

// failures returns an error for each rule that the value of a field breaks; nil if there is none.
func (s *ruleSet) failures(field string, v jsonValue) (failed []protocol.FieldError) {
	if s.visibleName && v.Str != "" && !names.Visible(v.Str) { // other rules report an empty name
		return []protocol.FieldError{{Field: field, Rule: "isVisible", Message: field + " must have characters that can be seen"}}
	}
	if (s.optional && v.Type == gjson.Null) || (s.optionalBlank && isBlank(v)) {
		return nil
	}
	for _, r := range s.rules {
		if r.failures != nil {
			failed = append(failed, r.failures(v)...)
		} else if !r.passes(v) {
			failed = append(failed, protocol.FieldError{Field: field, Rule: r.name, Message: r.message, Limit: r.limit})
		}
	}
	return failed
}

// compileRules compiles the rule tag of a field, for example
//
//	rule:"optional,string,max=100|Name it in at most 100 characters"
//
// where the text after | replaces the message of its rule. t is the field's type. An unknown rule causes a panic.
func compileRules(field, tag string, t reflect.Type) *ruleSet {
	set := &ruleSet{}
	afterArray := false // whether the rule "array" came earlier in the tag
	for _, item := range protocol.SplitRules(tag) {
		spec, message, _ := strings.Cut(item, "|")
		name, arg, _ := strings.Cut(spec, "=")
		switch name {
		case "optional":
			set.optional = true
		case "optionalBlank":
			set.optionalBlank = true
		case "trim":
			set.trim = true
		case "nfc":
			set.nfc = true
		case "name":
			set.visibleName = true
		case "numeric":
			set.numeric = true
		case "endOfDay":
			set.endOfDay = true
		case "pathUUID":
			set.pathUUID = true
		case "pathID":
			set.pathID = true
		case "queryUUID":
			set.queryUUID = true
		case "queryInt": // a page size up to maxLimit; the argument is the default
			set.queryInt = &intQuery{defaultValue: float64(mustAtoi(field, arg)), min: 1, max: maxLimit}
		case "queryLimit": // a page size up to maxLimit; a missing or non-numeric value is an error
			set.queryInt = &intQuery{strict: true, min: 1, max: maxLimit}
		case "queryOffset": // a row number from 0; the argument is the default
			set.queryInt = &intQuery{defaultValue: float64(mustAtoi(field, arg)), max: math.MaxInt32}
		case "queryWindow": // a page size; the argument is both the default and the maximum
			set.queryInt = &intQuery{defaultValue: float64(mustAtoi(field, arg)), min: 1, max: float64(mustAtoi(field, arg))}
		default:
			r := newRule(field, name, arg, t, afterArray)
			if message != "" {
				r.message = message
			}
			set.rules = append(set.rules, r)
			afterArray = afterArray || name == "array"
		}
	}
	return set
}

// maxSafeInteger is the largest integer that JavaScript represents exactly.
const maxSafeInteger = 1<<53 - 1

// newRule compiles one rule for a field of type t. arg is the text after "=" in the tag. afterArray means that the rule
// "array" comes earlier in the tag. Rules for elements then accept a non-array, so that it is reported only once.
func newRule(field, name, arg string, t reflect.Type, afterArray bool) rule {
	hasType := func(expected gjson.Type) func(jsonValue) bool {
		return func(v jsonValue) bool { return v.Type == expected }
	}
	matches := func(pattern *regexp.Regexp) func(jsonValue) bool {
		return func(v jsonValue) bool { return v.Type == gjson.String && pattern.MatchString(v.Str) }
	}
	eachElement := func(passes func(jsonValue) bool) func(jsonValue) bool {
		return func(v jsonValue) bool {
			if !v.IsArray() {
				return afterArray // pass if the rule "array" has already reported the wrong type
			}
			allPass := true
			v.ForEach(func(_, element jsonValue) bool { allPass = passes(element); return allPass })
			return allPass
		}
	}
	switch name {
	case "string":
		return rule{name: "isString", message: field + " must be a string", passes: hasType(gjson.String)}
	case "nonempty":
		return rule{name: "isNotEmpty", message: field + " should not be empty", passes: func(v jsonValue) bool { return !isBlank(v) }}
	case "printable":
		return rule{name: "isPrintable", message: field + " must not contain control characters or invisible characters",
			passes: func(v jsonValue) bool { return names.Printable(v.Str) }}
	case "bool":
		return rule{name: "isBoolean", message: field + " must be a boolean value", passes: jsonValue.IsBool}
	case "int":
		return rule{name: "isInt", message: field + " must be an integer number", passes: func(v jsonValue) bool {
			return isInteger(v, math.MaxInt32) // the column in Postgres has 32 bits
		}}
	case "whole": // for an int64. Values other than numbers pass, because the rule "number" reports them
		return rule{name: "isInt", message: field + " must be an integer number", passes: func(v jsonValue) bool {
			return v.Type != gjson.Number || isInteger(v, maxSafeInteger)
		}}
	case "object":
		return rule{name: "isObject", message: field + " must be an object", passes: jsonValue.IsObject}
	case "number":
		return rule{name: "isNumber", message: field + " must be a number conforming to the specified constraints", passes: func(v jsonValue) bool {
			return v.Type == gjson.Number && !math.IsInf(v.Num, 0) // 1e999 is infinite
		}}
	case "min", "max", "atMost":
		return newBound(field, name, mustAtoi(field, arg), t)
	case "strings": // the argument names members of an object that must be strings
		return rule{failures: func(v jsonValue) (failed []protocol.FieldError) {
			for member := range strings.SplitSeq(arg, ";") {
				if v.IsObject() && v.Get(member).Type != gjson.String {
					failed = append(failed, protocol.FieldError{Field: field, Rule: "isString", Message: field + "." + member + " must be a string"})
				}
			}
			return failed
		}}
	case "array":
		return rule{name: "isArray", message: field + " must be an array", passes: jsonValue.IsArray}
	case "arrayMin":
		limit := mustAtoi(field, arg)
		return rule{name: "arrayMinLength", message: field + " must contain at least " + arg + " elements",
			passes: func(v jsonValue) bool { return arrayLength(v) >= limit }}
	case "arrayMax":
		limit := mustAtoi(field, arg)
		return rule{name: "arrayMaxSize", message: field + " must contain no more than " + arg + " elements",
			passes: func(v jsonValue) bool { return arrayLength(v) <= limit }} // the length is 0 if v is not an array
	case "uuid":
		return rule{name: "isUuid", message: field + " must be a UUID", passes: isUUID}
	case "eachUUID":
		return rule{name: "isUuid", message: "each value in " + field + " must be a UUID", passes: eachElement(isUUID)}
	case "eachAction":
		allowed := protocol.EveryAction().Names()
		return rule{name: "isEnum", message: "each value in " + field + " must be one of the following values: " + strings.Join(allowed, ", "),
			passes: eachElement(func(v jsonValue) bool { return isOneOf(v, allowed) })}
	case "email":
		return rule{name: "isEmail", message: field + " must be an email", passes: isEmail}
	case "enum":
		allowed := strings.Split(arg, ";")
		return rule{name: "isEnum", message: field + " must be one of the following values: " + strings.Join(allowed, ", "),
			passes: func(v jsonValue) bool { return isOneOf(v, allowed) }}
	case "jsDate": // text or milliseconds since 1970, as for new Date(x) in JavaScript
		return rule{name: "isDate", message: field + " must be a Date instance", passes: func(v jsonValue) bool { _, ok := jsDate(v); return ok }}
	case "hourMinute":
		return rule{name: "matches", message: field + " must be in HH:mm format (24-hour)", passes: matches(hourMinute)}
	case "timeZone":
		return rule{name: "isTimeZone", message: field + " must be a valid IANA time-zone", passes: isTimeZone}
	case "language":
		return rule{name: "isLocale", message: field + " must be a BCP 47 language tag, such as pt-BR", passes: func(v jsonValue) bool {
			return isLanguageTag(v) || arg == "orEmpty" && v.Raw == `""`
		}}
	case "isoDate":
		return rule{name: "isDateString", message: field + " must be a valid ISO 8601 date string", passes: isISODate}
	case "pattern":
		return rule{name: "matches", message: field + " must match " + arg + " regular expression", passes: matches(regexp.MustCompile(arg))}
	case "username":
		return rule{name: "matches", passes: func(v jsonValue) bool { return names.IsUsername(v.Str) },
			message: "Username can only contain letters, numbers, underscores, hyphens, and periods between them"}
	case "groupName":
		return rule{name: "matches", passes: func(v jsonValue) bool { return names.IsGroupName(v.Str) },
			message: field + " can only contain letters, numbers, underscores, and hyphens"}
	case "emojiName":
		return rule{name: "matches", passes: func(v jsonValue) bool { return protocol.IsEmojiName(v.Str) },
			message: field + " must have 2 to 32 lowercase letters, digits or underscores, or one that is not ASCII"}
	case "spans":
		return rule{failures: spanFailures}
	}
	panic(fmt.Sprintf("validate: field %s has an unknown rule %q", field, name))
}

// newBound compiles the rule "min", "max" or "atMost". The limit applies to the length of a string in characters, or to
// a number itself. "atMost" is like "max", but lets values of the wrong type pass, because another rule reports them.
func newBound(field, name string, limit int, t reflect.Type) rule {
	isText, isMin := kindOf(t) == reflect.String, name == "min"
	expectedType, measure := gjson.Number, func(v jsonValue) float64 { return v.Num }
	if isText {
		expectedType, measure = gjson.String, func(v jsonValue) float64 {
			if isMin { // selectors alone must not reach a minimum
				v.Str = protocol.WithoutVariationSelectors(v.Str)
			}
			return float64(protocol.CountCharacters(v.Str))
		}
	}
	var r rule
	switch {
	case isMin && isText:
		r = rule{name: "minLength", message: fmt.Sprintf("%s must be longer than or equal to %d characters", field, limit)}
	case isMin:
		r = rule{name: "min", message: fmt.Sprintf("%s must not be less than %d", field, limit)}
	case isText:
		r = rule{name: "maxLength", message: fmt.Sprintf("%s must be shorter than or equal to %d characters", field, limit)}
	default:
		r = rule{name: "max", message: fmt.Sprintf("%s must not be greater than %d", field, limit)}
	}
	r.limit = limit
	r.passes = func(v jsonValue) bool {
		if v.Type != expectedType {
			return name == "atMost" // only "atMost" lets a value of the wrong type pass
		}
		if isMin {
			return measure(v) >= float64(limit)
		}
		return measure(v) <= float64(limit)
	}
	return r
}

// kindOf returns the kind of a type. For a pointer or a protocol.Patch it is the kind of the value inside.
func kindOf(t reflect.Type) reflect.Kind {
	switch {
	case t.Kind() == reflect.Pointer:
		return kindOf(t.Elem())
	case isPatch(t):
		return kindOf(patchValueType(t))
	}
	return t.Kind()
}

func mustAtoi(field, s string) int {
	n, err := strconv.Atoi(s)
	if err != nil {
		panic(fmt.Sprintf("validate: field %s: %q is not a number", field, s))
	}
	return n
}
