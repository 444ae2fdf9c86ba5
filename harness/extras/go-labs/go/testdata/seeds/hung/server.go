// Package hung is a student's server, which never answers.
package hung

import (
	"time"

	"example.com/seeds/labrpc"
)

type Server struct{ applied chan bool }

func (s *Server) tick() {
	<-time.After(time.Hour)
}

func Make() *Server {
	s := &Server{applied: make(chan bool)}
	go s.tick()
	return s
}

func (s *Server) Submit() {
	<-s.applied
}

// Put is the client's side, which only waits for the server.
func (s *Server) Put() {
	labrpc.Call(s.Submit)
}
