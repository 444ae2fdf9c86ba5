// Package net has Unix sockets between simulated processes. It opens no real socket.
package net

import (
	"net"
	"syscall"

	"flotilla/sim"
)

var listenersByName = map[string]*listener{}

type listener struct {
	address   *net.UnixAddr
	backlog   []*connection
	acceptors sim.Queue
	owner     *sim.Process
	isClosed  bool
}

// Interfaces finds none, so a UUID package draws a random node ID.
func Interfaces() ([]net.Interface, error) { return nil, nil }

func unixAddress(function, network, name string) *net.UnixAddr {
	if network != "unix" {
		sim.FailUnsupported(function + " for " + network)
	}
	return &net.UnixAddr{Net: network, Name: name}
}

func socketError(operation string, address net.Addr, cause error) error {
	return &net.OpError{Op: operation, Net: address.Network(), Addr: address, Err: cause}
}

func Listen(network, name string) (net.Listener, error) {
	address := unixAddress("net.Listen", network, name)
	if listenersByName[name] != nil {
		return nil, socketError("listen", address, syscall.EADDRINUSE)
	}
	l := &listener{address: address, owner: sim.CurrentProcess}
	listenersByName[name] = l
	l.owner.AtEnd(func() { l.Close() })
	return l, nil
}

func Dial(network, name string) (net.Conn, error) {
	address := unixAddress("net.Dial", network, name)
	l := listenersByName[name]
	if l == nil {
		return nil, socketError("dial", address, syscall.ECONNREFUSED)
	}
	client := newConnection(address, sim.CurrentProcess)
	server := newConnection(address, l.owner)
	client.peer = server
	server.peer = client
	l.backlog = append(l.backlog, server)
	l.acceptors.WakeAll()
	return client, nil
}

func (l *listener) Addr() net.Addr { return l.address }

func (l *listener) Accept() (net.Conn, error) {
	for len(l.backlog) == 0 && !l.isClosed {
		l.acceptors.Wait("a connection to its socket")
	}
	if l.isClosed {
		return nil, socketError("accept", l.address, net.ErrClosed)
	}
	accepted := l.backlog[0]
	l.backlog = l.backlog[1:]
	return accepted, nil
}

func (l *listener) Close() error {
	if l.isClosed {
		return socketError("close", l.address, net.ErrClosed)
	}
	l.isClosed = true
	delete(listenersByName, l.address.Name)
	for _, waiting := range l.backlog {
		waiting.Close()
	}
	l.acceptors.WakeAll()
	return nil
}
