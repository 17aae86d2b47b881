using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Checks and runs guest migrations.</summary>
internal sealed class GuestMigrator(
    ProxmoxTaskRunner taskRunner,
    ManagedSnapshotService snapshots,
    HaMoveWatcher haMoves
)
{
    /// <summary>Checks memory, storages, HA rules and the guest's requirements.</summary>
    /// <exception cref="WrongStateException">The guest cannot be migrated to the target.</exception>
    public static async Task<PreparedMigration> PrepareAsync(
        GuestHandle handle,
        string target,
        StorageId? storage,
        SnapshotDeletionPolicy policy,
        NodeFactsReader nodes,
        CancellationToken cancellationToken
    )
    {
        var migration = await PrepareWithoutHaRulesAsync(handle, target, storage, policy, nodes, cancellationToken);
        var haWarning = await HaMigrationRules.CheckAsync(handle, target, cancellationToken);
        return haWarning is null ? migration : migration with { Warnings = [.. migration.Warnings, haWarning] };
    }

    /// <summary>Checks a migration to a node that HA itself chooses.</summary>
    /// <exception cref="WrongStateException">The guest cannot be migrated to the target.</exception>
    public static async Task<PreparedMigration> PrepareWithoutHaRulesAsync(
        GuestHandle handle,
        string target,
        StorageId? storage,
        SnapshotDeletionPolicy policy,
        NodeFactsReader nodes,
        CancellationToken cancellationToken
    )
    {
        if (target == handle.Guest.Node)
        {
            // Skipping the step would leave the disks on their storage.
            var message = $"{handle.DisplayName} is already on that node.";
            throw storage is null ? StateErrors.AlreadyDone(message, "target_node") : new(message, "target_node");
        }

        if (handle.Cluster.Current.Node(target) is not { Status: NodeStatus.Online } node)
        {
            throw new WrongStateException($"Node {target} is not online.", "target_node")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        if (handle.Guest.HaState is "error")
        {
            throw new MigrationRefusal(
                handle.DisplayName,
                "its HA state is error. Clear the error first."
            ).ToException();
        }

        var isRunning = status.Status == "running";
        var chosenStorage = storage is { } storageId ? TargetStorageRules.Resolve(handle, target, storageId) : null;
        var (local, dependents, ownDeletions, targetCheck) = await MigrationRules.CheckAsync(
            handle,
            target,
            chosenStorage,
            status,
            policy,
            nodes,
            cancellationToken
        );
        List<SnapshotDeletion> deletions = [.. ownDeletions];
        foreach (var dependent in dependents)
        {
            deletions.AddRange(await CheckDependentAsync(handle, dependent, target, policy, nodes, cancellationToken));
        }

        MemoryHeadroom? headroom = null;
        if (isRunning)
        {
            if (handle.Type is ApiGuestType.Qemu)
            {
                await MigrationRules.CheckLiveReplicationAsync(handle, target, cancellationToken);
            }

            headroom = await MemoryHeadroom.GetAsync(
                handle.Cluster,
                handle.Client,
                node,
                handle.Guest.MaxMemory,
                cancellationToken
            );
            var usage = MemoryHeadroom.GetUsage(handle.Guest);
            if (usage > headroom.Bytes)
            {
                throw new MigrationRefusal(
                    handle.DisplayName,
                    $"it uses {Sizes.FormatGib(usage)} of memory, and {target} "
                        + $"has {Sizes.FormatGib(headroom.Bytes)} available."
                )
                {
                    Argument = "target_node",
                }.ToException();
            }
        }

        var space = NodeStorages
            .DescribeSpace(handle.Cluster, target, local.Select(disk => disk.Volume), chosenStorage?.Name)
            .ConvertAll(warning => warning with { StorageGuests = [handle.Guest.Vmid] });
        var maintenance = await nodes.WarnOfMaintenanceAsync(target, cancellationToken);
        return new(
            handle,
            target,
            isRunning,
            [.. targetCheck.Warnings, .. maintenance, .. dependents.Select(d => d.Warning)]
        )
        {
            Space = space,
            Headroom = headroom,
            Dependents = dependents,
            Deletions = deletions,
            TargetStorage = chosenStorage?.Name,
            LocalDisks = local,
            CannotStart = targetCheck.CannotStart,
        };
    }

    /// <summary>The plan promises that the dependents move too, so each of them has to be able to.</summary>
    private static async Task<IReadOnlyList<SnapshotDeletion>> CheckDependentAsync(
        GuestHandle handle,
        HaDependent dependent,
        string target,
        SnapshotDeletionPolicy policy,
        NodeFactsReader nodes,
        CancellationToken cancellationToken
    )
    {
        if (handle.Cluster.Current.Guest(dependent.Vmid) is not { } guest)
        {
            return [];
        }

        try
        {
            var status = await handle.Client.GetGuestStatusNowAsync(
                guest.Node,
                guest.GetApiType(),
                guest.Vmid,
                cancellationToken
            );
            var dependentHandle = handle with { Guest = guest };
            return (
                await MigrationRules.CheckAsync(dependentHandle, target, null, status, policy, nodes, cancellationToken)
            ).Deletions;
        }
        catch (WrongStateException e)
        {
            throw new MigrationRefusal(
                handle.DisplayName,
                $"an HA affinity rule keeps it with {dependent.Label}. {e.Message}"
            )
            {
                Cause = e.Cause,
            }.ToException();
        }
    }

    /// <summary>Deletes the snapshots that block the guest, migrates it and waits until it is on the target node.</summary>
    public async Task<TaskReport> MigrateAsync(
        PreparedMigration migration,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        List<string> deleted = [];
        try
        {
            foreach (var deletion in migration.Deletions)
            {
                await snapshots.DeleteAsync(deletion.Handle, deletion.Snapshot, run, cancellationToken);
                deleted.Add(deletion.DisplayName);
            }

            return await MoveAsync(migration, run, cancellationToken);
        }
        catch (Exception e)
            when (deleted.Count > 0 && e is TaskFailedException or ProxmoxException or OutcomeUnknownException)
        {
            var message = $"{e.Message} Snapshots deleted before that: {string.Join(", ", deleted)}.";
            throw e is OutcomeUnknownException
                ? new OutcomeUnknownException(message, e)
                : new TaskFailedException(message);
        }
    }

    private async Task<TaskReport> MoveAsync(
        PreparedMigration migration,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = migration.Handle;
        var request = new MigrationRequest
        {
            Target = migration.Target,
            Online = migration.IsRunning,
            WithLocalDisks = migration.IsRunning && migration.LocalDisks.Count > 0,
            TargetStorage = migration.TargetStorage,
        };
        var report = await taskRunner.RunAsync(
            handle,
            $"Migrating {handle.Guest.DisplayName} to {migration.Target}",
            token => handle.Client.MigrateGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, request, token),
            run,
            cancellationToken
        );
        if (report.Upid is { } upid && Upid.Parse(upid).Type == "hamigrate")
        {
            await haMoves.WaitForRequestAsync(handle, migration.Target, run, cancellationToken);
        }

        await run.RequireOnNodeAsync(handle, migration.Target);
        if (migration.TargetStorage is not null)
        {
            await run.RequireAsync(token => ReadStorageAsync(migration, token));
        }

        return report;
    }

    private static async Task<Verification> ReadStorageAsync(
        PreparedMigration migration,
        CancellationToken cancellationToken
    )
    {
        var handle = migration.Handle;
        var config = await handle.Client.GetGuestConfigNowAsync(
            migration.Target,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var elsewhere = GuestVolume
            .From(config)
            .Where(v =>
                v.IsDisk
                && v.Storage != migration.TargetStorage
                && migration.LocalDisks.Any(l => l.Volume.Slot == v.Slot)
            )
            .Select(v => v.Slot)
            .ToList();
        var name = handle.Guest.DisplayName;
        return elsewhere.Count == 0
            ? Verification.Verified($"{name} is on {migration.Target}, with its disks on {migration.TargetStorage}")
            : Verification.Contradicted(
                $"{name} does not have {PlanText.FormatList(elsewhere)} on {migration.TargetStorage}"
            );
    }
}
