using System.Collections.Frozen;
using System.Globalization;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>What a Proxmox task does, in the imperative, and the state changes that it explains.</summary>
internal static class TaskPhrases
{
    private const string Power = "started stopped restarted paused";
    private const string Creation = "added changed renamed stopped started";

    /// <summary>By <see cref="TaskNames.GetVerb"/>. The effects are the second parts of <c>guest.…</c> event types.</summary>
    private static readonly FrozenDictionary<string, (string Phrase, string Effects)> ByVerb = new Dictionary<
        string,
        (string, string)
    >
    {
        ["aptupdate"] = ("check {node} for updates", ""),
        ["clone"] = ("clone {target}", Creation),
        ["config"] = ("change the settings of {target}", "changed renamed"),
        ["create"] = ("create {target}", Creation),
        ["delsnapshot"] = ("delete a snapshot of {target}", ""),
        ["destroy"] = ("delete {target}", "destroyed missing"),
        ["download"] = ("download a file to {node}", ""),
        ["imgcopy"] = ("upload a file to {node}", ""),
        ["imgdel"] = ("delete a volume on {node}", ""),
        ["migrate"] = ("migrate {target}", $"migrated changed {Power}"),
        ["migrateall"] = ("migrate all guests from {node}", ""),
        ["move"] = ("move a disk of {target}", "changed"),
        ["move_volume"] = ("move a volume of {target}", "changed"),
        ["pause"] = ("pause {target}", "paused"),
        ["reboot"] = ("reboot {target}", Power),
        ["reset"] = ("reset {target}", "restarted"),
        ["resize"] = ("resize a disk of {target}", "changed"),
        ["restore"] = ("restore {target} from a backup", Creation),
        ["resume"] = ("resume {target}", "started"),
        ["rollback"] = ("roll back {target} to a snapshot", $"changed renamed {Power}"),
        ["shutdown"] = ("shut down {target}", "stopped changed"),
        ["snapshot"] = ("take a snapshot of {target}", ""),
        ["spiceproxy"] = ("open the console of {target}", ""),
        ["spiceshell"] = ("open a shell on {node}", ""),
        ["srvreload"] = ("reload {target} on {node}", ""),
        ["srvrestart"] = ("restart {target} on {node}", ""),
        ["srvstart"] = ("start {target} on {node}", ""),
        ["srvstop"] = ("stop {target} on {node}", ""),
        ["start"] = ("start {target}", "started restarted changed"),
        ["startall"] = ("start the guests on {node}", ""),
        ["stop"] = ("stop {target}", "stopped changed"),
        ["stopall"] = ("stop the guests on {node}", ""),
        ["suspend"] = ("suspend {target}", "paused stopped"),
        ["template"] = ("convert {target} to a template", "changed"),
        ["termproxy"] = ("open the console of {target}", ""),
        ["vncproxy"] = ("open the console of {target}", ""),
        ["vncshell"] = ("open a shell on {node}", ""),
        ["vzdump"] = ("back up {target}", Power),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The ID of a Ceph task is the number of an OSD.</summary>
    public static int? GetVmid(Upid task) =>
        !task.Type.StartsWith("ceph", StringComparison.Ordinal)
        && int.TryParse(task.Id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? vmid
            : null;

    /// <summary>Returns a phrase such as "start immich (111)". <paramref name="guest"/> is null for a node's task.</summary>
    public static string Create(Upid task, string? guest)
    {
        if (!ByVerb.TryGetValue(TaskNames.GetVerb(task.Type), out var entry))
        {
            return $"run the task “{TaskNames.Describe(task.Type, guest ?? task.Id)}” on {task.Node}";
        }

        var target = guest ?? (task.Id.Length > 0 ? task.Id : $"guests on {task.Node}");
        return entry
            .Phrase.Replace("{node}", task.Node, StringComparison.Ordinal)
            .Replace("{target}", target, StringComparison.Ordinal);
    }

    /// <summary>Whether a task of this type causes events of this type, such as <c>guest.started</c>.</summary>
    public static bool Explains(string taskType, string eventType) =>
        ByVerb.TryGetValue(TaskNames.GetVerb(taskType), out var entry)
        && !taskType.EndsWith("proxy", StringComparison.Ordinal)
        && eventType.Split('.') is ["guest", var effect]
        && (effect is "lock" or "ha" or "unknown" || entry.Effects.Split(' ').Contains(effect));
}
