package sim

// An UntypedCase is a send or a receive on a channel whose type is known only at run time.
type UntypedCase struct {
	Channel any
	IsSend  bool
	Value   any
}

// SelectUntyped acts like a select statement. It chooses -1 for the default.
func SelectUntyped(cases []UntypedCase, hasDefault bool) (chosen int, received any, isOpen bool) {
	chosen = -1
	BeginSelect()
	for position, untyped := range cases {
		c := &selectCase{channel: stateOf(untyped.Channel)}
		c.isSend = untyped.IsSend
		c.value = untyped.Value
		c.publish = func() {
			if c.isSend && c.hasMetClose {
				Panic("send on closed channel")
			}
			chosen = position
			if !c.isSend && !c.hasMetClose {
				received = c.value
				isOpen = true
			}
		}
		addCase(c)
	}
	EndSelect(hasDefault)
	return chosen, received, isOpen
}
