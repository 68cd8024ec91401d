"""Starts, stops, kills and pauses the servers of a real ensemble on loopback.

ZK_CLASSPATH selects the classes of another release. With WORK, the servers' files stay in that folder.
"""

import atexit
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

from servers.ports import free_port
from servers.proxy import Proxy
from servers.client import Session, four_letter

HERE = os.path.dirname(os.path.abspath(__file__))
JARS = "/usr/share/java"
CLASSPATH = os.environ.get("ZK_CLASSPATH") or f"{JARS}/slf4j-simple.jar:{JARS}/zookeeper.jar"
WORK = os.environ.get("WORK") or tempfile.mkdtemp(prefix="zabsim-real-")
PORTS = ("quorum", "election")
# Programs of Zabsim.
ZABSIM = f"{HERE}/../../../../test/addons/java/zabsim"

if "WORK" not in os.environ:
    atexit.register(shutil.rmtree, WORK, ignore_errors=True)
try:
    # On a busy machine, the races would depend on what else runs. Only root may do this.
    os.setpriority(os.PRIO_PROCESS, 0, -20)
except PermissionError:
    pass
# Without this, a script that is ended from outside would not clean up.
signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))


def conclude(is_as_recorded, result):
    """Ends a script. `npm run tool -- real` reads the exit status: 0 if the servers did what README.md says."""
    print(("as recorded: " if is_as_recorded else "NOT as recorded: ") + result, flush=True)
    sys.exit(0 if is_as_recorded else 1)


def build(name, command):
    """Runs a compiler in the work folder, and returns the path of its result."""
    subprocess.run(command, cwd=WORK, check=True, stderr=subprocess.DEVNULL)
    return f"{WORK}/{name}"


