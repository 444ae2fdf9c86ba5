package sim

// idleWorkersMax limits the memory that stays after a burst of goroutines.
const idleWorkersMax = 256

// A worker is a real goroutine that runs one simulated goroutine after another.
// A new one would have to grow its stack again for each RPC.
type worker struct {
	turn chan struct{}
	job  func()
}

var idleWorkers []*worker

func takeWorker() *worker {
	if last := len(idleWorkers) - 1; last >= 0 {
		w := idleWorkers[last]
		idleWorkers = idleWorkers[:last]
		return w
	}
	w := &worker{turn: make(chan struct{})}
	go func() {
		for range w.turn {
			w.job()
		}
	}()
	return w
}

// retire must not be called after a Goexit, which ends the real goroutine too.
func (w *worker) retire() {
	w.job = nil
	if len(idleWorkers) < idleWorkersMax {
		idleWorkers = append(idleWorkers, w)
	} else {
		close(w.turn)
	}
}
