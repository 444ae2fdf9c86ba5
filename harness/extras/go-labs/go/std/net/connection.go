package net

import (
	"bytes"
	"io"
	"net"
	"syscall"
	"time"

	"flotilla/sim"
)

// A connection is one end of a socket. Its buffer has no limit, so a write never waits.
type connection struct {
	address  net.Addr
	peer     *connection
	received bytes.Buffer
	readers  sim.Queue
	isClosed bool
}

func newConnection(address net.Addr, owner *sim.Process) *connection {
	c := &connection{address: address}
	owner.AtEnd(func() { c.Close() })
	return c
}

func (c *connection) Read(into []byte) (int, error) {
	for !c.isClosed {
		if c.received.Len() > 0 || len(into) == 0 {
			return c.received.Read(into)
		}
		if c.peer.isClosed {
			return 0, io.EOF
		}
		c.readers.Wait("data from a socket")
	}
	return 0, socketError("read", c.address, net.ErrClosed)
}

func (c *connection) Write(data []byte) (int, error) {
	if c.isClosed {
		return 0, socketError("write", c.address, net.ErrClosed)
	}
	if c.peer.isClosed {
		return 0, socketError("write", c.address, syscall.EPIPE)
	}
	c.peer.readers.WakeAll()
	return c.peer.received.Write(data)
}

func (c *connection) Close() error {
	if c.isClosed {
		return socketError("close", c.address, net.ErrClosed)
	}
	c.isClosed = true
	c.received = bytes.Buffer{}
	c.readers.WakeAll()
	c.peer.readers.WakeAll()
	return nil
}

func (c *connection) LocalAddr() net.Addr              { return c.address }
func (c *connection) RemoteAddr() net.Addr             { return c.address }
func (c *connection) SetDeadline(end time.Time) error  { return c.SetReadDeadline(end) }
func (c *connection) SetWriteDeadline(time.Time) error { return nil }

func (c *connection) SetReadDeadline(time.Time) error {
	sim.FailUnsupported("Conn.SetReadDeadline")
	return nil
}
