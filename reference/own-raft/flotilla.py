"""The loop of input and output for lab 12: version 1 of the protocol in programs.md.

Given. You need not change this file. It holds no rule of Raft.
"""
import json
import os
import random
import sys
import traceback

_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode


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

    def set_timer(self, after_ms):
        """Sets the server's one timer, in place of the one before. None stops it."""
        self._add(type="setTimer", afterMs=after_ms)

    def _add(self, **effect):
        self._effects.append(_encode(effect))


def _handle(given, servers, create_server, timing):
    kind = given["type"]
    if kind == "hello":
        return _encode({"protocol": 1, **timing})
    if kind == "end":
        servers.pop(given["id"], None)
        return "{}"
    if kind == "boot":
        environment = Environment(given)
        servers[given["id"]] = environment, create_server(environment)
    environment, server = servers[given["id"]]
    environment.now_ms = given["now"]
    index = None
    if kind == "receive":
        server.receive(given["from"], given["message"])
    elif kind == "timer":
        server.on_timer()
    elif kind == "start":
        index = server.start(given["command"])
    elif kind == "snapshot":
        server.snapshot(given["index"], given["data"])
    effects, environment._effects = ",".join(environment._effects), []
    rest = _encode({"state": server.get_state(), "index": index})
    return '{"effects":[' + effects + "]," + rest[1:]


def _describe(error):
    frames = traceback.extract_tb(error.__traceback__)
    folder = os.path.dirname(os.path.abspath(__file__))
    own = [frame for frame in frames if frame.filename != __file__
           and os.path.abspath(frame.filename).startswith(folder)] or frames
    place = f"{os.path.basename(own[-1].filename)}:{own[-1].lineno}"
    return f"{type(error).__name__}: {error} ({place})"


def serve(create_server, **timing):
    """Answers the kit until its input ends. From here on, print() writes into the trace.

    To choose your own timing, add heartbeatIntervalMs=100, electionTimeoutMs=300.
    """
    answers, sys.stdout = sys.stdout.buffer, sys.stderr
    servers = {}
    for line in sys.stdin:
        try:
            answer = _handle(json.loads(line), servers, create_server, timing)
        except Exception as error:
            traceback.print_exc()
            answer = _encode({"error": _describe(error)})
        answers.write(answer.encode() + b"\n")
        answers.flush()
