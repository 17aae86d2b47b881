using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class BuiltInEntryTests
{
    private static readonly ErrorCatalog Catalog = new();

    private static IReadOnlyList<CatalogEntry> Entries => ErrorCatalog.BuiltIn.Entries;

    [Fact]
    public void Every_entry_is_read_and_has_its_own_id()
    {
        AssertNone(ErrorCatalog.BuiltIn.Errors.Select(error => error.ToString()));
        AssertNone(Entries.CountBy(entry => entry.Id).Where(id => id.Value > 1).Select(id => id.Key));
    }

    [Fact]
    public void Every_pattern_is_valid_matches_its_sample_and_has_the_groups_of_its_texts() =>
        AssertNone(
            Entries.Select(entry =>
                EntryVerifier.FindError(entry, new()) is var (_, message) ? entry.CreateError(message).ToString() : null
            )
        );

    [Fact]
    public void Every_fix_names_a_tool_and_its_arguments() =>
        AssertNone(Entries.Select(entry => FixValidator.Check(entry, ProductCatalogue.Instance)?.ToString()));

    [Fact]
    public void Every_covering_kind_exists() =>
        AssertNone(
            Entries
                .SelectMany(entry => entry.CoveredBy)
                .Where(kind => !AlertCatalog.Kinds.ContainsKey(kind) && !RecommendationKind.All.ContainsKey(kind))
        );

    [Fact]
    public void Every_error_wins_on_its_sample_wherever_it_applies() =>
        AssertNone(
            from entry in Entries
            where entry.Kind is EntryKind.Error
            from scope in entry.AppliesTo
            let result = Explain(scope, entry.Sample)
            where
                result?.Id != entry.Id
                || entry.Title == entry.Id
                || result.Summary.Contains("(unknown)", StringComparison.Ordinal)
                || (entry.Fix is not null && result.Fix is null)
            select entry.CreateError($"as {scope}, the sample gives {result?.Id}: {result?.Summary}").ToString()
        );

    [Fact]
    public void No_error_matches_the_sample_of_a_wrapper_or_of_noise() =>
        AssertNone(
            from entry in Entries
            where entry.Kind is not EntryKind.Error
            from scope in entry.AppliesTo
            let winner = Explain(scope, entry.Sample)?.Id
            where winner is not null
            select entry.CreateError($"as {scope}, the sample is explained by {winner}").ToString()
        );

    [Fact]
    public void The_literal_filter_passes_every_sample_line_that_a_pattern_matches()
    {
        var lines = Entries.SelectMany(entry => entry.Sample.Split('\n')).ToList();
        AssertNone(
            from entry in Entries
            let withoutTimeout = new LinePattern(entry.Pattern.Text, Timeout.InfiniteTimeSpan)
            from line in lines
            where !entry.Pattern.CanMatch(line) && withoutTimeout.Regex.IsMatch(line)
            select $"{entry.Id}: {line}"
        );
    }

    [Fact]
    public void A_long_journal_has_the_same_matches_as_its_parts()
    {
        var lines = Entries.SelectMany(entry => entry.Sample.Split('\n')).ToList();
        var inParts = lines.Chunk(50).SelectMany(Catalog.ScanJournal).Select(match => match.Id).ToHashSet();

        Assert.NotEmpty(inParts);
        Assert.Superset(inParts, Catalog.ScanJournal(lines).Select(match => match.Id).ToHashSet());
    }

    [Fact]
    public void A_shutdown_by_the_UPS_monitor_does_not_prove_a_low_battery()
    {
        var matches = Catalog.ScanJournal(["nut-monitor[1012]: Executing automatic power-fail shutdown"]);

        Assert.DoesNotContain(matches, match => match.Id == "ups-battery-low");
    }

    private static ErrorExplanation? Explain(string scope, string sample) =>
        scope is LogScopes.Journal
            ? Catalog.ScanJournal(sample.Split('\n')).ElementAtOrDefault(0)
            : Catalog.ExplainTask(scope, sample.Split('\n'));

    private static void AssertNone(IEnumerable<string?> errors)
    {
        var text = string.Join('\n', errors.OfType<string>());
        Assert.True(text.Length == 0, text);
    }
}
