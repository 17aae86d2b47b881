using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Storage;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>Builds the weekly report from stored findings and events. Makes no call to Proxmox.</summary>
internal sealed class WeeklyReportBuilder(
    LiveClusters clusters,
    HealthScanWorker scans,
    HealthScanReporter scanReports,
    IHealthSource health,
    EventLog events,
    TimeProvider time
) : IWeeklyReportSource
{
    public const int MaxFindingsPerKind = 20;
    private const int MaxStorages = 10;
    private static readonly TimeSpan Period = TimeSpan.FromDays(7);

    /// <exception cref="EventStoreUnavailableException">The findings or events cannot be read.</exception>
    public async Task<WeeklyReport> CreateAsync(CancellationToken cancellationToken)
    {
        if (!await scans.Findings.TryCatchUpAsync(cancellationToken))
        {
            throw new EventStoreUnavailableException(scans.Findings.Error ?? "the findings cannot be read");
        }

        var now = time.GetUtcNow();
        List<WeeklyClusterReport> reports = [];
        try
        {
            foreach (var cluster in clusters.All)
            {
                reports.Add(await CreateAsync(cluster, now - Period, cancellationToken));
            }
        }
        catch (EventLogUnavailableException e)
        {
            throw new EventStoreUnavailableException(e.Message, e);
        }

        return new(now - Period, now, reports);
    }

    public async Task<(string Headline, string Text)> CreateTextAsync(CancellationToken cancellationToken)
    {
        var report = await CreateAsync(cancellationToken);
        var marked = report.Clusters.Select(cluster =>
            cluster with
            {
                Name = Notification.MarkSimulated(cluster.Name, clusters.Find(cluster.Cluster)?.Entry.IsDemo is true),
            }
        );
        return (WeeklyReportText.GetHeadline(report), WeeklyReportText.Format(report with { Clusters = [.. marked] }));
    }

    /// <summary>Groups the findings that are not ignored. New findings come first within a kind.</summary>
    internal static List<WeeklyFindingGroup> Group(IEnumerable<Finding> findings, DateTimeOffset from) =>
        [
            .. findings
                .Where(finding => finding.State is FindingState.New or FindingState.Accepted)
                .OrderBy(finding => finding.Rank)
                .ThenBy(finding => finding.Kind, StringComparer.Ordinal)
                .ThenByDescending(finding => finding.FoundAt >= from)
                .ThenBy(finding => finding.Summary, StringComparer.Ordinal)
                .GroupBy(finding => finding.Kind)
                .Select(group => new WeeklyFindingGroup(
                    group.Key,
                    FindingKind.All.GetValueOrDefault(group.Key)?.Title ?? group.Key,
                    group.First().Impact ?? "",
                    group.First().Fix ?? "",
                    group.Count(),
                    [
                        .. group
                            .Take(MaxFindingsPerKind)
                            .Select(f => new WeeklyFinding(f.Id, f.Summary, f.FoundAt >= from, f.Evidence)),
                    ]
                )),
        ];

    private async Task<WeeklyClusterReport> CreateAsync(
        LiveCluster cluster,
        DateTimeOffset from,
        CancellationToken cancellationToken
    )
    {
        var findings = scans.Findings.Open.Where(finding => finding.Cluster == cluster.Key).ToList();
        var lastScan = await scanReports.GetLatestAsync(cluster.Key, cancellationToken);
        return new()
        {
            Cluster = cluster.Key,
            Name = cluster.Entry.Name,
            Health = health.GetHealth(cluster).State.Summary,
            CheckedAt = lastScan?.At,
            IncidentsOpened = await CountAsync("incident.opened", _ => true),
            IncidentsResolved = await CountAsync("incident.resolved", _ => true),
            FindingsFixed = await CountAsync("finding.changed", IsFixed),
            Storages =
            [
                .. cluster
                    .Current.View.Storages.Where(storage => !storage.Missing)
                    .Select(s => new WeeklyStorageUsage(s.Id, s.Total > 0 ? (double?)s.Used / s.Total : null))
                    .OrderByDescending(storage => storage.Usage ?? double.MaxValue)
                    .Take(MaxStorages),
            ],
            Findings = Group(findings, from),
            Ignored =
            [
                .. findings
                    .Where(finding => finding.State is FindingState.Dismissed)
                    .Select(f => new WeeklyIgnoredFinding(f.Id, f.Summary, f.By ?? "", f.Reason ?? "")),
            ],
            NotChecked = lastScan?.NotChecked ?? [],
        };

        async Task<int> CountAsync(string type, Func<EventRow, bool> matches)
        {
            var count = 0;
            long? before = null;
            do
            {
                var query = new EventQuery
                {
                    Type = type,
                    Cluster = cluster.Key,
                    From = from,
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                };
                var page = await events.ReadAsync(query, cancellationToken);
                count += page.Items.Count(matches);
                before = page.Next;
            } while (before is not null);

            return count;
        }
    }

    private static bool IsFixed(EventRow row) =>
        row.Event.Data is { } data && data.TryGetProperty("state", out var state) && state.ValueEquals("fixed");
}
