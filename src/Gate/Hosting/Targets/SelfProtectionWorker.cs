using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Protects the node or guest on which this server runs, because stopping it would also stop monitoring.
/// </summary>
internal sealed partial class SelfProtectionWorker(
    SelfLocator locator,
    LiveClusters clusters,
    SafetyKernel kernel,
    EventLog events,
    TimeProvider time,
    ILogger<SelfProtectionWorker> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "self-protection")
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(10);
    private readonly Dictionary<LiveCluster, (DateTimeOffset? NextLook, TargetRule? Own)> _results = [];

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var removedCluster in _results.Keys.Except(clusters.All).ToList())
        {
            _results.Remove(removedCluster);
        }

        // Jarvis cannot be running on a simulated demo cluster.
        foreach (
            var cluster in clusters.All.Where(c =>
                c.Entry is { Paused: false, IsDemo: false } && c.Current.View.Header.ObservedAt is not null
            )
        )
        {
            if (
                !_results.TryGetValue(cluster, out var last)
                || (last.NextLook is { } next && !WallClock.IsWaiting(next, time.GetUtcNow(), RetryInterval))
            )
            {
                await LocateAsync(cluster, cancellationToken);
            }

            ApplyRules();
        }

        ApplyRules();
    }

    private void ApplyRules()
    {
        var rules = _results.Values.Select(l => l.Own).OfType<TargetRule>().ToList();
        if (!rules.SequenceEqual(kernel.Own))
        {
            kernel.Own = rules;
        }
    }

    private async Task LocateAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var location = await locator.FindAsync(cluster, cancellationToken);
        DateTimeOffset? nextCheckAt = location.Found || location.IsComplete ? null : time.GetUtcNow() + RetryInterval;
        var (kind, id) = location.Node is { } node
            ? (Kind.Node, node)
            : (Kind.Guest, location.Guest?.ToString(CultureInfo.InvariantCulture));
        _results[cluster] = (
            nextCheckAt,
            id is null
                ? null
                : new()
                {
                    Cluster = cluster.Key,
                    Kind = kind,
                    Id = id,
                    Why = "Jarvis runs on it",
                }
        );
        if (id is null)
        {
            return;
        }

        var kindName = kind is Kind.Node ? "node" : "guest";
        LogFound(kindName, id, cluster.Key);
        events.TryPost(
            new()
            {
                Type = "safety.own-place",
                Severity = Severity.Info,
                Source = Source.System,
                Cluster = cluster.Key,
                Target = $"{kindName}/{id}",
                Summary =
                    $"Jarvis runs on {ResourceRef.Parse($"{kindName}/{id}").Describe(cluster.Current)}, which is now protected.",
            }
        );
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "This server runs on {Kind} {Id} of {Cluster}, which is protected"
    )]
    private partial void LogFound(string kind, string id, string cluster);
}
