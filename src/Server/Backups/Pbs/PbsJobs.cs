using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>Interprets the job rows of a Proxmox Backup Server.</summary>
internal static class PbsJobs
{
    /// <summary>The server starts a due job within a minute. The rest allows for clock differences.</summary>
    public static readonly TimeSpan OverdueAfter = TimeSpan.FromHours(1);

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

    public static string GetTitle(this PbsJobView job) =>
        job.Type is PbsJobType.Gc ? $"garbage collection of {job.Datastore}" : $"{job.Type.GetLabel()} job {job.Id}";

    public static PbsJobView Create(PbsJobType type, PbsJobRow row, DateTimeOffset now)
    {
        var nextRunAt = ToTime(row.NextRun);
        return new(
            type,
            row.Id ?? row.Store,
            row.Store,
            row.Ns ?? "",
            row.Schedule,
            type switch
            {
                PbsJobType.Prune => DescribeRetention(row),
                PbsJobType.Sync => DescribeSync(row),
                _ => null,
            },
            GetStatus(row, isLate: now - nextRunAt > OverdueAfter),
            row.LastRunState,
            ToTime(row.LastRunEndtime),
            nextRunAt
        );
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

    private static PbsJobStatus GetStatus(PbsJobRow row, bool isLate) =>
        row switch
        {
            { LastRunState: null } when (row.LastRunUpid ?? row.Upid) is not null => PbsJobStatus.Running,
            { Disable: true } => PbsJobStatus.Disabled,
            _ when isLate && ParseResult(row.LastRunState) is not PbsJobStatus.Failed => PbsJobStatus.Overdue,
            { LastRunState: null } => PbsJobStatus.Pending,
            _ => ParseResult(row.LastRunState),
        };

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
            ("max-depth", row.MaxDepth),
        ];
        var text = string.Join(
            ", ",
            settings
                .Where(setting => setting.Value is not null)
                .Select(setting => string.Create(CultureInfo.InvariantCulture, $"{setting.Name}={setting.Value}"))
        );
        return text.Length == 0 ? "keep-all" : text;
    }

    private static string DescribeSync(PbsJobRow row)
    {
        var direction = row.SyncDirection is "push" ? "push to" : "pull from";
        var store = $"{row.RemoteStore}/{row.RemoteNs}".TrimEnd('/');
        var location = row.Remote is null ? store : $"{store} on {row.Remote}";
        return $"{direction} {location}{(row.RemoveVanished ? ", removes vanished snapshots" : "")}";
    }
}
