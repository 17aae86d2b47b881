using System.Collections.Frozen;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Determines the outcome of an unfinished run that keeps no record, from its task and the state of the cluster.</summary>
internal sealed class TaskRunReconciler(
    LiveClusters clusters,
    LiveStateReader facts,
    InterruptedCopyFinisher copies,
    TimeProvider time
)
{
    /// <summary>After this time, a guest's power state says nothing about a request to HA.</summary>
    private static readonly TimeSpan MaxHaRequestAge = TimeSpan.FromHours(2);

    /// <summary>The status in which each tool leaves its guest.</summary>
    private static readonly FrozenDictionary<string, string> PowerStates = new Dictionary<string, string>
    {
        ["start_vm"] = "running",
        ["start_container"] = "running",
        ["shutdown_vm"] = "stopped",
        ["shutdown_container"] = "stopped",
        ["stop_vm"] = "stopped",
        ["stop_container"] = "stopped",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        if (run is { Tool: "maintain_node", Unseen: true })
        {
            return await ReconcileMaintenanceAsync(run, cancellationToken);
        }

        if (run.Upid is not { } upid)
        {
            return new(RunState.Unknown, "It is unknown whether Proxmox accepted the request.");
        }

        // The task covers only part of the run. For node maintenance it is just a migration, however few guests were
        // migrated.
        if (run.Tool == "maintain_node" || run.Targets.Count(t => t.Kind is Kind.Guest) > 1)
        {
            return new(RunState.Unknown, "The action had several tasks. Check the task list.");
        }

        if (run.Targets.Select(t => clusters.Find(t.Cluster)).FirstOrDefault(c => c is not null) is not { } cluster)
        {
            return new(RunState.Unknown, "The cluster is not being monitored.");
        }

        try
        {
            if (LiveStateReader.IsHaPowerTask(upid) && PowerStates.TryGetValue(run.Tool, out var expected))
            {
                return await ReconcileHaRequestAsync(cluster, run, expected, cancellationToken);
            }

            if (await facts.GetTaskResultAsync(cluster, upid, cancellationToken) is not var (ok, text))
            {
                return new(RunState.Unknown, "Its task is still running.");
            }

            return ok
                ? await copies.FinishAsync(cluster, run, cancellationToken) ?? new(RunState.Completed, text)
                : new(RunState.Failed, text);
        }
        // This includes cancellation caused by the cluster being edited meanwhile.
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return new(RunState.Unknown, e.Message);
        }
    }

    /// <summary>The task only submits the request to the HA manager, so the guest's power state decides.</summary>
    private async Task<Reconciled> ReconcileHaRequestAsync(
        LiveCluster cluster,
        UnfinishedRun run,
        string expected,
        CancellationToken cancellationToken
    )
    {
        var vmid = int.Parse(run.Targets.First(t => t.Kind is Kind.Guest).Id, CultureInfo.InvariantCulture);
        if (
            time.GetUtcNow() - run.At > MaxHaRequestAge
            || cluster.Current.Guest(vmid) is not { Missing: false } guest
            || cluster.Ledger.IsEarlierRecord(vmid, run.At)
        )
        {
            return new(RunState.Unknown, "It is unknown whether HA carried out the request.");
        }

        var (status, haState) = await facts.GetPowerStateAsync(cluster, guest, cancellationToken);
        if (status == expected)
        {
            return new(RunState.Completed, $"{guest.DisplayName} is {expected}.");
        }

        return haState is "error"
            ? new(RunState.Failed, "HA did not carry out the request. HA state: error.")
            : new(RunState.Unknown, "HA has not carried out the request yet.");
    }

    /// <summary>
    /// Node maintenance does not continue after a server restart, so report where the node's guests are now.
    /// </summary>
    private async Task<Reconciled> ReconcileMaintenanceAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        var node = run.Targets.First(t => t.Kind is Kind.Node);
        if (
            clusters.Find(node.Cluster)
                is not { Current: { View.Header: { ObservedAt: not null, UnreachableSince: null } } snapshot } cluster
            || snapshot.Node(node.Id) is not { } row
        )
        {
            return new(RunState.Unknown, "The cluster is unreachable.");
        }

        var guests = run
            .Targets.Where(t => t.Kind is Kind.Guest)
            .Select(t => snapshot.Guest(int.Parse(t.Id, CultureInfo.InvariantCulture)))
            .OfType<GuestView>()
            .Where(g => !g.Missing)
            .ToList();
        if (
            guests.Exists(g => g.HaState is "migrate" or "relocate")
            || await IsTaskRunningAsync(cluster, run.Upid, cancellationToken)
        )
        {
            return new(RunState.Unknown, "A guest is still migrating.");
        }

        var away = guests.FindAll(g => g.Node != node.Id);
        var migrated = away.ConvertAll(g => $"{g.DisplayName} on {g.Node}");
        var stopped = guests.Where(g => g.Status is GuestStatus.Stopped).Select(g => g.DisplayName).ToList();
        return new(
            RunState.Failed,
            string.Join(
                ' ',
                (string[])
                    [
                        $"The server stopped during maintenance. Only work that had already started on {node.Id} "
                            + $"itself, such as an upgrade, continues. {node.Id} is {row.Status.ToString().ToLowerInvariant()}.",
                        migrated.Count == 0
                            ? "None of its guests is on another node."
                            : $"Migrated: {string.Join(", ", migrated)}. {MaintenanceRunner.DescribeReturn(away)}",
                        .. stopped.Count == 0 ? Array.Empty<string>() : [$"Stopped: {string.Join(", ", stopped)}."],
                    ]
            )
        );
    }

    /// <summary>
    /// A task on an offline node cannot be queried and counts as not running. HA migrations are detected from the
    /// guest's HA state instead.
    /// </summary>
    private async Task<bool> IsTaskRunningAsync(LiveCluster cluster, string? upid, CancellationToken cancellationToken)
    {
        try
        {
            return upid is not null
                && !upid.Contains(":hamigrate:", StringComparison.Ordinal)
                && await facts.GetTaskResultAsync(cluster, upid, cancellationToken) is null;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
