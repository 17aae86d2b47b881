using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Operations.FormOptions;

/// <summary>Runs the checks of a migration plan against every other node.</summary>
internal static class MigrationTargetReader
{
    /// <summary>Each check takes several API calls, so only the nodes with the most free memory are checked.</summary>
    [Limit("Online nodes with the most free memory that are checked as migration targets")]
    private const int MaxCheckedNodes = 16;

    public static async Task<MigrationTargets> ReadAsync(
        GuestHandle handle,
        ManagedSnapshotService snapshots,
        CancellationToken cancellationToken
    )
    {
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots);
        var facts = new NodeFactsReader(handle.Cluster, handle.Client);
        var nodes = handle
            .Cluster.Current.View.Nodes.Where(n => n.Name != handle.Guest.Node)
            .OrderByDescending(n => n.Status is NodeStatus.Online)
            .ThenByDescending(n => n.AvailableMemory())
            .ToList();
        using var reads = Jarvis.Proxmox.ReadScope.Begin();
        var maintenance = facts.ReadNodesInMaintenanceAsync(cancellationToken);
        var targets = await ParallelReads.SelectAsync(
            nodes.Index(),
            (node, token) => CheckAsync(handle, node.Item, node.Index < MaxCheckedNodes, policy, facts, token),
            cancellationToken
        );
        var inMaintenance = await maintenance;
        var sorted = targets
            .OrderByDescending(t => t.Available)
            .ThenBy(t => inMaintenance.Contains(t.Node))
            .ThenBy(t => t.SuggestedStorage is null)
            .ThenBy(t => t.CannotStart);
        return new([.. sorted]);
    }

    private static async Task<MigrationTarget> CheckAsync(
        GuestHandle handle,
        NodeView node,
        bool askProxmox,
        SnapshotDeletionPolicy policy,
        NodeFactsReader facts,
        CancellationToken cancellationToken
    )
    {
        if (node.Status is not NodeStatus.Online)
        {
            return new(node.Name, false, $"Node {node.Name} is not online.", null, null, null, []);
        }

        var target = new MigrationTarget(node.Name, true, null, node.AvailableMemory(), node.MaxMemory, node.Cpu, []);
        if (handle.Cluster.Current.Node(handle.Guest.Node) is not { Status: NodeStatus.Online })
        {
            return target with { Available = false, Reason = $"The guest's node {handle.Guest.Node} is not online." };
        }

        if (!askProxmox)
        {
            return target with
            {
                Warnings = ["This node is checked when you select it."],
                Storages = GetStorages(handle, node.Name),
            };
        }

        try
        {
            return Describe(
                target,
                await GuestMigrator.PrepareAsync(handle, node.Name, null, policy, facts, cancellationToken)
            );
        }
        catch (WrongStateException e) when (e.Argument is TargetStorageRules.Argument)
        {
            var unavailable = target with { Available = false, Reason = e.Message };
            return await TryStoragesAsync(handle, unavailable, policy, facts, cancellationToken);
        }
        catch (WrongStateException e)
        {
            return target with { Available = false, Reason = e.Message };
        }
    }

    /// <summary>Looks for a storage that can replace those that the node lacks, preferably one with enough space.</summary>
    private static async Task<MigrationTarget> TryStoragesAsync(
        GuestHandle handle,
        MigrationTarget target,
        SnapshotDeletionPolicy policy,
        NodeFactsReader facts,
        CancellationToken cancellationToken
    )
    {
        string? firstReason = null;
        MigrationTarget? withLittleSpace = null;
        foreach (var storage in TargetStorageRules.GetCandidates(handle, target.Node))
        {
            try
            {
                var id = StorageId.TryParse(storage.Name, out var parsed) ? parsed : default;
                var migration = await GuestMigrator.PrepareAsync(
                    handle,
                    target.Node,
                    id,
                    policy,
                    facts,
                    cancellationToken
                );
                var suggestion = Describe(target, migration) with { SuggestedStorage = storage.Name };
                if (StorageSpace.GetSize(migration.LocalDisks.Select(d => d.Volume)) <= storage.Free)
                {
                    return suggestion;
                }

                withLittleSpace ??= suggestion;
            }
            catch (WrongStateException e) when (e.Argument is TargetStorageRules.Argument)
            {
                firstReason ??= e.Message;
            }
            catch (WrongStateException e)
            {
                return target with { Reason = e.Message };
            }
        }

        return withLittleSpace ?? target with { Reason = firstReason ?? target.Reason };
    }

    private static MigrationTarget Describe(MigrationTarget target, PreparedMigration migration) =>
        target with
        {
            Warnings =
            [
                .. MigrationPlanText
                    .GetWarnings([migration])
                    .Where(w => w.Severity is not WarningSeverity.Note)
                    .Select(w => w.Text),
            ],
            CannotStart = migration.CannotStart,
            Storages = migration.LocalDisks.Count > 0 ? GetStorages(migration.Handle, target.Node) : [],
        };

    private static List<StorageOption> GetStorages(GuestHandle handle, string node) =>
        TargetStorageRules.CanChoose(handle)
            ?
            [
                .. TargetStorageRules
                    .GetCandidates(handle, node)
                    .Select(s => ProvisioningChoicesReader.ToOption(s, node)),
            ]
            : [];
}
