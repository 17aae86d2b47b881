using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>Moves the resources of a fenced node to other nodes, and applies the start failure policy there.</summary>
internal sealed class HaRecoveryService(VirtualCluster cluster)
{
    private readonly Dictionary<VirtualHaResource, PendingStart> pendingStarts = [];

    /// <summary>Does nothing if no node is eligible. The HA manager does not check storage or memory.</summary>
    public void Recover(VirtualHaResource resource, VirtualGuest guest)
    {
        if (SelectNode(resource, []) is not { } target)
        {
            return;
        }

        cluster.Status.CatchUp(cluster.Now);
        cluster.Journal.Write(
            cluster.Nodes[target],
            "pve-ha-crm",
            $"recover service '{resource.Sid}' from fenced node '{guest.Node}' to node '{target}'",
            5
        );
        cluster.PowerLog.Add(PowerChange.NodeFenced, guest.Node);
        guest.MarkStopped(cluster.Now);
        guest.Lock = null;
        guest.Node = resource.Node = target;
        ActivateReplica(guest);
        if (resource.RequestedState is "stopped")
        {
            resource.State = "request_stop";
            return;
        }

        Start(resource, guest, pendingStarts[resource] = new());
    }

    /// <summary>Handles the result of a recovered guest's start. Returns false if no such start is pending.</summary>
    public bool ContinueStart(VirtualHaResource resource, VirtualGuest guest)
    {
        if (!pendingStarts.TryGetValue(resource, out var start))
        {
            return false;
        }

        if (guest.Running || resource.RequestedState is not ("started" or "enabled"))
        {
            pendingStarts.Remove(resource);
            return false;
        }

        if (start.Upid is { } upid && cluster.Tasks.Find(upid) is { Running: true })
        {
            return true;
        }

        if (++start.Restarts > resource.MaxRestart)
        {
            start.Restarts = 0;
            start.FailedNodes.Add(guest.Node);
            if (start.FailedNodes.Count > resource.MaxRelocate)
            {
                pendingStarts.Remove(resource);
                resource.State = "error";
                cluster.Journal.Write(
                    cluster.Nodes[cluster.Ha.Master],
                    "pve-ha-crm",
                    $"recovery policy for service {resource.Sid} failed, entering error state. Failed nodes: "
                        + string.Join(", ", start.FailedNodes),
                    3
                );
                return true;
            }

            if (SelectNode(resource, start.FailedNodes) is { } next && CanRelocate(guest, next))
            {
                guest.Node = resource.Node = next;
            }
        }

        Start(resource, guest, start);
        return true;
    }

    private static bool IsActive(VirtualHaResource resource) =>
        resource.State is not ("stopped" or "disabled" or "queued");

    private void Start(VirtualHaResource resource, VirtualGuest guest, PendingStart start)
    {
        resource.State = "starting";
        cluster.Journal.RunAndLogErrors(() => start.Upid = cluster.Power.StartWorker(guest, Principal.Root, false));
    }

    private string? SelectNode(VirtualHaResource resource, List<string> failedNodes)
    {
        var nodes = cluster
            .Nodes.Values.Where(n =>
                n is { IsResponding: true, IsMember: true, IsInMaintenance: false }
                && !cluster.Faults.IsPartitioned(n.Name)
            )
            .GroupBy(n => cluster.HaPlacement.GetPriority(resource, n.Name), n => n.Name)
            .Where(group => group.Key is not null)
            .MaxBy(group => group.Key)
            ?.ToList()
            ?? [];
        nodes.RemoveAll(node =>
            failedNodes.Contains(node) || cluster.HaPlacement.GetBlockers(resource, node).Any(IsActive)
        );
        var partnerNode = cluster
            .HaPlacement.GetDependents(resource)
            .Where(r => IsActive(r) && nodes.Contains(r.Node))
            .GroupBy(r => r.Node)
            .MaxBy(group => group.Count())
            ?.Key;
        return partnerNode
            ?? nodes.OrderBy(CountServices).ThenBy(node => node, StringComparer.Ordinal).FirstOrDefault();
    }

    // Version 9.2 also counts the running guests that HA does not manage.
    private int CountServices(string node) =>
        cluster
            .GuestsOn(node)
            .Count(guest =>
                cluster.Ha.FindManagedResource(guest) is { } resource
                    ? IsActive(resource)
                    : guest.Running && cluster.Release >= new Version(9, 2)
            );

    // A relocation is an offline migration, which fails if a volume is missing. Copying local volumes is not simulated.
    private bool CanRelocate(VirtualGuest guest, string target) =>
        guest
            .Config.Disks()
            .All(disk =>
                !cluster.Storages.TryGetValue(disk.Storage, out var storage)
                || (storage.Shared && storage.IsActiveOn(guest.Node) && storage.IsActiveOn(target))
            );

    private void ActivateReplica(VirtualGuest guest)
    {
        var job = cluster.Replication.All.Values.FirstOrDefault(j =>
            j.VmId == guest.VmId && j.Target == guest.Node && j.LastSync is not null
        );
        if (job is null)
        {
            return;
        }

        foreach (var storage in cluster.Storages.Values.Where(s => s.Type == "zfspool" && s.IsConfiguredOn(guest.Node)))
        {
            foreach (var volume in storage.Volumes.Where(v => v.VmId == guest.VmId && IsReplicated(v.VolId)).ToArray())
            {
                job.Target = volume.Node ?? job.Target;
                storage.Remove(volume);
                volume.Node = guest.Node;
                storage.Add(volume);
            }
        }

        bool IsReplicated(string volume) =>
            !guest.Config.Disks().Any(disk => disk.Volume == volume && disk.HasOption("replicate=0"));
    }

    private sealed class PendingStart
    {
        public string? Upid { get; set; }
        public int Restarts { get; set; }
        public List<string> FailedNodes { get; } = [];
    }
}
