using System.Text.Json;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes schedules.</summary>
internal static class ScheduleFormatter
{
    public static string DescribeSchedules(JsonElement result, Mention? target)
    {
        var schedules =
            from row in result.ReadRows()
            let isPaused = row.ReadBoolean("paused") is true
            let targets = row.ReadString("targets") ?? ""
            where
                (isPaused || row.ReadTimestamp("nextRunAt") is not null)
                && Covers(target, row.ReadString("cluster"), targets)
            let timing = $"{row.ReadString("description")} ({row.ReadString("timeZone")}{(isPaused ? ", paused" : "")})"
            select row.PrefixCluster(Describe(row.ReadString("tool")!, targets, timing));
        var list = string.Join("; ", schedules);
        var scope = target is null ? "" : $" for {target.Guest?.DisplayName ?? target.Called}";
        return list.Length == 0
            ? $"Nothing is scheduled{scope} in Jarvis. Backup jobs of Proxmox are under Backups → Jobs."
            : $"Scheduled{scope}: {list}.";
    }

    public static string Describe(string tool, string targets, string timing) =>
        $"“{ToolTitles.Describe(tool.Replace("_scheduled", "", StringComparison.Ordinal))}”{(targets.Length == 0 ? "" : $" for {targets}")} {timing}";

    /// <summary>Whether a schedule lists the guest or node among its targets.</summary>
    public static bool Covers(Mention? target, string? cluster, string targets) =>
        target is null
        || cluster == target.Cluster
            && (
                target.Guest is { } guest
                    ? targets.Contains($"({guest.Vmid})", StringComparison.Ordinal)
                    : targets.Split(", ").Contains(target.Called)
            );
}
