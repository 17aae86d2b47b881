using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Describes a tool call as a verb and the rest of the phrase: "reboot" and "jellyfin (110)".</summary>
internal sealed record ActionPhrase(string Verb, string Rest)
{
    private static readonly FrozenDictionary<string, string> IrregularPastForms = new Dictionary<string, string>(
        StringComparer.Ordinal
    )
    {
        ["back up"] = "backed up",
        ["forget"] = "forgot",
        ["power on"] = "powered on",
        ["roll back"] = "rolled back",
        ["run"] = "ran",
        ["reset"] = "reset",
        ["set"] = "set",
        ["shut down"] = "shut down",
        ["stop"] = "stopped",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public string Imperative => $"{Verb} {Rest}";

    public string Past => $"{IrregularPastForms.GetValueOrDefault(Verb) ?? Verb.TrimEnd('e') + "ed"} {Rest}";

    /// <summary>Returns the phrase for a call, or null if its tool has none.</summary>
    /// <param name="call">The call to describe.</param>
    /// <param name="target">The guest that the call acts on, if it is known. Supplies its name and ID.</param>
    /// <param name="showCurrentValues">Whether a settings change also names the values of <paramref name="target"/>.</param>
    public static ActionPhrase? Create(ToolCallRequest call, GuestView? target = null, bool showCurrentValues = false)
    {
        var guest = target is null ? GetArgument("guest") : ResourceRef.FormatGuest(target.Name, target.Vmid);
        var name = GetArgument("name");
        var node = GetArgument("node");
        var deletion = GetArgument("delete_snapshots") is "true" ? ", deleting Jarvis's snapshots that block it" : "";
        return call.Tool switch
        {
            "create_snapshot" => new("create", name is "" ? $"a snapshot of {guest}" : $"snapshot {name} of {guest}"),
            "create_scheduled_snapshot" => ForGuestAction(
                "snapshot",
                guest is "" ? DescribeSelector(call.Arguments["selector"]) : guest
            ),
            "create_schedule" => call.Arguments["args"] is JsonObject args
            && Create(new(GetArgument("tool"), args)) is { } scheduled
                ? new("create", $"a schedule to {scheduled.Imperative}")
                : new("create", "a schedule"),
            "create_backup_job" => new("create", "a backup job"),
            "pause_schedule" or "resume_schedule" or "delete_schedule" => new(call.Tool.Split('_')[0], "the schedule"),
            "rollback_snapshot" => new("roll back", $"{guest} to snapshot {name}"),
            "delete_snapshot" => new("delete", $"snapshot {name} of {guest}"),
            "backup_guest" => new("back up", guest),
            "migrate_guest" => new("migrate", $"{guest} to {GetArgument("target_node")}{deletion}"),
            "clone_guest" => new("clone", $"{guest} as {name}"),
            "update_guest" => ForSettings(
                call.Arguments,
                target?.Name ?? GetArgument("guest"),
                showCurrentValues ? target : null
            ),
            "resize_disk" => new("add", $"{GetArgument("add_gib")} GiB to {GetArgument("disk")} of {guest}"),
            "reboot_node" => new("reboot", $"node {node}"),
            "upgrade_node" when GetArgument("reboot_if_needed") is "true" => new(
                "upgrade",
                $"the packages of {node}, with a reboot if needed"
            ),
            "upgrade_node" => new("upgrade", $"the packages of {node}"),
            "upgrade_container" => new("upgrade", $"the packages of {guest}"),
            "refresh_updates" => new("check", $"for updates on {node}"),
            "restart_service" => new("restart", $"{GetArgument("service")} on {node}"),
            "restart_app" => new("restart", $"the app {GetArgument("app")}{(guest is "" ? "" : $" in {guest}")}"),
            "shutdown_node" => new("shut down", $"node {node}"),
            "shutdown_cluster" => new("shut down", "the cluster"),
            "start_cluster" => new("start", node is "" ? "the cluster" : $"node {node}"),
            "wake_node" => new("power on", $"node {node}"),
            "evacuate_node" => new("migrate", $"all guests off {node}{deletion}"),
            "remove_node" => new("remove", $"node {node}"),
            "delete_storage" => new("delete", $"storage {GetArgument("storage")}"),
            "unlock_guest" => new("unlock", guest),
            "set_reminder" when Moment.TryParse(GetArgument("at"), out var due) => new(
                "set",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"a reminder for {due.At.UtcDateTime:yyyy-MM-dd 'at' HH:mm} UTC"
                )
            ),
            "set_reminder" => new("set", "a reminder"),
            "remember" => new("remember", $"“{GetArgument("text").TrimEnd('.')}”"),
            "forget" => new(GetArgument("undo") is "true" ? "restore" : "forget", $"memory {GetArgument("id")}"),
            "lock_door" => new("lock", $"the {GetArgument("door")}"),
            "unlock_door" => new("unlock", $"the {GetArgument("door")}"),
            "set_thermostat" => new(
                "set",
                $"the {GetArgument("thermostat")} to {call.Arguments["temperature"] ?? call.Arguments["mode"]}"
            ),
            "call_home_service" => ForHomeService(GetArgument("service"), GetArgument("entity")),
            "bulk_guests" => ForGuestAction(GetArgument("action"), DescribeSelector(call.Arguments["selector"])),
            var tool when guest is not "" && tool.Split('_') is [var action, "vm" or "container"] => ForGuestAction(
                action,
                guest
            ),
            _ => null,
        };

        string GetArgument(string key) => call.Arguments[key]?.ToString() ?? "";
    }

