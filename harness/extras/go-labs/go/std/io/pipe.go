// Package io has a pipe whose ends wait in the simulation.
package io

import (
	"io"

	"flotilla/sim"
)

const otherEnd = "the other end of an io.Pipe"

type pipe struct {
	// current is the write that readers take from. Other writes wait for their turn.
	current *write
	// The errors are nil while the reader's and the writer's end are open.
	readerError error
	writerError error
	waiting     sim.Queue
}

type write struct {
	unread []byte
	isDone bool
}

type PipeReader struct{ pipe *pipe }

type PipeWriter struct{ pipe *pipe }

func Pipe() (*PipeReader, *PipeWriter) {
	shared := &pipe{}
	return &PipeReader{shared}, &PipeWriter{shared}
}

func (p *pipe) isClosed() bool {
	return p.readerError != nil || p.writerError != nil
}

func (r *PipeReader) Read(into []byte) (int, error) {
	sim.Interleave()
	p := r.pipe
	for p.current == nil && !p.isClosed() {
		p.waiting.Wait(otherEnd)
	}
	if p.isClosed() {
		return 0, closingError(p.readerError, p.writerError)
	}
	count := copy(into, p.current.unread)
	p.current.unread = p.current.unread[count:]
	if len(p.current.unread) == 0 {
		p.current.isDone = true
		p.current = nil
		p.waiting.WakeAll()
	}
	return count, nil
}

func (w *PipeWriter) Write(data []byte) (int, error) {
	sim.Interleave()
	p := w.pipe
	own := &write{unread: data}
	for !own.isDone {
		if p.isClosed() {
			return len(data) - len(own.unread), closingError(p.writerError, p.readerError)
		}
		if p.current == nil {
			p.current = own
			p.waiting.WakeAll()
		}
		p.waiting.Wait(otherEnd)
	}
	return len(data), nil
}

// closingError reports the other end's error, unless the caller's own end is closed.
func closingError(ownError, otherError error) error {
	if ownError != nil {
		return io.ErrClosedPipe
	}
	return otherError
}

func (r *PipeReader) Close() error { return r.CloseWithError(nil) }
func (w *PipeWriter) Close() error { return w.CloseWithError(nil) }

func (r *PipeReader) CloseWithError(cause error) error {
	if cause == nil {
		cause = io.ErrClosedPipe
	}
	r.pipe.close(&r.pipe.readerError, cause)
	return nil
}

func (w *PipeWriter) CloseWithError(cause error) error {
	if cause == nil {
		cause = io.EOF
	}
	w.pipe.close(&w.pipe.writerError, cause)
	return nil
}

// close keeps the first error of an end.
func (p *pipe) close(endError *error, cause error) {
	sim.Interleave()
	if *endError == nil {
		*endError = cause
	}
	p.waiting.WakeAll()
}
