"""The loop of input and output for lab 12: version 1 of the protocol in programs.md.

Given. You need not change this file. It holds no rule of Raft.
"""
import enum
import json
import os
import random
import sys
import threading
import time
import traceback

# Standard output carries the answers to the kit, so print() goes to standard error.
_answers, sys.stdout = sys.stdout, sys.stderr

_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode
# A state is only shown, so it may hold values that JSON lacks.
_encode_state = json.JSONEncoder(separators=(",", ":"), allow_nan=False, default=str).encode


class Environment:
    """A server acts through its environment. A crash may come between any two calls."""

    def __init__(self, boot):
        self.name = boot["self"]
        # All servers of the cluster, this one included.
        self.servers = boot["servers"]
        self.heartbeat_interval_ms = boot["heartbeatIntervalMs"]
        self.election_timeout_ms = boot["electionTimeoutMs"]
        # The records that were on the disk at this boot, oldest first.
        self.records = boot["records"]
        # The only clock and the only source of chance that a server may use.
        self.now_ms = boot["now"]
        self.random = random.Random(boot["seed"])
        self._effects = []
        self._restored_index = 0

    def send(self, to, message):
        """Sends a copy of a dict that has a string under "type"."""
        self._add(type="send", to=to, message=message)

    def append(self, record):
        """Adds a record to the disk. A crash may lose it until the next sync."""
        self._add(type="append", record=record)

    def sync(self):
        """Makes all appended records survive a crash."""
        self._add(type="sync")

    def rewrite(self, records):
        """Replaces all records in one step, which is also synced."""
        self._add(type="rewrite", records=records)

    def apply(self, index, command):
        """Gives the service a committed command. An entry of your own is None, or is skipped."""
        self._add(type="apply", index=index, command=command)

    def restore(self, index, data):
        """Replaces the service's state by a snapshot."""
        self._add(type="restore", index=index, data=data)
        self._restored_index = index

    def set_timer(self, after_ms):
        """Sets the server's one timer, in place of the one before. None stops it."""
        self._add(type="setTimer", afterMs=after_ms)

    def _add(self, **effect):
        self._effects.append(_encode(effect))


# The rest of this file talks to the kit. You need not read it.

_ROLES = ("follower", "candidate", "leader")
# A field of the state comes from the first of these attributes that the server has.
_ATTRIBUTES = {
    "role": ("role", "state"),
    "votedFor": ("voted_for", "votedFor"),
    "commitIndex": ("commit_index", "commitIndex"),
    "log": ("log",),
    "lastIncludedIndex": ("last_included_index", "lastIncludedIndex"),
}
# The beginning of a command is enough to tell it from others.
_COMMAND_SHOWN = 40
# An input that takes so long is probably in an endless loop.
_STUCK_SECONDS = 3


def _is_count(value):
    return type(value) is int and 0 <= value < 2 ** 53


def _role_name(value):
    return (value.name if isinstance(value, enum.Enum) else str(value)).lower()


def _fits(field, value):
    if field == "role":
        return isinstance(value, (str, enum.Enum)) and _role_name(value) in _ROLES
    if field == "votedFor":
        return value is None or isinstance(value, str)
    return isinstance(value, list) if field == "log" else _is_count(value)


def _whole_state(server):
    """Adds the attributes with the paper's names to the answer of get_state."""
    state = server.get_state()
    if not isinstance(state, dict):
        raise TypeError(f"get_state returned {state!r}, and not a dict with term and isLeader")
    state, attributes = dict(state), getattr(server, "__dict__", {})
    for field, names in _ATTRIBUTES.items():
        for name in names:
            if name in attributes and field not in state and _fits(field, attributes[name]):
                state[field] = attributes[name]
    if _fits("role", state.get("role")):
        state["role"] = _role_name(state["role"])
    return state


def _read_entry(entry):
    """Reads a dict or an object with a term, or a pair of a term and a command. Else None."""
    if isinstance(entry, (list, tuple)) and not hasattr(entry, "term"):
        numbers = [value for value in entry if _is_count(value)]
        term = numbers[0] if len(numbers) == 1 else None
        texts = entry
    else:
        fields = entry if isinstance(entry, dict) else {
            name: getattr(entry, name, None) for name in ("term", "command", "cmd", "data")
            if hasattr(entry, name)}
        term = fields.get("term")
        texts = [fields["command"]] if "command" in fields else fields.values()
    commands = [text[:_COMMAND_SHOWN] for text in texts if isinstance(text, str)]
    return {"term": term, "command": commands[0] if commands else None} if _is_count(term) else None