    private static ActionPhrase ForGuestAction(string action, string guests) =>
        action switch
        {
            "shutdown" => new("shut down", guests),
            "restart" => new("reboot", guests),
            "backup" => new("back up", guests),
            "snapshot" => new("create", $"snapshots of {guests}"),
            _ => new(action, guests),
        };

    private static ActionPhrase ForHomeService(string service, string entity) =>
        service switch
        {
            "turn_on" => new("turn", $"the {entity} on"),
            "turn_off" => new("turn", $"the {entity} off"),
            "open_cover" => new("open", $"the {entity}"),
            "close_cover" => new("close", $"the {entity}"),
            _ => new("call", $"{service} on {entity}"),
        };

    private static ActionPhrase ForSettings(JsonObject arguments, string guest, GuestView? current)
    {
        var changes = arguments
            .Where(a => a.Key is not ("guest" or "cluster") && a.Value is not null)
            .Select((a, i) => $"{(i == 0 ? $"{guest}'s" : "its")} {DescribeSetting(a.Key, a.Value!, current)}")
            .ToList();
        return new("change", changes.Count == 0 ? $"the settings of {guest}" : DisplayFormat.List(changes));
    }

    private static string DescribeSetting(string key, JsonNode value, GuestView? current) =>
        key switch
        {
            "memory_mib" => $"memory {DescribeSizeChange(current?.MaxMemory >> 20, value)}",
            "balloon_mib" => $"minimum memory {DescribeSizeChange(null, value)}",
            // The CPU count of a VM is cores times sockets, so it is not the current value of this setting.
            "cores" when current is { Type: GuestType.Container, MaxCpu: { } cores } => string.Create(
                CultureInfo.InvariantCulture,
                $"cores from {cores} to {value}"
            ),
            "onboot" => $"“Start at boot” setting to {(value.ToString() is "true" ? "on" : "off")}",
            "tags" when value is JsonArray tags =>
                $"tags to {DisplayFormat.List(tags.Select(t => $"{t}"), tags.Count)}",
            "description" => "description",
            "unset" when value is JsonArray settings =>
                $"{DisplayFormat.List(settings.Select(s => $"{s}".Replace("_mib", "", StringComparison.Ordinal)), settings.Count)} to the default",
            _ => $"{key.Replace('_', ' ')} to {value}",
        };

    // Sizes are exact, because the user confirms them: "from 8 to 12 GiB", "from 512 MiB to 2 GiB".
    private static string DescribeSizeChange(long? currentMib, JsonNode value)
    {
        if (!long.TryParse(value.ToString(), CultureInfo.InvariantCulture, out var newMib))
        {
            return $"to {value} MiB";
        }

        var (amount, unit) = ToUnit(newMib);
        if (currentMib is not { } oldMib)
        {
            return $"to {amount} {unit}";
        }

        var (oldAmount, oldUnit) = ToUnit(oldMib);
        return oldUnit == unit
            ? $"from {oldAmount} to {amount} {unit}"
            : $"from {oldAmount} {oldUnit} to {amount} {unit}";

        static (long Amount, string Unit) ToUnit(long mib) => mib % 1024 == 0 ? (mib / 1024, "GiB") : (mib, "MiB");
    }

    public static string DescribeSelector(JsonNode? selector) =>
        selector?.AsObject().FirstOrDefault() switch
        {
            { Key: "node", Value: { } node } => $"all guests on {node}",
            { Key: "tag", Value: { } tag } => $"all guests tagged {tag}",
            { Key: "pool", Value: { } pool } => $"all guests in the pool {pool}",
            { Key: "names", Value: JsonArray names } => DisplayFormat.List(names.Select(n => $"{n}")),
            _ => "guests",
        };
}
