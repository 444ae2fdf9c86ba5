// Package settings has the behavior that Go ties to a module's version.
// The builder adds a file that sets these variables before any other package is initialized.
package settings

var (
	// KeepsStaleTicks is true for modules older than Go 1.23.
	// There, Stop and Reset leave a tick that nobody has received in the channel.
	KeepsStaleTicks bool
	// ObeysSeed is true for modules older than Go 1.24. In newer ones, rand.Seed does nothing.
	ObeysSeed bool
	// MayBeUnseeded is true for modules older than Go 1.20. The compilers of that time gave
	// math/rand the seed 1, and today's give it a random one.
	MayBeUnseeded bool
)
