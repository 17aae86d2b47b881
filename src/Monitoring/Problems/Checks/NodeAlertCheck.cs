using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>A check of each online node in turn. A node that cannot be read keeps its alerts and is retried soon.</summary>
internal abstract class NodeAlertCheck(TimeProvider time) : IAlertCheck
{
    private readonly Dictionary<string, long> _checkedAt = new(StringComparer.Ordinal);

    /// <summary>The time between two checks of a node.</summary>
    public abstract TimeSpan Interval { get; }

    protected TimeProvider Time => time;

    // Nodes become due separately, so this check takes part in every pass of its tier.
    TimeSpan IAlertCheck.Interval => PeriodicChecks.GetPassInterval(Interval);

    public virtual async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var nodes = context.Cluster.Current.View.Nodes.Where(node => !node.Missing).ToList();
        // A node that returns under the same name may have different hardware.
        foreach (var removed in _checkedAt.Keys.Except(nodes.Select(node => node.Name)).ToList())
        {
            _checkedAt.Remove(removed);
        }

        var conditions = context.Previous.ToList();
        foreach (var node in nodes.Where(node => node.Status is NodeStatus.Online).Select(node => node.Name))
        {
            if (
                _checkedAt.TryGetValue(node, out var checkedAt)
                && !PeriodicChecks.IsDue(time.GetElapsedTime(checkedAt), Interval)
            )
            {
                continue;
            }

            IReadOnlyList<AlertCondition>? found = null;
            try
            {
                found = await EvaluateNodeAsync(context, node, cancellationToken);
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                context.ReportError(exception);
            }

            var earlier = conditions.FindAll(condition => condition.Node == node);
            conditions.RemoveAll(earlier.Contains);
            conditions.AddRange(found ?? earlier.ConvertAll(c => c with { Measurement = MeasuredItem.Missing }));
            if (found is not null)
            {
                _checkedAt[node] = time.GetTimestamp();
            }
        }

        return conditions;
    }

    /// <summary>Returns the problems of a node, each with that node as its <c>Node</c>. Null if it could not be read.</summary>
    protected abstract Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    );
}
