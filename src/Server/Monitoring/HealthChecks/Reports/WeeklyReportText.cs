using Jarvis.Server.Platform.Formatting;
using static System.FormattableString;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>Formats the weekly report as plain text for e-mail.</summary>
internal static class WeeklyReportText
{
    private const int MaxEvidence = 5;

    public static string GetHeadline(WeeklyReport report)
    {
        if (report.Clusters.Count == 0)
        {
            return "Weekly report: no cluster is monitored";
        }

        var findings = Plural.Format(report.Clusters.Sum(c => c.Findings.Sum(group => group.Count)), "open finding");
        var incidents = Plural.Format(report.Clusters.Sum(c => c.IncidentsOpened), "incident");
        var isIncomplete = report.Clusters.Any(c => c.CheckedAt is null || c.NotChecked.Count > 0);
        return $"Weekly report: {findings}, {incidents}{(isIncomplete ? ", checks incomplete" : "")}";
    }

    public static string Format(WeeklyReport report) =>
        string.Join(
            '\n',
            report
                .Clusters.SelectMany(GetLines)
                .Prepend(Invariant($"{report.From:yyyy-MM-dd} to {report.To:yyyy-MM-dd}"))
        );

    private static IEnumerable<string> GetLines(WeeklyClusterReport cluster) =>
        [
            "",
            $"== {cluster.Name} ==",
            cluster.Health,
            Invariant($"Incidents: {cluster.IncidentsOpened} opened, {cluster.IncidentsResolved} resolved."),
            Invariant($"Findings fixed: {cluster.FindingsFixed}."),
            cluster.CheckedAt is { } at
                ? Invariant($"Last health check: {at.UtcDateTime:yyyy-MM-dd HH:mm} UTC.")
                : "No health check has run yet.",
            .. GetSection("Fullest storages", cluster.Storages.Select(s => $"{s.Storage}: {FormatUsage(s.Usage)}")),
            .. cluster.Findings.SelectMany(GetLines),
            .. GetSection("Not checked", cluster.NotChecked.Select(item => $"{item.Source}: {item.Reason}")),
            .. GetSection(
                "Ignored",
                cluster.Ignored.Select(item => $"{item.Summary} Reason ({item.By}): {item.Reason}")
            ),
        ];

    private static IEnumerable<string> GetLines(WeeklyFindingGroup group)
    {
        var items = group.Items.Select(FormatFinding).ToList();
        if (group.Count > items.Count)
        {
            items.Add(Invariant($"and {group.Count - items.Count} more"));
        }

        return [.. GetSection(group.Title, items), $"Why it matters: {group.Impact}", $"How to fix it: {group.Fix}"];
    }

    private static string FormatFinding(WeeklyFinding finding)
    {
        var evidence = finding.Evidence.Take(MaxEvidence).Select(item => $"{item.Label}: {item.Value}").ToList();
        if (finding.Evidence.Count > MaxEvidence)
        {
            evidence.Add("…");
        }

        var details = evidence.Count == 0 ? "" : $" ({string.Join("; ", evidence)})";
        return $"{(finding.IsNew ? "New: " : "")}{finding.Summary}{details}";
    }

    private static List<string> GetSection(string title, IEnumerable<string> items)
    {
        var lines = items.Select(item => $"- {item.ReplaceLineEndings(" ")}").ToList();
        return lines.Count == 0 ? [] : ["", title, .. lines];
    }

    private static string FormatUsage(double? usage) => usage is null ? "unknown" : Invariant($"{usage * 100:0}%");
}
