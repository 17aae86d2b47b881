using System.Text.Json;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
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
            let resources = row.ReadRows("resources").Select(resource => resource.ToString())
            where
                (isPaused || row.ReadTimestamp("nextRunAt") is not null)
                && Covers(target, row.ReadString("cluster"), resources)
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

    /// <summary>Whether a schedule acts on the guest, node or storage.</summary>
    public static bool Covers(Mention? target, string? cluster, IEnumerable<string> resources)
    {
        ResourceRef? reference = target switch
        {
            { Guest: { } guest } => ResourceRef.Guest(guest.Vmid),
            { Node: { } node } => ResourceRef.Node(node.Name),
            { Storage: { } storage } => ResourceRef.Storage(storage.Name),
            _ => null,
        };
        return target is null || (cluster == target.Cluster && resources.Contains($"{reference}"));
    }
}
