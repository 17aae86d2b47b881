using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Scenarios;

/// <summary>A fault with its start and end as fractions of the soak test's duration.</summary>
internal sealed record PlannedFault(
    string Kind,
    string? Target,
    double From,
    double Until,
    JsonObject? Parameters = null
)
{
    private static readonly string[] OutageKinds =
    [
        "slow",
        "errors",
        "truncate",
        "garble",
        "reset",
        "token-revoked",
        "node-off",
        "node-reboot",
        "node-hang",
        "quorum-lost",
        "partition",
    ];

    /// <summary>Whether cluster reads may fail during this fault.</summary>
    public bool CausesOutage => OutageKinds.Contains(Kind);
}

/// <summary>The faults of the soak test: each kind once, some overlapping, and none in the last quarter.</summary>
internal static class FaultTimeline
{
    public static IReadOnlyList<PlannedFault> Create(HubState state)
    {
        var nodes = state.NodeNames();
        var vms = state.RunningGuests("vm");
        var containers = state.RunningGuests("container");
        var shared = state.StorageNames(shared: true)[0];
        var local = state.StorageNames(shared: false)[0].Split('/')[^1];
        return
        [
            new("guest-crash", vms[0], 0.12, 0.13),
            new("slow", "*", 0.13, 0.16, new() { ["seconds"] = 1 }),
            new("guest-poweroff", containers[0], 0.17, 0.18),
            new("errors", "*", 0.18, 0.22, new() { ["status"] = 500, ["probability"] = 0.5 }),
            new("guest-hang", vms[1], 0.22, 0.35),
            new("truncate", "*", 0.23, 0.26),
            new("garble", "*", 0.27, 0.30),
            new("guest-oom-loop", containers[1], 0.28, 0.50),
            new("stale-lock", vms[2], 0.30, 0.70),
            new("reset", "*", 0.31, 0.34),
            new("node-reboot", nodes[1], 0.36, 0.40),
            new("disk-fill", local, 0.38, 0.60, new() { ["gib-per-hour"] = 5 }),
            new("node-hang", nodes[^1], 0.42, 0.47),
            new("backup-fail", "*", 0.45, 0.70),
            new("cert-expiring", nodes[0], 0.48, 0.60),
            new("quorum-lost", "cluster", 0.50, 0.53),
            new("storage-offline", shared, 0.52, 0.57),
            new("partition", nodes[^1], 0.56, 0.61),
            new("token-revoked", "*", 0.62, 0.66),
            new("node-off", nodes[1], 0.68, 0.72),
            new("clock-jump", nodes[^1], 0.73, 0.75, new() { ["seconds"] = 3600 }),
        ];
    }
}
