using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The plan of an update, and what it has decided for each selected guest.</summary>
internal sealed record PreparedGuestUpdates(
    Plan Plan,
    IReadOnlyList<PlannedGuest> Guests,
    IReadOnlyList<OmittedGuest> Omitted
);

/// <summary>What a plan announces for a guest that it updates.</summary>
internal sealed record PlannedGuest
{
    public required int Vmid { get; init; }
    public required string? ReleaseWarning { get; init; }
    public required bool MayRollBack { get; init; }

    /// <summary>Null if the guest gets a snapshot.</summary>
    public required string? BackupStorage { get; init; }

    /// <summary>Whether the requested app turned out to be a community script.</summary>
    public required bool HasScriptAsApp { get; init; }

    /// <summary>The names of the containers that will be created with another configuration than they have.</summary>
    public required IReadOnlyList<string> ReconfiguredContainers { get; init; }
}

internal sealed record OmittedGuest(GuestView Guest, string Reason);
