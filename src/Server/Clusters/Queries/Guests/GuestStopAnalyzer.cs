using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Server.Clusters.Privileges;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Ssh;

namespace Jarvis.Server.Clusters.Queries.Guests;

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
    /// <summary>A task has started the guest again and its node reports it as running: the cluster's list is out of date.</summary>
    public bool IsRunningAgain { get; init; }

    public static GuestStopAnalysis Unknown { get; } = new(GuestStopCause.Unknown, null, null);
}

/// <summary>
/// Determines why a guest stopped. Neither a crash nor a shutdown from inside the guest leaves a task, so the node's
/// journal is used to distinguish them.
/// </summary>
internal sealed partial class GuestStopAnalyzer(
    LookupService lookupService,
    WriteAccess writeAccess,
    SshHostResolver hosts,
    SshCommandRunner commands
)
{
    private const int JournalLineCount = 300;
    private const int RecentTaskCount = 30;
    private const int LinesBeforeStop = 30;
    private const int LinesAfterStop = 5;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxCrashTimeGap = TimeSpan.FromSeconds(10);
    private static readonly string[] StopTaskTypes =
    [
        "qmstop",
        "vzstop",
        "qmshutdown",
        "vzshutdown",
        "hastop",
        "qmsuspend",
    ];

    public async Task<GuestStopAnalysis> AnalyzeAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        // The result decides whether the guest is restarted, so these reads are exempt from the polling budget.
        writeAccess.ExemptFromPollingBudget(cluster);
        var tasks = lookupService.QueryAsync(
            cluster,
            $"tasks of {guest.Vmid}",
            CacheDuration,
            1,
            client =>
                client.GetNodeTasksAsync(
                    guest.Node,
                    new()
                    {
                        VmId = guest.Vmid,
                        Limit = 1,
                        IncludeRunning = true,
                    },
                    CancellationToken.None
                ),
            cancellationToken
        );
        var config = lookupService.QueryAsync(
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
        var journal = ReadJournalAsync(cluster, guest.Node, cancellationToken);
        var startsOnBoot = (await config).Value?.OnBoot;
        if ((await tasks).Value is [var last] && StopTaskTypes.Contains(last.Type) && TookEffect(last))
        {
            return new(
                GuestStopCause.Requested,
                $"{TaskNames.Describe(last.Type!, $"{guest.Vmid}")} by {last.User}",
                startsOnBoot
            );
        }

        var (cause, evidence) = await journal is { } lines
            ? AnalyzeJournal(lines, guest.Vmid)
            : (GuestStopCause.Unknown, null);
        return new(cause, evidence, startsOnBoot)
        {
            IsRunningAgain =
                cause is GuestStopCause.Unknown
                && (await tasks).Value is [{ Type: "qmstart" or "vzstart" or "qmreboot" or "vzreboot" }]
                && await IsRunningAsync(cluster, guest, cancellationToken),
        };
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
        writeAccess.ExemptFromPollingBudget(cluster);
        var tasks = await lookupService.QueryAsync(
            cluster,
            $"pause of {guest.Vmid}",
            CacheDuration,
            1,
            client =>
                client.GetNodeTasksAsync(
                    guest.Node,
                    new()
                    {
                        VmId = guest.Vmid,
                        Limit = RecentTaskCount,
                        IncludeRunning = true,
                    },
                    CancellationToken.None
                ),
            cancellationToken
        );
        return tasks.Value?.FirstOrDefault(t =>
            t.Type is "qmpause" or "qmresume" or "qmstart" or "qmreset" && TookEffect(t)
        )
            is { Type: "qmpause" };
    }

    /// <summary>Whether the task is running or has succeeded. A failed task had no effect.</summary>
    internal static bool TookEffect(Jarvis.Proxmox.Wire.ClusterTask task) =>
        task.IsRunning || task.Status is null or "OK" or ['W', 'A', 'R', 'N', ..];

    /// <summary>
    /// Reads the latest lines of a node's journal through the API, or else over SSH. Returns null if both fail.
    /// </summary>
    public async Task<IReadOnlyList<string>?> ReadJournalAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var apiResult = await lookupService.QueryAsync(
            cluster,
            $"journal of {node}",
            CacheDuration,
            1,
            client => client.GetJournalAsync(node, JournalLineCount, CancellationToken.None),
            cancellationToken
        );
        if (apiResult.Value is { } lines)
        {
            return lines;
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
                    JournalLineCount.ToString(CultureInfo.InvariantCulture)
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
