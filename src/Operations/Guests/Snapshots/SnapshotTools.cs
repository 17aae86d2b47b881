using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Snapshot = Jarvis.Proxmox.Wire.Snapshot;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that create, roll back and delete guest snapshots.</summary>
internal sealed class SnapshotTools(
    IEnumerable<IRollbackRecorder> recorders,
    ManagedSnapshotService restorePoints,
    ManagedSnapshotStore records,
    TargetResolver resolver,
    SnapshotCreator creator,
    AddressOwnerFinder owners,
    ProxmoxTaskRunner taskRunner
)
{
    private const int Hour = 3600;

    public static PlanWarning DeletionWarning { get; } =
        PlanWarning.DataLoss("A deleted snapshot cannot be recovered.");

    [
        Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Hour, Outline = nameof(OutlineCreate)),
        Description("Creates a snapshot of a guest for a later rollback.")
    ]
    [Examples(
        "snapshot {guest}",
        "take a snapshot of {guest} called {name}",
        "snap {guest} before the upgrade",
        "create a restore point for {guest}",
        "checkpoint {guest} including RAM",
        "save the current state of {guest} so I can go back"
    )]
    [ReadBack("the guest's snapshots")]
    [Phrase("create snapshot {name} of {guest}", "create a snapshot of {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Snapshot")]
    public async Task<Planned<UndoableTaskReport>> CreateSnapshotAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        SnapshotName name,
        [MaxLength(500)] string? description = null,
        [Description("include the RAM of a running VM")] bool withMemory = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (handle, snapshots) = await ReadSnapshotsAsync(guest, cluster, cancellationToken);
        if (snapshots.Any(r => r.Name == name.Value))
        {
            throw new WrongStateException($"{handle.DisplayName} already has a snapshot named {name}.", "name");
        }

        if (SnapshotRules.IsReservedName(handle.Type, name.Value))
        {
            throw new WrongStateException(
                $"Cannot create a snapshot of {handle.DisplayName}: Proxmox reserves the name {name}. Choose another name.",
                "name"
            );
        }

        var savesMemory =
            withMemory && handle.Guest is { Type: GuestType.Vm, Status: GuestStatus.Running or GuestStatus.Paused };
        var config = await SnapshotRules.CheckCreateAsync(handle, savesMemory, cancellationToken);
        var plan = new Plan
        {
            WarningDetails =
            [
                .. StorageSpace.WarnOfSnapshot(handle.Cluster.Current, handle.Guest.Node, GuestVolume.From(config)),
            ],
            Summary = $"Create snapshot {name} of {handle.DisplayName}{(savesMemory ? ", including RAM" : "")}.",
            Changes = [new("Snapshots", $"{snapshots.Count}", $"{snapshots.Count + 1}")],
            Undo = OutlineCreate(name).Undo,
        };
        return new(plan, (run, cancellationToken) =>
            CreateAsync(handle, name, description, withMemory, run, cancellationToken)
        );
    }

    [
        Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Hour, Outline = nameof(OutlineRollback)),
        Description("Rolls a guest back to a snapshot. All changes since then are lost.")
    ]
    [Examples(
        "roll back {guest} to snapshot {name}",
        "revert {guest} to the last snapshot",
        "restore the snapshot of {guest}",
        "undo the changes on {guest}",
        "go back to the state of {guest} before the upgrade",
        "the update broke {guest}, roll it back to {name}",
        "rollback {guest}"
    )]
    [ReadBack("the guest's current snapshot and uptime")]
    [Destructive]
    [Title("Roll back to snapshot")]
    [Phrase("roll back {guest} to snapshot {name}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.ChangesVolumes | ToolTraits.Reconfigures)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Snapshot", Or = "VM.Snapshot.Rollback")]
    public async Task<Planned<TaskReport>> RollbackSnapshotAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        SnapshotName name,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (handle, snapshots) = await ReadSnapshotsAsync(guest, cluster, cancellationToken);
        var snapshot = GetSnapshot(handle, snapshots, name);
        await SnapshotRules.CheckRollbackAsync(handle, snapshot, snapshots, cancellationToken);
        DateTimeOffset? takenAt = snapshot.SnapTime is > 0 and < 253_402_300_799
            ? DateTimeOffset.FromUnixTimeSeconds(snapshot.SnapTime.Value)
            : null;
        var createdAt = takenAt is null ? "an unknown time" : Timestamps.Format(takenAt.Value);
        var changes = await RollbackChanges.ReadAsync(handle, name.Value, cancellationToken);
        var addressWarnings = await owners.CheckRollbackAsync(
            handle,
            snapshot,
            changes.CurrentNics,
            changes.SavedNics,
            cancellationToken
        );
        var isRunning = handle.Guest.Status is GuestStatus.Running or GuestStatus.Paused;
        var plan = new Plan
        {
            Summary = $"Roll back {handle.Guest.DisplayName} to snapshot {name} from {createdAt}.",
            Changes = changes.Rows,
            WarningDetails =
            [
                .. OutlineRollback().Warnings,
                .. addressWarnings,
                .. changes.Warnings,
                .. isRunning ? (string[])["The guest will be stopped, and started again after the rollback."] : [],
                .. snapshot.VmState is true && !isRunning
                    ? (string[])["The snapshot includes RAM, so the rollback will start the VM."]
                    : [],
            ],
            Binds = [GetBinding(snapshot)],
            BindsOnlyState = true,
        };
        return new(plan, (run, cancellationToken) =>
            RollBackAsync(handle, name, takenAt, start: isRunning, run, cancellationToken)
        );
    }

    [
        Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Hour, Outline = nameof(OutlineDelete)),
        Description("Deletes a snapshot of a guest. The guest itself is unchanged.")
    ]
    [Examples(
        "delete snapshot {name} of {guest}",
        "remove the old snapshot from {guest}",
        "get rid of the snap on {guest}",
        "drop the pre-upgrade snapshot",
        "clean up the snapshots of {guest}"
    )]
    [ReadBack("the guest's snapshots")]
    [Destructive]
    [Phrase("delete snapshot {name} of {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.SingleRequest | ToolTraits.EndsWithTask | ToolTraits.OnlySnapshots)]
    [OfferedTo(Audiences.SmallChat)]
    [SucceedsOnce("it deletes its target")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Snapshot")]
    public async Task<Planned<TaskReport>> DeleteSnapshotAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        SnapshotName name,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (handle, snapshots) = await ReadSnapshotsAsync(guest, cluster, cancellationToken);
        var snapshot = GetSnapshot(handle, snapshots, name);
        var plan = new Plan
        {
            Summary = $"Delete snapshot {name} of {handle.DisplayName}.",
            Changes = [new("Snapshots", $"{snapshots.Count}", $"{snapshots.Count - 1}")],
            WarningDetails = [DeletionWarning],
            Binds = [GetBinding(snapshot)],
            BindsOnlyState = true,
        };
        return new(plan, (run, cancellationToken) => DeleteAsync(handle, name, run, cancellationToken));
    }

    private static StepOutline OutlineCreate(SnapshotName name) => new() { Undo = $"delete the snapshot {name}" };

    private static StepOutline OutlineRollback() =>
        new() { Warnings = [PlanWarning.DataLoss("All data written to the guest's disks since then will be lost.")] };

    private static StepOutline OutlineDelete() => new() { Warnings = [DeletionWarning] };

    private async Task<UndoableTaskReport> CreateAsync(
        GuestHandle handle,
        SnapshotName name,
        string? description,
        bool withMemory,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await creator.CreateAsync(handle, name.Value, description, withMemory, run, cancellationToken);
        return UndoableTaskReport.From(
            report,
            UndoCall.Create("delete_snapshot", handle, new() { ["name"] = name.Value })
        );
    }

    private async Task<TaskReport> RollBackAsync(
        GuestHandle handle,
        SnapshotName name,
        DateTimeOffset? takenAt,
        bool start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RollBackAsync(handle, name.Value, start, run, cancellationToken);
        foreach (var recorder in recorders)
        {
            await recorder.RecordRollbackAsync(new(handle.Cluster.Key, handle.Vmid, name.Value, takenAt));
        }

        await restorePoints.SettleAsync(handle.Cluster.Key, handle.Vmid, name.Value, ChangeOutcome.Unchanged);
        return report;
    }

    private async Task<TaskReport> DeleteAsync(
        GuestHandle handle,
        SnapshotName name,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RunAsync(
            handle,
            $"Deleting snapshot {name} of {handle.DisplayName}",
            token => handle.Client.DeleteSnapshotAsync(handle.Guest.Node, handle.Type, handle.Vmid, name.Value, token),
            run,
            cancellationToken
        );
        await run.RequireSnapshotAsync(handle, name.Value, exists: false);
        await records.TryDeleteAsync(handle.Cluster.Key, handle.Vmid, name.Value);
        return report;
    }

    /// <summary>Binds an approval to this snapshot, and not to a later one with its name.</summary>
    private static string GetBinding(Snapshot snapshot) => FormattableString.Invariant($"{snapshot.SnapTime}");

    private async Task<(GuestHandle To, IReadOnlyList<Snapshot> Rows)> ReadSnapshotsAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var snapshots = await handle.Client.GetSnapshotsAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        return (handle, [.. snapshots.Where(r => r.Name != "current")]);
    }

    private static Snapshot GetSnapshot(GuestHandle handle, IReadOnlyList<Snapshot> snapshots, SnapshotName name) =>
        snapshots.FirstOrDefault(r => r.Name == name.Value)
        ?? throw new WrongStateException(
            $"{handle.DisplayName} has no snapshot {name}. Available: {(snapshots.Count == 0 ? "none" : string.Join(", ", snapshots.Select(r => r.Name)))}.",
            "name"
        );
}
