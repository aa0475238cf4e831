package settings

import (
	"fmt"
	"maps"
	"slices"
)

// IsSet reports whether a setting has a value from anywhere, even an empty one, and not its default.
func (s *Set) IsSet(name string) bool { return s.find(name).flag.IsSet() }

// HasFile reports whether the operator has named a configuration file.
func (s *Set) HasFile() bool { return s.configPath != "" }

// FallBack gives a value to a setting that has none. origin says where the value comes from.
func (s *Set) FallBack(name, value, origin string) error {
	item := s.find(name)
	if item.flag.IsSet() {
		return nil
	}
	item.origin = origin
	if err := item.flag.Set(name, value); err != nil {
		return fmt.Errorf("%s: %s: %w", origin, name, err)
	}
	return nil
}

// FallBackToFile calls FallBack with each value of a configuration file. Check reports the file's other mistakes.
func (s *Set) FallBackToFile(path string) error {
	s.configPath = path
	earlierErrors := s.configFile().errs
	s.file = readFile(path)
	s.file.errs = append(earlierErrors, s.file.errs...)
	for _, name := range slices.Sorted(maps.Keys(s.file.values)) {
		if s.find(name) == nil {
			continue
		}
		if err := s.FallBack(name, s.file.values[name], path); err != nil {
			return err
		}
	}
	return nil
}
