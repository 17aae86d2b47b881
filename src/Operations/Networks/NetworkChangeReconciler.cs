using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>Asks a node what became of an interrupted change. It never confirms one, so the node reverts it.</summary>
internal sealed class NetworkChangeReconciler(INetworkProgram program, LiveClusters clusters, TimeProvider time)
    : IRunReconciler
{
    /// <summary>The nodes whose timers may still run, with the start of their runs.</summary>
    private readonly ConcurrentDictionary<Target, DateTimeOffset> _open = new();

    public bool Handles(string tool) => tool is NodeNetworkTools.ChangeTool;

    /// <summary>Returns a node that may still have to revert an interrupted change, or null.</summary>
    public string? FindOpenNode(string cluster) =>
        _open
            .Where(open => time.GetUtcNow() - open.Value < NetworkChangeRunner.RevertTimeout)
            .Select(open => open.Key)
            .FirstOrDefault(node => node.Cluster == cluster)
            ?.Id;

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        var node = run.Targets.First(target => target.Kind is Kind.Node);
        _open[node] = run.At;
        if (
            await TryReadAsync(node, run.AuditId, cancellationToken) is not { } status
            || NetworkChangeRunner.DescribeEnd(node.Id, status) is not { } end
        )
        {
            return new(RunState.Unknown, $"{node.Id} has not reported the end of its network change.");
        }

        _open.TryRemove(node, out _);
        return new(status.State is TimerState.Confirmed ? RunState.Completed : RunState.Failed, end);
    }

    private async Task<TimerStatus?> TryReadAsync(Target node, string auditId, CancellationToken cancellationToken)
    {
        if (clusters.Find(node.Cluster) is not { } cluster)
        {
            return null;
        }

        try
        {
            var request = new TimerRequest("status", TimerRequest.GetId(auditId));
            return await program.SendAsync(cluster, node.Id, request, cancellationToken);
        }
        catch (Exception e) when (NetworkChangeRunner.IsExpected(e))
        {
            return null;
        }
    }
}
