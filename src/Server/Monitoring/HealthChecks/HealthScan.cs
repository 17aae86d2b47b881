using System.Data.Common;
using System.Globalization;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Remedies;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>One health check of a cluster. Makes one API call at a time.</summary>
internal sealed class HealthScan(
    LiveCluster cluster,
    HealthDataReader healthData,
    MetricHistory history,
    AlertStore alerts,
    TimeProvider time
)
{
    public const string UpdatesKind = "updates";

    /// <summary>
    /// A snapshot is meant for the days after a change. Data that is overwritten later takes up space twice.
    /// </summary>
    public static readonly TimeSpan OldSnapshotAge = TimeSpan.FromDays(30);

    private const int MaxGuests = 200;
    private const int MaxAlerts = 1_000;
    private const int MaxListed = 8;
    private const double Gib = 1L << 30;
    private const int MaxAttempts = 3;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan HistoryWindow = TimeSpan.FromDays(14);
    private static readonly TimeSpan Week = TimeSpan.FromDays(7);
    private readonly DateTimeOffset _now = time.GetUtcNow();
    private int _maxAttempts = MaxAttempts;

    public List<Finding> Findings { get; } = [];

    /// <summary>The checks that could be run. Existing findings of other checks stay unchanged.</summary>
    public HashSet<(string Kind, string Target)> Checked { get; } = [];

    public LiveCluster Cluster => cluster;

    public DateTimeOffset StartedAt => _now;

    public async Task RunAsync(IEnumerable<IHealthScanStep> steps, CancellationToken cancellationToken)
    {
        foreach (var step in steps)
        {
            await step.RunAsync(this, cancellationToken);
        }

        await CheckCrashesAsync(cancellationToken);
        await CheckNodesAsync(cancellationToken);
        await CheckStoragesAsync(cancellationToken);
        await CheckSnapshotsAsync(cancellationToken);
        await CheckSizingAsync(cancellationToken);
    }

    /// <summary>Finds guests that crash repeatedly, which automatic restarts can hide.</summary>
    private async Task CheckCrashesAsync(CancellationToken cancellationToken)
    {
        try
        {
            var crashes = (await alerts.Entries.ListAsync(cluster.Key, null, null, MaxAlerts, cancellationToken))
                .Where(a => a.Kind == AlertKinds.GuestCrashed && _now - a.RaisedAt < Week)
                .ToLookup(a => a.Target);
            foreach (var guest in GetGuests())
            {
                Checked.Add(("crashes", guest.Ref));
                var guestCrashes = crashes[guest.Ref].ToList();
                if (!ScanRules.CrashesOften(guestCrashes.Count))
                {
                    continue;
                }

                AddFinding(
                    "crashes",
                    guest.Ref,
                    $"{guest.DisplayName} crashes every few days.",
                    [
                        new(
                            "crashes in a week",
                            FormatNumber(guestCrashes.Count),
                            FormatNumber(ScanRules.FrequentCrashCount),
                            guestCrashes.Max(a => a.RaisedAt)
                        ),
                    ]
                );
            }
        }
        catch (DbException)
        {
            // The alert history cannot be read, so this check is skipped.
        }
    }

    private async Task CheckNodesAsync(CancellationToken cancellationToken)
    {
        foreach (var node in cluster.Current.View.Nodes.Where(n => n is { Status: NodeStatus.Online, Missing: false }))
        {
            if (
                await QueryWithRetryAsync(
                    () => healthData.GetUpdatesAsync(cluster, node.Name, cancellationToken),
                    cancellationToken
                ) is
                { } updates
            )
            {
                Checked.Add((UpdatesKind, node.Ref));
                if (ScanRules.DescribeUpdates(updates) is [_, ..] evidence)
                {
                    AddFinding(UpdatesKind, node.Ref, $"Updates are available for {node.Name}.", evidence);
                }
            }

            await healthData.Pacing.PauseAsync(cluster, Pause, cancellationToken);
            if (
                await QueryWithRetryAsync(
                    () => healthData.GetClockDriftAsync(cluster, node.Name, cancellationToken),
                    cancellationToken
                ) is
                { } drift
            )
            {
                Checked.Add(("clock", node.Ref));
                if (ScanRules.IsClockWrong(drift))
                {
                    AddFinding(
                        "clock",
                        node.Ref,
                        $"The clock of {node.Name} differs from that of the Jarvis server.",
                        [new("clock offset", Durations.FormatSeconds(drift.Offset), "10 s")]
                    );
                }
            }

            await healthData.Pacing.PauseAsync(cluster, Pause, cancellationToken);
        }
    }

    /// <summary>Finds orphaned disks, and storages that will be full within months.</summary>
    private async Task CheckStoragesAsync(CancellationToken cancellationToken)
    {
        foreach (
            var storage in cluster.Current.View.Storages.Where(s =>
                s is { Status: StorageStatus.Available, Missing: false }
            )
        )
        {
            var target = storage.Ref;
            if (
                storage is { Used: { } used, Total: > 0 and var total }
                && await ReadHistoryAsync(target, [Metric.Disk], cancellationToken) is { } series
            )
            {
                Checked.Add(("fills", target));
                if (
                    Forecast.FromSamples(series.Times, series.Values[Metric.Disk]) is { } forecast
                    && ScanRules.FillsSoon(forecast, total - used)
                )
                {
                    AddFinding(
                        "fills",
                        target,
                        $"Storage {storage.Id} will be full within three months at its current growth rate.",
                        [
                            new(
                                "full in",
                                string.Create(
                                    CultureInfo.InvariantCulture,
                                    $"{Plural.Format(forecast.DaysLeft(total - used), "day")}"
                                ),
                                "90 days"
                            ),
                            new("growth", $"{Sizes.FormatGib(forecast.PerDay)} per day"),
                        ]
                    );
                }
            }

            if (
                !storage.Content.Any(c => c is "images" or "rootdir")
                || await QueryWithRetryAsync(
                    () => healthData.FindOrphanedDisksAsync(cluster, storage, cancellationToken),
                    cancellationToken
                )
                    is not { } orphans
            )
            {
                continue;
            }

            Checked.Add(("lone-disks", target));
            if (orphans.Count > 0)
            {
                var predicate = orphans.Count switch
                {
                    > MaxListed => $"and {orphans.Count - MaxListed} more belong",
                    1 => "belongs",
                    _ => "belong",
                };
                AddFinding(
                    "lone-disks",
                    target,
                    $"{string.Join(", ", orphans.OrderByDescending(l => l.Bytes).Take(MaxListed).Select(l => l.Volume))} "
                        + $"{predicate} to no guest of this cluster.",
                    [
                        .. orphans
                            .OrderByDescending(l => l.Bytes)
                            .Take(MaxListed)
                            .Select(l => new Evidence(l.Volume, Sizes.FormatGib(l.Bytes)) { Item = new(l.Volume) }),
                        // Two clusters can share a storage, so a disk that looks orphaned here may belong to the other
                        // cluster.
                        new(
                            "to delete a disk",
                            $"make sure that no other cluster uses {storage.Name}, then run as root on "
                                + $"{storage.QueryNode}: pvesm free VOLUME"
                        ),
                    ]
                );
            }

            await healthData.Pacing.PauseAsync(cluster, Pause, cancellationToken);
        }
    }

    private async Task CheckSnapshotsAsync(CancellationToken cancellationToken)
    {
        // A large cluster can take a higher request rate.
        var pause = Pause / Math.Max(1, cluster.Current.View.Nodes.Count / 2);
        foreach (var guest in GetGuests().ToList())
        {
            if (
                await QueryWithRetryAsync(
                    () => healthData.GetSnapshotsAsync(cluster, guest, cancellationToken),
                    cancellationToken
                ) is
                { } snapshots
            )
            {
                Checked.Add(("old-snapshot", guest.Ref));
                if (ScanRules.FindOldSnapshots(snapshots, _now) is [var oldest, ..] old)
                {
                    AddFinding(
                        "old-snapshot",
                        guest.Ref,
                        $"{guest.DisplayName} has an old snapshot, {oldest.Name}, from {Timestamps.FormatDate(oldest.At)}.",
                        [
                            .. old.Take(MaxListed)
                                .Select(s => new Evidence(
                                    s.Name,
                                    $"{Durations.FormatAge(_now - s.At)} old",
                                    "30 days",
                                    s.At
                                )),
                        ],
                        CreateSnapshotDeletion(guest, oldest.Name)
                    );
                }
            }

            await healthData.Pacing.PauseAsync(cluster, pause, cancellationToken);
        }
    }

    /// <summary>
    /// Finds guests with far more memory than they use, and guests that have been CPU-bound for two weeks.
    /// </summary>
    private async Task CheckSizingAsync(CancellationToken cancellationToken)
    {
        foreach (
            var guest in GetGuests()
                .Where(g => g is { Status: GuestStatus.Running, MaxMemory: not null })
                .OrderByDescending(g => g.MaxMemory)
                .Take(MaxGuests)
        )
        {
            if (await ReadHistoryAsync(guest.Ref, [Metric.Cpu, Metric.Memory], cancellationToken) is not { } series)
            {
                continue;
            }

            Checked.Add(("oversized", guest.Ref));
            Checked.Add(("starved", guest.Ref));
            var peakMemory = series.Values[Metric.Memory].Max() ?? 0;
            var assignedMemory = guest.MaxMemory!.Value;
            if (ScanRules.IsOversized(peakMemory, assignedMemory))
            {
                // Twice the peak usage, rounded up to whole GiB.
                var recommendedGib = (int)Math.Ceiling(2 * peakMemory / Gib);
                AddFinding(
                    "oversized",
                    guest.Ref,
                    $"{guest.DisplayName} has far more memory than it uses.",
                    [new("peak usage in two weeks", Sizes.FormatGib(peakMemory), Sizes.FormatGib(assignedMemory))],
                    new(
                        "update_guest",
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $$"""{"guest":{{guest.Vmid}},"memory_mib":{{recommendedGib * 1024}}}"""
                        ),
                        $"Reduce the memory of {guest.DisplayName} to {FormatNumber(recommendedGib)} GiB"
                    )
                );
            }

            if (series.Values[Metric.Cpu].Average() is { } averageCpu && ScanRules.IsStarved(averageCpu))
            {
                var cores = (int)(guest.MaxCpu ?? 0);
                AddFinding(
                    "starved",
                    guest.Ref,
                    $"{guest.DisplayName} needs more CPU.",
                    [
                        new(
                            "CPU usage, two-week average",
                            string.Create(CultureInfo.InvariantCulture, $"{averageCpu * 100:0}%"),
                            "85%"
                        ),
                    ],
                    cores == 0
                        ? null
                        : new(
                            "update_guest",
                            string.Create(
                                CultureInfo.InvariantCulture,
                                $$"""{"guest":{{guest.Vmid}},"cores":{{cores + 1}}}"""
                            ),
                            $"Increase {guest.DisplayName} to {FormatNumber(cores + 1)} cores"
                        )
                );
            }
        }
    }

    /// <summary>
    /// Retries a query after a delay, because dashboard polling has priority for the API budget. Returns null if every
    /// attempt fails.
    /// </summary>
    public async Task<T?> QueryWithRetryAsync<T>(Func<Task<T?>> query, CancellationToken cancellationToken)
        where T : class
    {
        for (var attempt = 1; ; attempt++)
        {
            if (await query() is { } result)
            {
                return result;
            }

            if (attempt >= _maxAttempts || healthData.Pacing.IsBursting(cluster))
            {
                break;
            }

            await Task.Delay(RetryDelay, time, cancellationToken);
        }

        // The failure is persistent, so do not retry the remaining queries.
        _maxAttempts = 1;
        return null;
    }

    /// <summary>Returns null if there is too little history.</summary>
    private async Task<HistorySeries?> ReadHistoryAsync(
        string target,
        IReadOnlyList<Metric> metrics,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var series = await history.ReadAsync(
                cluster.Key,
                target,
                metrics,
                _now - HistoryWindow,
                _now,
                400,
                cancellationToken
            );
            return series.FirstKnownTime is { } from && _now - from >= HistoryWindow / 2 ? series : null;
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }

    public void AddFinding(
        string kind,
        string target,
        string summary,
        IReadOnlyList<Evidence> evidence,
        ProposedCall? proposal = null
    )
    {
        List<AlertItem> items = [.. evidence.Select(item => item.Item).OfType<AlertItem>()];
        var remedies = Remedy.Resolve(kind, RemedyValues.Create(cluster.Current.View, target, items));
        Findings.Add(
            new()
            {
                Id = Guid.CreateVersion7(time.GetUtcNow()).ToString("N"),
                Kind = kind,
                Cluster = cluster.Key,
                Target = target,
                Rank = FindingKind.All[kind].Rank,
                Summary = summary,
                Evidence = [.. evidence.Select(item => item with { Item = null })],
                Proposal = proposal ?? (remedies.Offers is [var offer, ..] ? offer : null),
                Commands = remedies.Commands,
                State = FindingState.New,
                FoundAt = time.GetUtcNow(),
            }
        );
    }

    public IEnumerable<GuestView> GetGuests() => cluster.Current.View.Guests.Where(g => !g.Template && !g.Missing);

    /// <summary>Creates the tool call that deletes a snapshot.</summary>
    public static ProposedCall CreateSnapshotDeletion(GuestView guest, string snapshot) =>
        new(
            "delete_snapshot",
            new System.Text.Json.Nodes.JsonObject { ["guest"] = guest.Vmid, ["name"] = snapshot }.ToJsonString(),
            $"Delete the snapshot {snapshot} of {guest.DisplayName}"
        );

    public static string CreateGuestArguments(GuestView guest) =>
        string.Create(CultureInfo.InvariantCulture, $$"""{"guest":{{guest.Vmid}}}""");

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);
}
