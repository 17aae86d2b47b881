using Jarvis.Simulator.Engine.Guests;

namespace Jarvis.Simulator.Engine;

/// <summary>An HA-managed guest, with its requested state and its current state in the HA manager.</summary>
internal sealed class HaResource
{
    public required string Sid { get; init; }
    public required int VmId { get; init; }

    /// <summary>started, stopped, disabled, ignored.</summary>
    public string RequestedState { get; set; } = "started";

    /// <summary>started, stopped, request_start, request_stop, fence, recovery, migrate, error, queued …</summary>
    public string State { get; set; } = "queued";
    public string Node { get; set; } = "";
    public string? Group { get; set; }
    public string? Comment { get; set; }
    public int MaxRestart { get; set; } = 1;
    public int MaxRelocate { get; set; } = 1;
    public bool Failback { get; set; } = true;
    public int Failures { get; set; }
    public string? MigrateTo { get; set; }
}

internal sealed partial class VirtualCluster
{
    private readonly SortedDictionary<string, HaResource> haResources = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, HaResource> HaResources => haResources;

    /// <summary>The node whose manager is active.</summary>
    public string HaMaster =>
        nodes.Values.FirstOrDefault(n => n.IsMember && n.IsResponding)?.Name ?? nodes.Keys.First();

    /// <summary>Whether the side that no partition has cut off has quorum.</summary>
    public bool Quorate => !Faults.IsActive("quorum-lost") && HasMajority(nodes.Values.Count(n => n.IsMember), true);

    /// <summary>Whether the node's side of the cluster has quorum.</summary>
    public bool IsQuorateAt(string node) =>
        !Faults.IsPartitioned(node)
            ? Quorate
            : !Faults.IsActive("quorum-lost")
                && HasMajority(nodes.Values.Count(n => n.IsResponding && Faults.IsPartitioned(n.Name)), false);

    /// <summary>Whether one node sees another as online.</summary>
    public bool CanSee(string from, string other) =>
        from == other
        || (
            Faults.IsPartitioned(from)
                ? nodes[other].IsResponding && Faults.IsPartitioned(other)
                : nodes[other].IsMember
        );

    public void RequireQuorum(string node)
    {
        if (!IsQuorateAt(node))
        {
            throw PveException.Failed("cluster not ready - no quorum?");
        }
    }

    public HaResource? FindManagedResource(VirtualGuest guest) =>
        haResources.GetValueOrDefault(guest.Sid) is { RequestedState: not "ignored" } resource ? resource : null;

    public void AddHa(
        string sid,
        string state = "started",
        string? group = null,
        string? comment = null,
        int maxRestart = 1,
        int maxRelocate = 1,
        bool failback = true
    )
    {
        RequireQuorum(HaMaster);
        var guest = GetGuestBySid(sid);
        if (haResources.ContainsKey(guest.Sid))
        {
            throw PveException.Failed($"resource ID '{guest.Sid}' already defined");
        }

        haResources[guest.Sid] = new HaResource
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
        ScheduleHaStep();
    }

    public void UpdateHa(
        string sid,
        string? state = null,
        string? group = null,
        string? comment = null,
        int? maxRestart = null,
        int? maxRelocate = null,
        bool? failback = null
    )
    {
        RequireQuorum(HaMaster);
        var resource = FindHa(sid);
        resource.RequestedState = state ?? resource.RequestedState;
        resource.Group = group ?? resource.Group;
        resource.Comment = comment ?? resource.Comment;
        resource.MaxRestart = maxRestart ?? resource.MaxRestart;
        resource.MaxRelocate = maxRelocate ?? resource.MaxRelocate;
        resource.Failback = failback ?? resource.Failback;
        resource.Failures = 0;
        ScheduleHaStep();
    }

    public void RemoveHa(string sid)
    {
        RequireQuorum(HaMaster);
        haResources.Remove(FindHa(sid).Sid);
    }

    public HaResource FindHa(string sid) =>
        haResources.GetValueOrDefault(sid)
        ?? haResources.Values.FirstOrDefault(h => VirtualGuest.FormatVmId(h.VmId) == sid)
        ?? throw PveException.Failed($"no such resource '{sid}'");

    internal void SeedHa(VirtualGuest guest, string state) =>
        haResources[guest.Sid] = new HaResource
        {
            Sid = guest.Sid,
            VmId = guest.VmId,
            RequestedState = state,
            State = guest.Running ? "started" : "stopped",
            Node = guest.Node,
        };

    private VirtualGuest GetGuestBySid(string sid)
    {
        var number = sid[(sid.IndexOf(':', StringComparison.Ordinal) + 1)..];
        return
            int.TryParse(number, out var vmid)
            && guests.TryGetValue(vmid, out var guest)
            && (number == sid || guest.Sid == sid)
            ? guest
            : throw PveException.Failed($"unable to add resource '{sid}' - service does not exist in the cluster");
    }

    private string RequestHa(VirtualGuest guest, HaResource resource, string state, string type, string user) =>
        LaunchTask(GetLiveNode(guest.Node), type, VirtualGuest.FormatVmId(guest.VmId), user, run =>
        {
            run.Log($"Requesting HA {(state == "started" ? "start" : "stop")} for {guest.TypeLabel} {guest.VmId}");
            run.After(random.NextDuration(.5, 1.1), () =>
            {
                resource.RequestedState = state;
                resource.Failures = 0;
                run.Complete();
                ScheduleHaStep();
            });
        });
}
