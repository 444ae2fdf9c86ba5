lab 10, every-schedule
# How a job survives a worker's crash. The coordinator, C, has three map tasks and two reduce tasks for two workers.
W1 → C  WorkerStarted life=0
W2 → C  WorkerStarted life=0
# Both workers report to C. It gives each a map task.
crash W2
C and W2 exchange messages
# W2 crashes before it has done its task. C does not know that.
C and W1 exchange messages
# W1 finishes the other two map tasks. No reduce task can start, because one map's output is missing.
start W2
W2 → C  WorkerStarted life=1
# W2 restarts, and remembers nothing. C hands out the unfinished task again.
C and W2 exchange messages
C and W1 exchange messages
# The last map finishes, so the reduce tasks start. W1 has already done one of them.
C and W2 exchange messages
# W2 finishes the other. The result is the same as without the crash.
