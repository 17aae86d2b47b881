using System.Globalization;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>Derives the alert conditions of one server. An alert stays active while its subject is unknown.</summary>
[AlertKind(UnavailableKind, "has an unavailable backup server or datastore")]
[AlertKind(JobFailedKind, "has a failed backup server job")]
[AlertKind(JobOverdueKind, "has an overdue backup server job")]
[AlertKind(DatastoreFullKind, "has a datastore that is nearly full")]
[AlertKind(DatastoreForecastKind, "has a datastore that is forecast to run out of space")]
internal sealed class PbsAlertConditions(
    PbsServerState server,
    bool mayBeOffline,
    IReadOnlyList<Alert> active,
    MonitorSettings settings
)
{
    public const string UnavailableKind = "pbs-unavailable";
    public const string JobFailedKind = "pbs-job-failed";
    public const string JobOverdueKind = "pbs-job-overdue";
    public const string DatastoreFullKind = "pbs-datastore-full";
    public const string DatastoreForecastKind = "pbs-datastore-forecast";

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(PbsAlertConditions));

    private string ServerTarget => $"pbs/{server.Key}";

    public List<AlertCondition> Evaluate()
    {
        if (server.Error is { } error)
        {
            var conditions = KeepAlerts(target => target.StartsWith($"{ServerTarget}/", StringComparison.Ordinal));
            if (!(server.IsUnreachable && mayBeOffline))
            {
                conditions.AddRange(
                    server.IsRepeated
                        ? [CreateUnavailable(ServerTarget, $"Backup server {server.Name} cannot be monitored.", error)]
                        : KeepAlerts(target => target == ServerTarget)
                );
            }

            return conditions;
        }

        return
        [
            .. server.Datastores.SelectMany(CheckDatastore),
            .. server.Jobs.SelectMany(CheckJob),
            .. server.JobErrors.Keys.SelectMany(type =>
                KeepAlerts(target => target.StartsWith(GetJobTarget(type, ""), StringComparison.Ordinal))
            ),
        ];
    }

    private string GetJobTarget(PbsJobType type, string id) =>
        $"{ServerTarget}/{type.ToString().ToLowerInvariant()}/{id}";

    private List<AlertCondition> KeepAlerts(Func<string, bool> isTarget) =>
        [.. active.Where(a => isTarget(a.Target)).Select(AlertCondition.From)];

    private AlertCondition CreateUnavailable(string target, string summary, string error) =>
        new(UnavailableKind, target, null, server.Name, AlertSeverity.Warning, summary, [new("error", error)]);

    private List<AlertCondition> CheckDatastore(PbsDatastoreState store)
    {
        var target = $"{ServerTarget}/datastore/{store.Name}";
        var name = $"{store.Name} on {server.Name}";
        List<AlertCondition> conditions = [];
        if (store is { Error: { } error, IsUnmounted: false })
        {
            conditions.Add(CreateUnavailable(target, $"Datastore {name} is unavailable.", error));
        }

        if (store.Error is not null)
        {
            // The server also omits the garbage collection job of such a datastore.
            var gcTarget = GetJobTarget(PbsJobType.Gc, store.Name);
            conditions.AddRange(KeepAlerts(t => t == gcTarget && !server.Jobs.Any(job => GetTarget(job) == t)));
        }

        if (store.UsedFraction * 100 is not { } percent)
        {
            return [.. conditions, .. KeepAlerts(t => t == target).Where(c => c.Kind != UnavailableKind)];
        }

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
                new(kind, target, null, name, level, text, [new("used", usage)]) { HasVolatileSummary = true }
            );
    }

    private AlertSeverity? GetSeverity(Measure measure, string kind, string target, double value)
    {
        var threshold = settings.GetThreshold(measure, Alert.BackupServerCluster, target) with { ForMinutes = 0 };
        var current = active.FirstOrDefault(a => a.Kind == kind && a.Target == target)?.Severity;
        return ThresholdState.FromSeverity(current).Next(measure, threshold, value, TimeSpan.Zero, false).Severity;
    }

    private string GetTarget(PbsJobView job) => GetJobTarget(job.Type, job.Id);

    private List<AlertCondition> CheckJob(PbsJobView job)
    {
        var target = GetTarget(job);
        var name = $"{job.GetTitle()} on {server.Name}";
        return job.Status switch
        {
            PbsJobStatus.Failed => Create(
                JobFailedKind,
                $"The {name} failed.",
                new("error", job.LastResult ?? "", "OK", job.LastRunAt)
            ),
            PbsJobStatus.Unknown => Create(
                JobFailedKind,
                $"The {name} ended without a result.",
                new("result", "unknown", "OK", job.LastRunAt)
            ),
            // A server that has just woken up has not yet started the jobs that it missed.
            PbsJobStatus.Overdue when server.IsRepeated => Create(
                JobOverdueKind,
                $"The {name} is overdue.",
                new(
                    "due",
                    job.NextRunAt?.ToString("u", CultureInfo.InvariantCulture) ?? "",
                    job.Schedule,
                    job.NextRunAt
                )
            ),
            PbsJobStatus.Overdue => KeepAlerts(t => t == target),
            PbsJobStatus.Running => KeepAlerts(t => t == target).FindAll(c => c.Kind == JobFailedKind),
            _ => [],
        };

        List<AlertCondition> Create(string kind, string summary, Evidence evidence) =>
            [new(kind, target, null, name, AlertSeverity.Warning, summary, [evidence])];
    }
}
