using Jarvis.Integrations.Clusters;
using static Jarvis.Assistant.Investigation.Measurement;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Measures the conditions that only a node's journal shows. A line counts until a later line or a reboot ends its
/// condition, however old it is.
/// </summary>
internal static class JournalMeter
{
    /// <summary>A guest's ports change their state several times while it starts.</summary>
    private static readonly TimeSpan StartDuration = TimeSpan.FromMinutes(1);

    public static IEnumerable<Measurement?> Measure(FaultCase fault, NodeFacts node)
    {
        if (node.Journal.Count == 0)
        {
            return [MeasureScrub(node, [])];
        }

        var ports = new BridgePorts(node, fault.Guest);
        var disks = DiskScope.For(fault);
        var related = fault
            .SinceBoot.Where(entry => !ports.NamesOnlyOthers(entry.Message) && !disks.Excludes(entry))
            .ToList();
        var lines = related.FindAll(entry => entry.Program is "kernel" or "zed" or "systemd");
        var noSpace = fault.Journal.LastOrDefault(entry =>
            fault.IsJustBefore(entry)
            && entry.Tags.IsOutOfSpace
            && !entry.NamesAnyGuest
            && !LogSubjects.NamesPathOnOtherFileSystem(entry.Message)
        );
        return
        [
            MeasureScrub(node, lines),
            MeasureShares(fault, node, lines),
            .. MeasureLinks(node, ports, lines),
            ForLine("node.no-space", node.Name, noSpace, $"Programs on {node.Name} report that no space is left."),
            .. MeasureErrors(fault, node, related),
            .. fault.Guest is { Status: "running" } guest ? MeasureGuest(guest, lines) : [],
        ];
    }

    /// <summary>Returns the last line with one of the tags about each server, port or pool.</summary>
    private static List<JournalEntry> FindLatest(
        IEnumerable<JournalEntry> lines,
        Func<LogTags, string?> getSubject,
        params LogTag[] tags
    ) =>
        [
            .. lines
                .Where(line => line.Tags.HasAny(tags))
                .GroupBy(line => getSubject(line.Tags))
                .Select(same => same.Last()),
        ];

    private static Measurement ForLine(string id, string subject, JournalEntry? line, string sentence) =>
        ForState(id, subject, line is null ? null : sentence) with
        {
            Line = line,
        };

    /// <summary>A hard NFS mount logs its recovery. A soft mount and SMB do not, and repeat their error instead.</summary>
    private static Measurement MeasureShares(FaultCase fault, NodeFacts node, List<JournalEntry> lines)
    {
        var states = FindLatest(
            lines,
            tags => tags.Server,
            LogTag.ShareWaiting,
            LogTag.ShareTimedOut,
            LogTag.ShareRecovered
        );
        var line = states.Find(state =>
            state.Has(LogTag.ShareWaiting) || (state.Has(LogTag.ShareTimedOut) && state.At >= fault.From)
        );
        return ForLine(
            "node.share",
            node.Name,
            line,
            $"{node.Name} gets no answer from the file server {line?.Tags.Server}."
        );
    }

    private static IEnumerable<Measurement> MeasureLinks(NodeFacts node, BridgePorts ports, List<JournalEntry> lines)
    {
        var links = FindLatest(lines, tags => tags.Device, LogTag.LinkDown, LogTag.LinkUp);
        var down = links.FindAll(link => link.Has(LogTag.LinkDown));
        var line = down.FirstOrDefault();
        var lost = ForLine(
            "node.link",
            node.Name,
            line,
            $"The network port {line?.Tags.Device} of {node.Name} has no link."
        );
        var hasOtherPort = ports.InUse.Any(port => !down.Exists(link => link.Tags.Device == port.Iface));
        yield return line is not null && hasOtherPort ? lost with { Level = MeasurementLevel.High } : lost;

        line = links.Find(link => link.Tags.LowSpeed is not null);
        var slow =
            $"The link of the network port {line?.Tags.Device} of {node.Name} runs at only {line?.Tags.LowSpeed} Mbit/s.";
        yield return ForLine("node.link-speed", node.Name, line, slow);
    }