def run_java(source, *arguments):
    """Compiles a Java program against ZooKeeper's classes, and starts it."""
    name = os.path.basename(source).removesuffix(".java")
    build(f"{name}.class", ["javac", "-nowarn", "-cp", CLASSPATH, "-d", WORK, source])
    options = ["-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"]
    command = ["java", *options, "-cp", f"{WORK}:{CLASSPATH}", name, *map(str, arguments)]
    program = subprocess.Popen(until_parent_dies(command), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    atexit.register(program.kill)
    return program


def run_zabsim(program, *arguments):
    """Runs one of Zabsim's programs, and returns the lines that it prints."""
    command = ["node", f"{ZABSIM}/{program}.ts", *map(str, arguments)]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()


def until_parent_dies(command):
    return ["setpriv", "--pdeathsig", "KILL", *command]


class Ensemble:
    """Servers 1 to n. Each has a folder of its own with its zoo.cfg, its data and its log."""

    def __init__(
        self,
        servers=3,
        *,
        jvm=(),
        tick_time=2000,
        shim=False,
        fsync_ms=None,
        proxied=None,
        zabsim=None,
        observer=None,
        joiners=(),
        settings=None,
    ):
        """
        jvm: options of Java.
        shim: shim.c is loaded, so `stall_fsync` works.
        fsync_ms: the servers' files are in memory, and every fsync takes this long, so it does not matter what else
        uses the disk.
        proxied: the sid of a server whose connections from and to the others go through proxies.
        zabsim: the sid of a server that runs Zabsim instead of ZooKeeper.
        observer: the sid of a server that does not vote.
        joiners: the sids of servers that no other one knows. A reconfiguration can add them.
        settings: more settings for zoo.cfg.
        """
        self.sids = range(1, servers + 1)
        self.jvm = jvm
        self.zabsim = zabsim
        self.environment = {}
        if shim or fsync_ms:
            library = build("shim.so", ["cc", "-shared", "-fPIC", "-o", "shim.so", f"{HERE}/shim.c", "-ldl"])
            self.environment = {"LD_PRELOAD": library, "FSYNC_US": str(int((fsync_ms or 0) * 1000))}
        self.folder = tempfile.mkdtemp(prefix="zabsim-ensemble-", dir="/dev/shm" if fsync_ms else WORK)
        self.processes = {}
        self.client_ports = {sid: free_port() for sid in self.sids}
        self.ports = {(sid, port): free_port() for sid in self.sids for port in PORTS}
        pairs = [(a, b) for a in self.sids for b in self.sids if a != b and proxied in (a, b)]
        self.proxies = {(a, b): {port: Proxy(self.ports[b, port]) for port in PORTS} for a, b in pairs}
        atexit.register(self.down)
        for sid in self.sids:
            known = [other for other in self.sids if other == sid or other not in joiners]
            self._configure(sid, {"tickTime": tick_time, **(settings or {})}, known, observer)

    def _configure(self, sid, settings, known, observer):
        home = self.home(sid)
        os.makedirs(f"{home}/data")
        with open(f"{home}/data/myid", "w") as file:
            file.write(f"{sid}\n")
        settings = {
            "initLimit": 10,
            "syncLimit": 5,
            "dataDir": f"{home}/data",
            "clientPort": self.client_ports[sid],
            "clientPortAddress": "127.0.0.1",
            "4lw.commands.whitelist": "*",
            "admin.enableServer": "false",
            "maxClientCnxns": 0,
            **settings,
        }
        for other in known:
            proxies = self.proxies.get((sid, other), {})
            ports = [proxies[port].port if proxies else self.ports[other, port] for port in PORTS]
            role = ":observer" if other == observer else ""
            settings[f"server.{other}"] = "127.0.0.1:{}:{}".format(*ports) + role
        with open(f"{home}/zoo.cfg", "w") as file:
            file.writelines(f"{name}={value}\n" for name, value in settings.items())

    def member(self, sid, role="participant"):
        """The line of a server in a reconfiguration."""
        ports = ":".join(str(self.ports[sid, port]) for port in PORTS)
        return f"server.{sid}=127.0.0.1:{ports}:{role};127.0.0.1:{self.client_ports[sid]}"

    def move(self, sid):
        """Chooses other ports for a server, which a reconfiguration with its `member` must give it."""
        self.client_ports[sid] = free_port()
        self.ports |= {(sid, port): free_port() for port in PORTS}

    def home(self, sid):
        return f"{self.folder}/server{sid}"

    def data(self, sid):
        """The folder with snapshots, log files and epochs."""
        return f"{self.home(sid)}/data/version-2"

    # ------------------------------------------------------------------------------------ processes

    def start(self, *sids):
        for sid in sids:
            self._start(sid)

    def _start(self, sid):
        home = self.home(sid)
        program = ["node", f"{ZABSIM}/main.ts"] if sid == self.zabsim else self._java
        with open(f"{home}/log", "a") as log:
            self.processes[sid] = subprocess.Popen(
                until_parent_dies([*program, f"{home}/zoo.cfg"]),
                stdout=log,
                stderr=subprocess.STDOUT,
                env={**os.environ, **self.environment, "SHIM": home},
                start_new_session=True,
            )

    @property
    def _java(self):
        return [
            "java",
            "-Xmx256m",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
            *self.jvm,
            *["-cp", CLASSPATH, "org.apache.zookeeper.server.quorum.QuorumPeerMain"],
        ]

    def up(self, *sids):
        """Starts servers, by default all of them, and waits until they serve clients."""
        self.start(*(sids or self.sids))
        self.wait(*(sids or self.sids))
        return self

    def up_with_leader(self, leader, *followers):
        """Starts all servers, or these, so that the first one, which must have the highest sid, leads."""
        self.start(leader)
        time.sleep(0.8)
        self.up(*(followers or (sid for sid in self.sids if sid != leader)))
        self.wait(leader)
        assert self.leader == leader, f"server {self.leader} leads"
        return self

    def wait(self, *sids, timeout=60):
        """Returns whether all of these servers serve clients."""
        end = time.time() + timeout
        while not all(self.mode(sid) for sid in sids):
            if time.time() > end:
                return False
            time.sleep(0.05)
        return True

    def signal(self, signal_number, *sids):
        for sid in sids:
            self.processes[sid].send_signal(signal_number)

    def pause(self, *sids):
        self.signal(signal.SIGSTOP, *sids)

    def resume(self, *sids):
        self.signal(signal.SIGCONT, *sids)

    def kill(self, *sids):
        self.signal(signal.SIGKILL, *sids)
        for sid in sids:
            self.processes.pop(sid).wait()

    def down(self):
        self.kill(*self.processes)
        if "WORK" not in os.environ:
            shutil.rmtree(self.folder, ignore_errors=True)

    # ------------------------------------------------------------------------------------ disks

    def stall_fsync(self, *sids):
        """fsync of the log does not return until `release_fsync`. Needs shim."""
        for sid in sids:
            open(f"{self.home(sid)}/stallfsync", "w").close()

    def release_fsync(self, *sids):
        for sid in sids:
            os.remove(f"{self.home(sid)}/stallfsync")

    # ------------------------------------------------------------------------------------ state

    def _srvr(self, sid):
        try:
            reply = four_letter("127.0.0.1", self.client_ports[sid], "srvr", 2)
        except OSError:
            return {}
        return dict(line.split(": ", 1) for line in reply.split("\n") if ": " in line)

    def mode(self, sid):
        """leader or follower; None if the server does not serve clients."""
        return self._srvr(sid).get("Mode")

    def zxid(self, sid):
        return self._srvr(sid).get("Zxid")

    def version(self, sid):
        """The release as a tuple of numbers."""
        text = self._srvr(sid)["Zookeeper version"]
        return tuple(int(part) for part in re.match(r"(\d+)\.(\d+)\.(\d+)", text).groups())

    @property
    def leader(self):
        return next((sid for sid in self.processes if self.mode(sid) == "leader"), None)

    @property
    def followers(self):
        return [sid for sid in self.processes if self.mode(sid) == "follower"]

    def log(self, sid, pattern):
        """The lines of a server's log that match, without the thread and the class."""
        with open(f"{self.home(sid)}/log", errors="replace") as file:
            return [re.sub(r" \[.*? - ", " ", line.strip()) for line in file if re.search(pattern, line)]

    def times(self, sid, pattern):
        """When a server wrote the lines that match, in seconds since midnight."""
        stamps = [line.split()[0].split(":") for line in self.log(sid, pattern)]
        return [int(hours) * 3600 + int(minutes) * 60 + float(seconds) for hours, minutes, seconds in stamps]

    def session(self, sid, **options):
        return Session("127.0.0.1", self.client_ports[sid], **options)
