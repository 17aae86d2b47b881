using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>What Jarvis expects of a reboot. It is the run's checkpoint if Jarvis can stop with the node.</summary>
internal sealed record PendingReboot
{
    public required string Cluster { get; init; }
    public required string Node { get; init; }
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>The guests that were running on the node.</summary>
    public required IReadOnlyList<RebootedGuest> Guests { get; init; }
    public required EarlierWork Earlier { get; init; }

    /// <summary>Null if the node runs no Ceph daemon.</summary>
    public CephBaseline? Ceph { get; init; }

    /// <summary>Whether the run has put the node into HA maintenance mode.</summary>
    public bool IsInHaMode { get; init; }

    /// <summary>The plan of a call with <see cref="CallOrigin.Restart"/>, which the gate ignores.</summary>
    public static Plan ContinuationPlan => new() { Summary = "Continue after the reboot." };

    /// <summary>Returns the reboot that stopped Jarvis during this run, or null.</summary>
    public static PendingReboot? Find(ToolRun run) =>
        run.Checkpoint is { } json ? JsonSerializer.Deserialize(json, PendingRebootJson.Default.PendingReboot) : null;

    public string ToJson() => JsonSerializer.Serialize(this, PendingRebootJson.Default.PendingReboot);
}

internal sealed record RebootedGuest(int Vmid, string DisplayName, bool StartsAgain);

/// <summary>What a tool has done before its reboot, and needs afterwards.</summary>
/// <param name="NextKernel">The kernel that an upgrade has found to boot next, or null.</param>
/// <param name="Progress">The tool's own record, as JSON.</param>
internal sealed record EarlierWork(string? NextKernel = null, string? Progress = null);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(PendingReboot))]
internal sealed partial class PendingRebootJson : JsonSerializerContext;
