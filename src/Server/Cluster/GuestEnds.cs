using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Cluster;

/// <summary>How a guest came to stop.</summary>
public enum EndOfGuest
{
    Unknown,
    Crashed,
    ShutDownInside,
    Asked,
}

/// <summary>What could be found out about a guest that stopped: the line that tells, who asked for it, and whether it starts with its node; null where that could not be read.</summary>
internal sealed record GuestEnd(EndOfGuest How, string? Proof, bool? StartsWithNode)
{
    /// <summary>A task has started the guest again and its node reports it as running: the cluster's list is out of date.</summary>
    public bool RunsAgain { get; init; }

    public static GuestEnd Unclear { get; } = new(EndOfGuest.Unknown, null, null);
}

/// <summary>Looks into why a guest stopped that no task stopped. A shutdown from inside leaves no task either; the journal of its node tells it from a crash.</summary>
internal sealed partial class GuestEnds(Lookups lookups, ActingRights rights, SshHosts hosts, SshCommands commands)
{
    private const int Lines = 300;
    private const int Tasks = 30;
    private const int Before = 30;
    private const int After = 5;
    private static readonly TimeSpan Keep = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Near = TimeSpan.FromSeconds(10);
    private static readonly string[] Asking = ["qmstop", "vzstop", "qmshutdown", "vzshutdown", "hastop", "qmsuspend"];

    public async Task<GuestEnd> OfAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        // Whether a guest is started hangs on the answer: watching must not have used up what may be asked.
        rights.Act(cluster);
        var tasks = lookups.AskAsync(
            cluster,
            $"tasks of {guest.Vmid}",
            Keep,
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
        var config = lookups.AskAsync(
            cluster,
            $"end of {guest.Vmid}",
            Keep,
            1,
            client => client.GetGuestConfigAsync(guest.Node, Lookups.TypeOf(guest), guest.Vmid, CancellationToken.None),
            cancellationToken
        );
        var journal = JournalAsync(cluster, guest.Node, cancellationToken);
        var startsWithNode = (await config).Value?.OnBoot;
        if ((await tasks).Value is [var last] && Asking.Contains(last.Type) && IsDone(last))
        {
            return new(EndOfGuest.Asked, $"{TaskNames.Of(last.Type!, $"{guest.Vmid}")} by {last.User}", startsWithNode);
        }

        var (how, proof) = await journal is { } lines ? Judge(lines, guest.Vmid) : (EndOfGuest.Unknown, null);
        return new(how, proof, startsWithNode)
        {
            RunsAgain =
                how is EndOfGuest.Unknown
                && (await tasks).Value is [{ Type: "qmstart" or "vzstart" or "qmreboot" or "vzreboot" }]
                && await IsRunningAsync(cluster, guest, cancellationToken),
        };
    }

