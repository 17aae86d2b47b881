using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Automation.Schedules;

/// <summary>A Proxmox backup job, its runs, and the first of an action's guests that it backs up.</summary>
internal sealed record CoveringJob(ScheduledBackup Job, ScheduleTiming Timing, GuestView Guest);

/// <summary>Finds out when Proxmox's backup jobs will reach a guest. What cannot be read is left out.</summary>
internal sealed class BackupJobTimetable(
    TargetResolver resolver,
    ErrorCatalog catalog,
    TimeProvider time,
    OutboundTransport transport
)
{
    private const int LogPageSize = 5_000;
    private static readonly TimeSpan LogMaxAge = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The log of the newest backup task of several guests on each node, which all waiting runs share.
    /// </summary>
    private readonly ConcurrentDictionary<(string Cluster, string Node), JobLog> _logs = new();

    public async Task<IReadOnlyList<CoveringJob>> ListAsync(ActionGuests found, CancellationToken cancellationToken)
    {
        var (jobs, _) = await OptionalPlanRead.TryAsync(
            token => ReadJobsAsync(found, token),
            OptionalPlanRead.Timeout,
            transport.TimeoutClock,
            cancellationToken
        );
        return jobs ?? [];
    }

    /// <summary>Finds a guest that a running backup task selects and has not finished.</summary>
    public async Task<GuestView?> FindPendingGuestAsync(ActionGuests found, CancellationToken cancellationToken)
    {
        foreach (var guests in found.Guests.GroupBy(guest => guest.Node))
        {
            // Any further task waits for the oldest one, and has not logged its guests yet.
            var task = RunningWork
                .ListTasks(found.Cluster.Unfiltered.View, guests.Key)
                .Where(t => t is { Type: BackupLog.TaskType, Target: "" })
                .MinBy(t => t.StartedAt);
            if (
                task is not null
                && await ReadLogAsync(found.Cluster, task, cancellationToken) is { Command: { } command } log
                && guests.FirstOrDefault(g => command.Selection.Includes(g) && !log.ErrorsByVmid.ContainsKey(g.Vmid))
                    is { } pending
            )
            {
                return pending;
            }
        }

        return null;
    }

    private async Task<List<CoveringJob>> ReadJobsAsync(ActionGuests found, CancellationToken cancellationToken)
    {
        var client = resolver.GetClient(found.Cluster);
        var jobs = (await client.GetBackupJobsAsync(cancellationToken))
            .Select(ScheduledBackup.From)
            .OfType<ScheduledBackup>();
        List<CoveringJob> covering = [];
        TimeZoneInfo? zone = null;
        foreach (var job in jobs.Where(job => job.WillRun))
        {
            if (found.Guests.FirstOrDefault(job.Covers) is not { } guest)
            {
                continue;
            }

            zone ??= await ReadTimeZoneAsync(client, guest.Node, cancellationToken);
            if (TryGetTiming(job, zone) is { } timing)
            {
                covering.Add(new(job, timing, guest));
            }
        }

        return covering;
    }

    private static async Task<TimeZoneInfo> ReadTimeZoneAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var clock = await client.GetNodeTimeAsync(node, cancellationToken);
        return TimeZones.Find(clock.TimeZone) ?? TimeZoneInfo.Utc;
    }

    // A calendar event with years or seconds has no equivalent.
    private static ScheduleTiming? TryGetTiming(ScheduledBackup job, TimeZoneInfo zone)
    {
        try
        {
            return job.Schedule.ToTiming(zone);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private async Task<BackupLog?> ReadLogAsync(LiveCluster cluster, TaskView task, CancellationToken cancellationToken)
    {
        var key = (cluster.Key, task.Node);
        var now = time.GetUtcNow();
        if (_logs.TryGetValue(key, out var cached) && cached.Upid == task.Upid && now - cached.ReadAt < LogMaxAge)
        {
            return cached.Log;
        }

        var (lines, _) = await OptionalPlanRead.TryAsync(
            token => resolver.GetClient(cluster).GetTaskLogAsync(Upid.Parse(task.Upid), 0, LogPageSize, token),
            OptionalPlanRead.Timeout,
            transport.TimeoutClock,
            cancellationToken
        );
        if (lines is null)
        {
            return null;
        }

        var parser = new BackupLogParser(catalog);
        foreach (var line in lines)
        {
            parser.Add(line.T ?? "");
        }

        var log = parser.Build(isComplete: false);
        _logs[key] = new(task.Upid, now, log);
        return log;
    }

    private sealed record JobLog(string Upid, DateTimeOffset ReadAt, BackupLog Log);
}
