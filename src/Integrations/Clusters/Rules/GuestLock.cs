using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A guest's lock, such as <c>backup</c>, and the tasks that can hold it.</summary>
internal readonly record struct GuestLock(int Vmid, string Node, string Name)
{
    /// <summary>The backup of a container takes and deletes a snapshot, under the locks of those operations.</summary>
    private bool IsSetByBackup => Name is "backup" or "snapshot" or "snapshot-delete";

    /// <summary>Returns the cause of a refusal because of this lock. A hibernated guest's lock stays until it starts.</summary>
    public static CauseCode? GetCause(string? name) => name is null or "suspended" ? null : CauseCode.GuestLocked;

    /// <summary>Whether the log of a running backup job shows that it is working on another guest.</summary>
    public bool IsJobElsewhere(IEnumerable<string> log) =>
        log.LastOrDefault(line => line.Contains("Starting Backup of", StringComparison.Ordinal)) is { } current
        && !current.Contains($" {Vmid} (", StringComparison.Ordinal);

    /// <summary>Whether a task may hold the lock, as far as the task list shows.</summary>
    /// <param name="type">The task's type.</param>
    /// <param name="target">The task's guest ID. A backup of several guests has none, and a clone has that of its source.</param>
    /// <param name="node">The node that runs the task.</param>
    public bool MayBeHeldBy(string? type, string? target, string? node) =>
        type switch
        {
            _ when TaskNames.IsConsole(type) => false,
            "vzdump" when string.IsNullOrEmpty(target) => node == Node && IsSetByBackup,
            "qmclone" or "vzclone" when Name is "clone" or "create" => true,
            _ => target == Vmid.ToString(CultureInfo.InvariantCulture),
        };
}
