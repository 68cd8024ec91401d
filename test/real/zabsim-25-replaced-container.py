"""ZABSIM-25: a client replaces an empty container with a persistent znode while the followers' disks stall. The leader
still finds the container in its tree, and deletes the new znode in its place."""

import time

from servers.client import CONTAINER
from servers.ensemble import Ensemble, conclude

CHECK_S = 6

servers = Ensemble(shim=True, jvm=[f"-Dznode.container.checkIntervalMs={CHECK_S * 1000}"]).up()
client = servers.session(servers.leader)
followers = servers.followers
client.call("createContainer", path="/jobs", flags=CONTAINER)
client.create("/jobs/job")
client.call("delete", path="/jobs/job")
servers.stall_fsync(*followers)
client.send_together(("delete", {"path": "/jobs"}), ("create", {"path": "/jobs"}))
time.sleep(CHECK_S + 1)
servers.release_fsync(*followers)
errors = [client.reply()[1] for _ in range(2)]
client.sync()
is_there = "jobs" in client.children()
conclude(
    errors == [0, 0] and not is_there,
    f"errors of the delete and of the create of a persistent /jobs: {errors}; it exists a moment later: {is_there}",
)
