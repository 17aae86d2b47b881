using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>The packages on a guest's disk. A snapshot saves this state, and a rollback restores it.</summary>
internal enum PackageState
{
    Outdated,

    /// <summary>Only the security update is installed.</summary>
    Patched,
    Upgraded,

    /// <summary>Upgraded, and the guest's services no longer start.</summary>
    Broken,

    /// <summary>A package's script failed. apt lists no upgrades until the package is configured.</summary>
    HalfConfigured,
}

/// <summary>
/// Simulates apt, apk and dnf inside a guest, and the transient systemd unit in which apt runs. A security update of a
/// library and a new kernel are available.
/// </summary>
internal static class GuestPackages
{
    private const string Library =
        "Inst openssl [3.5.1-1] (3.5.4-1~deb13u1 Debian-Security:13/stable-security [amd64])\n";
    private const string Kernel = "Inst linux-image-amd64 [6.12.57-1] (6.12.63-1 Debian:13.3/stable [amd64])\n";
    private const string LockError =
        "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 812 (apt-get)\n";
    private const string DeadRepository = "https://packages.example.com/debian";

    private const string Repositories = """
        Package files:
         500 http://deb.debian.org/debian trixie/main amd64 Packages
             release v=13.3,o=Debian,a=stable,n=trixie,l=Debian,c=main,b=amd64

        """;

    /// <summary>Returns null for a command that is not part of an upgrade.</summary>
    public static (int Exit, string Out, string Err)? Run(VirtualCluster cluster, VirtualGuest guest, string[] words)
    {
        if (
            Array.Find(words, word => word is "apt-get" or "apk" or "dnf") is { } manager
            && words[0] is "env" or "timeout" or "apk"
        )
        {
            if (manager.Split('-')[0] != GetManager(guest))
            {
                return (127, "", $"{manager}: not found\n");
            }

            if (manager is not "apt-get")
            {
                return RunApkOrDnf(cluster, guest, words);
            }
        }

        switch (words)
        {
            // The search for processes with a deleted library, without systemd.
            case ["cat", "/proc/[0-9]*/maps", ..]:
                return (guest.LibraryReplacedAt >= guest.StartedAt ? 0 : 1, "", "");
            case ["env", .., "update"] when words.Contains("apt-get"):
                return Refresh(cluster, guest);
            case ["env", ..] when words.Contains("--simulate"):
                return (0, Simulate(guest.Packages, words), "");
            case ["env", ..] when words.Contains("apt-cache"):
                return (0, words[^1] is "policy" ? Repositories : "", "");
            // The guest refreshes its package lists daily, unless a repository is dead.
            case ["find", "/var/lib/apt/lists/", ..]:
                return (
                    1,
                    HasFault(cluster, guest, "guest-dead-repository") ? "" : "/var/lib/apt/lists/InRelease\n",
                    ""
                );
            case ["dpkg-query", ..]:
                return (0, guest.Packages is PackageState.HalfConfigured ? "iF  openssl\n" : "ii  openssl\n", "");
            case ["dpkg", "--configure", "-a"]:
                guest.Packages = guest.Packages is PackageState.HalfConfigured ? PackageState.Upgraded : guest.Packages;
                return (0, "", "");
            case ["systemd-run", var unit, ..]
                when words.Contains("apt-get") && unit.StartsWith("--unit=", StringComparison.Ordinal):
                Upgrade(cluster, guest, words);
                guest.TransientUnits[unit["--unit=".Length..]] =
                    guest.Packages is PackageState.HalfConfigured ? "failed" : "exited";
                return (0, "", "");
            case ["systemctl", "show", "--property=SubState", var unit]:
                return (0, $"SubState={guest.TransientUnits.GetValueOrDefault(unit, "dead")}\n", "");
            case ["systemctl", "show", "--property=ExecMainStatus", var unit]:
                return (
                    0,
                    $"ExecMainStatus={(guest.TransientUnits.GetValueOrDefault(unit) is "failed" ? 100 : 0)}\n",
                    ""
                );
            case ["systemctl", "stop" or "reset-failed", var unit] when guest.TransientUnits.Remove(unit):
                return (0, "", "");
            case ["journalctl", "-u", var unit, ..] when guest.TransientUnits.GetValueOrDefault(unit) is "failed":
                return (0, "E: Sub-process /usr/bin/dpkg returned an error code (1)\n", "");
            case ["test", "-e", "/run/reboot-required"] or ["pgrep", "-x", _]:
                return (1, "", "");
            // The script that lists the control groups of processes with a deleted library.
            case ["\"$@\"", ..] when words.Any(word => word.Contains("/cgroup", StringComparison.Ordinal)):
                var bootedAt = cluster.Now.AddSeconds(-guest.Sample(cluster.Now).Uptime);
                return (0, guest.LibraryReplacedAt > bootedAt ? "0::/system.slice/nginx.service\n" : "", "");
            case ["systemctl", "try-restart", ..]:
                guest.LibraryReplacedAt = null;
                return (0, "", "");
            default:
                return null;
        }
    }

