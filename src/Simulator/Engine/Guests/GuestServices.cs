using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine.Guests;

/// <summary>Simulates the services inside a guest. Every name exists, and all services of a guest fail together.</summary>
internal static class GuestServices
{
    public static bool AreUp(VirtualCluster cluster, VirtualGuest guest) =>
        guest is { Running: true, HungSince: null, PausedAt: null, HaltReason: null }
        && guest.Packages is not PackageState.Broken
        && !cluster.Faults.OfKind("guest-service-down").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest);

    /// <summary>Answers a query for the state of a unit or container. Returns null for any other command.</summary>
    public static (int Exit, string Out, string Err)? Query(
        VirtualCluster cluster,
        VirtualGuest guest,
        string[] words
    ) =>
        (words[0].Split('/')[^1], words) switch
        {
            ("systemctl", [_, "is-active", _, ..]) => AreUp(cluster, guest) ? (0, "active\n", "") : (3, "failed\n", ""),
            ("timeout", [_, _, "docker", "container", "inspect", "--format", _, _]) => (
                0,
                AreUp(cluster, guest) ? "running healthy\n" : "exited unhealthy\n",
                ""
            ),
            _ => null,
        };
}
