#!/usr/bin/python3 -I
"""Restores this node's network configuration unless Jarvis confirms its change in time.

Reads one JSON request, and accepts no path and no configuration. Only root can pass an argument:
    revert   restores the configuration of the unconfirmed change now
    watch    waits for the timer (started by this program)
    boot     restores the configuration before the network starts (started by systemd)
"""

import fcntl
import hashlib
import ipaddress
import json
import os
import re
import shutil
import stat
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from pathlib import Path

PROGRAM = "/usr/local/sbin/jarvis-network"
CONFIG = Path("/etc/network/interfaces")
STAGED = Path("/etc/network/interfaces.new")
# Proxmox generates the second file from the first whenever it applies a change.
FILES = [CONFIG, Path("/etc/network/interfaces.d/sdn")]
CHANGES = Path("/var/lib/jarvis-network")
# A boot deletes this file, so that no timer outlasts one.
DEADLINE = Path("/run/jarvis-network.deadline")
UNIT = Path("/etc/systemd/system/jarvis-network-restore.service")
UNIT_LINK = UNIT.parent / "sysinit.target.wants" / UNIT.name
UNIT_TEXT = f"""[Unit]
Description=Restore the network configuration after a change that Jarvis has not confirmed
DefaultDependencies=no
After=local-fs.target
Before=pvenetcommit.service networking.service network-pre.target sysinit.target

[Service]
Type=oneshot
ExecStart={PROGRAM} boot
"""
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8"}
OPEN_STATES = ("armed", "reverting")
KEPT_CHANGES = 10
MAX_REQUEST_BYTES = 1024
RELOAD_ATTEMPTS = 3
RELOAD_SECONDS = 120
GUEST_DEVICE = re.compile(r"(tap|veth|fwbr|fwpr|fwln)\d+\w*")
# Proxmox keeps only the last of these options in an interface.
SINGLE_OPTIONS = ("address", "gateway", "bridge-vids")


class Refusal(Exception):
    """A request that has changed nothing. The arguments are a code and a sentence."""


def read(path):
    try:
        return path.read_text(errors="replace").strip()
    except OSError:
        return None


def digest(path):
    try:
        return hashlib.sha256(path.read_bytes()).hexdigest()
    except FileNotFoundError:
        return None


def sync_folder(path):
    folder = os.open(path, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def write(path, data, mode=0o644):
    """Replaces a file atomically and durably, without following a link."""
    temporary = path.with_name(f".{path.name}.jarvis")
    temporary.unlink(missing_ok=True)
    with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), "wb") as file:
        file.write(data)
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(path)
    sync_folder(path.parent)


def require_trusted(path, is_expected_type):
    info = path.lstat()
    if not is_expected_type(info.st_mode) or info.st_uid != 0 or info.st_mode & 0o022:
        raise Refusal("untrusted", f"{path} must not be a link, and only root may be able to change it.")


