using System.Net;

namespace Jarvis.Simulator.Pbs;

/// <summary>What a <see cref="PbsHost"/> simulates and where it listens.</summary>
public sealed record PbsHostOptions
{
    /// <summary>Port 0 selects a free port.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The release. Before 3.3 there is no <c>sync-direction</c>, and before 3.2 no <c>/admin/gc</c>.</summary>
    /// <remarks>Before 3.0, sizes that the token may not see are -1.</remarks>
    public Version Version { get; init; } = new(4, 1, 0);

    /// <summary>
    /// Adds the daily jobs <c>verify-main</c>, <c>prune-main</c> and <c>sync-offsite</c>, and schedules garbage
    /// collection.
    /// </summary>
    public bool Jobs { get; init; }

    /// <summary>Whether verify jobs skip the snapshots that have been verified before, even if they failed.</summary>
    public bool IgnoreVerified { get; init; }
}
