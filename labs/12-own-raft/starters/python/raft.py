"""Lab 12: your Raft. Test it with: npm test -- 12 --program "python3 raft.py" """
import flotilla


class Server:
    """One life of one server. Keep all state in here: many servers share this process."""

    def __init__(self, environment):
        """The server starts, for the first time or after a crash. See flotilla.Environment."""
        self.environment = environment

    def receive(self, sender, message):
        """Another server's message has arrived."""

    def on_timer(self):
        """The time that was given to environment.set_timer is over."""

    def start(self, command):
        """A leader adds the command to its log and returns its index. Others return None."""
        return None

    def snapshot(self, index, data):
        """data is the service's state after index. The log up to there may go."""

    def get_state(self):
        """The kit asks after every input. Further fields are shown in traces and failures."""
        return {"term": 0, "isLeader": False}


if __name__ == "__main__":
    flotilla.serve(Server)