    private static Measurement? MeasureScrub(NodeFacts node, List<JournalEntry> lines)
    {
        var line = FindLatest(lines, tags => tags.Pool, LogTag.ScanStarted, LogTag.ScanEnded)
            .Find(state => state.Has(LogTag.ScanStarted));
        var running = (node.Layout?.Pools ?? [])
            .Select(pool => PoolScan.Parse(pool.Detail?.Scan))
            .FirstOrDefault(scan => scan?.IsRunning is true);
        if (line is null && running is null)
        {
            return null;
        }

        var name = running?.IsResilver is true ? "resilver" : line?.Tags.Scan ?? "scrub";
        return ForState("node.scrub", node.Name, null, $"A ZFS {name} is running on {node.Name}.") with
        {
            Name = name,
            Line = line,
        };
    }

    /// <summary>An error is a fault while it lasts or keeps recurring. An older or rare one is only worth a mention.</summary>
    private static IEnumerable<Measurement> MeasureErrors(FaultCase fault, NodeFacts node, List<JournalEntry> lines)
    {
        var errors = JournalError.Find(fault, lines.Where(line => !line.NamesAnyGuest)).ToList();
        var settings = FactLines.Create(fault);
        foreach (var kind in MeasurementKind.All.Values.Where(kind => kind.Errors.Count > 0))
        {
            if (kind.Setting is not null && !settings.Exists(kind.Setting.IsMatch))
            {
                continue;
            }

            var found =
                from error in errors
                let lasts = kind.Errors.Contains($"{error.Explanation.Id}*")
                where lasts || kind.Errors.Contains(error.Explanation.Id)
                // What a guest depends on can stay broken for it until it is started again.
                let isOfThisRun = kind.Setting is not null && !(error.Entry.At < fault.Guest?.StartedAt)
                let isFault = error.IsFrequent && (lasts || isOfThisRun || error.Entry.At >= fault.From)
                orderby isFault descending
                let text = $"On {node.Name}: {error.Explanation.Cause}"
                select ForState(kind.Id, node.Name, isFault ? text : null, text) with
                {
                    Line = error.Entry,
                    NextStep = error.Explanation.NextStep,
                    At = lasts ? null : error.Entry.At,
                };
            yield return found.FirstOrDefault() ?? ForState(kind.Id, node.Name, null);
        }
    }

    private static IEnumerable<Measurement> MeasureGuest(GuestFacts guest, List<JournalEntry> lines)
    {
        var name = guest.ToString();
        var sinceStart = lines.FindAll(line => !(line.At <= guest.StartedAt));
        var own = sinceStart.Where(line => line.NamesGuest(guest.Vmid));
        var port = FindLatest(own, tags => tags.Device, LogTag.GuestPortDisabled, LogTag.GuestPortForwarding)
            .LastOrDefault();
        var isDisabled = port?.Has(LogTag.GuestPortDisabled) is true;
        yield return ForLine(
            "guest.port",
            name,
            isDisabled && !(port!.At < guest.StartedAt + StartDuration) ? port : null,
            $"The bridge port of {name} is disabled."
        );

        // A restart of the node's networking creates its bridges again, without the ports of the running guests.
        var restart = sinceStart.FindLast(line => line.Has(LogTag.NetworkingStopped));
        yield return ForLine(
            "guest.detached",
            name,
            !isDisabled && port?.At >= restart?.At ? null : restart,
            $"The networking of {guest.Node} was restarted while {name} was running, which detaches its interfaces from the bridge."
        );

        var devices = GuestDevice.From(guest.Config).Where(device => device.Kind is "usb" or "dev").ToList();
        if (devices.Count > 0)
        {
            yield return MeasureUsb(name, devices, lines, sinceStart);
        }
    }

    /// <summary>A VM names a USB device by its port, or by the IDs that the kernel logs when it finds the device.</summary>
    private static Measurement MeasureUsb(
        string name,
        List<GuestDevice> devices,
        List<JournalEntry> lines,
        List<JournalEntry> sinceStart
    )
    {
        var ownPorts = FindLatest(lines, tags => tags.Device, LogTag.UsbConnected)
            .Where(found => devices.Exists(device => device.Address == found.Tags.UsbId))
            .Select(found => found.Tags.Device)
            .Concat(devices.Select(device => device.Address))
            .ToList();
        var removals = FindLatest(sinceStart, tags => tags.Device, LogTag.UsbDisconnected);
        var line = removals.Find(removal => ownPorts.Contains(removal.Tags.Device));
        if (line is null && removals is [.., var other])
        {
            var notice =
                $"A USB device of the node was disconnected while {name}, which uses devices of the node, was running.";
            return ForState("guest.usb", name, null, notice) with { Line = other };
        }

        var text = $"The USB device that is passed through to {name} was disconnected from the node.";
        return ForLine("guest.usb", name, line, text) with { At = line?.At };
    }
}
