using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Responses;

internal sealed partial class ResponseFormatter
{
    private const int MaxListed = 12;

    private string DescribeResources(JsonElement result)
    {
        var rows = result.ReadRows();
        var kind = rows.Count > 0 ? rows[0].ReadString("type") ?? "vm" : "vm";
        var noun = kind switch
        {
            "node" => "node",
            "storage" => "storage",
            "pool" => "pool",
            _ => "guest",
        };
        if (intent.Topic is Topic.Most or Topic.Slow)
        {
            return DescribeTopUsage(result) + DescribeUnavailable(result);
        }

        if (rows.Count == 0)
        {
            return $"There are no {noun}s.{DescribeUnavailable(result)}";
        }

        var total = rows.Count + (int)(result.ReadNumber("notShown") ?? 0);
        if (intent.Topic is Topic.Count)
        {
            return $"There {(total == 1 ? "is" : "are")} {DisplayFormat.Pluralize(total, noun)}{(kind is "vm" ? $", {result.CountRunning()} of them running" : "")}.{DescribeUnavailable(result)}";
        }

        if (kind is "node")
        {
            return $"{DisplayFormat.Pluralize(total, noun)}: {CapacityQuery.DescribeNodes(rows)}{result.DescribeTruncation()}{DescribeUnavailable(result)}";
        }

        return kind is "vm"
            ? $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, "guest"))}: {result.DescribeGuestsByStatus(30)}.{DescribeUnavailable(result)}"
            : $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, noun))}: "
                + $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")}{(r.ReadString("status") is { } status and not ("available" or "online") ? $" ({status})" : "")}"), MaxListed, result.CountOmittedRows())}.{DescribeUnavailable(result)}";
    }

    /// <summary>Describes the resources with the highest or lowest usage, or those that cross a threshold.</summary>
    private string DescribeTopUsage(JsonElement result) => DescribeRanking(result) + result.DescribeTruncation();

    private string DescribeRanking(JsonElement result)
    {
        var focus = intent.Focus;
        var field = focus.Measure switch
        {
            Topic.Cpu => "cpuFraction",
            Topic.Disk => "diskFraction",
            Topic.Network => "networkRate",
            Topic.Disks => "diskRate",
            _ => "memoryFraction",
        };
        var rows = result
            .ReadRows()
            .Where(r =>
                r.ReadNumber(field) is not null
                && (focus.Node is null || r.ReadString("node") == focus.Node)
                && focus.GuestIds?.Contains($"{r.ReadString("cluster")}/{r.ReadString("id")}") is not false
                && r.ReadString("status") is "running" or "online" or "available"
            )
            .ToList();
        if (rows.Count == 0)
        {
            return focus.Measure is Topic.Disk
                ? "Disk usage is only available for running containers, and there are none here."
                : "Nothing is running there.";
        }

        // Memory is ranked by bytes where available: half of a large guest is more than all of a small one.
        double GetSortValue(JsonElement r) =>
            (
                focus.Measure is Topic.Memory
                && focus.Threshold is not { IsFraction: true }
                && r.ReadString("type") is not "node"
                    ? r.ReadNumber("memoryBytes")
                    : null
            )
            ?? r.ReadNumber(field)
            ?? 0;
        string FormatUsage(JsonElement r) =>
            focus.Measure is Topic.Network or Topic.Disks ? $"{DisplayFormat.Size(r.ReadNumber(field))}/s"
            : focus.Measure is Topic.Memory && r.ReadNumber("memoryBytes") is { } bytes
                ? $"{DisplayFormat.Size(bytes)} ({DisplayFormat.Percent(r.ReadNumber(field))})"
            : DisplayFormat.Percent(r.ReadNumber(field));
        var metricName = focus.Measure switch
        {
            Topic.Cpu => "CPU",
            Topic.Disk => "disk space",
            Topic.Network => "network bandwidth",
            Topic.Disks => "disk I/O",
            _ => "memory",
        };
        var sorted = (focus.LowestFirst ? rows.OrderBy(GetSortValue) : rows.OrderByDescending(GetSortValue)).ToList();
        if (focus.Threshold is { } threshold)
        {
            var matching = sorted
                .Where(r =>
                    threshold.IsUpperLimit ? GetSortValue(r) < threshold.Value : GetSortValue(r) > threshold.Value
                )
                .ToList();
            var condition =
                $"{(threshold.IsUpperLimit ? "less" : "more")} than {(threshold.IsFraction ? DisplayFormat.Percent(threshold.Value) : DisplayFormat.Size(threshold.Value))} {metricName}";
            return matching.Count == 0
                ? $"Nothing uses {condition}; the {(threshold.IsUpperLimit ? "lowest" : "highest")} usage is "
                    + $"{FormatUsage(threshold.IsUpperLimit ? rows.MinBy(GetSortValue) : rows.MaxBy(GetSortValue))}."
                : $"{DisplayFormat.List(matching.Select(r => $"{r.ReadString("name")} with {FormatUsage(r)}"))} {(matching.Count == 1 ? "uses" : "use")} {condition}.";
        }

        var first = sorted[0];
        if (focus is { LowestFirst: true, Measure: Topic.Memory } && first.ReadString("type") is "node")
        {
            // The user wants the node with the most free memory, not the one with the lowest usage.
            double GetFreeMemory(JsonElement r) =>
                (r.ReadNumber("memoryBytes") / r.ReadNumber(field) ?? 0) - (r.ReadNumber("memoryBytes") ?? 0);
            var free = rows.Where(r => r.ReadNumber("memoryBytes") is > 0 && r.ReadNumber(field) is > 0)
                .OrderByDescending(GetFreeMemory)
                .ToList();
            if (free.Count > 0)
            {
                return $"{free[0].ReadString("name")} has the most memory free: "
                    + $"{DisplayFormat.Size(GetFreeMemory(free[0]))}.{(free.Count > 1 ? $" Next: {DisplayFormat.List(free.Skip(1).Take(3).Select(r => $"{r.ReadString("name")} with {DisplayFormat.Size(GetFreeMemory(r))}"))}." : "")}";
            }
        }

        var runnersUp = sorted
            .Skip(1)
            .Take((focus.MaxResults ?? 4) - 1)
            .Select(r => $"{r.ReadString("name")} with {FormatUsage(r)}")
            .ToList();
        return $"{first.ReadString("name")} {(focus.Measure is Topic.Disks ? "has" : "uses")} the "
            + $"{(focus.LowestFirst ? "least" : "most")} {metricName}{(focus.Node is { } node ? $" on {node}" : "")}: "
            + $"{FormatUsage(first)}{(rows.Count > 1 ? "" : "; nothing else runs there")}.{(runnersUp.Count > 0 ? $" Next: {DisplayFormat.List(runnersUp)}." : "")}";
    }

    private string DescribeReminders(JsonElement result) =>
        result.ReadRows() is { Count: > 0 } rows
            ? ResultTotals.JoinLimited(
                " ",
                rows.Select(r =>
                    $"In {DisplayFormat.Duration((r.ReadTimestamp("at") ?? now) - now)}: {FormatSentence(r.ReadString("text"))}"
                ),
                MaxListed
            )
            : "You have no reminders.";

    private string DescribeGuestList(IReadOnlyList<JsonElement> rows, int notShown, List<ToolAnswer> answers)
    {
        var unavailableNote = string.Concat(
            answers.Select(a => DescribeUnavailable(a.Result!.Value)).Distinct(StringComparer.Ordinal)
        );
        var noun =
            answers.Count > 1 ? "guest"
            : answers[0].Tool is "get_vms" ? "VM"
            : "container";
        var arguments = intent.Requests[0].Arguments;
        var filters =
            $"{(arguments["status"]?.ToString() is { } status ? $" {status}" : "")}{(arguments["node"]?.ToString() is { } node ? $" on {node}" : "")}{(arguments["tag"]?.ToString() is { } tag ? $" with the tag {tag}" : "")}{(arguments["pool"]?.ToString() is { } pool ? $" in the pool {pool}" : "")}";
        var total = rows.Count + notShown;
        if (total == 0)
        {
            return $"There are no {noun}s{filters}.{unavailableNote}";
        }

        var runningCount = answers.Sum(a => a.Result!.Value.CountRunning());
        var running = arguments["status"] is null ? $", {runningCount} running" : "";
        if (intent.Topic is Topic.Count)
        {
            return $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, noun))}{filters}{running}.{unavailableNote}";
        }

        return $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, noun))}{filters}{running}: {DisplayFormat.List(rows.OrderBy(r => r.ReadString("name"), StringComparer.OrdinalIgnoreCase).Select(FormatGuest), 20, notShown)}.{unavailableNote}";

        string FormatGuest(JsonElement row)
        {
            var name = row.ReadString("name") ?? "";
            if (
                intent.Focus.Templates.Any(t =>
                    t.Cluster == row.ReadString("cluster") && t.Guest.Vmid == row.ReadNumber("vmid")
                )
            )
            {
                return $"{name} (template)";
            }

            return row.ReadString("status") is "running" || arguments["status"] is not null
                ? name
                : $"{name} ({row.ReadString("status")})";
        }
    }

    private string DescribeTemplates()
    {
        var templates = intent
            .Focus.Templates.Select(t => $"{t.Guest.Name} ({t.Guest.Vmid} on {t.Guest.Node})")
            .ToList();
        return templates.Count == 0 ? "" : $" Guest templates: {DisplayFormat.List(templates, MaxListed)}.";
    }

    private string DescribeStorages(JsonElement result)
    {
        var rows = result
            .ReadRows()
            .Where(r => intent.Focus.Storage is null || r.ReadString("name") == intent.Focus.Storage)
            .ToList();
        if (intent.Focus.Threshold is { IsFraction: true } threshold)
        {
            var matching = rows.Where(r =>
                    r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes") is { } fraction
                    && (threshold.IsUpperLimit ? fraction < threshold.Value : fraction > threshold.Value)
                )
                .OrderByDescending(r => r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes"))
                .ToList();
            return $"{(matching.Count == 0 ? "No storage is" : $"{DisplayFormat.List(matching.Select(r => $"{FormatName(r)} ({DisplayFormat.Percent(r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes"))})"))} {(matching.Count == 1 ? "is" : "are")}")} {(threshold.IsUpperLimit ? "less" : "more")} than {DisplayFormat.Percent(threshold.Value)} full.{DescribeUnavailable(result)}";
        }

        if (rows.Count == 0)
        {
            return $"There is no storage{(intent.Focus.Storage is { } name ? $" named {name}" : "")}.{DescribeUnavailable(result)}";
        }

        if (rows.Count <= 3)
        {
            return string.Join(
                    ' ',
                    rows.Select(r =>
                        r.ReadString("status") is "available"
                            ? $"{FormatName(r)} is {DisplayFormat.Percent(r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes"))} full: {DisplayFormat.Size(r.ReadNumber("usedBytes"))} of {DisplayFormat.Size(r.ReadNumber("totalBytes"))}, {DisplayFormat.Size(r.ReadNumber("totalBytes") - r.ReadNumber("usedBytes"))} free."
                            : $"{FormatName(r)} is not available."
                    )
                ) + DescribeUnavailable(result);
        }

        var sorted = rows.OrderByDescending(r => r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes") ?? 0).ToList();
        var full = sorted.Count(r => r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes") > 0.9);
        return $"{(full == 0 ? "No storage is nearly full" : DisplayFormat.Capitalize(DisplayFormat.Pluralize(full, "storage")) + (full == 1 ? " is" : " are") + " nearly full")}. "
            + $"{DisplayFormat.List(sorted.Select(r => $"{FormatName(r)} {(r.ReadString("status") is "available" ? FormatUsage(r) : "(not available)")}"))}.{DescribeUnavailable(result)}";

        static string FormatUsage(JsonElement r) =>
            $"{DisplayFormat.Percent(r.ReadNumber("usedBytes") / r.ReadNumber("totalBytes"))} ({DisplayFormat.Size(r.ReadNumber("totalBytes") - r.ReadNumber("usedBytes"))} free of {DisplayFormat.Size(r.ReadNumber("totalBytes"))})";

        static string FormatName(JsonElement r) =>
            r.ReadString("node") is { } node ? $"{r.ReadString("name")} on {node}" : r.ReadString("name") ?? "";
    }

    private static string DescribeStorageContent(IReadOnlyList<JsonElement> results)
    {
        var nonEmpty = results.Where(a => a.ReadRows().Count > 0).ToList();
        return nonEmpty.Count == 0
            ? $"No matching content on {DisplayFormat.List(results.Select(a => a.ReadString("storage") ?? ""))}."
            : string.Join(
                ' ',
                nonEmpty.Select(result =>
                    $"On {result.ReadString("storage")}: {DisplayFormat.List(result.ReadRows().OrderByDescending(r => r.ReadNumber("sizeBytes")).Select(r => $"{(r.ReadString("volume") ?? "").Split('/').Last()} ({DisplayFormat.Size(r.ReadNumber("sizeBytes"))})"), MaxListed, result.CountOmittedRows())}.{(result.ReadString("partial") is { } partial ? $" {partial}" : "")}"
                )
            );
    }

    /// <summary>Returns the disk entries of a guest configuration, ordered by key.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> GetDisks(JsonElement settings) =>
        [
            .. GetSettings(settings)
                .Where(s =>
                    s.Key is "rootfs"
                    || s.Key.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9')
                        is "scsi"
                            or "virtio"
                            or "sata"
                            or "ide"
                            or "mp"
                        && s.Value.Contains(':')
                        && !s.Value.Contains("media=cdrom", StringComparison.Ordinal)
                )
                .OrderBy(s => s.Key, StringComparer.Ordinal),
        ];

    private static Dictionary<string, string> GetSettings(JsonElement settings) =>
        settings.ReadElement("settings") is { } part
            ? part.EnumerateObject().ToDictionary(p => p.Name, p => p.Value.ToString(), StringComparer.Ordinal)
            : [];

    private string DescribeConfig(JsonElement result)
    {
        var (name, settings, disks) = (result.ReadString("name"), GetSettings(result), GetDisks(result));
        if (intent.Topic is Topic.Disk)
        {
            return disks.Count == 0
                ? $"{name} has no disks."
                : $"{name} has {DisplayFormat.Pluralize(disks.Count, "disk")}: {DisplayFormat.List(disks.Select(d => $"{d.Key}, {FormatDiskSize(d.Value)} on {d.Value.Split(':')[0]}"))}.";
        }

        string? GetSetting(string key) => settings.GetValueOrDefault(key);
        var cores = GetSetting("cores") is { } c
            ? $"{c} cores{(GetSetting("sockets") is { } sockets and not "1" ? $" in {sockets} sockets" : "")}"
            : "as many cores as its node";
        var memory =
            GetSetting("memory") is { } m
            && double.TryParse(m, NumberStyles.Integer, CultureInfo.InvariantCulture, out var mib)
                ? DisplayFormat.Size(mib * 1048576)
                : "default";
        var nets = settings
            .Where(s => s.Key.StartsWith("net", StringComparison.Ordinal))
            .Select(s =>
                s.Value.Split(',').FirstOrDefault(p => p.StartsWith("bridge=", StringComparison.Ordinal))?[7..]
            )
            .OfType<string>()
            .ToList();
        return $"{name} has {cores}, {memory} of memory and "
            + $"{DisplayFormat.List(disks.Select(d => $"{d.Key} of {FormatDiskSize(d.Value)}"))}{(nets.Count > 0 ? $", on {DisplayFormat.List(nets)}" : "")}. "
            + $"{(GetSetting("onboot") is "1" ? "It starts at boot" : "It does not start at boot")}{(GetSetting("boot") is { } boot ? $" (boot: {boot})" : "")}.{(GetSetting("tags") is { } tags ? $" Tags: {tags.Replace(';', ' ')}." : "")}";

        static string FormatDiskSize(string value) =>
            value.Split(',').FirstOrDefault(p => p.StartsWith("size=", StringComparison.Ordinal)) is { } size
                ? $"{size[5..^1]} {size[^1]}iB"
                : "an unknown size";
    }

    private string DescribeSnapshots(JsonElement result)
    {
        var rows = result.ReadRows();
        var name = intent.Target?.Guest?.Name ?? "It";
        return rows.Count == 0
            ? $"{name} has no snapshots."
            : $"{name} has {DisplayFormat.Pluralize(rows.Count, "snapshot")}: "
                + $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")} ({DisplayFormat.Ago(r.ReadTimestamp("at"), now)}{(r.ReadBoolean("withMemory") is true ? ", with memory" : "")})"))}.";
    }

    private string DescribeBackups(JsonElement result)
    {
        var (newest, without) = (result.ReadRows("newest"), result.ReadRows("withoutBackup"));
        var noun = "guest";
        // A truncated report cannot be filtered, so it stays a report on all guests.
        if (
            intent.Focus.GuestIds is { } ids
            && !(result.ReadNumber("withoutNotShown") > 0 || result.ReadNumber("newestNotShown") > 0)
        )
        {
            noun = intent.Focus.Type is GuestType.Vm ? "VM" : "container";
            newest = [.. newest.Where(r => ids.Contains($"{r.ReadString("cluster")}/{r.ReadString("vmid")}"))];
            without = [.. without.Where(r => ids.Contains($"{r.ReadString("cluster")}/{r.ReadString("vmid")}"))];
        }

        var (singular, plural) = ($"{noun} has", $"{noun}s have");
        var withoutBackupCount = without.Count + (int)(result.ReadNumber("withoutNotShown") ?? 0);
        if (intent.Target?.Guest is { } guest)
        {
            var backup = newest.FirstOrDefault(n =>
                n.ReadNumber("vmid") == guest.Vmid && n.ReadString("name") is not null
            );
            if (backup.ValueKind is JsonValueKind.Object && backup.ReadString("verified") is "failed")
            {
                return $"The newest backup of {guest.Name}, from {DisplayFormat.Ago(backup.ReadTimestamp("at"), now)}, failed "
                    + $"verification on {backup.ReadString("storage")} and may not be restorable.{DescribeUnavailable(result)}";
            }

            return backup.ValueKind is JsonValueKind.Object
                ? $"{guest.Name} was last backed up {DisplayFormat.Ago(backup.ReadTimestamp("at"), now)}, to {backup.ReadString("storage")} "
                    + $"({DisplayFormat.Size(backup.ReadNumber("bytes"))}); there "
                    + $"{((int?)backup.ReadNumber("backups") is 1 ? "is 1 backup" : $"are {backup.ReadNumber("backups")} backups")}.{DescribeUnavailable(result)}"
                : $"{guest.Name} has no backup{(result.ReadRows("unread").Count > 0 ? " that I can see" : "")}.{DescribeUnavailable(result)}";
        }

        var age = intent.Requests[0].Arguments["max_age_days"]?.ToString() is { } days
            ? (days is "1" ? " from the last day" : $" from the last {days} days")
            : "";
        var names = DisplayFormat.List(
            without.Select(w => w.ReadString("name") ?? $"{w.ReadNumber("vmid")}"),
            20,
            withoutBackupCount - without.Count
        );
        if (intent.Topic is Topic.NoBackup)
        {
            return withoutBackupCount == 0
                ? $"Every {singular} a backup{age}.{DescribeUnavailable(result)}"
                : $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(withoutBackupCount, singular, plural))} no backup{age}: {names}.{DescribeUnavailable(result)}";
        }

        return $"{DisplayFormat.Pluralize(newest.Count + (int)(result.ReadNumber("newestNotShown") ?? 0), singular, plural)} a "
            + $"backup{(newest.Count > 0 ? $", the newest from {DisplayFormat.Ago(newest.Max(n => n.ReadTimestamp("at")), now)}" : "")}. "
            + $"{(withoutBackupCount == 0 ? "None is missing a backup." : $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(withoutBackupCount, singular, plural))} none: {names}.")}{DescribeUnavailable(result)}";
    }

    private string DescribeTasks(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return $"{(intent.Topic is Topic.FailedTasks ? "There are no failed tasks" : "There are no tasks")} "
                + $"in the Proxmox task history.{DescribeUnavailable(result)}";
        }

        var atLeast = result.ReadBoolean("more") is true ? "At least " : "";
        return $"{(intent.Topic is Topic.FailedTasks ? $"{atLeast}{DisplayFormat.Capitalize(DisplayFormat.Pluralize(rows.Count, "task"))} failed" : $"The last {DisplayFormat.Pluralize(rows.Count, "task")}")}: "
            + $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("what")} on {r.ReadString("node")} {DisplayFormat.Ago(r.ReadTimestamp("startedAt"), now)}{(r.ReadString("state") is "ok" ? "" : $" ({PlainText.Shown(r.ReadString("exitStatus") ?? r.ReadString("state") ?? "", 100)})")}"), 6)}.{DescribeUnavailable(result)}";
    }

    private static string DescribeTaskLog(JsonElement result) =>
        $"{result.ReadString("what")}: {result.ReadString("exitStatus") ?? result.ReadString("state")}. Last log lines:\n{string.Join('\n', result.ReadRows("lines").TakeLast(10).Select(l => PlainText.Shown(l.GetString() ?? "", 200)))}";

    private string DescribeEvents(JsonElement result)
    {
        var rows = result.ReadRows();
        var scope =
            $"{(intent.Target is { } about && intent.Requests[0].Arguments.ContainsKey("target") ? $" for {about.Called}" : "")}{(intent.Requests[0].Arguments["from"] is null ? "" : " in that period")}";
        return rows.Count == 0
            ? $"The event log has no {(intent.Topic is Topic.PastProblems ? "warnings" : "events")}{scope}."
            : $"{(result.ReadNumber("next") is null ? "" : "More than ")}{DisplayFormat.Capitalize(DisplayFormat.Pluralize(rows.Count, intent.Topic is Topic.PastProblems ? "warning" : "event"))}{scope}, "
                + $"newest first: {string.Join("; ", rows.Take(8).Select(r => $"{DisplayFormat.Ago(r.ReadTimestamp("at"), now)} {PlainText.Shown(r.ReadString("summary") ?? "", 160).TrimEnd('.')}"))}.";
    }

    private string DescribeMetricHistory(JsonElement result)
    {
        var (name, range, metric) = (
            intent.Target?.Called ?? result.ReadString("target"),
            result.ReadString("range"),
            intent.Requests[0].Arguments["metric"]?.ToString()
        );
        var metricName = metric switch
        {
            "cpu" => "CPU usage",
            "memory" => "memory usage",
            "disk" => "disk usage",
            "net_in" => "incoming traffic",
            "net_out" => "outgoing traffic",
            "disk_read" => "disk read rate",
            _ => "disk write rate",
        };
        string FormatValue(string field) =>
            result.ReadNumber(field) is not { } value
                ? "unknown"
                : metric switch
                {
                    "cpu" => DisplayFormat.Percent(value),
                    "memory" or "disk" => DisplayFormat.Size(value),
                    _ => $"{DisplayFormat.Size(value)}/s",
                };
        if (result.ReadNumber("points") is null or 0)
        {
            return $"There is no data on the {metricName} of {name} for the last {range}.";
        }

        return $"{DescribeStorageForecast(result, name)}Over the last {range} the {metricName} of {name} was {FormatValue("mean")} on average, "
            + $"between {FormatValue("minimum")} and {FormatValue("maximum")}; now it is "
            + $"{FormatValue("latest")}{(result.ReadString("trend") is { } trend and not "unclear" ? $" and {trend}" : "")}.";
    }

    // For a storage, the answer starts with a forecast of when it will be full.
    private string DescribeStorageForecast(JsonElement result, string? name)
    {
        if (intent.Target is not { Guest: null, Storage.Total: { } total })
        {
            return "";
        }

        return
            result.ReadString("trend") is "rising"
            && result.ReadNumber("changePerHour") is > 0 and var change
            && result.ReadNumber("latest") is { } latest
            && (total - latest) / change is > 0 and < 87_600 and var hours
            ? $"At this rate, {name} will be full in {DisplayFormat.Duration(TimeSpan.FromHours(hours))}. "
            : $"{name} is not filling up. ";
    }

    private static string DescribeSearchResults(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? $"I found no matches.{DescribeUnavailable(result)}"
            : $"I found {DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")} ({r.ReadString("kind")}{(r.ReadString("kind") is "guest" ? $" {r.ReadString("id")}" : "")}{(r.ReadString("kind") is "node" || r.ReadString("node") is null ? "" : $" on {r.ReadString("node")}")})"), 8, result.CountOmittedRows())}.{DescribeUnavailable(result)}";
    }

    private static string DescribeMemories(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? "I have no memories about that."
            : $"I found {DisplayFormat.Pluralize(rows.Count, "memory", "memories")}:\n{string.Join('\n', rows.Select(r => $"- {PlainText.Shown(r.ReadString("text") ?? "", 300)} ({r.ReadTimestamp("at"):yyyy-MM-dd}, number {r.ReadNumber("id")})"))}";
    }

    private static string DescribeMemoryChange(ToolAnswer answer, ToolCallRequest? call) =>
        answer.Tool is "remember"
            ? answer.Result?.ReadBoolean("proposed") is true
                ? "Saved as a proposed memory. Accept it under Settings → Memory."
                : "I'll remember that."
            : call?.Arguments["undo"] is null
                ? "Deleted that memory. Say “undo that” within a day to restore it."
                : "Restored that memory.";

    private static string DescribePastState(JsonElement result)
    {
        var counts = result.ReadElement("guestsByStatus") is { } statusCounts
            ? DisplayFormat.List(statusCounts.EnumerateObject().Select(c => $"{c.Value} {c.Name}"))
            : "unknown";
        var nodes = result.ReadElement("nodes") is { } nodeStates
            ? nodeStates
                .EnumerateObject()
                .Where(n => n.Value.GetString() is not "online")
                .Select(n => $"{n.Name} was {n.Value}")
                .ToList()
            : [];
        return $"At {result.ReadTimestamp("at"):u} "
            + $"{(nodes.Count == 0 ? "all nodes were online" : DisplayFormat.List(nodes))}{(result.ReadBoolean("quorate") is false ? ", without quorum" : "")}; "
            + $"guests: {counts}.{(result.ReadRows("gaps") is { Count: > 0 } gaps ? $" {string.Join(' ', gaps.Select(g => g.GetString()))}" : "")}";
    }
}
