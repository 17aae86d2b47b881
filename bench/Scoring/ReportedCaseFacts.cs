using System.Globalization;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Bench.Scoring;

/// <summary>Places a reported case in a cluster like the simulator's <c>three-nodes</c>.</summary>
internal static class ReportedCaseFacts
{
    public static readonly DateTimeOffset Now = new(2024, 7, 2, 12, 0, 0, TimeSpan.Zero);

    private const int MaxRepetitions = 100_000;
    private const int ReplicationAgeSeconds = 600;
    private static readonly string[] Nodes = ["pve1", "pve2", "pve3"];

    private static readonly GuestFacts[] Guests =
    [
        CreateGuest(100, "web", "pve1", "vm", "nfs"),
        CreateGuest(101, "dns", "pve1", "ct", "local-lvm"),
        CreateGuest(102, "db", "pve2", "vm", "local-lvm"),
        CreateGuest(103, "cache", "pve2", "ct", "local-lvm"),
        CreateGuest(104, "ci", "pve3", "vm", "local-lvm"),
        CreateGuest(105, "spare", "pve3", "vm", "local-lvm", "stopped"),
        CreateGuest(106, "files", "pve3", "ct", "nfs", "stopped"),
    ];

    /// <exception cref="FormatException">The case names a node that does not exist, or has too many lines.</exception>
    public static FaultFacts Create(ReportedCase reported)
    {
        var usedNodes = reported.Tasks.Select(task => task.Node).Concat(reported.Journal.Select(part => part.Node));
        if (usedNodes.Except(Nodes).FirstOrDefault() is { } unknown)
        {
            throw new FormatException($"unknown node '{unknown}'. Use {string.Join(", ", Nodes)}.");
        }

        if (reported.Journal.Any(part => part.Times is < 1 or > MaxRepetitions))
        {
            throw new FormatException($"'times' must be 1 to {MaxRepetitions}.");
        }

        var state = reported.State;
        return new()
        {
            Quorate = state.Quorate,
            Nodes = [.. Nodes.Select(node => CreateNode(reported, node))],
            Guests = [.. Guests.Select(guest => Apply(state, guest))],
            Storages = [.. CreateStorages(state)],
            Tasks =
            [
                .. reported.Tasks.Select(ToFacts),
                .. state.Replication.Select(job => ToFacts(job.Key, job.Value)),
            ],
        };
    }

    private static GuestFacts CreateGuest(
        int vmid,
        string name,
        string node,
        string type,
        string storage,
        string status = "running"
    ) =>
        new()
        {
            Vmid = vmid,
            Name = name,
            Node = node,
            Type = type,
            Status = status,
            Storages = [storage],
        };

    private static GuestFacts Apply(ReportedState state, GuestFacts guest)
    {
        var change = state.Guests.GetValueOrDefault(guest.Vmid);
        var disks = state.Config.GetValueOrDefault(guest.Vmid)?.Values.Select(value => $"{value}".Split(':')[0]);
        var metrics = state.Metrics.Guests.GetValueOrDefault(guest.Vmid);
        return guest with
        {
            Config = state.Config.GetValueOrDefault(guest.Vmid)?.ToDictionary(s => s.Key, s => $"{s.Value}") ?? [],
            HaState = state.Ha.GetValueOrDefault(guest.Vmid),
            CpuPercent = Read(metrics, "cpu") * 100,
            MemoryPercent = guest.Type is "ct" ? Read(metrics, "memory") * 100 : null,
            SwapPercent = Read(metrics, "swap") * 100,
            Pressure = ReadPressure(metrics),
            Status = change?.Status ?? guest.Status,
            Lock = change?.Lock,
            Storages = [.. guest.Storages, .. disks ?? []],
        };
    }

