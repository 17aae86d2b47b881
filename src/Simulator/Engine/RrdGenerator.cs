using System.Collections.Frozen;

namespace Jarvis.Simulator.Engine;

/// <summary>Generates the rrddata history of guests, nodes and storages.</summary>
internal sealed class RrdGenerator(VirtualCluster cluster)
{
    private static readonly FrozenDictionary<string, (int Step, int Rows)> RrdLayouts = new Dictionary<
        string,
        (int Step, int Rows)
    >
    {
        ["hour"] = (60, 70),
        ["day"] = (60, 1440),
        ["week"] = (1800, 336),
        ["month"] = (1800, 1440),
        ["year"] = (21600, 1460),
        ["decade"] = (604800, 520),
    }.ToFrozenDictionary();

    private static readonly FrozenDictionary<string, (int Step, int Rows)> RrdLayoutsBefore9 = new Dictionary<
        string,
        (int Step, int Rows)
    >
    {
        ["hour"] = (60, 70),
        ["day"] = (1800, 70),
        ["week"] = (10800, 70),
        ["month"] = (43200, 70),
        ["year"] = (604800, 70),
    }.ToFrozenDictionary();
    private static readonly TimeSpan NodeAge = TimeSpan.FromDays(420);

    public IReadOnlyList<RrdRow> GetRows(VirtualGuest guest, string timeframe, bool maximum = false) =>
        BuildRows(timeframe, (time, step) =>
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(time);
            if (at < guest.Created || WasOffline(guest, at))
            {
                return [];
            }

            var values = new List<KeyValuePair<string, double>>(12)
            {
                new("maxcpu", guest.Cpus),
                new("maxmem", guest.MaxMemory),
                new("maxdisk", guest.RunAt(at) is null ? guest.MaxDisk : guest.FileSystemSize),
                new("disk", guest.Kind == GuestKind.Lxc ? guest.DiskUsed(at) : 0),
            };
            if (guest.RunAt(at) is not { } run)
            {
                return values;
            }

            var from = Math.Max(time - step, VirtualGuest.ToUnixSeconds(run.Start));
            var span = Math.Max(1, time - from);
            var net = (guest.Load.NetIntegral(time) - guest.Load.NetIntegral(from)) / span;
            var disk = (guest.Load.DiskIntegral(time) - guest.Load.DiskIntegral(from)) / span;
            if (guest.PausedAt is { } paused && at > paused)
            {
                net = disk = 0;
            }

            var memory = guest.MemoryAt(at, run.Start);
            var cpu = Consolidate(step, time, maximum, t => guest.RunAt(t) is { } r ? guest.CpuAt(t, r.Start) : 0);
            values.Add(new("cpu", cpu));
            values.Add(new("mem", memory));
            values.Add(new("memhost", guest.MemoryHost(memory)));
            values.Add(new("netin", net * guest.Load.NetInRate));
            values.Add(new("netout", net * guest.Load.NetOutRate));
            values.Add(new("diskread", disk * guest.Load.DiskReadRate));
            values.Add(new("diskwrite", disk * guest.Load.DiskWriteRate));
            values.Add(new("pressurecpusome", Math.Max(0, (cpu - .6) * 40)));
            values.Add(new("pressureiosome", Math.Min(30, disk * guest.Load.DiskWriteRate / 2e6)));
            values.Add(new("pressurememorysome", 0));
            return values;
        });

    public IReadOnlyList<RrdRow> GetRows(VirtualNode node, string timeframe, bool maximum = false)
    {
        var candidates = cluster.Guests.Values.Where(g => g.Runs.Any(r => r.Node == node.Name)).ToArray();
        return BuildRows(timeframe, (time, step) =>
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(time);
            if (node.WasOffline(at) || at < cluster.Origin - NodeAge)
            {
                return [];
            }

            var sample = MetricsSampler.Sample(node, at, MetricsSampler.SumGuestUsage(node, at, candidates));
            var net = (node.Load.NetIntegral(time) - node.Load.NetIntegral(time - step)) / step;
            var cpu = Consolidate(step, time, maximum, t =>
                t == at
                    ? sample.Cpu
                    : MetricsSampler.Sample(node, t, MetricsSampler.SumGuestUsage(node, t, candidates)).Cpu
            );
            return
            [
                new("cpu", cpu),
                new("iowait", sample.Wait),
                new("loadavg", sample.Load1),
                new("maxcpu", node.Cpus),
                new("memtotal", sample.MemoryTotal),
                new("memused", sample.MemoryUsed),
                new("memavailable", sample.MemoryTotal - sample.MemoryUsed),
                new("swaptotal", sample.SwapTotal),
                new("swapused", sample.SwapUsed),
                new("roottotal", sample.RootTotal),
                new("rootused", sample.RootUsed),
                new("netin", net * node.Load.NetInRate * MetricsSampler.NodeNetScale),
                new("netout", net * node.Load.NetOutRate * MetricsSampler.NodeNetScale),
                new("arcsize", sample.Arc),
                new("pressurecpusome", Math.Max(0, (cpu - .5) * 30)),
                new("pressureiosome", sample.Wait * 40),
                new("pressureiofull", sample.Wait * 30),
                new("pressurememorysome", Math.Max(0, ((double)sample.MemoryUsed / sample.MemoryTotal) - .93) * 100),
                new("pressurememoryfull", 0),
            ];
        });
    }

    public IReadOnlyList<RrdRow> GetRows(VirtualStorage storage, string node, string timeframe) =>
        BuildRows(timeframe, (time, _) =>
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(time);
            return at < cluster.Origin - NodeAge || cluster.Nodes[node].WasOffline(at)
                ? []
                : [new("total", storage.TotalOn(node)), new("used", storage.UsedOn(node, at))];
        });

    private List<RrdRow> BuildRows(
        string timeframe,
        Func<long, int, IReadOnlyList<KeyValuePair<string, double>>> getValues
    )
    {
        var layouts = cluster.Release.Major >= 9 ? RrdLayouts : RrdLayoutsBefore9;
        if (!layouts.TryGetValue(timeframe, out var layout))
        {
            throw PveException.InvalidParameter(
                "timeframe",
                $"value '{timeframe}' does not have a value in the enumeration '{string.Join(", ", layouts.Keys)}'"
            );
        }

        var last = cluster.UnixTime / layout.Step * layout.Step;
        var rows = new List<RrdRow>(layout.Rows);
        for (var i = layout.Rows - 1; i >= 0; i--)
        {
            var time = last - ((long)i * layout.Step);
            var values = getValues(time, layout.Step);
            rows.Add(
                new RrdRow(time, cluster.Release.Major >= 9 ? values : [.. values.Where(v => !IsVersion9Column(v.Key))])
            );
        }

        return rows;
    }

    private static bool IsVersion9Column(string name) =>
        name is "memhost" or "memavailable" or "arcsize" || name.StartsWith("pressure", StringComparison.Ordinal);

    private static double Consolidate(int step, long time, bool maximum, Func<DateTimeOffset, double> sample)
    {
        var count = step <= 60 ? 1 : 3;
        var total = 0.0;
        var max = 0.0;
        for (var i = 0; i < count; i++)
        {
            var value = sample(DateTimeOffset.FromUnixTimeSeconds(time - ((long)i * step / count)));
            total += value;
            max = Math.Max(max, value);
        }

        return maximum ? max : total / count;
    }

    private bool WasOffline(VirtualGuest guest, DateTimeOffset at) =>
        cluster.Nodes[guest.RunAt(at)?.Node ?? guest.Node].WasOffline(at);
}
