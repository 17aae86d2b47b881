using System.Text.Json;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Describes alerts and incidents.</summary>
internal sealed class ProblemFormatter(Intent.ToolCalls intent)
{
    /// <summary>Describes active alerts, open incidents and, if it was requested, the cluster status.</summary>
    public string DescribeProblems(IReadOnlyList<ToolAnswer> answers)
    {
        var alerts = FindResult("get_alerts");
        var incidents = FindResult("get_incidents");
        var clusterSummary = FindResult("get_cluster_status") is { } status
            ? new ClusterFormatter(intent).DescribeClusters(status, default)
            : "";
        // An alert that is caused by another alert is covered by its root cause.
        var rootAlerts = alerts?.ReadRows().Where(a => a.ReadString("cause") is null).ToList();
        var openIncidents = incidents?.ReadRows() ?? [];
        var openCount = openIncidents.Count + (int)(incidents?.ReadNumber("notShown") ?? 0);
        var moreIncidents =
            openCount > DisplayFormat.MaxListedProblems
                ? $" {DisplayFormat.Pluralize(openCount, "incident")} are open in total."
                : "";
        string?[] sentences =
        [
            alerts is { } page && rootAlerts is not null
                ? DescribeAlerts(page, rootAlerts, openIncidents.Count > 0)
                : null,
            openIncidents.Count > 0
                ? string.Join(' ', openIncidents.Take(DisplayFormat.MaxListedProblems).Select(DescribeIncident))
                    + moreIncidents
                : null,
            openIncidents.Count == 0 && rootAlerts is null && incidents is not null ? "No incident is open." : null,
            // The cluster summary would repeat the same problems.
            rootAlerts is { Count: > 0 }
                ? null
                : clusterSummary,
        ];
        return string.Join(' ', sentences.Where(t => t is { Length: > 0 }));

        JsonElement? FindResult(string tool) =>
            answers.Where(a => a.Tool == tool).Select(a => a.Result).FirstOrDefault();
    }

    private static string? DescribeAlerts(JsonElement page, List<JsonElement> rootAlerts, bool hasOpenIncidents)
    {
        var notShown = (int)(page.ReadNumber("notShown") ?? 0);
        var total = page.ReadRows().Count + notShown;
        if (total == 0)
        {
            return hasOpenIncidents ? null : "No alert is active.";
        }

        // A truncated list does not show which of the remaining alerts are root causes, so all alerts are counted.
        var countsAll = notShown > 0 || rootAlerts.Count == 0;
        var count = countsAll ? total : rootAlerts.Count;
        var heading = countsAll
            ? $"{DisplayFormat.Pluralize(count, "alert is", "alerts are")} active"
            : $"{DisplayFormat.Pluralize(count, "problem needs", "problems need")} attention";
        IReadOnlyList<JsonElement> candidates = rootAlerts.Count > 0 ? rootAlerts : page.ReadRows();
        var listed = candidates
            .Take(DisplayFormat.MaxListedProblems)
            .Select(a => DisplayFormat.Sentence(a.ReadString("summary")))
            .ToList();
        var more = count > listed.Count ? $" And {count - listed.Count} more." : "";
        return $"{heading}: {string.Join(' ', listed)}{more}";
    }

    private static string DescribeIncident(JsonElement incident)
    {
        var name = incident.ReadString("name");
        return incident.ReadString("state")?.ToLowerInvariant() switch
        {
            "proposed" =>
                $"A fix for {name} awaits your approval: {DisplayFormat.Sentence(incident.ReadString("proposal"))}",
            "escalated" => $"{name} needs manual action: {DisplayFormat.Sentence(incident.ReadString("blocked"))}",
            "acting" or "verifying" => $"A fix for {name} is in progress.",
            _ => incident.ReadString("blocked") is { } reason
                ? $"The fix for {name} is on hold: {DisplayFormat.Sentence(reason)}"
                : $"{name} is being diagnosed.",
        };
    }
}
