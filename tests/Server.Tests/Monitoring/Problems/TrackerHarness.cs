using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// A cluster view that a test edits directly, and a state tracker that evaluates it every ten seconds.
/// </summary>
internal sealed class TrackerHarness
{
    private readonly DateTimeOffset _start;
    private int _upids;
    private IReadOnlyList<AlertCondition> _conditions = [];

    public TrackerHarness(DateTimeOffset? start = null, params IReadOnlyList<Alert> active)
    {
        _start = start ?? Readings.Start;
        Tracker = new(active, []);
        View = Readings.EmptyView with
        {
            Nodes = [CreateNode("pve1"), CreateNode("pve2"), CreateNode("pve3")],
            Guests = [CreateGuest(101), CreateGuest(102), CreateGuest(103, "pve2")],
        };
    }

    public ClusterStateTracker Tracker { get; private set; }
    public ClusterView View { get; set; }
    public TimeSpan Elapsed { get; private set; }

    /// <summary>The error of the wall clock.</summary>
    public TimeSpan ClockOffset { get; set; }
    public Func<string, string?, bool> IsInWindow { get; set; } = (_, _) => false;
    public IReadOnlyList<GuestProbeRequest> ProbeRequests { get; private set; } = [];
    public HashSet<int> GuestsWithServiceChecks { get; } = [];
    public IReadOnlyList<string> RebootingNodes { get; set; } = [];
    public IReadOnlyList<LastKnownState> LastKnown { get; private set; } = [];
    public bool IsSettled { get; private set; }

    /// <summary>Advances by the given seconds, evaluates, and returns the conditions as <c>kind target</c>.</summary>
    public IReadOnlyList<string> Evaluate(double seconds = 10) =>
        [.. EvaluateConditions(seconds).Select(c => $"{c.Kind} {c.Target}").Order(StringComparer.Ordinal)];

    public IReadOnlyList<AlertCondition> EvaluateConditions(double seconds = 10)
    {
        Elapsed += TimeSpan.FromSeconds(seconds);
        var now = _start + Elapsed + ClockOffset;
        if (View.Header.UnreachableSince is null)
        {
            View = View with { Header = View.Header with { ObservedAt = now, Quorate = View.Header.Quorate ?? true } };
        }

        var result = Tracker.Evaluate(
            View,
            new(Elapsed, now)
            {
                IsInWindow = IsInWindow,
                HasOwnWindow = target => IsInWindow(target, null),
                HasServiceCheck = GuestsWithServiceChecks.Contains,
                RebootingNodes = RebootingNodes,
            }
        )!;
        LastKnown = result.LastKnown ?? LastKnown;
        (ProbeRequests, IsSettled) = (result.ProbeRequests, result.IsSettled);
        return _conditions = result.Conditions;
    }

    /// <summary>Replaces the tracker with one that knows only the stored states and alerts.</summary>
    public void Restart() =>
        Tracker = new(
            [
                .. _conditions.Select(c => new Alert
                {
                    Id = c.Target,
                    Kind = c.Kind,
                    Cluster = "lab",
                    Target = c.Target,
                    Name = c.Name,
                    Severity = c.Severity,
                    Summary = c.Summary,
                    Evidence = c.Evidence,
                    Facts = c.Facts,
                    RaisedAt = _start,
                }),
            ],
            LastKnown
        );

    public void Set(string node, Func<NodeView, NodeView> change) =>
        View = View with { Nodes = [.. View.Nodes.Select(n => n.Name == node ? change(n) : n)] };

    public void Set(int vmid, Func<GuestView, GuestView> change) =>
        View = View with { Guests = [.. View.Guests.Select(g => g.Vmid == vmid ? change(g) : g)] };

    public void Set(int vmid, GuestStatus status) => Set(vmid, g => g with { Status = status });

    /// <summary>Halts a VM with the given QEMU status. Null resumes it.</summary>
    public void Halt(int vmid, string? halt) =>
        Set(vmid, g => g with { Status = halt is null ? GuestStatus.Running : GuestStatus.Paused, Halt = halt });

    public void Set(string node, NodeStatus status, bool missing = false) =>
        View = View with
        {
            Nodes = [.. View.Nodes.Select(n => n.Name == node ? n with { Status = status, Missing = missing } : n)],
            Guests =
            [
                .. View.Guests.Select(g =>
                    g.Node == node && status is not NodeStatus.Online ? g with { Status = GuestStatus.Unknown } : g
                ),
            ],
        };

    /// <summary>Adds a task that runs until <see cref="EndTask"/> is called.</summary>
    public string BeginTask(string type, string target, string node = "pve1")
    {
        var upid = $"{++_upids:00000}";
        View = View with
        {
            Tasks =
            [
                .. View.Tasks,
                new(upid, node, type, target, "anna@pam", _start + Elapsed, null, TaskState.Running, null),
            ],
        };
        return upid;
    }

    public void EndTask(string upid, TaskState state = TaskState.Ok) =>
        View = View with
        {
            Tasks =
            [
                .. View.Tasks.Select(t => t.Upid == upid ? t with { State = state, EndedAt = _start + Elapsed } : t),
            ],
        };

    public static NodeView CreateNode(string name) =>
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

    public static GuestView CreateGuest(int vmid, string node = "pve1", GuestType type = GuestType.Vm) =>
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
