using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Investigation;

/// <summary>Classifies each new boot once, for the change timeline and the event log.</summary>
internal sealed class RebootRecorder(RebootReader reader, ConfigVersionStore store, EventLog events, TimeProvider clock)
{
    /// <summary>The setting of a boot's version that holds its classification.</summary>
    public const string SummaryKey = "summary";

    private const int MaxAttempts = 5;

    /// <summary>A boot that is older when Jarvis first sees it is classified only on request.</summary>
    [Limit("Age of a node's boot beyond which its reason is determined only on request")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<long, int> _attemptsByVersion = new();

    /// <summary>Classifies at most one boot, to spread the calls after an outage of many nodes.</summary>
    public async Task RecordNextAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var now = clock.GetUtcNow();
        foreach (var node in cluster.Unfiltered.View.Nodes)
        {
            if (node.Status is not NodeStatus.Online || !(now - node.StartedAt <= MaxAge))
            {
                continue;
            }

            var boot = await store.GetLatestAsync(cluster.Key, new(ConfigKind.Boot, node.Name), cancellationToken);
            if (boot is not null && !ConfigSettings.Parse(boot.Settings).Values.ContainsKey(SummaryKey))
            {
                await RecordAsync(cluster, boot, cancellationToken);
                return;
            }
        }
    }

    private async Task RecordAsync(LiveCluster cluster, ConfigVersionRow boot, CancellationToken cancellationToken)
    {
        var (reboot, isComplete) = await reader.ReadAsync(cluster, boot.Name, boot.At, cancellationToken);
        if (!isComplete && _attemptsByVersion.AddOrUpdate(boot.Id, 1, (_, count) => count + 1) < MaxAttempts)
        {
            return;
        }

        _attemptsByVersion.TryRemove(boot.Id, out _);
        var settings = new ConfigSettings([new(SummaryKey, reboot.Summary)]);
        await store.UpdateAsync(boot.Id, settings.ToJson(), reboot.RequestedBy, cancellationToken);
        events.TryPost(
            new()
            {
                Type = "node.reboot-classified",
                Severity = reboot.Kind is RebootKind.Requested or RebootKind.Unknown ? Severity.Info : Severity.Warning,
                Source = Source.Monitor,
                Summary = $"Node {reboot.Summary}",
                Cluster = cluster.Key,
                Node = boot.Name,
                Target = ResourceRef.Node(boot.Name),
                Data = BootEventData.Create(boot.At),
            }
        );
    }
}
