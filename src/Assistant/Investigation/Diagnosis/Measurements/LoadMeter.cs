using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using static Jarvis.Assistant.Investigation.FaultFactsQuery;
using static Jarvis.Assistant.Investigation.Measurement;

namespace Jarvis.Assistant.Investigation;

/// <summary>Measures CPU, memory, space, I/O, traffic and time, and compares them with the past and with the neighbors.</summary>
internal static class LoadMeter
{
    private const int MinPastSamples = 6;
    private const double MinDiskMbps = 30;
    private const double MinArcPercent = 25;

    /// <summary>Throughput far above a limit belongs to another disk or network device.</summary>
    private const double MaxLimitPercent = 150;

    private static readonly (string Id, Func<NodeFacts, double?> Read)[] NodeFigures =
    [
        ("node.cpu", node => node.CpuPercent),
        ("node.cpu-stall", node => node.Pressure.Cpu),
        ("node.load", node => node.Cores > 0 ? node.LoadAverage / node.Cores : null),
        ("node.memory", node => node.MemoryPercent),
        ("node.swap", node => node.SwapPercent),
        ("node.memory-stall", node => node.Pressure.Memory),
        ("node.root", node => node.RootPercent),
        ("node.inodes", node => node.InodePercent),
        ("node.io-delay", node => node.IoWaitPercent),
        ("node.io-stall", node => node.Pressure.Io),
        ("node.traffic", node => node.TrafficMbps),
    ];

    private static readonly (string Id, Func<GuestFacts, double?> Read)[] GuestFigures =
    [
        ("guest.cpu", guest => guest.CpuPercent),
        ("guest.cpu-stall", guest => guest.Pressure.Cpu),
        ("guest.memory", guest => guest.MemoryPercent),
        ("guest.vm-memory", guest => guest.VmMemory?.UsedPercent),
        ("guest.paging", guest => guest.VmMemory?.FaultsPerSecond),
        ("guest.swap", guest => guest.SwapPercent),
        ("guest.memory-stall", guest => guest.Pressure.Memory),
        ("guest.root", guest => guest.DiskPercent),
        ("guest.disk", guest => guest.DiskMbps),
        ("guest.io-stall", guest => guest.Pressure.Io),
        ("guest.traffic", guest => guest.Rates?.In + guest.Rates?.Out),
    ];

    public static IEnumerable<Measurement?> Measure(FaultCase fault, NodeFacts node)
    {
        var running = fault.Facts.Guests.Where(g => g.Node == node.Name && g.Status is "running").ToList();
        var otherNodes = fault.Facts.Nodes.Where(other => other.Online && other.Name != node.Name);
        return
        [
            .. fault.Guest is { Status: "running" } guest ? MeasureGuest(guest, running) : [],
            .. MeasureShares(fault, node, running),
            .. NodeFigures.Select(figure => Compare(figure, node.Name, node, node.Past, otherNodes)),
            node.ArcPercent >= MinArcPercent
                ? ForFigure(
                    "node.arc",
                    node.Name,
                    node.MemoryPercent + node.ArcPercent,
                    $"{RuleMatch.FormatPercent(node.ArcPercent)} of the memory, which is "
                        + $"{RuleMatch.FormatPercent(node.MemoryPercent + node.ArcPercent)} used"
                )
                : null,
            MeasureClock(node),
            .. MeasureThroughput(fault, node, running),
            // Thick LVM and iSCSI are often fully allocated, which does not affect the guests on them.
            .. from storage in fault.RelatedStorages
            where storage is { UsedPercent: not null, Type: not ("lvm" or "iscsi" or "iscsidirect") }
            let id = storage.Type is "zfspool" ? "storage.zfs-usage" : "storage.usage"
            select ForFigure(id, $"storage {storage.Name}", SpaceRules.GetUsage(fault, storage)),
        ];
    }

    private static IEnumerable<Measurement?> MeasureGuest(GuestFacts guest, List<GuestFacts> running)
    {
        var name = guest.ToString();
        var others = running.FindAll(other => other.Vmid != guest.Vmid);
        var cpuLimit = MeasurementKind.ParseNumber(guest.Config.GetValueOrDefault("cpulimit"));
        var rates = guest.Rates;
        return
        [
            .. GuestFigures.Select(figure => Compare(figure, name, guest, guest.Past, others)),
            guest.VmMemory is { } memory
                ? ForFigure(
                    "guest.balloon",
                    name,
                    100 - ToPercent(memory.Available, memory.Assigned),
                    memory.Available < memory.Assigned
                        ? $"{Sizes.Format(memory.Available)} of its {Sizes.Format(memory.Assigned)} of memory"
                        : null
                )
                : null,
            guest.FullestDataDisk is { } disk
                ? ForFigure("guest.data", name, disk.Percent, $"{RuleMatch.FormatPercent(disk.Percent)} of {disk.Path}")
                : null,
            MeasureLimit(
                "guest.cpu-limit",
                name,
                "cores",
                [(guest.CpuPercent * guest.Cores / 100, cpuLimit < guest.Cores ? cpuLimit : null)]
            ),
            MeasureLimit(
                "guest.disk-limit",
                name,
                "MB/s",
                from volume in GuestVolume.From(guest.Config)
                from use in new[] { ("mbps", guest.DiskMbps), ("mbps_rd", rates?.Read), ("mbps_wr", rates?.Write) }
                select (use.Item2, MeasurementKind.ParseNumber(volume.Options[use.Item1]))
            ),
            MeasureLimit(
                "guest.rate-limit",
                name,
                "MB/s",
                from device in NetworkEndpoint.From(guest)
                select (new[] { rates?.In, rates?.Out }.Max(), MeasurementKind.ParseNumber(device.Options?["rate"]))
            ),
        ];
    }