class _LogReport:
    """Tells the kit of one server's log, from the first entry that has changed."""

    # Many logs begin with an unused entry. A log that begins with a snapshot does not show that.
    placeholder_count = 0

    def __init__(self):
        # These entries were reported last. The first of them follows the index in base.
        self.entries, self.base = None, 0
        # Snapshots have replaced the log up to this index, as far as the server's calls show.
        self.guessed_base = 0

    def take_change(self, state, is_snapshot, restored_index):
        """Takes the log out of the state. Returns None if it is the same, or cannot be read."""
        if not isinstance(state.get("log"), (list, tuple)):
            return None
        entries = self.without_placeholder(list(state.pop("log")))
        before = self.entries or []
        if is_snapshot:
            self.guessed_base += max(0, len(before) - len(entries))
        if _is_count(restored_index):
            self.guessed_base = max(self.guessed_base, restored_index)
        base = self.find_base(state, len(entries))
        same = _count_same(before[base - self.base:] if base >= self.base else [], entries)
        news = [_read_entry(entry) for entry in entries[same:]]
        if None in news:
            return None
        ends_as_before = self.entries is not None and self.base + len(before) == base + len(entries)
        self.entries, self.base = entries, base
        if base > 0:
            state.setdefault("lastIncludedIndex", base)
        return None if ends_as_before and not news else {"from": base + same + 1, "entries": news}

    def without_placeholder(self, log):
        if self.entries is None and log:
            first = _read_entry(log[0])
            if log[0] is None or first is not None and first["term"] == 0:
                _LogReport.placeholder_count = 1
        return log[_LogReport.placeholder_count:]

    def find_base(self, state, entry_count):
        last_index, snapshot_index = state.get("lastIndex"), state.get("lastIncludedIndex")
        if _is_count(last_index) and last_index >= entry_count:
            return last_index - entry_count
        return snapshot_index if _is_count(snapshot_index) else self.guessed_base


def _count_same(before, after):
    length = min(len(before), len(after))
    if before[:length] == after[:length]:
        return length
    return next(position for position in range(length) if before[position] != after[position])


def _handle(given, servers, create_server, timing):
    kind = given["type"]
    if kind == "hello":
        return _encode({"protocol": 1, **timing})
    if kind == "end":
        servers.pop(given["id"], None)
        return "{}"
    if kind == "boot":
        environment = Environment(given)
        servers[given["id"]] = environment, create_server(environment), _LogReport()
    environment, server, log_report = servers[given["id"]]
    environment.now_ms = given["now"]
    answer = {}
    if kind == "receive":
        server.receive(given["from"], given["message"])
    elif kind == "timer":
        server.on_timer()
    elif kind == "start":
        answer["index"] = server.start(given["command"])
    elif kind == "snapshot":
        server.snapshot(given["index"], given["data"])
    effects, environment._effects = ",".join(environment._effects), []
    state = _whole_state(server)
    change = log_report.take_change(state, kind == "snapshot", environment._restored_index)
    if change is not None:
        answer["log"] = change
    answer["state"] = state
    return '{"effects":[' + effects + "]," + _encode_state(answer)[1:]


def _describe(error):
    """Names the error and the lines of your files that led to it, innermost first."""
    this_file = os.path.abspath(__file__)
    folder = os.path.dirname(this_file) + os.sep
    stack = []
    for frame in reversed(traceback.extract_tb(error.__traceback__)):
        file = os.path.abspath(frame.filename)
        is_own = file.startswith(folder) and file != this_file and os.path.isfile(file)
        place = f"{frame.name} ({file[len(folder):]}:{frame.lineno})"
        if is_own and place not in stack:
            stack.append(place)
    text = f"threw {type(error).__name__}: {error}".rstrip(": ")
    return {"text": text, "stack": stack, "isNotWritten": isinstance(error, NotImplementedError)}


class _LoopWatch(threading.Thread):
    """Prints where an input is stuck. The kit shows that place if no answer ever comes."""

    def __init__(self):
        super().__init__(daemon=True)
        self.watched_id = threading.get_ident()
        # This is the input that is being handled, or None.
        self.line = None

    def run(self):
        reported = None
        while True:
            line = self.line
            time.sleep(_STUCK_SECONDS)
            if line is None or line is not self.line or line is reported:
                continue
            reported = line
            frames = traceback.format_stack(sys._current_frames()[self.watched_id])
            sys.stderr.write("\nTraceback (most recent call last):\n" + "".join(frames) +
                             "This input is stuck. Is there a loop that does not end?\n")


def serve(create_server, **timing):
    """Answers the kit until its input ends.

    To choose your own timing, add heartbeatIntervalMs=100, electionTimeoutMs=300.
    """
    answers = _answers.buffer
    servers = {}
    watch = _LoopWatch()
    watch.start()
    for line in sys.stdin:
        watch.line = line
        try:
            answer = _handle(json.loads(line), servers, create_server, timing)
        except Exception as error:
            answer = _encode({"error": _describe(error)})
        watch.line = None
        answers.write(answer.encode() + b"\n")
        answers.flush()