@contextmanager
def locked():
    with suppress(FileExistsError):
        CHANGES.mkdir(mode=0o700)
    require_trusted(CHANGES, stat.S_ISDIR)
    lock = os.open(CHANGES, os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
    finally:
        os.close(lock)


def get_state(change):
    return read(change / "state")


def set_state(change, state):
    write(change / "state", state.encode())
    if state not in OPEN_STATES:
        for path in (UNIT_LINK, UNIT, DEADLINE):
            path.unlink(missing_ok=True)


def find_open_change():
    return next((change for change in CHANGES.glob("*") if get_state(change) in OPEN_STATES), None)


def get_seconds_left():
    return max(0, float(read(DEADLINE) or 0) - time.monotonic())


def start_timer(seconds):
    """The timer is a service, so that it depends neither on the caller's session nor on the wall clock."""
    write(DEADLINE, str(time.monotonic() + seconds).encode())
    options = ["--quiet", "--collect", "--description=Jarvis network timer", "--property=Restart=on-failure"]
    command = ["systemd-run", *options, "--property=RestartSec=5", "--property=Type=exec", PROGRAM, "watch"]
    subprocess.run(command, env=ENVIRONMENT, stdin=subprocess.DEVNULL, stdout=sys.stderr, timeout=10, check=True)


def has_watchdog():
    """A node that is not in a cluster cannot lose quorum."""
    return Path("/run/watchdog-mux.active").exists() and Path("/etc/corosync/corosync.conf").exists()


def run_ip(*arguments):
    result = subprocess.run(["ip", "-json", *arguments], env=ENVIRONMENT, capture_output=True, timeout=10)
    return json.loads(result.stdout or "[]")


def list_links():
    """What the kernel has now. Users are the devices that are attached to a bridge, or built on an interface."""
    folder = Path("/sys/class/net")
    routes = [route for family in ("-4", "-6") for route in run_ip(family, "route", "show", "default")]
    links = []
    for link in run_ip("address"):
        name = link.get("ifname")
        if name is None or GUEST_DEVICE.fullmatch(name):
            continue
        users = [path.name for path in (folder / name).glob("brif/*")]
        users += [path.name[len("upper_") :] for path in (folder / name).glob("upper_*")]
        links.append(
            {
                "name": name,
                "isUp": "UP" in link["flags"],
                "mtu": link["mtu"],
                "master": link.get("master"),
                "isVlanAware": read(folder / name / "bridge/vlan_filtering") == "1",
                "addresses": [f"{item['local']}/{item['prefixlen']}" for item in link["addr_info"] if "local" in item],
                "gateways": [route["gateway"] for route in routes if route.get("dev") == name and "gateway" in route],
                "users": sorted(users)[:64],
            }
        )
    return links


def list_guest_ports(is_attached):
    """The devices of guests with or without a bridge. The index tells a device from a later one with its name."""
    return {
        f"{link['ifname']}:{link['ifindex']}"
        for link in run_ip("link")
        if GUEST_DEVICE.fullmatch(link.get("ifname", "")) and ("master" in link) == is_attached
    }


def list_detached_guests(change):
    detached = list_guest_ports(is_attached=False) & set((read(change / "ports") or "").split())
    return sorted({int(re.search(r"\d+", port)[0]) for port in detached})


def normalize(key, words):
    with suppress(ValueError):
        if key in ("address", "gateway"):
            return ipaddress.ip_interface(words[0])
    return words


def predict_rewrite():
    """What Proxmox loses when it writes the file again. Returns line numbers, because a line can hold a secret."""
    lines, comments = [], []
    interface, family, seen = None, None, {}
    for number, line in enumerate(CONFIG.read_text(errors="replace").split("\n"), 1):
        words = line.split()
        key = words[0].replace("_", "-") if words else ""
        if key.startswith("#"):
            # Comments at the top are Proxmox's own header.
            if interface is None and family is not None:
                comments.append(number)
        elif key == "iface" and len(words) > 1:
            interface, family = words[1], words[2:3]
        elif len(words) < 2 or re.fullmatch(r"auto|mapping|source(-directory)?|allow-.*", key):
            interface = None
            if key == "allow-hotplug":
                lines.append(number)
        elif interface is None or key == "broadcast" or (key == "bridge-vlan-aware" and words[1] in ("no", "off", "0")):
            lines.append(number)
        elif key in SINGLE_OPTIONS:
            option = (interface, key, family[0] == "inet6" if family else ":" in words[1])
            seen.setdefault(option, []).append((number, normalize(key, words[1:])))
    # The last value of an option stays. Proxmox itself repeats an IPv6 address in a stanza without a family.
    replaced, kept = [], set()
    for (_, key, _), values in seen.items():
        lines += [number for number, value in values if value != values[-1][1]]
        if key == "address":
            replaced += [value.ip for _, value in values if hasattr(value, "ip")]
            kept.add(getattr(values[-1][1], "ip", None))
    addresses = [str(address) for address in dict.fromkeys(replaced) if address not in kept]
    return {"lines": sorted(lines), "comments": comments, "addresses": addresses}


def inspect():
    for path in FILES:
        if path == CONFIG or os.path.lexists(path):
            require_trusted(path, stat.S_ISREG)
    if find_open_change() is not None:
        raise Refusal("open", "An earlier network change is neither confirmed nor reverted yet.")
    if os.path.lexists(STAGED):
        raise Refusal("staged", "The node has pending network changes. Apply or revert them in Proxmox first.")
    if has_watchdog():
        raise Refusal("watchdog", "The HA watchdog is armed, and would reset the node before a change is reverted.")
    return {"digest": digest(CONFIG), "links": list_links(), "rewrite": predict_rewrite()}


def status(change):
    return {
        "state": get_state(change) or "none",
        "secondsLeft": int(get_seconds_left()),
        "staged": digest(STAGED),
        "links": list_links(),
        "detachedGuests": list_detached_guests(change),
    }


def arm(change, expected, seconds):
    with locked():
        if inspect()["digest"] != expected:
            raise Refusal("changed", "The network configuration was changed in the meantime.")
        if os.path.lexists(change):
            raise Refusal("used", "This ID belongs to an earlier change.")
        for old in sorted(CHANGES.iterdir(), key=lambda path: path.lstat().st_mtime)[: 1 - KEPT_CHANGES]:
            shutil.rmtree(old, ignore_errors=True)
        change.mkdir(mode=0o700)
        sync_folder(CHANGES)
        for path in filter(Path.exists, FILES):
            write(change / path.name, path.read_bytes(), stat.S_IMODE(path.stat().st_mode))
        write(change / "ports", "\n".join(list_guest_ports(is_attached=True)).encode())
        write(UNIT, UNIT_TEXT.encode())
        UNIT_LINK.parent.mkdir(exist_ok=True)
        UNIT_LINK.unlink(missing_ok=True)
        UNIT_LINK.symlink_to(UNIT)
        sync_folder(UNIT_LINK.parent)
        # The timer waits for the lock. In this order, no change is ever armed without one.
        start_timer(seconds)
        set_state(change, "armed")
    return status(change)


def confirm(change, expected):
    with locked():
        if get_state(change) != "confirmed":
            if get_state(change) != "armed" or get_seconds_left() == 0:
                raise Refusal("late", "The timer is no longer running.")
            if digest(CONFIG) != expected:
                raise Refusal("changed", "The node has another configuration than the one that Jarvis has staged.")
            # Proxmox does not flush the file.
            with open(CONFIG, "rb") as file:
                os.fsync(file.fileno())
            sync_folder(CONFIG.parent)
            set_state(change, "confirmed")
    return status(change)


def revert(change):
    """Only ends the timer, because reloading the network can end the caller's session."""
    if get_state(change) != "reverting" or not DEADLINE.exists():
        with locked():
            if get_state(change) in OPEN_STATES:
                start_timer(0)
    return status(change)


def reload_network():
    for _ in range(RELOAD_ATTEMPTS):
        with suppress(subprocess.TimeoutExpired):
            if subprocess.run(["ifreload", "-a"], env=ENVIRONMENT, timeout=RELOAD_SECONDS).returncode == 0:
                return True
        time.sleep(2)
    return False


def wait_for_other_reload():
    """ifupdown2 refuses to run twice, and Proxmox may still be applying the change."""
    with suppress(OSError), open("/run/network/.lock", "rb") as lock:
        for _ in range(RELOAD_SECONDS):
            with suppress(BlockingIOError):
                return fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            time.sleep(1)


def restore(change, is_booting):
    # First, so that Proxmox can no longer apply it.
    with suppress(OSError):
        write(change / "discarded", STAGED.read_bytes())
    STAGED.unlink(missing_ok=True)
    if get_state(change) == "armed" and digest(CONFIG) == digest(change / CONFIG.name):
        return set_state(change, "reverted")

    # A full disk must not stop the revert.
    with suppress(OSError):
        set_state(change, "reverting")
    wait_for_other_reload()
    with suppress(OSError):
        if not (change / "rejected").exists():
            write(change / "rejected", CONFIG.read_bytes())
    for path in FILES:
        copy = change / path.name
        if copy.exists():
            write(path, copy.read_bytes(), stat.S_IMODE(copy.stat().st_mode))
        else:
            path.unlink(missing_ok=True)
    print(f"Restored {CONFIG} from {change}.", file=sys.stderr)
    set_state(change, "reverted" if is_booting or reload_network() else "reloadFailed")


def watch():
    while True:
        with locked():
            change = find_open_change()
            if change is None:
                return
            if get_seconds_left() == 0:
                return restore(change, is_booting=False)
        time.sleep(0.5)


def boot():
    with locked():
        change = find_open_change()
        if change is not None and not DEADLINE.exists():
            restore(change, is_booting=True)


def revert_open_change():
    change = find_open_change()
    if change is not None:
        revert(change)


def get_hex(request, name, length):
    value = request[name]
    if not isinstance(value, str) or not re.fullmatch(f"[0-9a-f]{{{length}}}", value):
        raise Refusal("invalid", f"The {name} must be {length} hexadecimal digits.")
    return value


def get_seconds(request):
    value = request["seconds"]
    if type(value) is not int or not 2 <= value <= 600:
        raise Refusal("invalid", "The timer must be 2 to 600 seconds.")
    return value


def handle(text):
    try:
        request = json.loads(text) if len(text) <= MAX_REQUEST_BYTES else None
        shape = (request["action"], *sorted(request.keys() - {"action"}))
    except (ValueError, TypeError, KeyError, RecursionError):
        raise Refusal("invalid", "The request must be a short JSON object with an action.") from None

    if shape == ("inspect",):
        return inspect()
    change = CHANGES / get_hex(request, "id", 32) if "id" in request else None
    if shape == ("status", "id"):
        return status(change)
    if shape == ("arm", "digest", "id", "seconds"):
        return arm(change, get_hex(request, "digest", 64), get_seconds(request))
    if shape == ("confirm", "digest", "id"):
        return confirm(change, get_hex(request, "digest", 64))
    if shape == ("revert", "id"):
        return revert(change)
    raise Refusal("invalid", "The action is unknown, or has other fields.")


def main():
    os.umask(0o022)
    commands = {("watch",): watch, ("boot",): boot, ("revert",): revert_open_change}
    if len(sys.argv) > 1:
        return commands.get(tuple(sys.argv[1:]), lambda: sys.exit(__doc__))()
    try:
        answer = {"result": handle(sys.stdin.buffer.read(MAX_REQUEST_BYTES + 1))}
    except Refusal as refusal:
        answer = {"refusal": dict(zip(("code", "message"), refusal.args))}
    print(json.dumps(answer))


main()