    private async Task<bool> IsRunningAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var status = await lookups.AskAsync(
            cluster,
            $"live status of {guest.Vmid}",
            TimeSpan.Zero,
            1,
            client =>
                client.GetGuestStatusAsync(
                    guest.Node,
                    Lookups.TypeOf(guest),
                    guest.Vmid,
                    TimeSpan.Zero,
                    CancellationToken.None
                ),
            cancellationToken
        );
        return status.Value is { Status: "running" };
    }

    /// <summary>Whether somebody paused a virtual machine that is paused, however long ago; false, too, when that cannot be read.</summary>
    public async Task<bool> IsPausedByWishAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        rights.Act(cluster);
        var tasks = await lookups.AskAsync(
            cluster,
            $"pause of {guest.Vmid}",
            Keep,
            1,
            client =>
                client.GetNodeTasksAsync(
                    guest.Node,
                    new()
                    {
                        VmId = guest.Vmid,
                        Limit = Tasks,
                        IncludeRunning = true,
                    },
                    CancellationToken.None
                ),
            cancellationToken
        );
        return tasks.Value?.FirstOrDefault(t =>
            t.Type is "qmpause" or "qmresume" or "qmstart" or "qmreset" && IsDone(t)
        )
            is { Type: "qmpause" };
    }

    /// <summary>One that failed did nothing.</summary>
    internal static bool IsDone(Proxmox.Wire.ClusterTask task) =>
        task.IsRunning || task.Status is null or "OK" or ['W', 'A', 'R', 'N', ..];

    /// <summary>The newest lines of a node's journal, by Proxmox or else by SSH; null where neither may read it.</summary>
    private async Task<IReadOnlyList<string>?> JournalAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var told = await lookups.AskAsync(
            cluster,
            $"journal of {node}",
            Keep,
            1,
            client => client.GetJournalAsync(node, Lines, CancellationToken.None),
            cancellationToken
        );
        if (told.Value is { } lines)
        {
            return lines;
        }

        if (hosts.IsSimulated(cluster.Key) || hosts.Find(cluster.Key, node) is not { } host)
        {
            return null;
        }

        try
        {
            // The account that the set-up makes may read the journal, and may not do so as root.
            var said = await commands.RunAsync(
                host,
                new RemoteCommand(
                    "journalctl",
                    "--no-pager",
                    "--output=short",
                    "--lines",
                    Lines.ToString(CultureInfo.InvariantCulture)
                ),
                cancellationToken
            );
            return said.ExitCode == 0 ? said.Output.Split('\n') : null;
        }
        catch (Exception e) when (e is SshFailedException or IOException)
        {
            return null;
        }
    }

    /// <summary>Finds the end of the guest's scope, and beside it what kills: without that the guest ended by itself.</summary>
    internal static (EndOfGuest How, string? Proof) Judge(IReadOnlyList<string> lines, int vmid)
    {
        var guest = vmid.ToString(CultureInfo.InvariantCulture);
        var end = LastIndex(lines, l => Names(Ended(), l, guest));
        if (end < 0 || LastIndex(lines, l => Names(Started(), l, guest)) > end)
        {
            return (EndOfGuest.Unknown, null);
        }

        var at = TimeOf(lines[end]);
        for (var i = Math.Max(0, end - Before); i < Math.Min(lines.Count, end + After); i++)
        {
            if (
                Deadly().IsMatch(lines[i])
                && !NamesAnother(lines[i], guest)
                && (TimeOf(lines[i]) - at).Duration() <= Near
            )
            {
                return (EndOfGuest.Crashed, lines[i]);
            }
        }

        return (EndOfGuest.ShutDownInside, lines[end]);
    }

    private static int LastIndex(IReadOnlyList<string> lines, Func<string, bool> fits)
    {
        for (var i = lines.Count - 1; i >= 0; i--)
        {
            if (fits(lines[i]))
            {
                return i;
            }
        }

        return -1;
    }

    private static bool Names(Regex kind, string line, string guest) =>
        kind.Match(line) is { Success: true } named && named.Groups["vmid"].Value == guest;

    private static bool NamesAnother(string line, string guest) =>
        Named().Match(line) is { Success: true } named && named.Groups["vmid"].Value != guest;

    /// <summary>Of the day alone is enough to tell what belongs together.</summary>
    private static TimeSpan TimeOf(string line) =>
        Clock().Match(line) is { Success: true } clock
        && TimeSpan.TryParse(clock.Value, CultureInfo.InvariantCulture, out var time)
            ? time
            : TimeSpan.Zero;

    [GeneratedRegex(
        @"\b(?<vmid>\d{3,9})\.scope: (?:Deactivated|Succeeded|Failed|Consumed)|pve-container@(?<vmid>\d{3,9})\.service: (?:Deactivated|Succeeded|Main process exited|Failed)"
    )]
    private static partial Regex Ended();

    [GeneratedRegex(@"\bStarted (?:(?<vmid>\d{3,9})\.scope|pve-container@(?<vmid>\d{3,9})\.service)")]
    private static partial Regex Started();

    [GeneratedRegex(
        @"(?:kvm|qemu[\w-]{0,40}|lxc-start)\[\d+\]: segfault|Out of memory: Killed process \d+ \((?:kvm|qemu|lxc|systemd|init)|oom-kill|died with signal|core-dump|Main process exited, code=(?:killed|dumped)|QEMU.{0,200}(?:exited|terminated) (?:with|on)|QEMU\[\d+\]: .{0,300}[Aa]ssertion .{0,200}failed|traps: (?:kvm|CPU \d+/KVM)\[\d+\]|CPU \d+/KVM\[\d+\]: segfault"
    )]
    private static partial Regex Deadly();

    [GeneratedRegex(@"(?:container |pve-container@|\b)(?<vmid>\d{3,9})(?:\.scope|\.service| died)")]
    private static partial Regex Named();

    [GeneratedRegex(@"\b\d\d:\d\d:\d\d\b")]
    private static partial Regex Clock();
}
