using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Platform.Http;
using ClusterTask = Jarvis.Proxmox.Wire.ClusterTask;

namespace Jarvis.Server.Monitoring.Detection;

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
internal sealed partial class GuestStopAnalyzer(
    LookupService lookupService,
    CheckPacing pacing,
    TimeProvider time,
    SshHostResolver? hosts = null,
    SshCommandRunner? commands = null
)
{
    [Limit("Journal lines that are read over SSH to explain a stopped guest")]
    private const int JournalLineCount = 300;

    [Limit("Tasks that are read to explain a guest that stopped while Jarvis was down")]
    private const int RecentTaskCount = 200;

    [Limit("Tasks of a node that are read to explain the stops of many guests")]
    private const int NodeTaskCount = 1_000;

    [Limit("Journal lines of a node that are read to explain the stops of many guests")]
    private const int MaxJournalLineCount = 5_000;
    private const int LinesBeforeStop = 30;
    private const int LinesAfterStop = 5;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxCrashTimeGap = TimeSpan.FromSeconds(10);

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
        return AnalyzeJournal(lines ?? [], guest.Vmid) is (GuestStopCause.Crashed, _);
    }

    private Task<IReadOnlyList<string>?> ReadLatestLinesAsync(
        LiveCluster cluster,
        string node,
        MassStopReads? shared,
        CancellationToken cancellationToken
    )
    {
        var lineCount = JournalLineCount + (LinesBeforeStop * (shared?.CountGuests(node) ?? 0));
        return shared?.ShareAsync(node, "journal", ReadAsync) ?? ReadAsync();

        Task<IReadOnlyList<string>?> ReadAsync() =>
            ReadJournalAsync(cluster, node, Math.Min(lineCount, MaxJournalLineCount), cancellationToken);
    }

    private async Task<bool?> ReadStartsOnBootAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var config = await lookupService.QueryAsync(
            cluster,
            $"end of {guest.Vmid}",
            CacheDuration,
            1,
            client =>
                client.GetGuestConfigAsync(
                    guest.Node,
                    LookupService.GetApiGuestType(guest),
                    guest.Vmid,
                    CancellationToken.None
                ),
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

        var (cause, evidence) = AnalyzeJournal(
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
            lookupService.QueryAsync(
                cluster,
                $"latest tasks on {node}",
                TimeSpan.Zero,
                1,
                client => client.GetNodeTasksNowAsync(node, new() { Limit = NodeTaskCount }, CancellationToken.None),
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
        var tasks = await lookupService.QueryAsync(
            cluster,
            $"tasks of {vmid} on {node}",
            CacheDuration,
            1,
            client =>
                client.GetNodeTasksAsync(
                    node,
                    new()
                    {
                        VmId = vmid,
                        Limit = RecentTaskCount,
                        IncludeRunning = true,
                    },
                    CancellationToken.None
                ),
            cancellationToken
        );
        return tasks.Value ?? [];
    }

    /// <summary>Returns the latest lines, or older ones if the guest may have stopped before the latest begin.</summary>
    private async Task<IReadOnlyList<string>> ExtendJournalAsync(
        LiveCluster cluster,
        GuestView guest,
        IReadOnlyList<string>? latest,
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
            if (!(gap > searched) || FindLastStartOrStop(lines, guest.Vmid) >= LinesBeforeStop)
            {
                break;
            }

            Task<Result<List<string>, ApiError>> ReadOlderAsync() =>
                lookupService.QueryAsync(
                    cluster,
                    $"guest stops on {guest.Node} within {period}",
                    CacheDuration,
                    1,
                    async client =>
                        KeepLinesNearStartsAndStops(
                            await client.GetJournalBetweenAsync(
                                guest.Node,
                                now - period,
                                now + MaxObservationGap,
                                CancellationToken.None
                            )
                        ),
                    cancellationToken
                );

            var older = await (
                shared?.ShareAsync(guest.Node, $"journal of {period}", ReadOlderAsync) ?? ReadOlderAsync()
            );
            if (older.Value is not { } olderLines)
            {
                break;
            }

            if (FindLastStartOrStop(olderLines, guest.Vmid) >= 0)
            {
                return olderLines;
            }

            searched = period;
        }

        return lines;
    }

    /// <summary>Drops the lines that no analysis reads, because the result is cached for the node's other guests.</summary>
    private static List<string> KeepLinesNearStartsAndStops(IReadOnlyList<string> lines)
    {
        List<string> kept = [];
        var next = 0;
        for (var i = 0; i < lines.Count; i++)
        {
            if (!StopLine().IsMatch(lines[i]) && !StartLine().IsMatch(lines[i]))
            {
                continue;
            }

            var end = Math.Min(lines.Count, i + LinesAfterStop);
            for (next = Math.Max(next, i - LinesBeforeStop); next < end; next++)
            {
                kept.Add(lines[next]);
            }
        }

        return kept;
    }

    private static int FindLastStartOrStop(IReadOnlyList<string> lines, int vmid)
    {
        var guest = vmid.ToString(CultureInfo.InvariantCulture);
        return LastIndex(lines, l => MatchesGuest(StopLine(), l, guest) || MatchesGuest(StartLine(), l, guest));
    }

    private async Task<bool> IsRunningAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var status = await lookupService.QueryAsync(
            cluster,
            $"live status of {guest.Vmid}",
            TimeSpan.Zero,
            1,
            client =>
                client.GetGuestStatusAsync(
                    guest.Node,
                    LookupService.GetApiGuestType(guest),
                    guest.Vmid,
                    TimeSpan.Zero,
                    CancellationToken.None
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

    /// <summary>
    /// Reads the latest lines of a node's journal through the API, or else over SSH. Returns null if both fail.
    /// </summary>
    public Task<IReadOnlyList<string>?> ReadJournalAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) => ReadJournalAsync(cluster, node, JournalLineCount, cancellationToken);

    private async Task<IReadOnlyList<string>?> ReadJournalAsync(
        LiveCluster cluster,
        string node,
        int lineCount,
        CancellationToken cancellationToken
    )
    {
        var apiResult = await lookupService.QueryAsync(
            cluster,
            $"{lineCount} journal lines of {node}",
            CacheDuration,
            1,
            client => client.GetJournalAsync(node, lineCount, CancellationToken.None),
            cancellationToken
        );
        if (apiResult.Value is { } lines)
        {
            return lines;
        }

        // A watcher has no SSH access.
        if (hosts is null || commands is null)
        {
            return null;
        }

        if (hosts.IsSimulated(cluster.Key) || hosts.Find(cluster.Key, node) is not { } host)
        {
            return null;
        }

        try
        {
            // The account that the SSH setup creates can read the journal directly, and is not allowed to read it as
            // root.
            var sshResult = await commands.RunAsync(
                host,
                new RemoteCommand(
                    "journalctl",
                    "--no-pager",
                    "--output=short",
                    "--lines",
                    lineCount.ToString(CultureInfo.InvariantCulture)
                ),
                cancellationToken
            );
            return sshResult.ExitCode == 0 ? sshResult.Output.Split('\n') : null;
        }
        catch (Exception e) when (e is SshFailedException or IOException)
        {
            return null;
        }
    }

    /// <summary>
    /// Finds the line where the guest's systemd scope ended, and looks for signs of a crash near it. Without them, the
    /// guest shut itself down.
    /// </summary>
    internal static (GuestStopCause Cause, string? Evidence) AnalyzeJournal(IReadOnlyList<string> lines, int vmid)
    {
        var guest = vmid.ToString(CultureInfo.InvariantCulture);
        var stopIndex = LastIndex(lines, l => MatchesGuest(StopLine(), l, guest));
        if (stopIndex < 0 || LastIndex(lines, l => MatchesGuest(StartLine(), l, guest)) > stopIndex)
        {
            return (GuestStopCause.Unknown, null);
        }

        var stopTime = ParseTimeOfDay(lines[stopIndex]);
        for (
            var i = Math.Max(0, stopIndex - LinesBeforeStop);
            i < Math.Min(lines.Count, stopIndex + LinesAfterStop);
            i++
        )
        {
            if (
                CrashLine().IsMatch(lines[i])
                && !MentionsOtherGuest(lines[i], guest)
                && (ParseTimeOfDay(lines[i]) - stopTime).Duration() <= MaxCrashTimeGap
            )
            {
                return (GuestStopCause.Crashed, lines[i]);
            }
        }

        return (GuestStopCause.ShutDownFromInside, lines[stopIndex]);
    }

    /// <summary>Whether a journal line reports the end of the guest's process.</summary>
    internal static bool IsStopLine(string line, int vmid) =>
        MatchesGuest(StopLine(), line, vmid.ToString(CultureInfo.InvariantCulture));

    private static int LastIndex(IReadOnlyList<string> lines, Func<string, bool> predicate)
    {
        for (var i = lines.Count - 1; i >= 0; i--)
        {
            if (predicate(lines[i]))
            {
                return i;
            }
        }

        return -1;
    }

    private static bool MatchesGuest(Regex pattern, string line, string guest) =>
        pattern.Match(line) is { Success: true } match && match.Groups["vmid"].Value == guest;

    private static bool MentionsOtherGuest(string line, string guest) =>
        GuestReference().Match(line) is { Success: true } match && match.Groups["vmid"].Value != guest;

    /// <summary>The time of day is enough to correlate lines.</summary>
    private static TimeSpan ParseTimeOfDay(string line) =>
        TimeOfDay().Match(line) is { Success: true } match
        && TimeSpan.TryParse(match.Value, CultureInfo.InvariantCulture, out var time)
            ? time
            : TimeSpan.Zero;

    [GeneratedRegex(
        @"\b(?<vmid>\d{3,9})\.scope: (?:Deactivated|Succeeded|Failed|Consumed)|pve-container@"
            + @"(?<vmid>\d{3,9})\.service: (?:Deactivated|Succeeded|Main process exited|Failed)"
    )]
    private static partial Regex StopLine();

    [GeneratedRegex(@"\bStarted (?:(?<vmid>\d{3,9})\.scope|pve-container@(?<vmid>\d{3,9})\.service)")]
    private static partial Regex StartLine();

    [GeneratedRegex(
        @"(?:kvm|qemu[\w-]{0,40}|lxc-start)\[\d+\]: segfault|Out of memory: Killed process \d+ \((?:kvm|qemu"
            + @"|lxc|systemd|init)|oom-kill|died with signal|core-dump|Main process exited, code=(?:killed|dumped)"
            + @"|QEMU.{0,200}(?:exited|terminated) (?:with|on)|QEMU\[\d+\]: .{0,300}[Aa]ssertion .{0,200}failed"
            + @"|traps: (?:kvm|CPU \d+/KVM)\[\d+\]|CPU \d+/KVM\[\d+\]: segfault"
    )]
    private static partial Regex CrashLine();

    [GeneratedRegex(@"(?:container |pve-container@|\b)(?<vmid>\d{3,9})(?:\.scope|\.service| died)")]
    private static partial Regex GuestReference();

    [GeneratedRegex(@"\b\d\d:\d\d:\d\d\b")]
    private static partial Regex TimeOfDay();
}
