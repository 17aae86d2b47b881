using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Collects events, metrics and task logs from around the time of a problem. Sources that cannot be read are skipped.
/// </summary>
internal sealed class EvidenceCollector(EventLog events, MetricHistory history, GuestAgentTracker agents)
{
    private const int MaxEvents = 6;
    private const int MaxLogLines = 5;
    private const int MaxLineLength = 300;
    private static readonly TimeSpan LookbackWindow = TimeSpan.FromMinutes(15);
    private static readonly string[] MonitorEventPrefixes = ["alert.", "incident.", "monitor."];

    public async Task<IReadOnlyList<Evidence>> CollectAsync(
        string cluster,
        RunbookContext context,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        [
            .. await StorageEvidence.CollectAsync(context, cancellationToken),
            .. await CollectEventsAsync(cluster, context, at, cancellationToken),
            .. await CollectMetricsAsync(cluster, context, at, cancellationToken),
            .. await CollectTaskLogAsync(context, at, cancellationToken),
            .. GetAgentResponseTime(cluster, context) is { } answeredAt
                ? [new Evidence("guest agent", "answered", null, answeredAt)]
                : (Evidence[])[],
        ];

    /// <summary>Returns when the agent of the target last responded, or null.</summary>
    public DateTimeOffset? GetAgentResponseTime(string cluster, RunbookContext context) =>
        context.Guest is { } guest ? agents.GetLastResponseTime(cluster, guest.Vmid) : null;

    private async Task<IEnumerable<Evidence>> CollectEventsAsync(
        string cluster,
        RunbookContext context,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var page = await events.ReadAsync(
                new()
                {
                    Cluster = cluster,
                    Target = context.Target == ResourceRef.Cluster ? null : context.Target,
                    From = at - LookbackWindow,
                    Limit = 50,
                    Audience = EventAudience.Everyone,
                },
                cancellationToken
            );
            return page
                .Items.Where(r => !MonitorEventPrefixes.Any(o => r.Event.Type.StartsWith(o, StringComparison.Ordinal)))
                .Take(MaxEvents)
                .Reverse()
                .Select(r => new Evidence("event", r.Event.Summary, null, r.At) { Kind = EvidenceKind.Event });
        }
        catch (EventLogUnavailableException)
        {
            return [];
        }
    }

    private async Task<IEnumerable<Evidence>> CollectMetricsAsync(
        string cluster,
        RunbookContext context,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        if (context.Target == ResourceRef.Cluster)
        {
            return [];
        }

        try
        {
            var series = await history.ReadAsync(
                cluster,
                context.Target,
                [Metric.Cpu, Metric.Memory],
                at - LookbackWindow,
                at,
                90,
                cancellationToken
            );
            return series.Values.SelectMany(v => GetLastSample(v.Key, v.Value, series.Times, context));
        }
        catch (HistoryUnavailableException)
        {
            return [];
        }
    }

    private static IEnumerable<Evidence> GetLastSample(
        Metric metric,
        IReadOnlyList<double?> values,
        IReadOnlyList<DateTimeOffset> times,
        RunbookContext context
    )
    {
        var last = values.Count - 1;
        while (last >= 0 && values[last] is null)
        {
            last--;
        }

        if (last < 0)
        {
            yield break;
        }

        var maxMemory = context.Guest?.MaxMemory ?? context.TargetNode?.MaxMemory;
        if (metric is Metric.Cpu)
        {
            yield return new("CPU usage before", DisplayFormat.Percent(values[last]!.Value), null, times[last]);
        }
        else if (maxMemory > 0)
        {
            yield return new(
                "memory usage before",
                DescribeMemory(values[last]!.Value / maxMemory.Value),
                null,
                times[last]
            );
        }
    }

    /// <summary>Without a balloon driver, Proxmox reports the host's figure, which can exceed the VM's size. The history rounds by 0.05%.</summary>
    internal static string DescribeMemory(double share) =>
        share > 1.001 ? "unknown (Proxmox reported the host's figure)" : DisplayFormat.Percent(share);

    /// <summary>
    /// Returns the end of the log of the target's newest failed task, which usually contains the error.
    /// </summary>
    private static async Task<IEnumerable<Evidence>> CollectTaskLogAsync(
        RunbookContext context,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var id = context.Resource.Id;
        var failed = context
            .Snapshot.View.Tasks.Where(t =>
                t.State is TaskState.Failed
                && t.EndedAt >= at - LookbackWindow
                && (t.Target == id || context.Kind == AlertKinds.BackupFailed && t is { Type: "vzdump", Target: "" })
            )
            .MaxBy(t => t.EndedAt);
        if (failed is null)
        {
            return [];
        }

        var log = await context.ReadAsync(
            "get_task_log",
            new() { ["upid"] = failed.Upid, ["limit"] = 20 },
            cancellationToken
        );
        var lines = log.Value.ReadElement("lines") is { ValueKind: JsonValueKind.Array } logLines
            ? logLines
                .EnumerateArray()
                .Select(l => l.GetString() ?? "")
                .Where(l => l.Length > 0)
                .TakeLast(MaxLogLines)
                .Select(l => new Evidence("task log", ShortText.Cut(l, MaxLineLength), null, failed.EndedAt))
            : [];
        return
        [
            new Evidence("failed task", $"{failed.Type} on {failed.Node}: {failed.ExitStatus}", null, failed.EndedAt),
            .. lines,
        ];
    }
}
