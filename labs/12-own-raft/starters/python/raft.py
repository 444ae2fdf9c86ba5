"""Lab 12: your Raft. Test it with: npx flotilla test 12a"""
import flotilla


class Server:
    """One life of one server. Keep all state in here: many servers share this process.

    Failures and pictures show self.role, self.voted_for, self.commit_index and self.log as soon
    as you have them.
    """

    def __init__(self, environment):
        """The server starts, for the first time or after a crash. See flotilla.Environment."""
        self.environment = environment
        # TODO(lab 12): set up the server's state and its timer, in place of the next line.
        raise NotImplementedError

    def receive(self, sender, message):
        """Another server's message has arrived."""
        raise NotImplementedError

    def on_timer(self):
        """The time that was given to environment.set_timer is over."""
        raise NotImplementedError

    def start(self, command):
        """A leader adds the command to its log and returns its index. Others return None."""
        raise NotImplementedError

    def snapshot(self, index, data):
        """data is the service's state after index. The log up to there may go."""

    def get_state(self):
        """Returns a dict such as {"term": 3, "isLeader": False}. The kit asks after every input.

        Add "role", "votedFor", "commitIndex" or "log" if you keep one under another name.
        """
        raise NotImplementedError


if __name__ == "__main__":
    flotilla.serve(Server)
