using System.Globalization;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// Runs the checks that need extra API calls on one cluster: services, pools, disks, replication, certificates and
/// backups. A check that cannot run keeps its previous result.
/// </summary>
internal sealed class PeriodicChecks(
    LiveCluster cluster,
    IReadOnlyList<Alert> active,
    HealthDataReader healthData,
    MetricHistory history,
    GuestFileSystems fileSystems,
    bool includeHardDisks,
    TimeProvider time
)
{
    private const double Gib = 1L << 30;
    private const string JobsScope = "jobs";

    /// <summary>
    /// Checks share the API budget with dashboard polling: a small cluster has little budget to spare, and a large one
    /// needs many calls.
    /// </summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RoutineDuration = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan SmartInterval = TimeSpan.FromHours(6);
    private static readonly TimeSpan CertificateInterval = TimeSpan.FromHours(12);
    private static readonly TimeSpan ForecastWindow = TimeSpan.FromDays(14);
    private static readonly TimeSpan CheckFailureDelay = TimeSpan.FromMinutes(9);

    /// <summary>Retention thins out older backups, so only the newest gaps show the schedule.</summary>
    private const int RecentGaps = 3;

    /// <summary>Proxmox's renewal job runs once a day, at a random time.</summary>
    private const int RenewalGraceDays = 2;
    private readonly Dictionary<(string Kind, string Scope), IReadOnlyList<AlertCondition>> _conditions = active
        .Where(a => a.Cluster == cluster.Key && HandledKinds.Contains(a.Kind))
        .GroupBy(a => (a.Kind, GetScope(a)))
        .ToDictionary(
            g => g.Key,
            g =>
                (IReadOnlyList<AlertCondition>)
                    [
                        .. g.Select(a => new AlertCondition(
                            a.Kind,
                            a.Target,
                            a.Node,
                            a.Name,
                            a.Severity,
                            a.Summary,
                            a.Why
                        )
                        {
                            HasVolatileSummary = true,
                        }),
                    ]
        );
    private readonly Dictionary<string, long> _lastRunAt = new(StringComparer.Ordinal);
    private readonly Dictionary<string, BackupLog> _logs = new(StringComparer.Ordinal);
    private readonly FailedBackupJobTracker _failedJobs = new(
        active.Where(a => a.Cluster == cluster.Key && a.Kind is AlertKinds.BackupFailed)
    );
    private readonly QDeviceCheck _qdevice = new(cluster, healthData, time);
    private BackupInventory? _backups;
    private IReadOnlyList<ScheduledBackup>? _jobs;

    /// <summary>The alert kinds that this class evaluates.</summary>
    public static IReadOnlySet<string> HandledKinds { get; } =
        new HashSet<string>
        {
            AlertKinds.ServiceFailed,
            AlertKinds.PoolHealth,
            AlertKinds.DiskHealth,
            AlertKinds.Replication,
            AlertKinds.Certificate,
            AlertKinds.BackupOverdue,
            AlertKinds.BackupFailed,
            AlertKinds.BackupVerification,
            AlertKinds.CheckFailed,
            AlertKinds.QDeviceLost,
            AlertKinds.CephNoout,
            AlertKinds.StorageForecast,
            AlertKinds.DiskForecast,
        };

    public IReadOnlyList<AlertCondition> Conditions =>
        [.. _conditions.Values.SelectMany(c => c).DistinctBy(c => c.Key)];

    public BackupInventory? LastBackups => Volatile.Read(ref _backups);

    /// <summary>Runs every five minutes. Checks the nodes in turn, one API call at a time.</summary>
    public async Task RunRoutineAsync(CancellationToken cancellationToken)
    {
        PruneRemovedResources();
        foreach (var node in GetOnlineNodes())
        {
            if (await healthData.GetServicesAsync(cluster, node, cancellationToken) is { } services)
            {
                SetConditions(AlertKinds.ServiceFailed, node, CheckServices(node, services));
            }

            await PauseAsync(cancellationToken);
            if (await healthData.GetZfsPoolsAsync(cluster, node, cancellationToken) is { } pools)
            {
                SetConditions(AlertKinds.PoolHealth, node, CheckParts(AlertKinds.PoolHealth, node, "ZFS pool", pools));
            }

            await PauseAsync(cancellationToken);
            if (await healthData.GetFailingReplicationsAsync(cluster, node, cancellationToken) is { } failing)
            {
                SetConditions(AlertKinds.Replication, node, failing.Select(f => CreateReplicationCondition(node, f)));
            }

            await PauseAsync(cancellationToken);
        }

        if (await healthData.GetCephHealthAsync(cluster, cancellationToken) is { } ceph)
        {
            SetConditions(
                AlertKinds.PoolHealth,
                "",
                ceph.Bad
                    ?
                    [
                        new(
                            AlertKinds.PoolHealth,
                            "cluster",
                            null,
                            cluster.Entry.Name,
                            ceph.State is "HEALTH_ERR" ? AlertSeverity.Critical : AlertSeverity.Warning,
                            $"Ceph is unhealthy: {ceph.What}",
                            [new("health", ceph.State, "HEALTH_OK")]
                        ),
                    ]
                    : []
            );
        }

        if (await healthData.FindAbandonedNooutAsync(cluster, cancellationToken) is { } flags)
        {
            SetConditions(AlertKinds.CephNoout, "", flags.Select(flag => CephConditions.AbandonedNoout(cluster, flag)));
        }

        if (await _qdevice.RunAsync(() => PauseAsync(cancellationToken), cancellationToken) is { } lost)
        {
            SetConditions(AlertKinds.QDeviceLost, "", lost);
        }

        await CheckFailedBackupsAsync(cancellationToken);
        ReportFailingChecks();
    }

    /// <summary>Runs every 30 minutes.</summary>
    public async Task RunBackgroundAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        foreach (var node in GetOnlineNodes())
        {
            if (
                IsDue($"smart {node}", SmartInterval)
                && await healthData.GetDisksAsync(cluster, node, includeHardDisks, cancellationToken) is { } disks
            )
            {
                SetConditions(AlertKinds.DiskHealth, node, CheckParts(AlertKinds.DiskHealth, node, "disk", disks));
                MarkRun($"smart {node}");
                await PauseAsync(cancellationToken);
            }

            if (
                IsDue($"certificates {node}", CertificateInterval)
                && await healthData.GetCertificatesAsync(cluster, node, cancellationToken) is { } certificates
            )
            {
                SetConditions(AlertKinds.Certificate, node, CheckCertificates(node, certificates, settings));
                MarkRun($"certificates {node}");
                await PauseAsync(cancellationToken);
            }
        }

        if (await healthData.GetBackupsAsync(cluster, cancellationToken) is { } backups)
        {
            _backups = backups.WithFallback(_backups);
            await ReadBackupJobsAsync(cancellationToken);
            CheckBackups(_backups, settings);
            await CheckFailedBackupsAsync(cancellationToken);
        }

        await ForecastAsync(settings, cancellationToken);
        await ForecastDisksAsync(settings, cancellationToken);
        ReportFailingChecks();
    }

    private void CheckBackups(BackupInventory backups, MonitorSettings settings)
    {
        var earlier = Conditions
            .Where(c => c.Kind is AlertKinds.BackupOverdue or AlertKinds.BackupVerification)
            .ToLookup(c => c.Target);
        var storages = cluster.Current.View.Storages.Where(s => !s.Missing).Select(s => s.Name).ToHashSet();
        var visibleJobs = (_jobs ?? []).Where(job => job.Storage is null || storages.Contains(job.Storage)).ToList();
        List<AlertCondition> conditions = [];
        foreach (var guest in cluster.Current.View.Guests.Where(g => !g.Template && !g.Missing))
        {
            var target = $"guest/{guest.Vmid}";
            var unread = backups.GetUnreadableStorages(guest);
            var threshold = settings.GetThreshold(Measure.BackupAge, cluster.Key, target);
            var jobs = visibleJobs.FindAll(job => job.Covers(guest) && backups.CanSee(guest, job.Storage));
            if (
                BackupAgeCheck.Check(guest, backups.GetRestorableTimes(guest), jobs, time.GetUtcNow(), threshold) is
                { } overdue
            )
            {
                conditions.Add(
                    unread.Count == 0
                        ? overdue
                        : overdue with
                        {
                            Evidence = [.. overdue.Evidence, new("could not be checked", string.Join(", ", unread))],
                        }
                );
            }

            if (BackupConditions.CheckVerification(guest, backups) is { } damaged)
            {
                conditions.Add(damaged);
            }

            // The backups that caused an alert may be on a storage that has not been read since the server started.
            if (unread.Count > 0 && !backups.GetBackups(guest).Any())
            {
                conditions.AddRange(earlier[target]);
            }
        }

        SetConditions(AlertKinds.BackupOverdue, "", conditions.Where(c => c.Kind is AlertKinds.BackupOverdue));
        SetConditions(
            AlertKinds.BackupVerification,
            "",
            conditions.Where(c => c.Kind is AlertKinds.BackupVerification)
        );
    }

    /// <summary>One warning for each target with a check that keeps failing.</summary>
    private void ReportFailingChecks()
    {
        var alerted = Conditions.Where(c => c.Kind is AlertKinds.CheckFailed).Select(c => c.Target).ToHashSet();
        SetConditions(
            AlertKinds.CheckFailed,
            "",
            healthData
                .GetUnchecked(cluster)
                .Where(item =>
                    item.IsError
                    && (item.LastAttempt - item.Since >= CheckFailureDelay || alerted.Contains(item.Target))
                )
                .GroupBy(item => item.Target)
                .Select(items =>
                {
                    var name = items.Key.Split('/', 2) is [_, var id] ? id : cluster.Entry.Name;
                    return new AlertCondition(
                        AlertKinds.CheckFailed,
                        items.Key,
                        items.Key.StartsWith("node/", StringComparison.Ordinal) ? name : null,
                        name,
                        AlertSeverity.Warning,
                        $"Cannot check {string.Join(", ", items.Select(item => item.Check))} on {name}.",
                        [.. items.Select(item => new Evidence(item.Check, item.Reason, At: item.Since))]
                    );
                })
        );
    }

    /// <summary>
    /// Checks the age of the newest backup. Thresholds scale with the guest's usual backup interval, so a weekly backup
    /// is not overdue after two days.
    /// </summary>
    internal static AlertCondition? CheckBackupAge(
        GuestView guest,
        IReadOnlyList<DateTimeOffset> backups,
        DateTimeOffset now,
        AlertThreshold threshold
    )
    {
        // Health checks report a guest with no backup, or with only one old manual backup.
        if (GetBackupIntervalDays(backups) is not { } intervalDays)
        {
            return null;
        }

        var age = (now - backups[0]).TotalDays;
        if (
            ThresholdState
                .FromSeverity(null)
                .Next(
                    Measure.BackupAge,
                    threshold with
                    {
                        Warning = threshold.Warning * intervalDays,
                        Critical = threshold.Critical * intervalDays,
                        ForMinutes = 0,
                    },
                    age,
                    TimeSpan.Zero,
                    false
                )
                .Severity
            is not { } severity
        )
        {
            return null;
        }

        var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({guest.Vmid})");
        return new(
            AlertKinds.BackupOverdue,
            $"guest/{guest.Vmid}",
            guest.Node,
            name,
            severity,
            string.Create(
                CultureInfo.InvariantCulture,
                $"The last backup of {name} is {Plural.Format(age, "day")} old."
            ),
            [
                new(
                    "last backup",
                    backups[0].ToString("u", CultureInfo.InvariantCulture),
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{(severity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) * intervalDays:0.#} days"
                    ),
                    backups[0]
                ),
                new("usual backup interval", string.Create(CultureInfo.InvariantCulture, $"{intervalDays:0.#} days")),
            ]
        )
        {
            HasVolatileSummary = true,
        };
    }

    /// <summary>
    /// Returns the usual number of days between backups (at least 1), or null if there are too few backups.
    /// </summary>
    internal static double? GetBackupIntervalDays(IReadOnlyList<DateTimeOffset> backups)
    {
        // Avoids LINQ: with thousands of guests it would take longer than all other checks together.
        Span<double> gaps = stackalloc double[Math.Min(backups.Count, RecentGaps)];
        var count = 0;
        for (var i = 0; i + 1 < backups.Count && count < gaps.Length; i++)
        {
            var gap = (backups[i] - backups[i + 1]).TotalDays;
            if (gap > 0.1)
            {
                gaps[count++] = gap;
            }
        }

        gaps[..count].Sort();
        return count == 0 ? null : Math.Max(1, gaps[count / 2]);
    }

    /// <summary>Reports guests whose last backup attempt failed, until a later backup succeeds.</summary>
    private async Task CheckFailedBackupsAsync(CancellationToken cancellationToken)
    {
        var view = cluster.Current.View;
        var failed = _conditions
            .GetValueOrDefault((AlertKinds.BackupFailed, ""))
            ?.ToDictionary(c => c.Target, c => (At: c.Evidence is [{ At: { } at }, ..] ? at : default, Condition: c))
            ?? [];
        var latest = view.Tasks.Max(t => t.EndedAt);
        foreach (var task in view.Tasks.Where(t => t.Type == "vzdump" && t.EndedAt is not null).OrderBy(t => t.EndedAt))
        {
            var succeeded = task.State is TaskState.Ok or TaskState.Warning;
            var older = failed
                .Where(f => f.Value.At < task.StartedAt && f.Value.Condition.Node == task.Node)
                .Select(f => f.Key)
                .ToList();
            if (succeeded && task.Target.Length > 0)
            {
                failed.Remove($"guest/{task.Target}");
            }

            // An old failure has either been retried or is covered by the backup age alert.
            if (
                succeeded
                    ? task.Target.Length > 0 || older.Count == 0
                    : latest - task.EndedAt > FailedBackupJobTracker.MaxAge
            )
            {
                continue;
            }

            // A job with several guests lists them only in its log.
            var log = await ReadBackupLogAsync(task, cancellationToken);
            foreach (var (vmid, reason) in log?.ErrorsByVmid ?? new Dictionary<int, string?>())
            {
                if (reason is not null)
                {
                    AddFailure(task, vmid, reason);
                }
                else if (older.Contains($"guest/{vmid}"))
                {
                    failed.Remove($"guest/{vmid}");
                }
            }

            // If neither the log nor a storage gives an answer, assume that a job with such a long log is the one that
            // failed before.
            if (succeeded && log is { IsComplete: false })
            {
                foreach (var old in older.Where(o => GetNewestBackupTime(o) is null))
                {
                    failed.Remove(old);
                }
            }

            if (
                int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var taskVmid)
                && log?.ErrorsByVmid.GetValueOrDefault(taskVmid) is null
            )
            {
                AddFailure(task, taskVmid, task.ExitStatus ?? "no exit status");
            }
        }

        if (_jobs is null && view.Tasks.Any(t => t is { Type: "vzdump", Target: "", State: TaskState.Failed }))
        {
            await ReadBackupJobsAsync(cancellationToken);
        }

        // A job can fail before it reaches any guest, and its log may be unreadable. The alert is then for the node.
        SetConditions(
            AlertKinds.BackupFailed,
            JobsScope,
            await _failedJobs.CheckAsync(view, _jobs ?? [], task => ReadBackupLogAsync(task, cancellationToken))
        );
        foreach (
            var staleUpid in _logs
                .Keys.Where(u => view.Tasks.All(t => t.Upid != u) && !_failedJobs.Contains(u))
                .ToList()
        )
        {
            _logs.Remove(staleUpid);
        }

        SetConditions(
            AlertKinds.BackupFailed,
            "",
            failed
                .Where(f =>
                    !(GetNewestBackupTime(f.Key) > f.Value.At)
                    && view.Guests.Any(g => !g.Missing && $"guest/{g.Vmid}" == f.Key)
                )
                .Select(f => f.Value.Condition)
        );

        void AddFailure(TaskView task, int vmid, string reason)
        {
            if (ClusterSnapshot.Find(view.Guests, g => g.Vmid.CompareTo(vmid)) is not { } guest)
            {
                return;
            }

            var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({vmid})");
            List<Evidence> evidence = [new("backup", reason, "OK", task.StartedAt), new("task", task.Upid)];
            var storage = _logs.GetValueOrDefault(task.Upid)?.Command?.Storage
                ?? VzdumpCommand.FindStorageInError(reason);
            if (storage is not null)
            {
                evidence.Add(new("storage", storage));
            }

            failed[$"guest/{vmid}"] = (
                task.StartedAt,
                new(
                    AlertKinds.BackupFailed,
                    $"guest/{vmid}",
                    guest.Node,
                    name,
                    AlertSeverity.Warning,
                    $"The backup of {name} failed: {reason}",
                    evidence
                )
            );
        }

        DateTimeOffset? GetNewestBackupTime(string target) =>
            cluster.Current.Guest(int.Parse(target["guest/".Length..], CultureInfo.InvariantCulture)) is { } guest
            && _backups?.GetRestorableTimes(guest) is [var newest, ..]
                ? newest
                : null;
    }

    private async Task ReadBackupJobsAsync(CancellationToken cancellationToken) =>
        _jobs = await healthData.GetBackupJobsAsync(cluster, cancellationToken) ?? _jobs;

    private async Task<BackupLog?> ReadBackupLogAsync(TaskView task, CancellationToken cancellationToken)
    {
        if (!_logs.TryGetValue(task.Upid, out var log))
        {
            await PauseAsync(cancellationToken);
            if (await healthData.GetBackupLogAsync(cluster, task.Upid, cancellationToken) is { } read)
            {
                _logs[task.Upid] = log = read;
            }
        }

        return log;
    }

    private async Task ForecastAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        foreach (var storage in cluster.Current.View.Storages.Where(s => s is { Used: not null, Total: > 0 }))
        {
            var target = $"storage/{storage.Id}";
            var threshold = settings.GetThreshold(Measure.StorageDaysLeft, cluster.Key, target);
            try
            {
                var series = await history.ReadAsync(
                    cluster.Key,
                    target,
                    [Metric.Disk],
                    now - ForecastWindow,
                    now,
                    400,
                    cancellationToken
                );
                SetConditions(
                    AlertKinds.StorageForecast,
                    target,
                    Forecast.FromSamples(series.Times, series.Values[Metric.Disk]) is { } forecast
                        ? CheckForecast(storage, target, forecast, threshold)
                        : []
                );
            }
            catch (HistoryUnavailableException)
            {
                return;
            }
        }
    }

    private async Task ForecastDisksAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var forecasts = new DiskForecastCheck(
            vmid => fileSystems.GetUsage(cluster, vmid),
            (series, token) =>
                history.ReadAsync(cluster.Key, series, [Metric.Disk], now - ForecastWindow, now, 400, token)
        );
        try
        {
            var before = _conditions.GetValueOrDefault((AlertKinds.DiskForecast, "")) ?? [];
            SetConditions(
                AlertKinds.DiskForecast,
                "",
                await forecasts.CheckAsync(cluster.Current.View, settings, before, cancellationToken)
            );
        }
        catch (HistoryUnavailableException)
        {
            // The history reports its own failure, and the last forecasts stay.
        }
    }

    private IEnumerable<AlertCondition> CheckForecast(
        StorageView storage,
        string target,
        Forecast forecast,
        AlertThreshold threshold
    )
    {
        var days = forecast.DaysLeft(storage.Total!.Value - storage.Used!.Value);
        var before = _conditions.GetValueOrDefault((AlertKinds.StorageForecast, target)) is [var previous, ..]
            ? previous.Severity
            : (AlertSeverity?)null;
        if (
            ThresholdState
                .FromSeverity(before)
                .Next(Measure.StorageDaysLeft, threshold with { ForMinutes = 0 }, days, TimeSpan.Zero, false)
                .Severity
            is not { } severity
        )
        {
            return [];
        }

        return
        [
            new(
                AlertKinds.StorageForecast,
                target,
                storage.Node,
                storage.Id,
                severity,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Storage {storage.Id} will be full in {Plural.Format(days, "day")} at its current growth rate."
                ),
                [
                    new(
                        "growth",
                        string.Create(CultureInfo.InvariantCulture, $"{forecast.PerDay / Gib:0.#} GiB per day")
                    ),
                    new(
                        "free",
                        string.Create(CultureInfo.InvariantCulture, $"{(storage.Total - storage.Used) / Gib:0} GiB")
                    ),
                    new(
                        "observed for",
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{Plural.Format(forecast.Days, "day")}; linear fit {forecast.RSquared * 100:0}%"
                        )
                    ),
                ]
            )
            {
                HasVolatileSummary = true,
            },
        ];
    }

    private static IEnumerable<AlertCondition> CheckServices(string node, IReadOnlyList<ComponentHealth> services)
    {
        var failed = services.Where(s => s.Bad).Select(s => s.What).ToList();
        return failed.Count == 0
            ? []
            :
            [
                new(
                    AlertKinds.ServiceFailed,
                    $"node/{node}",
                    node,
                    node,
                    AlertSeverity.Warning,
                    $"{string.Join(", ", failed)} failed on {node}.",
                    [.. failed.Select(f => new Evidence(f, "failed", "active"))]
                ),
            ];
    }

    private IEnumerable<AlertCondition> CheckParts(
        string kind,
        string node,
        string partType,
        IReadOnlyList<ComponentHealth> parts
    )
    {
        // A part that cannot be checked now keeps the problem it had.
        var earlier = _conditions.GetValueOrDefault((kind, node)) is [var condition, ..] ? condition : null;
        var bad = parts
            .Select(p =>
                p.IsUnknown && earlier?.Evidence.FirstOrDefault(w => w.What == p.What) is { } evidence
                    ? new ComponentHealth(p.What, evidence.Seen, true)
                    {
                        IsWarning = earlier.Severity is AlertSeverity.Warning,
                    }
                    : p
            )
            .Where(p => p.Bad)
            .ToList();
        return bad.Count == 0
            ? []
            :
            [
                new(
                    kind,
                    $"node/{node}",
                    node,
                    node,
                    bad.TrueForAll(b => b.IsWarning) ? AlertSeverity.Warning : AlertSeverity.Critical,
                    $"{node}: {string.Join(", ", bad.Select(b => $"{partType} {b.What} is unhealthy ({b.State})"))}.",
                    [.. bad.Select(b => new Evidence(b.What, b.State))]
                ),
            ];
    }

    /// <summary>
    /// Replication to an offline node cannot succeed, so that failure is grouped under the node's alert.
    /// </summary>
    private AlertCondition CreateReplicationCondition(string node, FailingReplication job)
    {
        var offlineNode =
            job.To is { } to && cluster.Current.Node(to) is not { Status: NodeStatus.Online, Missing: false }
                ? to
                : null;
        return new(
            AlertKinds.Replication,
            job.Vmid is { } vmid ? $"guest/{vmid}" : $"node/{node}",
            node,
            $"replication {job.Job}",
            offlineNode is null && job.Failures >= 3 ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"Replication job {job.Job} is failing.",
            [
                new("failures", job.Failures.ToString(CultureInfo.InvariantCulture), "0"),
                new("error", job.Error ?? "not reported"),
            ]
        )
        {
            HasVolatileSummary = true,
            Parent = offlineNode is null ? null : (AlertKinds.NodeOffline, $"node/{offlineNode}"),
        };
    }

    private IEnumerable<AlertCondition> CheckCertificates(
        string node,
        IReadOnlyList<NodeCertificate> certificates,
        MonitorSettings settings
    )
    {
        // A certificate that Proxmox renews needs attention only when the renewal is overdue.
        var first = certificates
            .Where(c =>
                c.RenewalDays is not { } renewal
                || (c.ExpiresAt - time.GetUtcNow()).TotalDays < renewal - RenewalGraceDays
            )
            .MinBy(c => c.ExpiresAt);
        if (first is not var (file, expiresAt, _))
        {
            return [];
        }

        var days = (expiresAt - time.GetUtcNow()).TotalDays;
        var threshold = settings.GetThreshold(Measure.Certificate, cluster.Key, $"node/{node}");
        return
            ThresholdState
                .FromSeverity(null)
                .Next(Measure.Certificate, threshold with { ForMinutes = 0 }, days, TimeSpan.Zero, false)
                .Severity
                is not { } severity
            ? []
            :
            [
                new(
                    AlertKinds.Certificate,
                    $"node/{node}",
                    node,
                    node,
                    severity,
                    days < 0
                        ? $"The certificate {file} of {node} has expired."
                        : string.Create(
                            CultureInfo.InvariantCulture,
                            $"The certificate {file} of {node} expires in {Plural.Format(days, "day")}."
                        ),
                    [
                        new(
                            "expires",
                            expiresAt.ToString("u", CultureInfo.InvariantCulture),
                            ThresholdEvaluator.FormatValue(
                                (severity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) ?? 0,
                                Measure.Certificate
                            ),
                            expiresAt
                        ),
                    ]
                )
                {
                    HasVolatileSummary = true,
                },
            ];
    }

    /// <summary>Drops the conditions of removed resources, which no later check could clear.</summary>
    private void PruneRemovedResources()
    {
        var snapshot = cluster.Current;
        foreach (var (key, conditions) in _conditions.ToList())
        {
            SetConditions(key.Kind, key.Scope, conditions.Where(TargetExists));
        }

        // A node that returns under the same name may have different disks.
        foreach (
            var checkKey in _lastRunAt
                .Keys.Where(a => !NodeExists(a[(a.IndexOf(' ', StringComparison.Ordinal) + 1)..]))
                .ToList()
        )
        {
            _lastRunAt.Remove(checkKey);
        }

        bool NodeExists(string name) => snapshot.Node(name) is { Missing: false };
        bool TargetExists(AlertCondition condition) =>
            (condition.Node is null || NodeExists(condition.Node))
            && condition.Target.Split('/', 2) switch
            {
                ["guest", var vmid] => snapshot.Guest(int.Parse(vmid, CultureInfo.InvariantCulture))
                    is { Missing: false },
                ["storage", var id] => snapshot.Storage(id) is { Missing: false },
                _ => true,
            };
    }

    private void SetConditions(string kind, string scope, IEnumerable<AlertCondition> conditions) =>
        _conditions[(kind, scope)] = [.. conditions];

    private List<string> GetOnlineNodes() =>
        [
            .. cluster
                .Current.View.Nodes.Where(n => n is { Status: NodeStatus.Online, Missing: false })
                .Select(n => n.Name),
        ];

    private Task PauseAsync(CancellationToken cancellationToken)
    {
        var share = RoutineDuration / Math.Max(1, cluster.Current.View.Nodes.Count * 3);
        return healthData.Pacing.PauseAsync(cluster, share < MaxPause ? share : MaxPause, cancellationToken);
    }

    private bool IsDue(string checkKey, TimeSpan interval) =>
        !_lastRunAt.TryGetValue(checkKey, out var lastRunAt) || time.GetElapsedTime(lastRunAt) >= interval;

    private void MarkRun(string checkKey) => _lastRunAt[checkKey] = time.GetTimestamp();

    /// <summary>Returns the key of the check whose next result decides whether the alert still applies.</summary>
    private static string GetScope(Alert alert) =>
        alert.Kind switch
        {
            AlertKinds.BackupFailed when alert.Target.StartsWith("node/", StringComparison.Ordinal) => JobsScope,
            AlertKinds.BackupOverdue
            or AlertKinds.BackupFailed
            or AlertKinds.BackupVerification
            or AlertKinds.CheckFailed => "",
            AlertKinds.DiskForecast => "",
            AlertKinds.StorageForecast => alert.Target,
            _ => alert.Node ?? "",
        };
}
