using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Interprets the job rows of a Proxmox Backup Server.</summary>
internal static class PbsJobs
{
    public static PbsJobKind ToKind(this PbsJobType type) =>
        type switch
        {
            PbsJobType.Verify => PbsJobKind.Verify,
            PbsJobType.Prune => PbsJobKind.Prune,
            PbsJobType.Sync => PbsJobKind.Sync,
            _ => PbsJobKind.GarbageCollection,
        };

    public static string GetLabel(this PbsJobType type) =>
        type switch
        {
            PbsJobType.Verify => "verify",
            PbsJobType.Prune => "prune",
            PbsJobType.Sync => "sync",
            _ => "garbage collection",
        };

    /// <summary>The job type's part of an alert target.</summary>
    public static string GetPath(this PbsJobType type) => type.ToString().ToLowerInvariant();

    /// <summary>Names a job by what it works on, because job IDs are usually generated.</summary>
    public static string GetTitle(this PbsJobView job) =>
        job.Type switch
        {
            PbsJobType.Gc => $"garbage collection of datastore {job.Datastore}",
            PbsJobType.Sync => $"sync job of {DescribeLocation(job.Datastore, job.Namespace)} ({job.Peer})",
            _ => $"{job.Type.GetLabel()} job of {DescribeLocation(job.Datastore, job.Namespace)}",
        };

    public static string DescribeLocation(string datastore, string ns) =>
        ns.Length == 0 ? $"datastore {datastore}" : $"namespace {ns} of datastore {datastore}";

    /// <summary>Creates the view of a job, judged at the time and with the datastores of <paramref name="server"/>.</summary>
    public static PbsJobView Create(PbsJobType type, PbsJobRow row, PbsServerState server)
    {
        var (status, reason) = new PbsJobEvaluator(type, row, server).Evaluate();
        var peer = type is PbsJobType.Sync ? DescribePeer(row) : null;
        return new(
            type,
            row.Id ?? row.Store,
            row.Store,
            row.Ns ?? "",
            row.Schedule,
            type switch
            {
                PbsJobType.Prune => DescribeRetention(row),
                PbsJobType.Sync => row.RemoveVanished ? $"{peer}, removes vanished snapshots" : peer,
                _ => null,
            },
            status,
            row.LastRunState,
            ToTime(row.LastRunEndtime),
            ToTime(row.NextRun),
            reason
        )
        {
            Peer = peer,
        };
    }

    public static PbsJobStatus ParseResult(string? result) =>
        result switch
        {
            "OK" => PbsJobStatus.Ok,
            null or "unknown" => PbsJobStatus.Unknown,
            _ when result.StartsWith("WARNINGS:", StringComparison.Ordinal) => PbsJobStatus.Warning,
            _ => PbsJobStatus.Failed,
        };

    public static DateTimeOffset? ToTime(long? seconds) =>
        seconds is > 0 and <= TimestampLimits.MaxUnixSeconds ? DateTimeOffset.FromUnixTimeSeconds(seconds.Value) : null;

    private static string DescribeRetention(PbsJobRow row)
    {
        (string Name, long? Value)[] settings =
        [
            ("keep-last", row.KeepLast),
            ("keep-hourly", row.KeepHourly),
            ("keep-daily", row.KeepDaily),
            ("keep-weekly", row.KeepWeekly),
            ("keep-monthly", row.KeepMonthly),
            ("keep-yearly", row.KeepYearly),
        ];
        var text = string.Join(
            ", ",
            settings
                .Where(setting => setting.Value is not null)
                .Select(setting => string.Create(CultureInfo.InvariantCulture, $"{setting.Name}={setting.Value}"))
        );
        var rules = text.Length == 0 ? "keep-all" : text;
        return row.MaxDepth is { } depth
            ? string.Create(CultureInfo.InvariantCulture, $"{rules}, max-depth={depth}")
            : rules;
    }

    private static string DescribePeer(PbsJobRow row)
    {
        var direction = row.SyncDirection is "push" ? "push to" : "pull from";
        var store = $"{row.RemoteStore}/{row.RemoteNs}".TrimEnd('/');
        var location = row.Remote is null ? store : $"{store} on {row.Remote}";
        return $"{direction} {location}";
    }
}
