using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using ClusterTask = Jarvis.Proxmox.Wire.ClusterTask;

namespace Jarvis.Monitoring.Problems;

/// <summary>Why a guest stopped: unknown, a crash, a shutdown from inside the guest, or a requested stop.</summary>
public enum GuestStopCause
{
    Unknown,
    Crashed,
    ShutDownFromInside,
    Requested,
}

/// <summary>
/// The analysis of a stopped guest: the cause, the journal line or task that shows it, and whether the guest starts on
/// boot. A value is null if it could not be read.
/// </summary>
internal sealed record GuestStopAnalysis(GuestStopCause Cause, string? Evidence, bool? StartsOnBoot)
{
    /// <summary>The guest is starting, or its node reports it as running: the cluster's list is out of date.</summary>
    public bool IsRunningAgain { get; init; }

    /// <summary>A task has started or stopped the guest since its node booted, so the reboot does not explain the stop.</summary>
    public bool RanSinceNodeBoot { get; init; }

    public static GuestStopAnalysis Unknown { get; } = new(GuestStopCause.Unknown, null, null);
}

/// <summary>The node on which a guest is last known to have been running, when, and since when.</summary>
internal sealed record GuestSighting(string Node, DateTimeOffset At, DateTimeOffset? StartedAt);

/// <summary>
/// Determines why a guest stopped. Neither a crash nor a shutdown from inside the guest leaves a task, so the node's
/// journal is used to distinguish them.
/// </summary>
internal sealed class GuestStopAnalyzer(
    ClusterReaders readers,
    CheckPacing pacing,
    JournalReader journals,
    TimeProvider time
)
{
    [Limit("Tasks that are read to explain a guest that stopped while Jarvis was down")]
    private const int RecentTaskCount = 200;

    [Limit("Tasks of a node that are read to explain the stops of many guests")]
    private const int NodeTaskCount = 1_000;

    [Limit("Journal lines of a node that are read to explain the stops of many guests")]
    private const int MaxJournalLineCount = 5_000;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);

    /// <summary>After a longer time without an observation, the stop may be older than the journal's latest lines.</summary>
    private static readonly TimeSpan MaxObservationGap = TimeSpan.FromMinutes(1);

    /// <summary>How long before a guest was last seen running its stop task can have started.</summary>
    private static readonly TimeSpan MaxStopDuration = TimeSpan.FromMinutes(10);

    /// <summary>The periods in which an older stop is searched. A longer one is read only if the shorter has no result.</summary>
    private static readonly TimeSpan[] JournalPeriods =
    [
        TimeSpan.FromHours(1),
        TimeSpan.FromDays(1),
        TimeSpan.FromDays(7),
    ];
    private static readonly string[] StopTaskTypes =
    [
        "qmstop",
        "vzstop",
        "qmshutdown",
        "vzshutdown",
        "hastop",
        "qmsuspend",
    ];

    /// <summary>These tasks usually leave a guest stopped, but can also resume a VM without a start task.</summary>
    private static readonly string[] ReplaceTaskTypes = ["qmrollback", "vzrollback", "qmrestore", "vzrestore"];
    private static readonly string[] StartTaskTypes = ["qmstart", "vzstart", "qmreboot", "vzreboot"];

    /// <param name="cluster">The guest's cluster.</param>
    /// <param name="guest">The stopped guest.</param>
    /// <param name="lastRunning">Null if it is not known.</param>
    /// <param name="shared">Null unless many guests have stopped together.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<GuestStopAnalysis> AnalyzeAsync(
        LiveCluster cluster,
        GuestView guest,
        GuestSighting? lastRunning,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        pacing.BeginUrgentReads(cluster);
        var startsOnBoot = shared is null ? ReadStartsOnBootAsync(cluster, guest, cancellationToken) : null;
        var analysis = await FindCauseAsync(cluster, guest, lastRunning, shared, cancellationToken);
        // The setting decides nothing about a proven crash, so it is not worth a call for each of many guests.
        if (startsOnBoot is null && analysis.Cause is GuestStopCause.Crashed)
        {
            return analysis;
        }

        if (startsOnBoot is null && cluster.Configs.Find(guest.Vmid, GuestOptions.MaxAge) is { } cached)
        {
            return analysis with { StartsOnBoot = cached.OnBoot };
        }

        startsOnBoot ??= ReadStartsOnBootAsync(cluster, guest, cancellationToken);
        return analysis with { StartsOnBoot = await startsOnBoot };
    }

    /// <summary>Whether the latest journal lines show a crash of one of many stopped guests. Reads once per node.</summary>
    public async Task<bool> HasProofOfCrashAsync(
        LiveCluster cluster,
        GuestView guest,
        MassStopReads shared,
        CancellationToken cancellationToken
    )
    {
        pacing.BeginUrgentReads(cluster);
        var lines = await ReadLatestLinesAsync(cluster, guest.Node, shared, cancellationToken);
        return GuestStopJournal.Analyze(lines ?? [], guest.Vmid) is (GuestStopCause.Crashed, _);
    }

    private Task<IReadOnlyList<JournalEntry>?> ReadLatestLinesAsync(
        LiveCluster cluster,
        string node,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        var lineCount =
            JournalReader.DefaultLineCount + (GuestStopJournal.LinesBeforeStop * (shared?.CountGuests(node) ?? 0));
        return shared?.ShareAsync(node, "journal", ReadAsync) ?? ReadAsync();

        Task<IReadOnlyList<JournalEntry>?> ReadAsync() =>
            journals.ReadLatestAsync(
                cluster,
                node,
                Math.Min(lineCount, MaxJournalLineCount),
                time.GetUtcNow(),
                cancellationToken
            );
    }

    private async Task<bool?> ReadStartsOnBootAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var config = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                CacheDuration,
                client => client.GetGuestConfigAsync(guest.Node, guest.GetApiType(), guest.Vmid, cancellationToken),
                cancellationToken
            );
        return config.Value?.OnBoot;
    }

    private async Task<GuestStopAnalysis> FindCauseAsync(
        LiveCluster cluster,
        GuestView guest,
        GuestSighting? lastRunning,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        var journal = ReadLatestLinesAsync(cluster, guest.Node, shared, cancellationToken);
        var tasks = await FindTasksAsync(cluster, guest.Node, guest.Vmid, lastRunning, shared, cancellationToken);
        if (lastRunning is not null && lastRunning.Node != guest.Node)
        {
            // A guest that was stopped and then migrated has its stop task on its previous node.
            var earlier = await FindTasksAsync(
                cluster,
                lastRunning.Node,
                guest.Vmid,
                lastRunning,
                shared,
                cancellationToken
            );
            tasks = [.. tasks.Concat(earlier).OrderByDescending(t => t.StartTime)];
        }

        var powerTask = tasks.FirstOrDefault(t => IsPowerTask(t) && TookEffect(t));
        var analysis = GuestStopAnalysis.Unknown with
        {
            RanSinceNodeBoot = powerTask?.StartTime > cluster.Current.Node(guest.Node)?.StartedAt?.ToUnixTimeSeconds(),
        };
        if (powerTask is not null && ExplainsStop(powerTask, tasks, lastRunning))
        {
            return analysis with
            {
                Cause = GuestStopCause.Requested,
                Evidence = $"{TaskNames.Describe(powerTask.Type!, $"{guest.Vmid}")} by {powerTask.User}",
            };
        }

        // The status request of a container blocks one of the node's three workers while the container starts.
        if (powerTask is { IsRunning: true })
        {
            return analysis with { IsRunningAgain = true };
        }

        var (cause, evidence) = GuestStopJournal.Analyze(
            await ExtendJournalAsync(cluster, guest, await journal, lastRunning, shared, cancellationToken),
            guest.Vmid
        );
        return analysis with
        {
            Cause = cause,
            Evidence = evidence,
            IsRunningAgain =
                cause is not GuestStopCause.Crashed
                && powerTask is not null
                && await IsRunningAsync(cluster, guest, cancellationToken),
        };
    }

    private static bool IsPowerTask(ClusterTask task) =>
        StopTaskTypes.Contains(task.Type) || ReplaceTaskTypes.Contains(task.Type) || StartTaskTypes.Contains(task.Type);

    /// <summary>
    /// A stop that is the guest's last power change in <paramref name="tasks"/> (newest first) may precede the last
    /// sighting, because lists lag and clocks differ. It must not precede the start: a backup in stop mode shuts a VM
    /// down with a task, and starts it again without one.
    /// </summary>
    internal static bool ExplainsStop(ClusterTask task, IEnumerable<ClusterTask> tasks, GuestSighting? lastRunning)
    {
        var isLastChange = ReferenceEquals(
            task,
            tasks.FirstOrDefault(t => RecentTaskTracker.ChangesPowerState(t.Type))
        );
        var isAfterSighting = !(task.StartTime < lastRunning?.At.ToUnixTimeSeconds());
        var isAfterStart = !(task.StartTime < lastRunning?.StartedAt?.ToUnixTimeSeconds());
        return StopTaskTypes.Contains(task.Type)
            ? (isLastChange && isAfterStart) || isAfterSighting
            : ReplaceTaskTypes.Contains(task.Type) && isAfterSighting;
    }

    /// <summary>Takes the guest's tasks from the shared list of its node, unless it is unreadable or may end before the stop.</summary>
    private async Task<IReadOnlyList<ClusterTask>> FindTasksAsync(
        LiveCluster cluster,
        string node,
        int vmid,
        GuestSighting? lastRunning,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        if (shared is not null && (await shared.ShareAsync(node, "tasks", ReadAllAsync)).Value is { } all)
        {
            var id = vmid.ToString(CultureInfo.InvariantCulture);
            List<ClusterTask> own = [.. all.Where(task => task.Id == id)];
            if (
                all.Count < NodeTaskCount
                || own.Exists(task => IsPowerTask(task) && TookEffect(task))
                || all[^1].StartTime < (lastRunning?.At - MaxStopDuration)?.ToUnixTimeSeconds()
            )
            {
                return own;
            }
        }

        return await ReadTasksAsync(cluster, node, vmid, cancellationToken);

        Task<Result<IReadOnlyList<ClusterTask>, ApiError>> ReadAllAsync() =>
            readers
                .For(cluster, CallerScope.Jarvis)
                .ReadAsync(
                    TimeSpan.Zero,
                    client => client.GetNodeTasksNowAsync(node, new() { Limit = NodeTaskCount }, cancellationToken),
                    cancellationToken
                );
    }

    /// <summary>Returns the guest's tasks on a node, newest first. Empty if they cannot be read.</summary>
    private async Task<IReadOnlyList<ClusterTask>> ReadTasksAsync(
        LiveCluster cluster,
        string node,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var tasks = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                CacheDuration,
                client =>
                    client.GetNodeTasksAsync(
                        node,
                        new()
                        {
                            VmId = vmid,
                            Limit = RecentTaskCount,
                            IncludeRunning = true,
                        },
                        cancellationToken
                    ),
                cancellationToken
            );
        return tasks.Value ?? [];
    }

    /// <summary>Returns the latest lines, or older ones if the guest may have stopped before the latest begin.</summary>
    private async Task<IReadOnlyList<JournalEntry>> ExtendJournalAsync(
        LiveCluster cluster,
        GuestView guest,
        IReadOnlyList<JournalEntry>? latest,
        GuestSighting? lastRunning,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        var lines = latest ?? [];
        var now = time.GetUtcNow();
        var gap = now - lastRunning?.At;
        var searched = MaxObservationGap;
        foreach (var period in JournalPeriods)
        {
            // The cause of a stop can lie just before the first line.
            if (
                !(gap > searched)
                || GuestStopJournal.FindLastStartOrStop(lines, guest.Vmid) >= GuestStopJournal.LinesBeforeStop
            )
            {
                break;
            }

            Task<Result<List<JournalEntry>, ApiError>> ReadOlderAsync() =>
                readers
                    .For(cluster, CallerScope.Jarvis)
                    .ReadAsync(
                        CacheDuration,
                        async client =>
                        {
                            var part = await JournalReader.ReadPeriodAsync(
                                client,
                                new(guest.Node, now - period, now + MaxObservationGap)
                            );
                            return GuestStopJournal.KeepNearStartsAndStops(part.Entries);
                        },
                        cancellationToken
                    );

            var older = await (
                shared?.ShareAsync(guest.Node, $"journal of {period}", ReadOlderAsync) ?? ReadOlderAsync()
            );
            if (older.Value is not { } olderLines)
            {
                break;
            }

            if (GuestStopJournal.FindLastStartOrStop(olderLines, guest.Vmid) >= 0)
            {
                return olderLines;
            }

            searched = period;
        }

        return lines;
    }

    private async Task<bool> IsRunningAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var status = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                TimeSpan.Zero,
                client =>
                    client.GetGuestStatusAsync(
                        guest.Node,
                        guest.GetApiType(),
                        guest.Vmid,
                        TimeSpan.Zero,
                        cancellationToken
                    ),
                cancellationToken
            );
        return status.Value is { Status: "running" };
    }

    /// <summary>
    /// Whether a paused VM was paused by a user, however long ago. False if the tasks cannot be read.
    /// </summary>
    public async Task<bool> WasPausedByUserAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        pacing.BeginUrgentReads(cluster);
        var tasks = await ReadTasksAsync(cluster, guest.Node, guest.Vmid, cancellationToken);
        return tasks.FirstOrDefault(t => t.Type is "qmpause" or "qmresume" or "qmstart" or "qmreset" && TookEffect(t))
            is { Type: "qmpause" };
    }

    /// <summary>Whether the task is running or has succeeded. A failed task had no effect.</summary>
    internal static bool TookEffect(ClusterTask task) =>
        task.IsRunning || task.Status is null or "OK" or ['W', 'A', 'R', 'N', ..];
}