    public static string GetManager(VirtualGuest guest) =>
        guest.Os switch
        {
            "alpine" => "apk",
            "fedora" => "dnf",
            _ => "apt",
        };

    private static (int Exit, string Out, string Err) RunApkOrDnf(
        VirtualCluster cluster,
        VirtualGuest guest,
        string[] words
    )
    {
        if (words[^1] is "update" or "makecache")
        {
            return HasFault(cluster, guest, "guest-dead-repository")
                ? (1, "", $"Cannot reach {DeadRepository}\n")
                : (0, "", "");
        }

        var hasLibrary = guest.Packages is PackageState.Outdated;
        if (words.Contains("--simulate"))
        {
            return (
                0,
                (hasLibrary ? "(1/1) Upgrading libssl3 (3.5.1-r0 -> 3.5.4-r0)\n" : "") + "OK: 9 MiB in 25 packages\n",
                ""
            );
        }

        if (words.Contains("check-update"))
        {
            var hasKernel = guest.Packages is PackageState.Outdated or PackageState.Patched && !IsOnlyLibrary(words);
            var rows =
                (hasLibrary ? "openssl.x86_64  1:3.5.4-1.fc43  updates\n" : "")
                + (hasKernel ? "kernel.x86_64  6.17.8-300.fc43  updates\n" : "");
            return (rows.Length > 0 ? 100 : 0, rows, "");
        }

        Upgrade(cluster, guest, words);
        return guest.Packages is PackageState.HalfConfigured ? (1, "", "A package's script failed\n") : (0, "", "");
    }

    private static (int Exit, string Out, string Err) Refresh(VirtualCluster cluster, VirtualGuest guest)
    {
        if (HasFault(cluster, guest, "guest-apt-locked"))
        {
            return (100, "", LockError);
        }

        return HasFault(cluster, guest, "guest-dead-repository")
            ? (
                100,
                $"Err:2 {DeadRepository} stable InRelease\n  Could not resolve 'packages.example.com'\n",
                $"E: Failed to fetch {DeadRepository}/dists/stable/InRelease  Could not resolve 'packages.example.com'\n"
            )
            : (0, "Reading package lists...\n", "");
    }

    private static string Simulate(PackageState state, string[] words) =>
        state switch
        {
            PackageState.Outdated => IsOnlyLibrary(words) ? Library : Library + Kernel,
            PackageState.Patched => Kernel,
            PackageState.HalfConfigured => "1 not fully installed or removed.\n",
            _ => "",
        };

    private static void Upgrade(VirtualCluster cluster, VirtualGuest guest, string[] words)
    {
        if (guest.Packages is PackageState.Outdated)
        {
            guest.LibraryReplacedAt = cluster.Now;
        }

        guest.Packages = IsOnlyLibrary(words) ? PackageState.Patched : PackageState.Upgraded;
        if (HasFault(cluster, guest, "guest-upgrade-fails"))
        {
            guest.Packages = PackageState.HalfConfigured;
        }
        else if (HasFault(cluster, guest, "guest-bad-upgrade"))
        {
            guest.Packages = PackageState.Broken;
        }
    }

    private static bool IsOnlyLibrary(string[] words) => words is [.., "install", "openssl"] or [.., "--security"];

    private static bool HasFault(VirtualCluster cluster, VirtualGuest guest, string kind) =>
        cluster.Faults.OfKind(kind).Any(f => FaultKind.FindGuest(cluster, f.Target) == guest);
}
