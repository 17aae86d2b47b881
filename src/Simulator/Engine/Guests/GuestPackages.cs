using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine.Guests;

/// <summary>The packages on a guest's disk. A snapshot saves this state, and a rollback restores it.</summary>
internal enum PackageState
{
    Outdated,
    Upgraded,

    /// <summary>Upgraded, and the guest's services no longer start.</summary>
    Broken,
}

/// <summary>Simulates apt inside a guest, and the transient systemd unit in which it runs. One upgrade is available.</summary>
internal static class GuestPackages
{
    private const string Upgrades = """
        Inst openssl [3.5.1-1] (3.5.4-1~deb13u1 Debian-Security:13/stable-security [amd64])
        Inst linux-image-amd64 [6.12.57-1] (6.12.63-1 Debian:13.3/stable [amd64])

        """;

    /// <summary>Returns null for a command that is not part of an upgrade.</summary>
    public static (int Exit, string Out, string Err)? Run(VirtualCluster cluster, VirtualGuest guest, string[] words)
    {
        var aptFails = HasFault(cluster, guest, "guest-upgrade-fails");
        switch (words)
        {
            case ["env", .., "update"] when words.Contains("apt-get"):
                return (0, "Reading package lists...\n", "");
            case ["env", .., "upgrade"] when words.Contains("--simulate"):
                return (0, guest.Packages is PackageState.Outdated ? Upgrades : "", "");
            case ["systemd-run", var unit, .., "upgrade"] when unit.StartsWith("--unit=", StringComparison.Ordinal):
                if (HasFault(cluster, guest, "guest-bad-upgrade"))
                {
                    guest.Packages = PackageState.Broken;
                }
                else if (!aptFails)
                {
                    guest.Packages = PackageState.Upgraded;
                }

                guest.TransientUnits[unit["--unit=".Length..]] = aptFails ? "failed" : "exited";
                return (0, "", "");
            case ["systemctl", "show", "--property=SubState", var unit]:
                return (0, $"SubState={guest.TransientUnits.GetValueOrDefault(unit, "dead")}\n", "");
            case ["systemctl", "stop" or "reset-failed", var unit] when guest.TransientUnits.Remove(unit):
                return (0, "", "");
            case ["journalctl", "-u", var unit, ..] when guest.TransientUnits.GetValueOrDefault(unit) is "failed":
                return (0, "E: Sub-process /usr/bin/dpkg returned an error code (1)\n", "");
            case ["test", "-e", "/run/reboot-required"]:
                return (1, "", "");
            default:
                return null;
        }
    }

    private static bool HasFault(VirtualCluster cluster, VirtualGuest guest, string kind) =>
        cluster.Faults.OfKind(kind).Any(f => FaultKind.FindGuest(cluster, f.Target) == guest);
}
