package testing

import (
	"regexp"
	"slices"
	"strings"
)

// A pattern is the value of -run. Each alternative has an expression per level of subtests.
type pattern [][]*regexp.Regexp

func parsePattern(text string) (parsed pattern, err error) {
	for _, alternative := range splitOutsideBrackets(text, '|') {
		var levels []*regexp.Regexp
		for _, level := range splitOutsideBrackets(alternative, '/') {
			expression, err := regexp.Compile(strings.ReplaceAll(level, " ", "_"))
			if err != nil {
				return nil, err
			}
			levels = append(levels, expression)
		}
		parsed = append(parsed, levels)
	}
	return parsed, nil
}

func splitOutsideBrackets(text string, separator byte) (parts []string) {
	var start, depth int
	isInClass := false
	for n := 0; n < len(text); n++ {
		switch character := text[n]; {
		case character == '\\':
			n++
		case character == '[' || isInClass:
			isInClass = character != ']'
		case character == '(':
			depth++
		case character == ')':
			depth--
		case character == separator && depth == 0:
			parts = append(parts, text[start:n])
			start = n + 1
		}
	}
	return append(parts, text[start:])
}

// isChosen skips a test only if -skip has no further level, which would be for its subtests.
func isChosen(name string) bool {
	depth := strings.Count(name, "/") + 1
	applicable := slices.DeleteFunc(slices.Clone(options.skipped), func(levels []*regexp.Regexp) bool {
		return len(levels) > depth
	})
	return options.pattern.matches(name) && !applicable.matches(name)
}

func (p pattern) matches(name string) bool {
	parts := strings.Split(name, "/")
	return slices.ContainsFunc(p, func(levels []*regexp.Regexp) bool {
		for n := range min(len(parts), len(levels)) {
			if !levels[n].MatchString(parts[n]) {
				return false
			}
		}
		return true
	})
}
