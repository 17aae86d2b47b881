using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Operations.Placement;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;
using GuestType = Jarvis.Proxmox.GuestType;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Migration;

/// <summary>A migration that has passed its checks, with the warnings for its plan.</summary>
internal sealed record PreparedMigration(
    GuestHandle Handle,
    string Target,
    bool IsRunning,
    IReadOnlyList<PlanWarning> Warnings
)
{
    /// <summary>
    /// A running container is stopped on the source node and started on the target. A VM keeps running.
    /// </summary>
    public bool Interrupts => IsRunning && Handle.Type is GuestType.Lxc;

    /// <summary>The guests that HA migrates along with this one.</summary>
    public IReadOnlyList<HaDependent> Dependents { get; init; } = [];

    /// <summary>The snapshots that block the migration, and are deleted first.</summary>
    public IReadOnlyList<SnapshotDeletion> Deletions { get; init; } = [];

    /// <summary>The storage for the local disks. Null keeps each on the storage of the same name.</summary>
    public string? TargetStorage { get; init; }

    /// <summary>The disks that are copied, with their storage on the source node.</summary>
    public IReadOnlyList<LocalVolume> LocalDisks { get; init; } = [];

    /// <summary>Whether the guest can move to the target, but not start there.</summary>
    public bool CannotStart { get; init; }
}

/// <summary>Checks and runs guest migrations.</summary>
internal sealed class GuestMigrator(ProxmoxTaskRunner taskRunner, ManagedSnapshotService snapshots, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan HaStartTimeout = TimeSpan.FromMinutes(5);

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
            throw new WrongStateException(
                $"Cannot migrate {handle.DisplayName}: its HA state is error. Clear the error first."
            );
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
        List<PlanWarning> warnings = [.. targetCheck.Warnings];
        if (await HaMigrationRules.CheckAsync(handle, target, cancellationToken) is { } haWarning)
        {
            warnings.Add(haWarning);
        }

        List<SnapshotDeletion> deletions = [.. ownDeletions];
        foreach (var dependent in dependents)
        {
            deletions.AddRange(await CheckDependentAsync(handle, dependent, target, policy, nodes, cancellationToken));
        }

        if (isRunning)
        {
            if (handle.Type is GuestType.Qemu)
            {
                await MigrationRules.CheckLiveReplicationAsync(handle, target, cancellationToken);
            }

            var headroom = await MemoryHeadroom.GetAsync(
                handle.Cluster,
                handle.Client,
                node,
                handle.Guest.MaxMemory,
                cancellationToken
            );
            var usage = MemoryHeadroom.GetUsage(handle.Guest);
            if (usage > headroom.Bytes)
            {
                throw new WrongStateException(
                    $"Cannot migrate {handle.DisplayName}: it uses {Sizes.FormatGib(usage)} of memory, and {target} "
                        + $"has {Sizes.FormatGib(headroom.Bytes)} available.",
                    "target_node"
                );
            }

            if (headroom.IsEstimate)
            {
                warnings.Add(
                    $"{target} reports {Sizes.FormatGib(node.MaxMemory - node.Memory)} of free memory, and "
                        + $"{handle.Guest.DisplayName} may use {Sizes.FormatGib(handle.Guest.MaxMemory)}. "
                        + $"It fits only if the ZFS cache (ARC), whose size is unknown, frees enough."
                );
            }
            else if (headroom.IsTooSmallFor(handle.Guest.MaxMemory))
            {
                warnings.Add(
                    $"{target} has {headroom.Describe()}, and {handle.Guest.DisplayName} may use "
                        + $"{Sizes.FormatGib(handle.Guest.MaxMemory)}."
                );
            }
        }

        warnings.AddRange(
            NodeStorages
                .DescribeSpace(handle.Cluster, target, local.Select(disk => disk.Volume), chosenStorage?.Name)
                .Select(warning => warning with { StorageGuests = [handle.Guest.Vmid] })
        );
        if (isRunning && handle.Type is GuestType.Lxc)
        {
            warnings.Add(
                $"{handle.Guest.DisplayName} will be stopped and then started on the target node, because containers "
                    + $"cannot be migrated live."
            );
        }

        if (local.Count > 0)
        {
            warnings.Add(
                PlanWarning.Note(
                    $"The local {(local.Count == 1 ? "disk" : "disks")} "
                        + $"{string.Join(", ", local.Select(d => d.Volume.Slot))} of {handle.Guest.DisplayName} will be copied over "
                        + $"the network, which can take a while."
                )
            );
        }

        if (handle.Guest.HaState is { } ha)
        {
            warnings.Add(
                PlanWarning.Note(
                    $"{handle.Guest.DisplayName} is managed by HA ({ha}), so HA will perform the migration."
                )
            );
        }

        warnings.AddRange(dependents.Select(d => d.Warning));
        return new(handle, target, isRunning, warnings)
        {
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
                LookupService.GetApiGuestType(guest),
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
            throw new WrongStateException(
                $"Cannot migrate {handle.DisplayName}: an HA affinity rule keeps it with {dependent.Label}. {e.Message}"
            )
            {
                Cause = e.Cause,
            };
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
            await WaitForHaMigrationAsync(migration, run, cancellationToken);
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

    // For an HA resource, the task only queues the request with the HA manager.
    private async Task WaitForHaMigrationAsync(
        PreparedMigration migration,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = migration.Handle;
        var hasStarted = false;
        var requestedAt = time.GetTimestamp();
        run.ReportStep($"Waiting for HA to migrate {handle.Guest.DisplayName}.");
        while (true)
        {
            var row = await taskRunner.GetHaStatusAsync(handle, $"Migrating {handle.DisplayName}", cancellationToken);
            switch (row)
            {
                case null or { State: "error" }:
                    throw new TaskFailedException(
                        $"HA did not migrate {handle.DisplayName}. HA state: {row?.State ?? "no longer managed"}."
                    );
                case { State: "migrate" or "relocate" }:
                    hasStarted = true;
                    break;
                case { State: "started" or "stopped" or "disabled" } when row.Node == migration.Target:
                    await taskRunner.RefreshAsync(handle);
                    return;
                case not null when !hasStarted && time.GetElapsedTime(requestedAt) > HaStartTimeout:
                    throw new TaskFailedException(
                        $"HA did not start migrating {handle.DisplayName} within {Durations.FormatMinutes(HaStartTimeout)}."
                    );
                case { State: "started" or "stopped" or "disabled" } when hasStarted:
                    throw new TaskFailedException(
                        $"HA failed to migrate {handle.DisplayName}: it is still on {row.Node}."
                    );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
