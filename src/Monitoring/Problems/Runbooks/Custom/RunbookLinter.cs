using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Finds the mistakes in a valid runbook that would otherwise show only during an incident. A value that can never work
/// is an error. A name that does not exist is a warning, because it can be created later.
/// </summary>
internal sealed class RunbookLinter(KnownNames allNames, IReadOnlyList<ServiceCheck> checks)
{
    private const string SelectorPath = "trigger.selector";
    private const string TypographicQuotes = "“”„‘’‚«»";
    private const string QuoteAdvice = "has typographic quotes. Use straight quotes or none.";

    public List<SchemaViolation> Check(RunbookDefinition definition)
    {
        var selector = definition.Trigger.Selector;
        var names = allNames.InClusters(selector?.Clusters);
        IEnumerable<SchemaViolation?> findings =
        [
            .. CheckNames("clusters", selector?.Clusters, allNames.Clusters, isComplete: true),
            .. CheckNames("nodes", selector?.Nodes, names.Nodes, HasData(names)),
            .. CheckNames("tags", selector?.Tags, names.Tags, HasData(names)),
            .. CheckNames("pools", selector?.Pools, names.Pools, HasData(names)),
            .. CheckNames("storages", selector?.Storages, names.Storages, HasData(names)),
            .. (selector?.Guests ?? []).Select(
                (guest, i) => CheckGuest($"{SelectorPath}.guests[{i}]", guest.ToString(), names)
            ),
            CheckServiceCheck(definition.Trigger),
            .. CheckRanges("conditions", definition.Conditions),
            .. CheckRanges("verify.conditions", definition.Verify?.Conditions),
            .. definition.Steps.SelectMany((step, i) => CheckArgument($"steps[{i}].args", "", step.Args, names)),
        ];
        return [.. findings.OfType<SchemaViolation>()];
    }

    private static bool HasData(KnownNames names) => names.Clusters.Count > 0 && names.ClustersWithoutData.Count == 0;

    private static IEnumerable<SchemaViolation?> CheckNames(
        string key,
        IReadOnlyList<string>? entries,
        IReadOnlyList<string> existing,
        bool isComplete
    ) => (entries ?? []).Select((name, i) => CheckName($"{SelectorPath}.{key}[{i}]", name, existing, isComplete));

    private static SchemaViolation? CheckName(string path, string name, IReadOnlyList<string> existing, bool isComplete)
    {
        if (existing.Contains(name))
        {
            return null;
        }

        if (!name.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' or '+' or '/'))
        {
            return CreateNameError(path, name);
        }

        if (KnownNames.FindOtherCase(name, existing) is { } other)
        {
            return new(path, $"is '{name}', but names are case-sensitive. Write '{other}'.");
        }

        return isComplete ? CreateUnmatchedWarning(path, name) : null;
    }

    private static SchemaViolation? CheckGuest(string path, string text, KnownNames names)
    {
        var isVmid = text is [>= '1' and <= '9', ..] && text.All(char.IsAsciiDigit);
        if (!isVmid && !GuestRef.TryParse(text, out _))
        {
            return CreateNameError(path, text);
        }

        return HasData(names) && !names.Guests.Any(guest => RunbookSelector.IsGuest(text, guest.Vmid, guest.Name))
            ? CreateUnmatchedWarning(path, text)
            : null;
    }

    private static SchemaViolation CreateNameError(string path, string name)
    {
        var advice = path.EndsWith(']') ? " Separate several names with commas inside [ ], as in [web, db]." : "";
        return new(
            path,
            name.Any(TypographicQuotes.Contains)
                ? QuoteAdvice
                : $"cannot be '{PlainText.Shown(name, 60)}', which is not a valid name.{advice}"
        );
    }

    private static SchemaViolation CreateUnmatchedWarning(string path, string name) =>
        new(path, $"is '{PlainText.Shown(name, 60)}', which matches nothing at the moment.", IsWarning: true);

    private static bool IsInTypographicQuotes(string text) =>
        text.Length >= 2
        && TypographicQuotes.Contains(text[0], StringComparison.Ordinal)
        && TypographicQuotes.Contains(text[^1], StringComparison.Ordinal);

    private static IEnumerable<SchemaViolation> CheckRanges(string path, IReadOnlyList<RunbookCondition>? conditions) =>
        from entry in (conditions ?? []).Index()
        where entry.Item.Above >= entry.Item.Below || entry.Item.Is is { } value && value == entry.Item.IsNot
        select new SchemaViolation(
            $"{path}[{entry.Index}]",
            "can never be met, because its comparisons exclude each other."
        );

    private static IEnumerable<SchemaViolation?> CheckArgument(
        string path,
        string key,
        JsonNode? value,
        KnownNames names
    ) =>
        value switch
        {
            JsonObject mapping => mapping.SelectMany(entry =>
                CheckArgument($"{path}.{entry.Key}", entry.Key, entry.Value, names)
            ),
            JsonArray items => items.SelectMany((item, i) => CheckArgument($"{path}[{i}]", key, item, names)),
            _ when value?.GetValueKind() is JsonValueKind.String or JsonValueKind.Number =>
            [
                CheckText(path, key, value.ToString(), names),
            ],
            _ => [],
        };

    private static SchemaViolation? CheckText(string path, string key, string text, KnownNames names)
    {
        if (IsInTypographicQuotes(text))
        {
            return new(path, QuoteAdvice);
        }

        var isCommand = key is "command";
        if (Placeholders.FindMisspelled(text, isCommand) is { } misspelled)
        {
            var expected = string.Join(", ", Placeholders.Names.Select(name => $"${{{name}}}"));
            return new(
                path,
                $"has '{PlainText.Shown(misspelled, 60)}', which is not a placeholder. Use one of: {expected}."
            );
        }

        return key switch
        {
            _ when isCommand
                    && text.Any(c => TypographicQuotes.Contains(c, StringComparison.Ordinal) || c is '–' or '—') => new(
                path,
                "has typographic quotes or dashes, which a shell reads as ordinary text.",
                IsWarning: true
            ),
            _ when text.Contains("${", StringComparison.Ordinal) => null,
            "guest" => CheckGuest(path, text, names),
            "node" or "target_node" => CheckName(path, text, names.Nodes, HasData(names)),
            "storage" => CheckName(path, text, names.Storages, HasData(names)),
            _ => null,
        };
    }

    private SchemaViolation? CheckServiceCheck(RunbookTrigger trigger)
    {
        const string Path = "trigger.check";
        if (
            trigger.Check is not { } name
            || checks.Any(check =>
                (check.FormerNames ?? []).Append(check.Settings.Name).Contains(name, StringComparer.OrdinalIgnoreCase)
                && trigger.Selector?.Clusters?.Contains(check.Cluster) is not false
            )
        )
        {
            return null;
        }

        return IsInTypographicQuotes(name) ? new(Path, QuoteAdvice) : CreateUnmatchedWarning(Path, name);
    }
}
