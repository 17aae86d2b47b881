using System.Collections.Frozen;

namespace Jarvis.Server.Clusters.State;

/// <summary>Display names of task types, for sentences such as "Backup of 102 failed on pve1".</summary>
internal static class TaskNames
{
    private static readonly FrozenDictionary<string, string> _namesByType = new Dictionary<string, string>
    {
        ["aptupdate"] = "Update of package lists",
        ["download"] = "Download",
        ["imgcopy"] = "Copy of an image",
        ["resize"] = "Resize",
        ["srvreload"] = "Reload",
        ["srvrestart"] = "Restart",
        ["srvstart"] = "Start",
        ["srvstop"] = "Stop",
        ["startall"] = "Start of all guests",
        ["stopall"] = "Stop of all guests",
        ["vncproxy"] = "Console",
        ["vncshell"] = "Shell",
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
    }.ToFrozenDictionary(StringComparer.Ordinal);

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
