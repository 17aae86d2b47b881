using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Waits until the resilvers or scrubs of ZFS pools have ended: those that are running, or else the next ones.</summary>
internal sealed class PoolScanCheck(StandingRequest request, IReadOnlyList<LiveCluster> clusters, DateTimeOffset now)
    : ConditionCheck(request, clusters, now)
{
    private const int MaxStatusLength = 200;

    /// <summary>The pool check can wait for the call budget.</summary>
    private static readonly TimeSpan MaxAge = 3 * PeriodicChecks.RoutineInterval;

    private bool IsResilver => Request.Condition is StandingCondition.ResilverFinished;

    private string Noun => IsResilver ? "resilver" : "scrub";

    private string Place => Request.Target is null ? "" : $" on {TargetName}";

    public override void Prepare()
    {
        RequireNoPercent();
        if (Target.Kind is ResourceKind.Guest or ResourceKind.Storage)
        {
            throw new WrongStateException($"For a {Noun}, name the node of the ZFS pool, or no target.", "node");
        }

        if (!Clusters.All(cluster => cluster.CanSeeAll()))
        {
            throw new WrongStateException("ZFS pools are visible only with access to the whole cluster.", "condition");
        }
    }

    // The last reading can be minutes old, so it does not tell whether one is running.
    public override string Describe() => $"Report when the current or next ZFS {Noun}{Place} has ended";

    protected override ConditionResult Evaluate()
    {
        var nodes = (
            from cluster in Clusters
            where cluster.CanSeeAll()
            from node in cluster.Current.View.Nodes
            where !node.Missing && (Request.Target is null || node.Name == Target.NodeName)
            select (cluster.Key, node.Name, Reading: cluster.PoolScans.Find(node.Name))
        ).ToList();
        var current = nodes.FindAll(node => Now - node.Reading?.At < MaxAge);
        foreach (var (cluster, node, reading) in current)
        {
            foreach (var (pool, scan) in reading!.Pools)
            {
                var key = $"{cluster}/{node}/{pool}";
                Seen.FirstScans.TryAdd(key, scan?.Text ?? "");
                if (scan is null || scan.IsResilver != IsResilver)
                {
                    continue;
                }

                if (scan.IsRunning || scan.Text.Contains(" paused", StringComparison.Ordinal))
                {
                    Seen.Tasks[key] = null;
                }
                else if (scan.Text != Seen.FirstScans[key])
                {
                    var status = PlainText.Shown(scan.Text, MaxStatusLength);
                    Seen.Tasks[key] = $"The {Noun} of ZFS pool {pool} on {node} has ended: {status}.";
                }
            }
        }

        if (Seen.Tasks.Count > 0 && !Seen.Tasks.ContainsValue(null))
        {
            return ConditionResult.Met(string.Join(' ', Seen.Tasks.Values));
        }

        return current.Count > 0 && current.Count == nodes.Count ? ConditionResult.NotMet : ConditionResult.Unknown;
    }

    protected override string DescribeSeen() =>
        Seen.Tasks.Count == 0
            ? $"No {Noun}{Place} was seen."
            : string.Join(
                ' ',
                [.. Seen.Tasks.Values.OfType<string>(), $"A {Noun} was still running when it was last checked."]
            );
}
