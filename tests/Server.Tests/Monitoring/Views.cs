using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Cluster;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>A cluster that a test changes by hand, and a tracker that looks at it every ten seconds.</summary>
internal sealed class Views
{
    private readonly DateTimeOffset _start;
    private int _upids;

    public Views(DateTimeOffset? start = null, params IReadOnlyList<Alert> active)
    {
        _start = start ?? Readings.Start;
        Tracker = new(active);
        Now = Readings.Nothing with
        {
            Nodes = [Node("pve1"), Node("pve2"), Node("pve3")],
            Guests = [Guest(101), Guest(102), Guest(103, "pve2")],
        };
    }

    public StateTracker Tracker { get; }
    public ClusterView Now { get; set; }
    public TimeSpan At { get; private set; }

    /// <summary>How far the clock of people is from where it should be.</summary>
    public TimeSpan Jump { get; set; }
    public Func<string, string?, string?> Window { get; set; } = (_, _) => null;
    public IReadOnlyList<Question> Questions { get; private set; } = [];
    public bool Settled { get; private set; }

    /// <summary>Looks after so many seconds; gives what is wrong, as <c>kind target</c>.</summary>
    public IReadOnlyList<string> Look(double seconds = 10) =>
        [.. Wrong(seconds).Select(c => $"{c.Kind} {c.Target}").Order(StringComparer.Ordinal)];

    public IReadOnlyList<Condition> Wrong(double seconds = 10)
    {
        At += TimeSpan.FromSeconds(seconds);
        var now = _start + At + Jump;
        if (Now.Header.BlindSince is null)
        {
            Now = Now with { Header = Now.Header with { ObservedAt = now, Quorate = Now.Header.Quorate ?? true } };
        }

        var sight = Tracker.Next(Now, new(At, now, Window))!;
        (Questions, Settled) = (sight.Questions, sight.Settled);
        return sight.Wrong;
    }

    public void Set(int vmid, Func<GuestView, GuestView> change) =>
        Now = Now with { Guests = [.. Now.Guests.Select(g => g.Vmid == vmid ? change(g) : g)] };

    public void Set(int vmid, GuestStatus status) => Set(vmid, g => g with { Status = status });

    /// <summary>A virtual machine stands still for this reason, or goes on.</summary>
    public void Halt(int vmid, string? halt) =>
        Set(vmid, g => g with { Status = halt is null ? GuestStatus.Running : GuestStatus.Paused, Halt = halt });

    public void Set(string node, NodeStatus status, bool missing = false) =>
        Now = Now with
        {
            Nodes = [.. Now.Nodes.Select(n => n.Name == node ? n with { Status = status, Missing = missing } : n)],
            Guests =
            [
                .. Now.Guests.Select(g =>
                    g.Node == node && status is not NodeStatus.Online ? g with { Status = GuestStatus.Unknown } : g
                ),
            ],
        };

    /// <summary>A task that runs from now on; ended by <see cref="End"/>.</summary>
    public string Begin(string type, string target, string node = "pve1")
    {
        var upid = $"{++_upids:00000}";
        Now = Now with
        {
            Tasks =
            [
                .. Now.Tasks,
                new(upid, node, type, target, "anna@pam", _start + At, null, TaskState.Running, null),
            ],
        };
        return upid;
    }

    public void End(string upid, TaskState state = TaskState.Ok) =>
        Now = Now with
        {
            Tasks = [.. Now.Tasks.Select(t => t.Upid == upid ? t with { State = state, EndedAt = _start + At } : t)],
        };

    public static NodeView Node(string name) =>
        new()
        {
            Name = name,
            Status = NodeStatus.Online,
            ObservedAt = Readings.Start,
            Cpu = 0.1,
            MaxCpu = 8,
            Memory = 8L << 30,
            MaxMemory = 32L << 30,
            RootUsed = 10L << 30,
            RootTotal = 100L << 30,
        };

    public static GuestView Guest(int vmid, string node = "pve1", GuestType type = GuestType.Vm) =>
        new()
        {
            Vmid = vmid,
            Name = $"guest-{vmid}",
            Node = node,
            Type = type,
            Status = GuestStatus.Running,
            Memory = 1L << 30,
            MaxMemory = 4L << 30,
        };
}
