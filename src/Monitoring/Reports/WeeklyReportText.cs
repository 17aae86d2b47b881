using Jarvis.Platform.Core;
using static System.FormattableString;

namespace Jarvis.Monitoring.Reports;

/// <summary>Formats the weekly report as plain text for e-mail.</summary>
internal static class WeeklyReportText
{
    private const int MaxEvidence = 5;
    private const int MaxNames = 10;
    private const double FullyMeasured = 0.99;
    private const double MaxForecastDays = 365;

    public static string GetHeadline(WeeklyReport report)
    {
        if (report.Clusters.Count == 0)
        {
            return "Weekly report: no cluster is monitored";
        }

        var recommendations = Plural.Format(
            report.Clusters.Sum(c => c.Recommendations.Sum(group => group.Count)),
            "recommendation"
        );
        var problems = Plural.Format(report.NewProblems, "new problem");
        var isIncomplete = report.Clusters.Any(c => c.CheckedAt is null || c.NotChecked.Count > 0);
        return $"Weekly report: {problems}, {recommendations}{(isIncomplete ? ", checks incomplete" : "")}";
    }

    public static string Format(WeeklyReport report) =>
        string.Join(
            '\n',
            report
                .Clusters.SelectMany(GetLines)
                .Prepend($"{Timestamps.Format(report.From)} to {Timestamps.Format(report.To)}")
        );

    private static IEnumerable<string> GetLines(WeeklyClusterReport cluster) =>
        [
            "",
            $"== {cluster.Name} ==",
            cluster.Health,
            Invariant(
                $"New problems: {cluster.NewProblems}. Recommendations completed: {cluster.RecommendationsFixed}."
            ),
            cluster.CheckedAt is { } at
                ? $"Last health check: {Timestamps.Format(at)}."
                : "No health check has run yet.",
            .. GetSection("Top recommendations", cluster.TopRecommendations.Select(FormatTopRecommendation)),
            .. GetSection("New problems", AddRemainder(cluster.Problems.Select(FormatProblem), cluster.NewProblems)),
            .. GetSection("Node availability", FormatNodes(cluster)),
            .. GetSection("Service availability", cluster.Services.Select(FormatAvailability)),
            .. GetSection("Backups", FormatBackups(cluster.Backups)),
            .. GetSection("Fullest storages", cluster.Storages.Select(FormatStorage)),
            .. GetSection("Fixed by Jarvis", FormatFixes(cluster)),
            .. cluster.Recommendations.SelectMany(GetLines),
            .. GetSection("Not checked", cluster.NotChecked.Select(item => $"{item.Source}: {item.Reason}")),
            .. GetSection(
                "Ignored",
                cluster.Ignored.Select(item => $"{item.Summary} Reason ({item.By}): {item.Reason}")
            ),
        ];

    private static IEnumerable<string> GetLines(WeeklyRecommendationGroup group) =>
        [
            .. GetSection(group.Title, AddRemainder(group.Items.Select(FormatRecommendation), group.Count)),
            $"Why it matters: {group.Impact}",
            $"How to fix it: {group.Fix}",
        ];

    private static List<string> AddRemainder(IEnumerable<string> items, int total)
    {
        var lines = items.ToList();
        return total > lines.Count ? [.. lines, Invariant($"and {total - lines.Count} more")] : lines;
    }

    private static string FormatProblem(WeeklyProblem problem)
    {
        var duration = problem.EndedAt is { } end ? Durations.Format(end - problem.Since) : "still open";
        return $"{Timestamps.Format(problem.Since)}: {problem.Title} ({duration})";
    }

    private static IEnumerable<string> FormatNodes(WeeklyClusterReport cluster)
    {
        var lines = cluster.Nodes.Select(FormatAvailability);
        var unreachable = Durations.Format(TimeSpan.FromSeconds(cluster.UnreachableSeconds));
        return cluster.UnreachableSeconds > 0
            ? lines.Prepend(
                $"The cluster was unreachable for {unreachable}, which counts below only for nodes that were off."
            )
            : lines;
    }

    private static string FormatTopRecommendation(WeeklyTopRecommendation item) =>
        Invariant($"{item.Summary}{(item.Count > 1 ? $" And {item.Count - 1} more like it." : "")} {item.Fix}");

    private static string FormatAvailability(WeeklyAvailability item)
    {
        if (item.Availability is not { } availability)
        {
            return $"{item.Name}: unknown";
        }

        // Rounded down, so that a short outage does not show as 100%.
        var text = Invariant($"{item.Name}: {Math.Floor(availability * 10_000) / 100:0.##}%");
        var share = item.Measured < 0.01 ? "under 1%" : Invariant($"{Math.Floor(item.Measured * 100):0}%");
        return item.Measured >= FullyMeasured ? text : $"{text} (data for {share} of the week)";
    }

    private static IEnumerable<string> FormatBackups(WeeklyBackups? backups)
    {
        yield return backups?.Summary ?? "Unknown: the backups cannot be read.";
        if (backups is { Unprotected.Count: > 0 })
        {
            yield return $"Without a good, recent backup: {NameList.Format(backups.Unprotected, MaxNames)}.";
        }
    }

    private static string FormatStorage(WeeklyStorageUsage storage)
    {
        var text = $"{storage.Storage}: {FormatUsage(storage.Usage)}";
        if (storage.ChangeBytes is { } change)
        {
            text +=
                $", {(change < 0 ? "-" : "+")}{Sizes.FormatGib(Math.Abs(change))} since {Timestamps.Format(storage.ChangeSince)}";
        }

        return storage.DaysUntilFull is { } days and <= MaxForecastDays
            ? $"{text}, full in {Plural.Format(days, "day")}"
            : text;
    }

    private static IEnumerable<string> FormatFixes(WeeklyClusterReport cluster)
    {
        var lines = cluster.Fixes.Select(fix => $"{Timestamps.Format(fix.At)}: {fix.Problem} Fix: {fix.Action}.");
        return AddRemainder(lines, cluster.FixCount).DefaultIfEmpty("No fixes");
    }

    private static string FormatRecommendation(WeeklyRecommendation recommendation)
    {
        var evidence = recommendation.Evidence.Take(MaxEvidence).Select(item => $"{item.Label}: {item.Value}").ToList();
        if (recommendation.Evidence.Count > MaxEvidence)
        {
            evidence.Add("…");
        }

        var details = evidence.Count == 0 ? "" : $" ({string.Join("; ", evidence)})";
        return $"{(recommendation.IsNew ? "New: " : "")}{recommendation.Summary}{details}";
    }

    private static List<string> GetSection(string title, IEnumerable<string> items)
    {
        var lines = items.Select(item => $"- {item.ReplaceLineEndings(" ")}").ToList();
        return lines.Count == 0 ? [] : ["", title, .. lines];
    }

    private static string FormatUsage(double? usage) => usage is null ? "unknown" : Invariant($"{usage * 100:0}%");
}
