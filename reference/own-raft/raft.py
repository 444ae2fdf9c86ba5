"""Raft: one whole server, from elections to snapshots (Figures 2 and 13).

The design is that of raft.ts, whose comments say more.
"""
from dataclasses import dataclass
from typing import Optional

import flotilla

# An unanswered request counts as lost after this many heartbeats.
RESEND_AFTER_HEARTBEATS = 4


class DurableState:
    """The persistent state of Figure 2. It notes what has changed, and save() writes that."""

    def __init__(self, disk):
        self.disk = disk
        self.current_term, self.voted_for = 0, None
        self.snapshot = {"lastIncludedIndex": 0, "lastIncludedTerm": 0, "data": ""}
        self.entries = []
        self.unsaved_from = None
        self.is_snapshot_unsaved = False
        for record in disk.records:
            self.set_vote(record["currentTerm"], record["votedFor"])
            self.snapshot = record.get("snapshot", self.snapshot)
            self.replace_from(record["from"], record["entries"])
        self.unsaved_from = None

    @property
    def snapshot_index(self):
        return self.snapshot["lastIncludedIndex"]

    @property
    def last_index(self):
        return self.snapshot_index + len(self.entries)

    def term_at(self, index):
        """None beyond the log's end, and before the snapshot's last entry."""
        if index == self.snapshot_index:
            return self.snapshot["lastIncludedTerm"]
        is_held = self.snapshot_index < index <= self.last_index
        return self.entry_at(index)["term"] if is_held else None

    def entry_at(self, index):
        return self.entries[index - self.snapshot_index - 1]

    def entries_from(self, index):
        return self.entries[index - self.snapshot_index - 1:]

    def set_vote(self, term, voted_for):
        self.current_term, self.voted_for = term, voted_for
        self.unsaved_from = self.unsaved_from or self.last_index + 1

    def replace_from(self, index, entries):
        self.entries[index - self.snapshot_index - 1:] = entries
        self.unsaved_from = min(self.unsaved_from or index, index)

    def compact(self, index, term, data):
        """Entries after the snapshot stay if the log agrees with it (Figure 13)."""
        self.entries = self.entries_from(index + 1) if self.term_at(index) == term else []
        self.snapshot = {"lastIncludedIndex": index, "lastIncludedTerm": term, "data": data}
        self.is_snapshot_unsaved = True

    def save(self):
        if self.is_snapshot_unsaved:
            record = self.record_from(self.snapshot_index + 1)
            self.disk.rewrite([{**record, "snapshot": self.snapshot}])
        elif self.unsaved_from is not None:
            self.disk.append(self.record_from(self.unsaved_from))
            self.disk.sync()
        self.unsaved_from, self.is_snapshot_unsaved = None, False

    def record_from(self, index):
        return {"currentTerm": self.current_term, "votedFor": self.voted_for,
                "from": index, "entries": self.entries_from(index)}


@dataclass
class Progress:
    """A leader's knowledge of one follower."""
    next_index: int
    match_index: int = 0
    # The last index of the one request with data that is under way, and its age in heartbeats.
    unanswered_index: Optional[int] = None
    unanswered_for: int = 0


