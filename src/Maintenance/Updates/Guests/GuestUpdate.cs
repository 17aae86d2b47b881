using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The progress or result of one guest in a <c>safe_update_guest</c> run.</summary>
public sealed record GuestUpdate : IRunRecord
{
    internal const string ToolName = "safe_update_guest";

    internal static readonly LongRunKind RunKind = new("guest update");

    public required Guid Id { get; init; }

    /// <summary>Identifies the run, which can cover several guests.</summary>
    public required string AuditId { get; init; }
    public required string Cluster { get; init; }

    [Unit(UnitKind.GuestId)]
    public required int Vmid { get; init; }
    public required string Name { get; init; }

    /// <summary>When the run started.</summary>
    public required DateTimeOffset StartedAt { get; init; }
    public required GuestUpdateState State { get; init; }

    /// <summary>The last step that started. Null if none has.</summary>
    public GuestUpdateStep? Step { get; init; }

    /// <summary>The safety snapshot. Null if none was created, or if it has been deleted.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The volume ID of the backup that took the place of the snapshot. Null if there is none.</summary>
    public string? Backup { get; init; }

    /// <summary>The number of packages that apt listed for the upgrade.</summary>
    [Unit(UnitKind.Count)]
    public int? Packages { get; init; }
    public bool Rebooted { get; init; }

    /// <summary>Whether the guest or one of its services may still run replaced code.</summary>
    public bool RestartPending { get; init; }

    /// <summary>A clause that names what is stopped or could not be compared, for an update that was kept.</summary>
    public string? Gap { get; init; }
    public string? Message { get; init; }

    /// <summary>Whether the guest worked again after its rollback. Not stored.</summary>
    internal bool HasRecovered { get; init; }

    /// <summary>Whether <see cref="Gap"/> names something that is stopped. Not stored.</summary>
    internal bool HasStoppedItems { get; init; }

    internal bool IsUnfinished() => State is GuestUpdateState.Pending or GuestUpdateState.Running;

    internal bool NeedsAttention() =>
        State
            is GuestUpdateState.Blocked
                or GuestUpdateState.RolledBack
                or GuestUpdateState.Failed
                or GuestUpdateState.Unknown
                or GuestUpdateState.Interrupted;

    internal GuestUpdate Finish(GuestUpdateState state, string message) =>
        this with
        {
            State = state,
            Message = message,
        };

    internal string DescribeRestorePoint() => Snapshot is null ? $"backup {Backup}" : $"snapshot {Snapshot}";

    internal string GetDisplayName() => ResourceRef.FormatGuest(Name, Vmid);

    internal string Describe() => $"{GetDisplayName()}: {Message}";

    internal TargetResult ToResult()
    {
        var outcome = State switch
        {
            GuestUpdateState.Updated or GuestUpdateState.NotVerified => TargetOutcome.Done,
            GuestUpdateState.UpToDate => TargetOutcome.NothingToDo,
            GuestUpdateState.Skipped => TargetOutcome.Excluded,
            GuestUpdateState.RolledBack => TargetOutcome.Undone,
            GuestUpdateState.Blocked or GuestUpdateState.Failed => TargetOutcome.Failed,
            _ => TargetOutcome.Unknown,
        };
        return new(GetDisplayName(), outcome, Message);
    }

    /// <summary>Describes how far an update got before its run ended.</summary>
    internal GuestUpdate MarkInterrupted()
    {
        if (State is GuestUpdateState.Pending)
        {
            return Finish(GuestUpdateState.Skipped, "Skipped, because the run was interrupted.");
        }

        var restorePoint = DescribeRestorePoint();
        var advice = $"Jarvis did not roll back. Check the guest; {restorePoint} has its earlier state.";
        return Finish(
            GuestUpdateState.Interrupted,
            Step switch
            {
                GuestUpdateStep.Snapshot when Snapshot is null =>
                    "Interrupted during the backup. No package was changed.",
                GuestUpdateStep.Snapshot => $"Interrupted while creating snapshot {Snapshot}. No package was changed.",
                GuestUpdateStep.Upgrade => $"Interrupted during the upgrade, which may still be running. {advice}",
                GuestUpdateStep.Reboot => $"Interrupted during the reboot, so the update is not verified. {advice}",
                GuestUpdateStep.Verify => $"Interrupted after the upgrade, so the update is not verified. {advice}",
                GuestUpdateStep.Rollback =>
                    $"Interrupted during the rollback to {restorePoint}. Check the guest's task history and lock.",
                GuestUpdateStep.DeleteSnapshot =>
                    "Updated and verified. Interrupted while deleting restore points, which may still exist.",
                _ => "Interrupted before the upgrade. No package was changed.",
            }
        );
    }
}

[JsonConverter(typeof(CamelCaseEnumConverter<GuestUpdateState>))]
public enum GuestUpdateState
{
    Pending,
    Running,

    /// <summary>The guest was updated, and what worked before still works.</summary>
    Updated,
    UpToDate,

    /// <summary>The guest was updated, but nothing could verify it, or something that ran before is stopped.</summary>
    NotVerified,
    Skipped,

    /// <summary>A check, a download, the snapshot or the backup failed, so nothing was changed.</summary>
    Blocked,
    RolledBack,

    /// <summary>The update failed, and no rollback was completed.</summary>
    Failed,

    /// <summary>Jarvis could not determine the result of the update, the verification or the rollback.</summary>
    Unknown,

    /// <summary>A restart, a cancellation or the kill switch ended the run.</summary>
    Interrupted,
}

[JsonConverter(typeof(CamelCaseEnumConverter<GuestUpdateStep>))]
public enum GuestUpdateStep
{
    Check,
    Snapshot,
    Upgrade,
    Reboot,
    Verify,
    Rollback,
    DeleteSnapshot,
}

public sealed record GuestUpdateList(IReadOnlyList<GuestUpdate> Items);

[JsonSourceGenerationOptions(System.Text.Json.JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(GuestUpdateList))]
[JsonSerializable(typeof(PendingGuestUpdateList))]
internal sealed partial class GuestUpdatesJson : JsonSerializerContext;