    private static Measurement? MeasureLimit(
        string id,
        string name,
        string unit,
        IEnumerable<(double? Used, double? Limit)> limits
    ) =>
        (
            from entry in limits
            let percent = ToPercent(entry.Used, entry.Limit)
            where percent <= MaxLimitPercent
            orderby percent descending
            let detail = string.Create(CultureInfo.InvariantCulture, $"{entry.Used:0.##} of {entry.Limit:0.##} {unit}")
            select ForFigure(id, name, percent, detail)
        ).FirstOrDefault();

    /// <summary>Finds the guests that take the largest part of a busy node's CPU and disk throughput.</summary>
    private static IEnumerable<Measurement?> MeasureShares(FaultCase fault, NodeFacts node, List<GuestFacts> running)
    {
        if (
            node.CpuPercent >= MeasurementKind.All["node.cpu"].High
            && running.MaxBy(guest => guest.CpuPercent * guest.Cores) is { } busiest
            && busiest.Vmid != fault.Guest?.Vmid
        )
        {
            var share = ToPercent(busiest.CpuPercent * busiest.Cores, node.CpuPercent * node.Cores);
            yield return ForFigure("neighbor.cpu", busiest.ToString(), share);
        }

        // The I/O of a guest that is being backed up or cloned is that of the task.
        if (
            running.MaxBy(guest => guest.DiskMbps) is { DiskMbps: >= MinDiskMbps } writer
            && MayShareStorage(writer, fault.Guest)
            && !StateMeter.ListHeavyTasks(fault).Any(task => task.Vmid == writer.Vmid)
        )
        {
            var total = running.Sum(guest => guest.DiskMbps);
            yield return ForFigure(
                writer.Vmid == fault.Guest?.Vmid ? "guest.disk-share" : "neighbor.disk",
                writer.ToString(),
                ToPercent(writer.DiskMbps, total),
                string.Create(CultureInfo.InvariantCulture, $"{writer.DiskMbps:0} of {total:0} MB/s")
            );
        }
    }

    /// <summary>I/O delay without a load that explains it points to a slow disk or share, or to a process of the node.</summary>
    private static IEnumerable<Measurement> MeasureThroughput(FaultCase fault, NodeFacts node, List<GuestFacts> running)
    {
        if (running.TrueForAll(guest => guest.DiskMbps is null))
        {
            yield break;
        }

        var total = ForFigure("node.disk", node.Name, running.Sum(guest => guest.DiskMbps))!;
        yield return total;
        if (
            total.Level is MeasurementLevel.Normal
            && node.IoWaitPercent >= MeasurementKind.All["node.io-delay"].High
            && !StateMeter.ListHeavyTasks(fault).Any()
        )
        {
            var notice = $"{node.Name} waits for its storage, although its guests read and write only {total.Text}.";
            yield return ForState("node.slow-io", node.Name, null, notice);
        }
    }

    private static bool MayShareStorage(GuestFacts neighbor, GuestFacts? guest) =>
        guest is null
        || guest.Storages.Count == 0
        || neighbor.Storages.Count == 0
        || guest.Storages.Intersect(neighbor.Storages).Any();

    private static Measurement? MeasureClock(NodeFacts node)
    {
        if (node.ClockOffset is not { } offset)
        {
            return null;
        }

        var direction = offset > TimeSpan.Zero ? "ahead of" : "behind";
        var detail = $"{Durations.Format(offset.Duration())} {direction} Jarvis's";
        return ForFigure("node.clock", node.Name, offset.Duration().TotalSeconds, detail);
    }

    private static Measurement? Compare<T>(
        (string Id, Func<T, double?> Read) figure,
        string name,
        T subject,
        IEnumerable<T> past,
        IEnumerable<T> neighbors
    ) =>
        ForFigure(figure.Id, name, figure.Read(subject)) is { } measurement
            ? measurement with
            {
                Usual = GetMedian(past.Select(figure.Read), MinPastSamples),
                Neighbors = GetMedian(neighbors.Select(figure.Read), 1),
            }
            : null;

    private static double? GetMedian(IEnumerable<double?> values, int minCount)
    {
        var sorted = values.OfType<double>().Order().ToList();
        return sorted.Count < minCount ? null : sorted[(sorted.Count - 1) / 2];
    }
}
