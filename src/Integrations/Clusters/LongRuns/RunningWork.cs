using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A running call that changes something. <c>Stage</c> is null unless it is a long run that has begun a stage.</summary>
internal sealed record RunningAction(string AuditId, string Tool, IReadOnlyList<Target> Targets, string? Stage)
{
    /// <summary>Whether this is a job, whose targets are the guests that it has reserved. Its current step is listed too.</summary>
    public bool IsJob { get; init; }
}

/// <summary>The work on one guest or node: the actions in Jarvis that have it as a target, and the tasks in Proxmox.</summary>
internal sealed record TargetWork(IReadOnlyList<RunningAction> Actions, IReadOnlyList<TaskView> Tasks);

/// <summary>
/// The work that is running in a cluster at one moment. It includes the work of all callers, whatever their scope, so
/// filter it before a user sees it.
/// </summary>
internal sealed class RunningWork(ClusterView view, IReadOnlyList<RunningAction> actions)
{
    public TargetWork OnGuest(GuestView guest) => new(ListActions(Kind.Guest, GetId(guest)), ListTasks(view, guest));

    /// <summary>The tasks include those of the node's guests. The actions do not.</summary>
    public TargetWork OnNode(string node) => new(ListActions(Kind.Node, node), ListTasks(view, node));

    public static List<TaskView> ListTasks(ClusterView view, GuestView guest) =>
        ListTasks(view, guest.Node).FindAll(task => IsOfGuest(task.Type, task.Target, guest.Vmid, guest.Lock));

    /// <summary>A backup task of several guests names none of them, so the lock tells which one it is at.</summary>
    public static bool IsOfGuest(string type, string? target, int vmid, string? guestLock) =>
        !IsConsole(type)
        && (target == vmid.ToString(CultureInfo.InvariantCulture) || (type is "vzdump" && guestLock is "backup"));

    /// <summary>Leaves out consoles, and the tasks of an offline node, which stay in the list as running.</summary>
    public static List<TaskView> ListTasks(ClusterView view, string node)
    {
        if (!view.Nodes.Any(n => n.Name == node && n.Status is NodeStatus.Online))
        {
            return [];
        }

        return
        [
            .. view.Tasks.Where(task => task.State is TaskState.Running && task.Node == node && !IsConsole(task.Type)),
        ];
    }

    private static bool IsConsole(string type) => type.EndsWith("proxy", StringComparison.Ordinal);

    private static string GetId(GuestView guest) => guest.Vmid.ToString(CultureInfo.InvariantCulture);

    private List<RunningAction> ListActions(Kind kind, string id) =>
        [.. actions.Where(action => action.Targets.Contains(new(view.Key, kind, id)))];
}
