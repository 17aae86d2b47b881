using System.Globalization;

namespace Jarvis.Integrations.Clusters;

internal enum LifecycleKind
{
    Destroy,
    Create,
    Restore,
}

/// <summary>A task that can pass a VMID to another guest. A clone is not among them, because its task names the source.</summary>
internal sealed record LifecycleTask(int Vmid, LifecycleKind Kind, DateTimeOffset StartedAt, bool IsRunning)
{
    /// <summary>The position among a VMID's tasks. Within one second, a removal comes first.</summary>
    public long Order => (StartedAt.ToUnixTimeSeconds() * 2) + (Kind is LifecycleKind.Destroy ? 0 : 1);

    /// <summary>Returns null for any other task, and for one that failed.</summary>
    public static LifecycleTask? From(TaskView task)
    {
        LifecycleKind? kind = task.Type switch
        {
            "qmdestroy" or "vzdestroy" => LifecycleKind.Destroy,
            "qmcreate" or "vzcreate" => LifecycleKind.Create,
            "qmrestore" or "vzrestore" => LifecycleKind.Restore,
            _ => null,
        };
        return
            kind is not null
            && task.State is TaskState.Ok or TaskState.Warning or TaskState.Running
            && int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? new(vmid, kind.Value, task.StartedAt, task.State is TaskState.Running)
            : null;
    }
}