    private static NodeFacts CreateNode(ReportedCase reported, string node)
    {
        var state = reported.State;
        var thinUsage = state.Storages.GetValueOrDefault($"{node}/local-lvm") is "full" ? 100 : 20;
        var poolHealth = state.Pools.GetValueOrDefault($"{node}/tank", node is "pve1" ? "ONLINE" : null);
        var lines =
            from part in reported.Journal
            where part.Node == node
            from repetition in Enumerable.Range(0, part.Times)
            let at = Now.AddSeconds(((double)repetition * part.Every) - part.Ago)
            from line in part.Lines
            orderby at
            select line.StartsWith(JournalEntry.BootSeparator, StringComparison.Ordinal)
                ? line
                : string.Create(CultureInfo.InvariantCulture, $"{at:MMM dd HH:mm:ss} {node} {line}");
        var journal = JournalFilter.Reduce([.. lines], JournalQuery.MaxLinesPerPart, null);
        var metrics = state.Metrics.Nodes.GetValueOrDefault(node);
        return new()
        {
            Name = node,
            CpuPercent = Read(metrics, "cpu") * 100,
            IoWaitPercent = Read(metrics, "iowait") * 100,
            MemoryPercent = Read(metrics, "memory") * 100,
            SwapPercent = Read(metrics, "swap") * 100,
            Pressure = ReadPressure(metrics),
            ClockOffset = TimeSpan.FromSeconds(state.Clock.GetValueOrDefault(node)),
            Online = state.Quorate || node == Nodes[^1],
            IsReporting = state.NoStatistics != node,
            BootedAt = state.Booted.TryGetValue(node, out var uptime) ? Now.AddSeconds(-uptime) : null,
            RootPercent = state.RootFull == node ? 100 : 20,
            ThinPools = [new("pve/data", thinUsage, 5)],
            ZfsPools = poolHealth is null ? [] : [new("tank", poolHealth)],
            HasZfsPoolList = true,
            Journal = JournalEntry.Parse(node, journal.Lines, Now),
        };
    }

    private static double? Read(Dictionary<string, double>? metrics, string name) =>
        metrics is not null && metrics.TryGetValue(name, out var value) ? value : null;

    private static PressureFacts ReadPressure(Dictionary<string, double>? metrics) =>
        new(Read(metrics, "pressurecpusome"), Read(metrics, "pressureiosome"), Read(metrics, "pressurememorysome"));

    private static IEnumerable<StorageFacts> CreateStorages(ReportedState state)
    {
        foreach (var node in Nodes)
        {
            yield return Create("local", node, "dir") with
            {
                Path = "/var/lib/vz",
            };
            yield return Create("local-lvm", node, "lvmthin") with
            {
                Pool = "pve/data",
            };
        }

        yield return Create("tank", "pve1", "zfspool") with
        {
            Pool = "tank",
        };
        yield return Create("nfs", null, "nfs") with
        {
            Server = "10.0.0.5",
            Path = "/mnt/pve/nfs",
        };
        foreach (var (name, storage) in state.InactiveStorages)
        {
            foreach (var node in storage.Type is "dir" ? Nodes : (IEnumerable<string?>)[null])
            {
                yield return Create(name, node, storage.Type) with
                {
                    Server = storage.Server,
                    Path = storage.Path,
                    UsedPercent = null,
                    Available = false,
                };
            }
        }

        StorageFacts Create(string name, string? node, string type)
        {
            var condition = Nodes
                .Where(candidate => node is null || candidate == node)
                .Select(candidate => state.Storages.GetValueOrDefault($"{candidate}/{name}"))
                .FirstOrDefault(value => value is not null);
            var isFull = condition is "full" || name is "local" && state.RootFull == node;
            return new()
            {
                Name = name,
                Node = node,
                Type = type,
                UsedPercent = isFull ? 100 : 20,
                Available = condition is null or "full",
            };
        }
    }

    private static TaskFacts ToFacts(ReportedTask task)
    {
        var startedAt = Now.AddSeconds(-task.Ago);
        var time = startedAt.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        return new(task.Type, task.Node, ParseVmid(task.Id), "root@pam", startedAt)
        {
            EndedAt = startedAt.AddSeconds(task.Seconds),
            Status = task.Status,
            Log = [.. task.Lines.Select(line => line.Replace("{time}", time, StringComparison.Ordinal))],
        };
    }

    private static TaskFacts ToFacts(string replicationJob, string error)
    {
        var vmid = ParseVmid(replicationJob.Split('-')[0]);
        var guest = Array.Find(Guests, g => g.Vmid == vmid)
            ?? throw new FormatException($"the replication job '{replicationJob}' belongs to no guest.");
        var at = Now.AddSeconds(-ReplicationAgeSeconds);
        return new(TaskFacts.ReplicationType, guest.Node, vmid, "", at) { EndedAt = at, Status = error };
    }

    private static int? ParseVmid(string id) =>
        int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;
}
