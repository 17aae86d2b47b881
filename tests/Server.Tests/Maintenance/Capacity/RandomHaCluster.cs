using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Scenarios;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

/// <summary>A simulated cluster with random nodes, guests, storages and HA rules, all of which are satisfied.</summary>
internal sealed class RandomHaCluster
{
    private const int MaxThreads = 16;

    private readonly FakeTimeProvider _clock = new(new(2026, 3, 4, 12, 0, 0, TimeSpan.Zero));
    private readonly Random _random;
    private readonly List<NodeSpec> _nodes;

    public RandomHaCluster(int seed)
    {
        _random = new(seed);
        // The names are shuffled, so that their order differs from that of the node IDs.
        string[] names = ["alpha", "beta", "delta", "gamma", "pve10", "pve2"];
        _random.Shuffle(names);
        _nodes =
        [
            .. names
                .Take(_random.Next(2, 7))
                .Select(
                    (name, i) =>
                        new NodeSpec
                        {
                            Name = name,
                            Ip = $"10.0.0.{11 + i}",
                            MemoryGib = 256,
                            Threads = i == 0 ? MaxThreads : Pick(4, MaxThreads),
                        }
                ),
        ];
        LostNode = _nodes[0].Name;
        var offlineNode = _nodes.Count > 2 && _random.Next(4) == 0 ? _nodes[^1].Name : null;
        var hosts = _nodes.Where(n => n.Name != offlineNode).ToArray();
        var guests = Enumerable
            .Range(0, _random.Next(10, 30))
            .Select(i => CreateGuest(990 + i, i < 6 ? hosts[0] : Pick(hosts)))
            .ToList();
        Cluster = new(_clock, seed, CreateScenario(guests).WithVersion(Pick("8.4.21", "9.1.6", "9.2.1")));
        AddRules(guests.FindAll(g => g.Ha is "started" or "stopped"));
        if (_random.Next(4) == 0)
        {
            Cluster.Faults.Add(Pick("qdevice", "qdevice-lost"), "cluster");
        }

        // Without the QDevice's votes, a second failed node could end quorum before the test starts.
        if (offlineNode is not null && Cluster.Quorum.QDevice is not { Connected: false })
        {
            Cluster.Faults.Add("node-off", offlineNode);
        }

        Advance(TimeSpan.FromSeconds(30));
    }

    public VirtualCluster Cluster { get; }

    public string LostNode { get; }

    public void Advance(TimeSpan duration)
    {
        _clock.Advance(duration);
        Cluster.Advance();
    }

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    private ScenarioGuest CreateGuest(int vmid, NodeSpec node)
    {
        var ha = Pick<string?>("started", "started", "started", "started", "stopped", "disabled", "ignored", null);
        var storage = Pick("nfs", "nfs", "nfs", "lvm", "zfs", node.Name == LostNode ? "san" : "nfs");
        return new()
        {
            Id = vmid,
            Type = Pick("qemu", "qemu", "lxc"),
            Name = $"guest-{vmid}",
            Node = node.Name,
            Storage = storage,
            Cores = storage == "nfs" ? Pick(2, 2, node.Threads) : 2,
            Ha = ha,
            Running = ha is "started" || (ha is "ignored" or null && _random.Next(4) > 0),
        };
    }

    private Scenario CreateScenario(List<ScenarioGuest> guests) =>
        new()
        {
            Name = "random",
            HistoryDays = 1,
            Nodes = _nodes,
            Guests = guests,
            Storages =
            [
                CreateStorage("lvm", "lvmthin"),
                CreateStorage("zfs", "zfspool"),
                CreateStorage("nfs", "nfs") with
                {
                    Shared = true,
                },
                CreateStorage("san", "nfs") with
                {
                    Shared = true,
                    Nodes = [LostNode, _nodes[1].Name],
                },
            ],
            Replication =
            [
                .. guests
                    .Where(g => g.Storage == "zfs" && g.Node == LostNode)
                    .Select(g => new ReplicationSpec($"{g.Id}-0", _nodes[_random.Next(1, _nodes.Count)].Name)),
            ],
        };

    private static StorageSpec CreateStorage(string id, string type) =>
        new()
        {
            Id = id,
            Type = type,
            Content = "images,rootdir",
            TotalGib = 4_000,
        };

    private void AddRules(List<ScenarioGuest> specs)
    {
        var guests = specs.ConvertAll(spec => Cluster.Guests[spec.Id]);
        var usesRules = Cluster.Release.Major >= 9;
        if (usesRules)
        {
            var portable = specs.Where(g => g is { Storage: "nfs", Cores: 2 } && g.Node == LostNode).Take(2).ToList();
            AddAffinity(guests, "positive", portable.ConvertAll(spec => Cluster.Guests[spec.Id]));
            AddAffinity(guests, "negative", [.. guests.DistinctBy(g => g.Node).Take(_random.Next(2, 7))]);
        }

        foreach (var guest in guests)
        {
            Cluster.Ha.Update(guest.Sid, maxRelocate: _random.Next(3));
            if (_random.Next(3) > 0)
            {
                continue;
            }

            var members = _nodes
                .Where(n => n.Name != guest.Node && _random.Next(2) == 0)
                .Select(n => $"{n.Name}:{_random.Next(2)}")
                .Append($"{guest.Node}:2");
            var (id, list, strict) = ($"nodes-{guest.VmId}", string.Join(',', members), Pick(true, false));
            if (usesRules)
            {
                Cluster.HaPlacement.AddRule(new(id, [guest.Sid]) { Nodes = list, Strict = strict });
            }
            else
            {
                Cluster.HaPlacement.AddGroup(new VirtualHaGroup(id, list, strict));
                Cluster.Ha.Update(guest.Sid, group: id);
            }
        }
    }

    private void AddAffinity(List<VirtualGuest> unassigned, string affinity, List<VirtualGuest> members)
    {
        if (members.Count > 1)
        {
            Cluster.HaPlacement.AddRule(new(affinity, members.ConvertAll(g => g.Sid)) { Affinity = affinity });
            unassigned.RemoveAll(members.Contains);
        }
    }
}