class Server:
    def __init__(self, environment):
        self.environment = environment
        self.durable = DurableState(environment)
        self.others = [server for server in environment.servers if server != environment.name]
        self.majority = len(environment.servers) // 2 + 1
        self.commit_index, self.last_applied = self.durable.snapshot_index, 0
        self.outbox = []
        self.become_follower()
        self.reset_election_timer()
        self.finish_input()

    # The four inputs. Each changes the state, and then calls finish_input.

    def receive(self, sender, message):
        kind, term = message["type"], message["term"]
        if term > self.durable.current_term:
            self.enter_term(term)
        if term == self.durable.current_term:
            self.HANDLERS[kind](self, sender, message)
        elif kind == "RequestVote":
            self.send(sender, "Vote", voteGranted=False)
        elif kind in ("AppendEntries", "InstallSnapshot"):
            self.send(sender, "Refused", prevLogIndex=-1, conflictIndex=0)
        self.finish_input()

    def on_timer(self):
        if self.role == "leader":
            self.send_heartbeats()
        else:
            self.become_candidate()
        self.finish_input()

    def start(self, command):
        if self.role != "leader":
            return None
        self.append_and_replicate(command)
        self.finish_input()
        return self.durable.last_index

    def snapshot(self, index, data):
        if index > self.durable.snapshot_index:
            self.durable.compact(index, self.durable.term_at(index), data)
            self.finish_input()

    def get_state(self):
        durable = self.durable
        return {"term": durable.current_term, "isLeader": self.role == "leader",
                "role": self.role, "votedFor": durable.voted_for, "commitIndex": self.commit_index,
                "log": durable.entries, "lastIndex": durable.last_index}

    def finish_input(self):
        """Saves, then sends, then applies. So a crash never takes back what anybody was told."""
        environment, durable = self.environment, self.durable
        durable.save()
        for to, message in self.outbox:
            environment.send(to, message)
        self.outbox = []
        if self.last_applied < durable.snapshot_index:
            self.last_applied = durable.snapshot_index
            environment.restore(self.last_applied, durable.snapshot["data"])
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            environment.apply(self.last_applied, durable.entry_at(self.last_applied)["command"])

    def send(self, to, kind, **body):
        self.outbox.append((to, {"type": kind, "term": self.durable.current_term, **body}))

    # Elections (§5.2, §5.4.1)

    def reset_election_timer(self):
        least = self.environment.election_timeout_ms
        self.environment.set_timer(self.environment.random.randrange(least, 2 * least))

    def become_follower(self):
        self.role, self.votes, self.followers = "follower", set(), {}

    def enter_term(self, term):
        if self.role == "leader":
            self.reset_election_timer()
        self.durable.set_vote(term, None)
        self.become_follower()

    def become_candidate(self):
        durable, name = self.durable, self.environment.name
        durable.set_vote(durable.current_term + 1, name)
        self.role, self.votes = "candidate", set()
        self.reset_election_timer()
        for voter in self.others:
            self.send(voter, "RequestVote", lastLogIndex=durable.last_index,
                      lastLogTerm=durable.term_at(durable.last_index))
        self.on_vote(name, {"voteGranted": True})

    def on_request_vote(self, candidate, request):
        durable = self.durable
        own_end = durable.term_at(durable.last_index), durable.last_index
        is_up_to_date = (request["lastLogTerm"], request["lastLogIndex"]) >= own_end
        granted = is_up_to_date and durable.voted_for in (None, candidate)
        if granted:
            durable.set_vote(durable.current_term, candidate)
            self.reset_election_timer()
        self.send(candidate, "Vote", voteGranted=granted)

    def on_vote(self, voter, vote):
        if self.role != "candidate" or not vote["voteGranted"]:
            return
        self.votes.add(voter)
        if len(self.votes) >= self.majority:
            self.role = "leader"
            self.followers = {name: Progress(self.durable.last_index + 1) for name in self.others}
            self.environment.set_timer(self.environment.heartbeat_interval_ms)
            self.append_and_replicate(None)

    # The leader's side of replication (§5.3, §7)

    def append_and_replicate(self, command):
        durable = self.durable
        entry = {"term": durable.current_term, "command": command}
        durable.replace_from(durable.last_index + 1, [entry])
        for follower, progress in self.followers.items():
            self.send_news(follower, progress)
        self.advance_commit_index()

    def send_heartbeats(self):
        self.environment.set_timer(self.environment.heartbeat_interval_ms)
        for follower, progress in self.followers.items():
            progress.unanswered_for += 1
            if progress.unanswered_for >= RESEND_AFTER_HEARTBEATS:
                progress.unanswered_index = None
            if not self.send_news(follower, progress):
                previous = max(progress.next_index - 1, self.durable.snapshot_index)
                self.send_entries(follower, previous, [])

    def send_news(self, follower, progress):
        """Sends all that the follower lacks, unless a request is under way."""
        durable, first = self.durable, progress.next_index
        if progress.unanswered_index is not None or first > durable.last_index:
            return False
        if first <= durable.snapshot_index:
            self.send(follower, "InstallSnapshot", **durable.snapshot)
            progress.unanswered_index = durable.snapshot_index
        else:
            self.send_entries(follower, first - 1, durable.entries_from(first))
            progress.unanswered_index = durable.last_index
        progress.unanswered_for = 0
        return True

    def send_entries(self, follower, previous, entries):
        self.send(follower, "AppendEntries", prevLogIndex=previous,
                  prevLogTerm=self.durable.term_at(previous), entries=entries,
                  leaderCommit=self.commit_index)

    def on_stored(self, follower, answer):
        progress, match_index = self.followers.get(follower), answer["matchIndex"]
        if progress is None or match_index <= progress.match_index:
            return
        progress.match_index = match_index
        progress.next_index = max(progress.next_index, match_index + 1)
        if match_index >= (progress.unanswered_index or 0):
            progress.unanswered_index = None
        self.advance_commit_index()
        self.send_news(follower, progress)

    def on_refused(self, follower, answer):
        progress = self.followers.get(follower)
        if progress is None or answer["prevLogIndex"] != progress.next_index - 1:
            return
        progress.next_index = max(answer["conflictIndex"], progress.match_index + 1)
        progress.unanswered_index = None
        self.send_news(follower, progress)

    def advance_commit_index(self):
        """Only an entry of the current term is committed by counting its copies (Figure 8)."""
        durable = self.durable
        held = [durable.last_index] + [one.match_index for one in self.followers.values()]
        index = sorted(held)[-self.majority]
        if index > self.commit_index and durable.term_at(index) == durable.current_term:
            self.commit_index = index

    # The follower's side of replication (§5.3, §7)

    def on_append_entries(self, leader, request):
        durable, previous, entries = self.durable, request["prevLogIndex"], request["entries"]
        self.become_follower()
        self.reset_election_timer()
        # Committed entries equal the leader's. Some of them may be in the snapshot by now.
        if previous > self.commit_index and durable.term_at(previous) != request["prevLogTerm"]:
            self.send(leader, "Refused", prevLogIndex=previous,
                      conflictIndex=self.first_index_of_term_at(previous))
            return
        # A late request must not cut off newer entries, so only a conflict removes any.
        for offset, entry in enumerate(entries):
            index = previous + 1 + offset
            if index > self.commit_index and durable.term_at(index) != entry["term"]:
                durable.replace_from(index, entries[offset:])
                break
        match_index = previous + len(entries)
        self.commit_index = max(self.commit_index, min(request["leaderCommit"], match_index))
        self.send(leader, "Stored", matchIndex=match_index)

    def first_index_of_term_at(self, index):
        durable, term = self.durable, self.durable.term_at(index)
        if term is None:
            return durable.last_index + 1
        while index - 1 > self.commit_index and durable.term_at(index - 1) == term:
            index -= 1
        return index

    def on_install_snapshot(self, leader, request):
        index = request["lastIncludedIndex"]
        self.become_follower()
        self.reset_election_timer()
        if index > self.commit_index:
            self.durable.compact(index, request["lastIncludedTerm"], request["data"])
            self.commit_index = index
        self.send(leader, "Stored", matchIndex=index)

    HANDLERS = {
        "RequestVote": on_request_vote, "Vote": on_vote,
        "AppendEntries": on_append_entries, "InstallSnapshot": on_install_snapshot,
        "Stored": on_stored, "Refused": on_refused,
    }


if __name__ == "__main__":
    flotilla.serve(Server)
