using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that migrate and clone guests.</summary>
internal sealed class MigrateAndCloneTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    CopySeparator separator,
    AddressOwnerFinder owners,
    GuestMigrator migrator,
    ManagedSnapshotService snapshots
)
{
    private const int SixHours = 21_600;

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = SixHours, Outline = nameof(OutlineMigrateGuest))]
    [Description(
        "Migrates a guest to another node. A running VM moves live; "
            + "a running container is stopped and restarted on the target."
    )]
    [Examples(
        "migrate {guest} to {node}",
        "move {guest} over to {node}",
        "live migrate {guest}",
        "put {guest} on another host",
        "relocate {guest} from {node} to {node}",
        "{guest} should run on {node} instead",
        "get {guest} off {node}",
        "migrate {guest} to {node} with the target storage {storage}"
    )]
    [ReadBack("the guest's node")]
    [Phrase("migrate {guest} to {target_node}[, with its disks on {target_storage}]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.SingleRequest | ToolTraits.ChangesVolumes)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [SucceedsOnce("the guest stays on the target node")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Migrate")]
    public async Task<Planned<UndoableTaskReport>> MigrateGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName targetNode,
        [Description("allow migrating a running guest")] bool online = true,
        [Description("for its local disks; default: the same storages")] StorageId? targetStorage = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        var migration = await GuestMigrator.PrepareAsync(
            handle,
            targetNode.Value,
            targetStorage,
            policy,
            new(handle.Cluster, handle.Client),
            cancellationToken
        );
        if (migration.IsRunning && !online)
        {
            throw new WrongStateException(
                $"Cannot migrate {handle.DisplayName} offline: it is running. Shut it down first, or migrate it online.",
                "online"
            );
        }

        List<PlannedTarget> touches = [.. migration.Dependents.Select(d => d.ToTarget(handle.Cluster))];
        if (migration.Interrupts)
        {
            touches.Insert(
                0,
                new(
                    new(Kind.Guest, handle.Vmid.ToString(CultureInfo.InvariantCulture), handle.Cluster.Key),
                    Effect.Interrupts
                )
            );
        }

        var downtime = migration switch
        {
            { Interrupts: true } => ", with a restart",
            { IsRunning: true } => ", without downtime",
            _ => "",
        };
        var storageChanges = migration
            .LocalDisks.Where(disk => targetStorage is not null && disk.Storage.Name != migration.TargetStorage)
            .Select(disk => new Change($"Storage of {disk.Volume.Slot}", disk.Storage.Name, migration.TargetStorage));
        var destination = targetStorage is null ? targetNode.Value : $"{targetStorage} on {targetNode}";
        var plan = new Plan
        {
            Summary = $"Migrate {handle.Guest.DisplayName} from {handle.Guest.Node} to {destination}{downtime}.",
            Changes = [new("Node", handle.Guest.Node, targetNode.Value), .. storageChanges],
            Touches = touches,
            WarningDetails = MigrationPlanText.GetWarnings([migration]),
            Duration = TransferTime.Describe(migration.Duration),
            Undo = $"migrate it back to {handle.Guest.Node}",
        };
        plan = SnapshotDeletionPolicy.AddToPlan(plan, [migration]);
        return new(plan, (run, cancellationToken) => MigrateAsync(migration, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = SixHours, StepUndo = GuestCloner.UndoText)]
    [Description(
        "Clones a guest under a new VMID and name. Does not start the copy. "
            + "A template gets a linked clone unless full is set."
    )]
    [Examples(
        "clone {guest}",
        "make a copy of {guest} called {name}",
        "duplicate {guest} onto {node}",
        "full clone of {guest} as {name}",
        "I want a second {guest} for testing",
        "linked clone of {guest}"
    )]
    [ReadBack("the new guest's node and configuration")]
    [Phrase("clone {guest} as {new_guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Clone")]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    public async Task<Planned<CloneReport>> CloneGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Length(1, 63)] string name,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [
            Description(
                "default: the same node; another needs all source disks on shared storage, else migrate the copy"
            ),
            Target(Kind.Node, Effect = Effect.Adds)
        ]
            NodeName? targetNode = null,
        bool? full = null,
        [Description("for the disks of a full clone; default: the same storages")] StorageId? storage = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var options = new CloneOptions(name, newVmid, targetNode, full, storage);
        var clone = await GuestCloner.PrepareAsync(owners, handle, options, cancellationToken);
        return new(clone.Plan, (run, cancellationToken) =>
            GuestCloner.CloneAsync(taskRunner, separator, clone, run, cancellationToken)
        );
    }

    // A running container is restarted.
    private static StepOutline OutlineMigrateGuest() =>
        new() { Effect = Effect.Interrupts, Undo = "migrate the guest back" };

    /// <summary>One migration cannot return the disks to several storages, or take them off a shared one.</summary>
    private static UndoCall? CreateUndo(PreparedMigration migration)
    {
        JsonObject arguments = new() { ["target_node"] = migration.Handle.Guest.Node };
        if (migration.TargetStorage is { } target)
        {
            var sources = migration.LocalDisks.Select(disk => disk.Storage.Name).Distinct().ToList();
            var isLocal = NodeStorages.Find(migration.Handle.Cluster, migration.Target, target) is { Shared: false };
            if (sources.Count != 1 || !isLocal)
            {
                return null;
            }

            arguments["target_storage"] = sources[0];
        }

        return UndoCall.Create("migrate_guest", migration.Handle, arguments);
    }

    private async Task<UndoableTaskReport> MigrateAsync(
        PreparedMigration migration,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await migrator.MigrateAsync(migration, run, cancellationToken);
        return UndoableTaskReport.From(report, CreateUndo(migration));
    }
}

/// <summary>The VMID of the clone and the result of the task.</summary>
public sealed record CloneReport([Unit(UnitKind.GuestId)] int Vmid, TaskReport Task)
{
    /// <summary>How to connect a clone that was disconnected from the network.</summary>
    public string? NextStep { get; init; }

    public UndoCall? Undo { get; init; }
}
