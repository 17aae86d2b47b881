using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

/// <summary>Copies the facts that Proxmox's API reports from the simulator's engine, without any of its decisions.</summary>
internal static class SimulatedNodeLossInput
{
    public static NodeLossInput Create(VirtualCluster cluster, string node)
    {
        var view = CreateView(cluster);
        var device = cluster.Quorum.QDevice is { } q
            ? new QDeviceStatus { Algorithm = q.Algorithm, State = q.Connected ? "Connected" : "Connect failed" }
            : null;
        return new(
            view,
            node,
            QuorumVotes.Count(view.Nodes, [], device, new HashSet<string> { node }),
            CreateHa(cluster),
            cluster.Guests.Values.ToDictionary(
                g => g.VmId,
                IReadOnlyDictionary<string, string> (g) => g.Config.Values.ToDictionary()
            ),
            [
                .. cluster.Replication.All.Values.Select(j => new ReplicationJob
                {
                    Id = j.Id,
                    Guest = j.VmId,
                    Target = j.Target,
                    LastSync = j.LastSync?.ToUnixTimeSeconds(),
                }),
            ]
        )
        {
            Facts = cluster.Nodes.Values.ToDictionary(n => n.Name, n => CreateFacts(view, n)),
        };
    }

    private static NodeCapabilities CreateFacts(ClusterView view, VirtualNode node) =>
        new(view, node.Name)
        {
            Cpu = new() { Flags = string.Join(' ', node.CpuFlags) },
            Qemu = VersionText.Parse(node.QemuVersion),
            Bridges =
            [
                .. node.Interfaces.Select(i => new NetworkInterface
                {
                    Iface = i.Name,
                    Type = i.Type,
                    Active = i.Active,
                }),
            ],
        };

    private static HaConfiguration CreateHa(VirtualCluster cluster) =>
        new(
            [
                .. cluster.Ha.Resources.Values.Select(r => new HaResource
                {
                    Sid = r.Sid,
                    State = r.RequestedState,
                    Group = r.Group,
                    MaxRelocate = r.MaxRelocate,
                }),
            ],
            [],
            [
                .. cluster.HaPlacement.Groups.Select(g => new HaGroup
                {
                    Group = g.Id,
                    Nodes = g.Nodes,
                    Restricted = g.Restricted,
                }),
            ],
            [
                .. cluster.HaPlacement.Rules.Select(r => new HaRule
                {
                    Rule = r.Id,
                    Type = r.Type,
                    Resources = string.Join(',', r.Resources),
                    Nodes = r.Nodes,
                    Strict = r.Strict,
                    Affinity = r.Affinity,
                }),
            ],
            "basic"
        );

    private static ClusterView CreateView(VirtualCluster cluster) =>
        new()
        {
            Key = "lab",
            Header = new()
            {
                Name = "lab",
                ObservedAt = cluster.Now,
                UnreachableSince = null,
                Error = null,
                Quorate = cluster.Quorum.IsQuorate,
                Version = cluster.Version,
                Access = null,
                Observer = null,
                CadenceSeconds = 10,
            },
            Nodes =
            [
                .. cluster.Nodes.Values.Select(n => new NodeView
                {
                    Name = n.Name,
                    Status = n.IsMember ? NodeStatus.Online : NodeStatus.Offline,
                    MaxCpu = n.Cpus,
                    ObservedAt = cluster.Now,
                }),
            ],
            Guests =
            [
                .. cluster.Guests.Values.Select(g => new GuestView
                {
                    Vmid = g.VmId,
                    Name = $"guest-{g.VmId}",
                    Node = g.Node,
                    Type = g.Kind is GuestKind.Qemu ? GuestType.Vm : GuestType.Container,
                    Status = g.Running ? GuestStatus.Running : GuestStatus.Stopped,
                    MaxCpu = g.Cpus,
                    MaxMemory = g.MaxMemory,
                }),
            ],
            Storages =
            [
                .. from storage in cluster.Storages.Values
                from node in cluster.Nodes.Keys
                where storage.IsActiveOn(node)
                select new StorageView
                {
                    Id = $"{node}/{storage.Id}",
                    Name = storage.Id,
                    Node = node,
                    Shared = storage.Shared,
                    Type = storage.Type,
                    Status = StorageStatus.Available,
                },
            ],
            Tasks = [],
        };
}
