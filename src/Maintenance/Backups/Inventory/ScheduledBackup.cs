using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup job of the datacenter.</summary>
internal sealed record ScheduledBackup(
    string Id,
    string ScheduleText,
    CalendarEvent Schedule,
    BackupSelection Selection
)
{
    private const int MaxLabelLength = 20;
    private const long MaxUtcOffsetSeconds = 14 * 3600;

    public bool Enabled { get; init; } = true;

    /// <summary>Null when the job runs on every node.</summary>
    public string? Node { get; init; }

    /// <summary>Null when the job uses the node's default.</summary>
    public string? Storage { get; init; }

    /// <summary>Proxmox reports none for jobs in the legacy vzdump.cron, or for a schedule that never fires again.</summary>
    public DateTimeOffset? NextRun { get; init; }

    /// <summary>The offset of the time zone that the schedule follows.</summary>
    public TimeSpan UtcOffset { get; init; }

    public string? Comment { get; init; }

    public bool HasHookScript { get; init; }

    public string Name => GetName(Comment, ScheduleText, Storage);

    /// <summary>The name, or the schedule and storage if the name is untrusted text.</summary>
    public string TrustedName => GetName(IsFreeText(Comment) ? null : Comment, ScheduleText, Storage);

    /// <summary>False for a disabled job, and for one whose last date has passed.</summary>
    public bool WillRun => Enabled && (NextRun is not null || !Schedule.IsLimitedToYears);

    public bool Covers(GuestView guest) => (Node is null || Node == guest.Node) && Selection.Includes(guest);

    /// <summary>A null storage is unknown, and so is the node's default that a job without a storage uses.</summary>
    public bool MayWriteTo(string? storage) => Storage is null || storage is null || Storage == storage;

    /// <summary>Returns a job's name for users. Proxmox generates the ID, which says nothing.</summary>
    public static string GetName(string? comment, string? schedule, string? storage) =>
        string.IsNullOrWhiteSpace(comment) ? $"{schedule} to {storage ?? "the default storage"}" : comment.Trim();

    /// <summary>A comment of one short word, such as "nightly", is a label like a tag. Any other is untrusted text.</summary>
    public static bool IsFreeText(string? comment) =>
        comment is not null && (comment.Length > MaxLabelLength || !comment.All(char.IsAsciiLetterOrDigit));

    /// <summary>Makes one call, and a second for the time zone if a job does not run every day.</summary>
    public static async Task<IReadOnlyList<ScheduledBackup>> ReadAllAsync(
        ProxmoxClient client,
        string? onlineNode,
        CancellationToken cancellationToken
    )
    {
        var jobs = (await client.GetBackupJobsAsync(cancellationToken)).Select(From).OfType<ScheduledBackup>().ToList();
        if (onlineNode is null || jobs.TrueForAll(job => job.Schedule.RunsDaily || job.Schedule.IsUtc))
        {
            return jobs;
        }

        var clock = await client.GetNodeTimeAsync(onlineNode, cancellationToken);
        var offset = TimeSpan.FromSeconds(
            Math.Clamp((clock.LocalTime ?? clock.Time) - clock.Time, -MaxUtcOffsetSeconds, MaxUtcOffsetSeconds)
        );
        return [.. jobs.Select(job => job.Schedule.IsUtc ? job : job with { UtcOffset = offset })];
    }

    /// <summary>Null if the schedule is unknown, or the job writes to a directory, whose backups cannot be listed.</summary>
    internal static ScheduledBackup? From(BackupJob job)
    {
        var text = job.Schedule ?? $"{job.Dow} {job.StartTime}".Trim();
        if (job.DumpDir is not null || CalendarEvent.Parse(text) is not { } schedule)
        {
            return null;
        }

        return new(job.Id, text, schedule, new(job.Pool, job.VmId, job.All is true, job.Exclude))
        {
            Enabled = job.Enabled is not false,
            Node = string.IsNullOrEmpty(job.Node) ? null : job.Node,
            Storage = job.Storage,
            Comment = job.Comment,
            HasHookScript = !string.IsNullOrEmpty(job.Script),
            NextRun = job.NextRun is > 0 and <= TimestampLimits.MaxUnixSeconds
                ? DateTimeOffset.FromUnixTimeSeconds(job.NextRun.Value)
                : null,
        };
    }
}
