using System.Globalization;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Derives the alert conditions of one server. An alert stays active while its subject is unknown.</summary>
[AlertKind(UnavailableKind, "is partly or fully unavailable")]
[AlertKind(JobFailedKind, "has a failed job")]
[AlertKind(JobOverdueKind, "has an overdue job")]
[AlertKind(DatastoreFullKind, "has a datastore that is nearly full")]
[AlertKind(DatastoreForecastKind, "has a datastore that is forecast to run out of space")]
[AlertKind(SnapshotsDamagedKind, "has a datastore with damaged backups")]
internal sealed class PbsAlertConditions(PbsServerState server, IReadOnlyList<Alert> active, MonitorSettings settings)
{
    public const string UnavailableKind = "pbs-unavailable";
    public const string JobFailedKind = "pbs-job-failed";
    public const string JobOverdueKind = "pbs-job-overdue";
    public const string DatastoreFullKind = "pbs-datastore-full";
    public const string DatastoreForecastKind = "pbs-datastore-forecast";
    public const string SnapshotsDamagedKind = "pbs-snapshots-damaged";
    private const int MaxCauseLength = 160;
    private const int MaxListedGroups = 10;

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(PbsAlertConditions));

    private string ServerTarget => $"pbs/{server.Key}";

    public static string GetDatastoreTarget(PbsServerState server, string name) => $"pbs/{server.Key}/datastore/{name}";

    public List<AlertCondition> Evaluate()
    {
        if (server.Error is { } error)
        {
            var conditions = KeepAlerts(target => target.StartsWith($"{ServerTarget}/", StringComparison.Ordinal));
            if (!server.IsAsleep)
            {
                var cause = server.IsUnreachable ? "it is unreachable" : server.ErrorCause ?? error;
                var summary = Explain($"Backup server {server.Name} cannot be monitored", cause);
                conditions.AddRange(
                    server.IsRepeated
                        ? [CreateUnavailable(ServerTarget, summary, error)]
                        : KeepAlerts(target => target == ServerTarget)
                );
            }

            return conditions;
        }

        List<AlertCondition> datastoreConditions = [.. server.Datastores.SelectMany(CheckDatastore)];
        return
        [
            .. datastoreConditions,
            .. server.ListFailures.DistinctBy(failure => failure.Path).SelectMany(CheckListFailure),
            .. server.Jobs.SelectMany(job =>
                CheckJob(job).Select(condition => condition with { Parent = FindCause(job, datastoreConditions) })
            ),
            .. server.JobErrors.Keys.SelectMany(type =>
                KeepAlerts(target => target.StartsWith(GetJobTarget(type, ""), StringComparison.Ordinal))
            ),
        ];
    }

    private static string Explain(string problem, string? cause) =>
        $"{problem}: {PlainText.Shown((cause ?? "").ReplaceLineEndings(" ").Trim(), MaxCauseLength).TrimEnd('.')}.";

    private string GetJobTarget(PbsJobType type, string id) => $"{ServerTarget}/{type.GetPath()}/{id}";

    private string GetDatastoreTarget(string name) => GetDatastoreTarget(server, name);

    private List<AlertCondition> KeepAlerts(Func<string, bool> isTarget) =>
        [.. active.Where(a => isTarget(a.Target)).Select(AlertCondition.From)];

    private List<AlertCondition> KeepAlerts(string target, params string[] kinds) =>
        KeepAlerts(t => t == target).FindAll(condition => kinds.Contains(condition.Kind));

    private AlertCondition CreateUnavailable(string target, string summary, string error) =>
        new(UnavailableKind, target, null, server.Name, AlertSeverity.Warning, summary, [new("error", error)]);

    private List<AlertCondition> CheckListFailure(PbsListFailure failure)
    {
        var target = $"{ServerTarget}/{failure.Path}";
        var summary = Explain($"The {failure.Content} on {server.Name} cannot be listed", failure.Reason);
        return failure.IsRepeated
            ? [CreateUnavailable(target, summary, failure.Reason)]
            : KeepAlerts(target, UnavailableKind);
    }

    private List<AlertCondition> CheckDatastore(PbsDatastoreState store)
    {
        var target = GetDatastoreTarget(store.Name);
        var name = $"{store.Name} on {server.Name}";
        List<AlertCondition> conditions = [.. CheckSnapshots(store, target, name), .. CheckUsage(store, target, name)];
        if (store.Fault is { } fault)
        {
            conditions.Add(CreateUnavailable(target, Explain($"Datastore {name} is unavailable", fault), fault));
        }

        // The server omits the garbage collection job of a datastore that it cannot open.
        var gcTarget = GetJobTarget(PbsJobType.Gc, store.Name);
        if (store.Error is not null && !server.Jobs.Any(job => GetTarget(job) == gcTarget))
        {
            conditions.AddRange(store.IsPaused ? KeepAlerts(gcTarget, JobFailedKind) : KeepAlerts(t => t == gcTarget));
        }

        return conditions;
    }

    /// <summary>A verify job skips the snapshots that it has checked before, so its result does not show old damage.</summary>
    private List<AlertCondition> CheckSnapshots(PbsDatastoreState store, string target, string name)
    {
        var groups = (
            from ns in store.Namespaces
            from entry in ns.Groups
            let damaged = entry.Value.Count(snapshot => snapshot.Verification is PbsVerification.Failed)
            where damaged > 0
            let path = $"{ns.Name}/{entry.Key.Type}/{entry.Key.Id}".TrimStart('/')
            orderby entry.Value.Count - damaged, path
            select (Path: path, Damaged: damaged, Total: entry.Value.Count)
        ).ToList();
        if (groups.Count == 0)
        {
            var isUnknown =
                store.Error is not null || server.ListFailures.Any(f => $"{ServerTarget}/{f.Path}" == target);
            return isUnknown ? KeepAlerts(target, SnapshotsDamagedKind) : [];
        }

        var count = Plural.Format(groups.Sum(group => group.Damaged), "backup");
        return
        [
            new(
                SnapshotsDamagedKind,
                target,
                null,
                name,
                groups.Exists(group => group.Damaged == group.Total) ? AlertSeverity.Critical : AlertSeverity.Warning,
                $"Datastore {name} holds {count} that failed verification.",
                [
                    .. groups
                        .Take(MaxListedGroups)
                        .Select(group => new Evidence(
                            group.Path,
                            string.Create(CultureInfo.InvariantCulture, $"{group.Damaged} of {group.Total} damaged")
                        )),
                ]
            ),
        ];
    }

    private List<AlertCondition> CheckUsage(PbsDatastoreState store, string target, string name)
    {
        // The cache of a datastore on S3 fills up by design.
        if (store.IsCache)
        {
            return [];
        }

        if (store.UsedFraction * 100 is not { } percent)
        {
            return KeepAlerts(target, DatastoreFullKind, DatastoreForecastKind);
        }

        List<AlertCondition> conditions = [];
        var usage = string.Create(CultureInfo.InvariantCulture, $"{percent:0} %");
        if (GetSeverity(Measure.Storage, DatastoreFullKind, target, percent) is { } fullSeverity)
        {
            AddThresholdCondition(DatastoreFullKind, fullSeverity, $"Datastore {name} is {usage} full.");
        }

        if (
            (store.EstimatedFullAt - server.CheckedAt)?.TotalDays is { } days
            && GetSeverity(Measure.StorageDaysLeft, DatastoreForecastKind, target, days) is { } severity
        )
        {
            var summary = $"Datastore {name} is forecast to be full in {Plural.Format(Math.Ceiling(days), "day")}.";
            AddThresholdCondition(DatastoreForecastKind, severity, summary);
        }

        return conditions;

        void AddThresholdCondition(string kind, AlertSeverity level, string text) =>
            conditions.Add(
                new(kind, target, null, name, level, text, [new("used", usage)])
                {
                    HasVolatileSummary = true,
                    Basis = new(settings, [Measure.Storage, Measure.StorageDaysLeft]),
                }
            );
    }

    private AlertSeverity? GetSeverity(Measure measure, string kind, string target, double value)
    {
        var threshold = settings.GetThreshold(measure, Alert.BackupServerCluster, target) with { ForMinutes = 0 };
        var current = active.FirstOrDefault(a => a.Kind == kind && a.Target == target)?.Severity;
        return ThresholdState.FromSeverity(current).Next(measure, threshold, value, TimeSpan.Zero, false).Severity;
    }

    private string GetTarget(PbsJobView job) => GetJobTarget(job.Type, job.Id);

    /// <summary>Returns the datastore's condition that explains the job's, so that one cause is reported once.</summary>
    private (string Kind, string Target)? FindCause(PbsJobView job, List<AlertCondition> datastoreConditions)
    {
        var foundDamage = job is { Type: PbsJobType.Verify, Status: PbsJobStatus.Failed };
        return datastoreConditions
            .Find(condition =>
                condition.Target == GetDatastoreTarget(job.Datastore)
                && (condition.Kind is UnavailableKind || (foundDamage && condition.Kind is SnapshotsDamagedKind))
            )
            ?.Key;
    }

    private List<AlertCondition> CheckJob(PbsJobView job)
    {
        var target = GetTarget(job);
        var name = $"{job.GetTitle()} on {server.Name}";
        return job.Status switch
        {
            PbsJobStatus.Failed => Create(
                JobFailedKind,
                Explain($"The {name} failed", job.LastResult),
                Evidence.ForFailure("error", job.LastResult ?? "", job.LastRunAt)
            ),
            PbsJobStatus.Unknown => Create(
                JobFailedKind,
                $"The {name} ended without a result.",
                Evidence.ForFailure("result", "unknown", job.LastRunAt)
            ),
            // On the first refresh, Jarvis cannot know whether the server has just started.
            PbsJobStatus.Overdue when server.IsRepeated => CreateOverdue(),
            PbsJobStatus.Overdue => KeepAlerts(t => t == target),
            PbsJobStatus.Running when job.Reason is not null =>
            [
                .. CreateOverdue(),
                .. KeepAlerts(target, JobFailedKind),
            ],
            PbsJobStatus.Paused when IsAboutToStart(job) => KeepAlerts(t => t == target),
            PbsJobStatus.Running or PbsJobStatus.Skipped => KeepAlerts(target, JobFailedKind),
            _ => [],
        };

        List<AlertCondition> CreateOverdue() =>
            Create(
                JobOverdueKind,
                Explain($"The {name} is overdue", job.Reason),
                Evidence.ForMismatch(
                    "last run",
                    job.LastRunAt is null ? "none" : Timestamps.FormatExact(job.LastRunAt),
                    job.Schedule,
                    job.LastRunAt
                )
            );

        List<AlertCondition> Create(string kind, string summary, Evidence evidence) =>
            [new(kind, target, null, name, AlertSeverity.Warning, summary, [evidence])];
    }

    private bool IsAboutToStart(PbsJobView job) =>
        server.HasJustResumed(job.Datastore) && server.FindDatastore(job.Datastore) is not { IsPaused: true };
}
