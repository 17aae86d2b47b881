using System.Collections.Frozen;

namespace Jarvis.Integrations.Clusters;

/// <summary>Display names of task types, for sentences such as "Backup of 102 failed on pve1".</summary>
internal static class TaskNames
{
    private static readonly FrozenDictionary<string, string> _namesByType = new Dictionary<string, string>
    {
        ["aptupdate"] = "Update of package lists",
        ["download"] = "Download",
        ["hamigrate"] = "HA migration",
        ["hashutdown"] = "HA shutdown",
        ["hastart"] = "HA start",
        ["hastop"] = "HA stop",
        ["imgcopy"] = "Copy of an image",
        ["imgdel"] = "Volume removal",
        ["migrateall"] = "Migration of all guests",
        ["move_volume"] = "Volume move",
        ["resize"] = "Resize",
        ["spiceproxy"] = "Console session",
        ["spiceshell"] = "Shell session",
        ["srvreload"] = "Reload",
        ["srvrestart"] = "Restart",
        ["srvstart"] = "Start",
        ["srvstop"] = "Stop",
        ["startall"] = "Start of all guests",
        ["stopall"] = "Stop of all guests",
        ["suspendall"] = "Suspension of all guests",
        ["unknownimgdel"] = "Volume removal",
        ["vncproxy"] = "Console session",
        ["vncshell"] = "Shell session",
        ["vzdump"] = "Backup",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    // VM and container tasks, without their "qm" or "vz" prefix.
    private static readonly FrozenDictionary<string, string> _guestTaskNames = new Dictionary<string, string>
    {
        ["clone"] = "Clone",
        ["config"] = "Change",
        ["create"] = "Creation",
        ["destroy"] = "Removal",
        // Proxmox names the VM task qmigrate, with one m.
        ["igrate"] = "Migration",
        ["migrate"] = "Migration",
        ["move"] = "Disk move",
        ["pause"] = "Pause",
        ["reboot"] = "Reboot",
        ["reset"] = "Reset",
        ["restore"] = "Restore",
        ["resume"] = "Resume",
        ["rollback"] = "Rollback",
        ["shutdown"] = "Shutdown",
        ["snapshot"] = "Snapshot",
        ["delsnapshot"] = "Removal of a snapshot",
        ["start"] = "Start",
        ["stop"] = "Stop",
        ["suspend"] = "Suspend",
        ["template"] = "Template conversion",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The titles of tasks that succeeded, by <see cref="GetVerb"/>.</summary>
    private static readonly FrozenDictionary<string, string> _resultsByVerb = new Dictionary<string, string>
    {
        ["aptupdate"] = "Package lists refreshed",
        ["clone"] = "Cloned",
        ["config"] = "Settings changed",
        ["create"] = "Created",
        ["delsnapshot"] = "Snapshot deleted",
        ["destroy"] = "Deleted",
        ["migrate"] = "Migrated",
        ["move"] = "Disk moved",
        ["move_volume"] = "Volume moved",
        ["pause"] = "Paused",
        ["reboot"] = "Rebooted",
        ["reset"] = "Reset",
        ["resize"] = "Disk resized",
        ["restore"] = "Restored from a backup",
        ["resume"] = "Resumed",
        ["rollback"] = "Rolled back to a snapshot",
        ["shutdown"] = "Shut down",
        ["snapshot"] = "Snapshot taken",
        ["start"] = "Started",
        ["stop"] = "Stopped",
        ["suspend"] = "Suspended",
        ["template"] = "Converted to a template",
        ["vzdump"] = "Backed up",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns <c>start</c> for <c>qmstart</c>, <c>vzstart</c> and <c>hastart</c>, and other types unchanged.</summary>
    public static string GetVerb(string type) =>
        type switch
        {
            "qmigrate" => "migrate",
            ['q', 'm', .. var verb] when _guestTaskNames.ContainsKey(verb) => verb,
            ['v', 'z', .. var verb] when _guestTaskNames.ContainsKey(verb) => verb,
            ['h', 'a', .. var verb] when _guestTaskNames.ContainsKey(verb) => verb,
            _ => type,
        };

    /// <summary>Whether the task is a user's console of a guest or node.</summary>
    public static bool IsConsole(string? type) => IsGuestConsole(type) || type is "vncshell" or "spiceshell";

    public static bool IsGuestConsole(string? type) => type is "vncproxy" or "spiceproxy" or "termproxy";

    /// <summary>Returns the title of a task that succeeded, such as "Snapshot taken", or null if it has none.</summary>
    public static string? FindResult(string type) =>
        type.StartsWith("ha", StringComparison.Ordinal) ? null : _resultsByVerb.GetValueOrDefault(GetVerb(type));

    /// <summary>
    /// Describes a task and its target. Falls back to Proxmox's task type if there is no display name.
    /// </summary>
    public static string Describe(string type, string target) =>
        (FindName(type), target) switch
        {
            (null, "") => type,
            (null, _) => $"{type} {target}",
            ({ } name, "") => name,
            ({ } name, _) => $"{name} of {target}",
        };

    /// <summary>
    /// Words the state of a task, such as "Backup of 102 failed on pve1". A migration runs on the node that its guest
    /// leaves, so it reads "Migration of 102 from pve1 failed".
    /// </summary>
    public static string DescribeState(string type, string taskName, string node, string state) =>
        IsMigration(type) ? $"{taskName} from {node} {state}" : $"{taskName} {state} on {node}";

    public static bool IsMigration(string type) => GetVerb(type) is "migrate" or "migrateall";

    private static string? FindName(string type)
    {
        if (_namesByType.TryGetValue(type, out var name))
        {
            return name;
        }

        var isGuestTask =
            type.StartsWith("qm", StringComparison.Ordinal) || type.StartsWith("vz", StringComparison.Ordinal);
        return isGuestTask ? _guestTaskNames.GetValueOrDefault(type[2..]) : null;
    }
}
