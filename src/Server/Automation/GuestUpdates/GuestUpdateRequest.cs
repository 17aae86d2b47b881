using Jarvis.Safety;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>The arguments that the plan and the run of a guest update share.</summary>
internal sealed record GuestUpdateRequest(UpgradeOptions Options, string? App, bool Compose, bool CommunityScript)
{
    /// <summary>An update of one app leaves the packages alone.</summary>
    public required bool Packages
    {
        get => field && App is null;
        init;
    }
    public required bool AptOnly { get; init; }
    public required bool Reboot { get; init; }
    public required bool Rollback { get; init; }

    /// <summary>The only guests that a schedule rolls back. Null stands for those of its approved plan.</summary>
    public required IReadOnlyList<VmId>? ScheduledRollback { get; init; }
    public required bool ScheduledComparison { get; init; }
    public required bool DeleteSnapshot { get; init; }
    public required bool ReplaceSnapshots { get; init; }
    public required TimeSpan CheckTimeout { get; init; }

    public bool IsScheduled { get; init; }

    /// <summary>Whether the selector can match other guests later.</summary>
    public bool IsOpenEnded { get; init; }

    /// <summary>Whether the comparison of services, containers and ports decides, and not only the service checks.</summary>
    public bool ActsOnComparison => !IsScheduled || ScheduledComparison;

    public bool IncludesApps => App is not null || Compose || CommunityScript;

    /// <summary>Whether the arguments allow an automatic rollback of the guest.</summary>
    public bool AllowsRollback(int vmid) =>
        Rollback && (!IsScheduled || ScheduledRollback is null || ScheduledRollback.Any(id => id.Value == vmid));
}
