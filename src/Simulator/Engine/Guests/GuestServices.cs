using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>Simulates the services inside a guest. A name that is not one of its apps exists too, and fails with the guest.</summary>
internal static class GuestServices
{
    public static bool AreUp(VirtualCluster cluster, VirtualGuest guest) =>
        guest is { Running: true, HungSince: null, PausedAt: null, HaltReason: null, IsReadOnly: false }
        && guest.Packages is not PackageState.Broken
        && !cluster.Faults.OfKind("guest-service-down").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest);

    /// <summary>Answers a command for a unit or container. Returns null for any other command.</summary>
    public static (int Exit, string Out, string Err)? Query(VirtualCluster cluster, VirtualGuest guest, string[] words)
    {
        var apps = new GuestApps(cluster, guest);
        return (words[0].Split('/')[^1], words) switch
        {
            ("systemctl", [_, "is-active", var unit, ..]) => GetCondition(unit, isContainer: false) switch
            {
                AppCondition.Running or AppCondition.Unhealthy => (0, "active\n", ""),
                AppCondition.Failed => (3, "failed\n", ""),
                AppCondition.RestartLoop => (3, "activating\n", ""),
                _ => (3, "inactive\n", ""),
            },
            ("timeout", [_, _, "docker", "container", "inspect", "--format", _, var name]) => GetCondition(
                name,
                isContainer: true
            ) switch
            {
                AppCondition.Running => (0, "running healthy\n", ""),
                AppCondition.Unhealthy => (0, "running unhealthy\n", ""),
                AppCondition.RestartLoop => (0, "restarting unhealthy\n", ""),
                _ => (0, "exited unhealthy\n", ""),
            },
            _ => apps.Run(words),
        };

        AppCondition GetCondition(string name, bool isContainer) =>
            apps.Find(name, isContainer)?.Condition
            ?? (AreUp(cluster, guest) ? AppCondition.Running : AppCondition.Failed);
    }
}
