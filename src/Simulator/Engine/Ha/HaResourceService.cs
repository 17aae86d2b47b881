namespace Jarvis.Simulator.Engine;

/// <summary>The HA resources and their requested states.</summary>
internal sealed class HaResourceService(VirtualCluster cluster)
{
    private readonly SortedDictionary<string, VirtualHaResource> resources = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, VirtualHaResource> Resources => resources;

    /// <summary>The node whose manager is active.</summary>
    public string Master =>
        cluster.Nodes.Values.FirstOrDefault(n => n.IsMember && n.IsResponding)?.Name ?? cluster.Nodes.Keys.First();

    public VirtualHaResource? FindManagedResource(VirtualGuest guest) =>
        resources.GetValueOrDefault(guest.Sid) is { RequestedState: not "ignored" } resource
        && cluster.HaArm.ResourceMode != "ignore"
            ? resource
            : null;

    public void Add(
        string sid,
        string state = "started",
        string? group = null,
        string? comment = null,
        int maxRestart = 1,
        int maxRelocate = 1,
        bool failback = true
    )
    {
        cluster.Quorum.Require(Master);
        var guest = GetGuestBySid(sid);
        if (resources.ContainsKey(guest.Sid))
        {
            throw PveException.Failed($"resource ID '{guest.Sid}' already defined");
        }

        resources[guest.Sid] = new VirtualHaResource
        {
            Sid = guest.Sid,
            VmId = guest.VmId,
            RequestedState = state,
            Group = group,
            Comment = comment,
            MaxRestart = maxRestart,
            MaxRelocate = maxRelocate,
            Failback = failback,
            Node = guest.Node,
        };
        cluster.HaController.ScheduleStep();
    }

    public void Update(
        string sid,
        string? state = null,
        string? group = null,
        string? comment = null,
        int? maxRestart = null,
        int? maxRelocate = null,
        bool? failback = null
    )
    {
        cluster.Quorum.Require(Master);
        var resource = Get(sid);
        resource.RequestedState = state ?? resource.RequestedState;
        resource.Group = group ?? resource.Group;
        resource.Comment = comment ?? resource.Comment;
        resource.MaxRestart = maxRestart ?? resource.MaxRestart;
        resource.MaxRelocate = maxRelocate ?? resource.MaxRelocate;
        resource.Failback = failback ?? resource.Failback;
        resource.Failures = 0;
        cluster.HaController.ScheduleStep();
    }

    public void Remove(string sid, bool purge = true)
    {
        cluster.Quorum.Require(Master);
        var resource = Get(sid);
        resources.Remove(resource.Sid);
        if (purge)
        {
            cluster.HaPlacement.RemoveFromRules(resource.Sid);
        }
    }

    public VirtualHaResource Get(string sid) =>
        resources.GetValueOrDefault(sid)
        ?? resources.Values.FirstOrDefault(h => VirtualGuest.FormatVmId(h.VmId) == sid)
        ?? throw PveException.Failed($"no such resource '{sid}'");

    public void Seed(VirtualGuest guest, string state) =>
        resources[guest.Sid] = new VirtualHaResource
        {
            Sid = guest.Sid,
            VmId = guest.VmId,
            RequestedState = state,
            State = guest.Running ? "started" : "stopped",
            Node = guest.Node,
        };

    public string RequestState(
        VirtualGuest guest,
        VirtualHaResource resource,
        string state,
        string type,
        string user
    ) => cluster.Tasks.Launch(cluster.GetLiveNode(guest.Node), type, VirtualGuest.FormatVmId(guest.VmId), user, run =>
        {
            run.Log($"Requesting HA {(state == "started" ? "start" : "stop")} for {guest.TypeLabel} {guest.VmId}");
            run.After(cluster.Random.NextDuration(.5, 1.1), () =>
            {
                resource.RequestedState = state;
                resource.Failures = 0;
                run.Complete();
                cluster.HaController.ScheduleStep();
            });
        });

    /// <summary>Removes the resource of a destroyed guest.</summary>
    public void Purge(VirtualGuest guest)
    {
        resources.Remove(guest.Sid);
        cluster.HaPlacement.RemoveFromRules(guest.Sid);
    }

    private VirtualGuest GetGuestBySid(string sid)
    {
        var number = sid[(sid.IndexOf(':', StringComparison.Ordinal) + 1)..];
        return
            int.TryParse(number, out var vmid)
            && cluster.Guests.TryGetValue(vmid, out var guest)
            && (number == sid || guest.Sid == sid)
            ? guest
            : throw PveException.Failed($"unable to add resource '{sid}' - service does not exist in the cluster");
    }
}
