// Package slog connects the standard package to the kit's loggers.
package slog

import (
	"log"
	"log/slog"

	simlog "flotilla/std/log"
)

func NewLogLogger(handler slog.Handler, level slog.Level) *simlog.Logger {
	return simlog.New(slog.NewLogLogger(handler, level).Writer(), "", 0)
}

// SetDefault also sends the lines of the package log to the new handler, as Go does.
func SetDefault(logger *slog.Logger) {
	before := log.Writer()
	slog.SetDefault(logger)
	if log.Writer() != before {
		simlog.Redirect(log.Writer())
		simlog.SetFlags(0)
	}
}
