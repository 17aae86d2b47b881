using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes problems, alerts and incidents.</summary>
internal sealed class ProblemFormatter(Intent.ToolCalls intent)
{
    /// <summary>Describes the open problems, or the cluster status if there are none.</summary>
    public string DescribeProblems(IReadOnlyList<ToolAnswer> answers)
    {
        var page = FindResult(answers, "get_problems");
        var problems = page?.ReadRows() ?? [];
        if (intent is { Symptom: not null, Target.Guest: { } guest })
        {
            var own = problems.Where(p => p.ReadRows("vmids").Any(vmid => vmid.GetInt32() == guest.Vmid));
            return string.Join(
                ' ',
                own.Select(DescribeProblem).DefaultIfEmpty($"I found no open problem of {guest.DisplayName}.")
            );
        }

        if (problems.Count == 0)
        {
            var status = FindResult(answers, "get_cluster_status") is { } result
                ? new ClusterFormatter(intent).DescribeClusters(result, default)
                : "";
            return $"No problem is open. {status}".TrimEnd();
        }

        var count = problems.Count + (int)(page?.ReadNumber("notShown") ?? 0);
        var listed = problems.Take(DisplayFormat.MaxListedProblems).Select(DescribeProblem).ToList();
        var more = count > listed.Count ? $" And {count - listed.Count} more." : "";
        return $"{DisplayFormat.Pluralize(count, "problem needs", "problems need")} attention: {string.Join(' ', listed)}{more}";
    }

    public static string DescribeAlertsAndIncidents(IReadOnlyList<ToolAnswer> answers)
    {
        var alerts = FindResult(answers, "get_alerts");
        var incidents = FindResult(answers, "get_incidents");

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
        ];
        return string.Join(' ', sentences.Where(t => t is { Length: > 0 }));
    }

    private static JsonElement? FindResult(IReadOnlyList<ToolAnswer> answers, string tool) =>
        answers.Where(a => a.Tool == tool).Select(a => a.Result).FirstOrDefault();

    private static string DescribeProblem(JsonElement problem)
    {
        var fix = problem.GetProperty("fix");
        var next = fix.ReadString("state") switch
        {
            "proposed" when fix.ReadString("action") is { } action =>
                $" A fix awaits your approval: {DisplayFormat.Sentence(action)}",
            "running" or "verifying" => " A fix is in progress.",
            _ => "",
        };
        var cause = problem.ReadString("cause") is { } text ? $" Likely cause: {DisplayFormat.Sentence(text)}" : "";
        return problem.PrefixCluster($"{DisplayFormat.Sentence(problem.ReadString("summary"))}{cause}{next}");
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
        var count = notShown > 0 || rootAlerts.Count == 0 ? total : rootAlerts.Count;
        var heading = $"{DisplayFormat.Pluralize(count, "alert is", "alerts are")} active";
        IReadOnlyList<JsonElement> candidates = rootAlerts.Count > 0 ? rootAlerts : page.ReadRows();
        var listed = candidates
            .Take(DisplayFormat.MaxListedProblems)
            .Select(a => a.PrefixCluster(DisplayFormat.Sentence(a.ReadString("summary"))))
            .ToList();
        var more = count > listed.Count ? $" And {count - listed.Count} more." : "";
        return $"{heading}: {string.Join(' ', listed)}{more}";
    }

    private static string DescribeIncident(JsonElement incident)
    {
        var name = incident.ReadLabelledName();
        return incident.ReadString("state")?.ToLowerInvariant() switch
        {
            // A user with a scope gets neither the proposal nor the reason.
            "proposed" => incident.ReadString("proposal") is { } proposal
                ? $"A fix for {name} awaits your approval: {DisplayFormat.Sentence(proposal)}"
                : $"A fix for {name} awaits approval.",
            "escalated" => incident.ReadString("blocked") is { } cause
                ? $"{name} needs manual action: {DisplayFormat.Sentence(cause)}"
                : $"{name} needs manual action.",
            "acting" or "verifying" => $"A fix for {name} is in progress.",
            _ => incident.ReadString("blocked") is { } reason
                ? $"The fix for {name} is on hold: {DisplayFormat.Sentence(reason)}"
                : $"{name} is being diagnosed.",
        };
    }
}
