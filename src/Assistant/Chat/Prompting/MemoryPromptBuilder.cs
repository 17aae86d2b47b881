using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Selects a user's memories that are relevant to a question and formats them for the prompt.</summary>
internal sealed class MemoryPromptBuilder(
    MemoryStore memoryStore,
    MemorySearch memorySearch,
    MemoryPrivacyFilter privacyFilter
)
{
    private const int MaxTokens = 600;
    private const int UntrustedTagTokens = 60;
    private const int MaxRows = 40;

    /// <summary>
    /// Returns one dated line per memory, or null if there are none. Memories that may contain untrusted text are
    /// wrapped in tags and taint the turn.
    /// </summary>
    public async Task<string?> BuildAsync(
        string userName,
        IEnumerable<string> providers,
        Utterance question,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        // An action matches any question about its guest, and rarely helps. A model can read them with recall.
        var rows = await memoryStore.GetAcceptedAsync(userName, cancellationToken);
        rows = [.. rows.Where(row => row.Memory.Source != ActionHistoryRecorder.Source)];
        if (rows.Count <= MaxRows && rows.All(row => IsTrustedFact(row.Memory)))
        {
            // Facts are included whatever the question is, so ranking only matters if they do not all fit.
            var facts = rows.Select(row => row.Memory).OrderBy(memory => memory.Id).Select(Format).ToList();
            if (facts.Sum(CountTokens) <= MaxTokens - UntrustedTagTokens)
            {
                return facts.Count == 0 ? null : string.Join('\n', facts);
            }
        }

        var withheld = await privacyFilter.GetWithheldIdsAsync(userName, providers, cancellationToken);
        rows = [.. rows.Where(row => !withheld.Contains(row.Memory.Id))];
        var names = question
            .NamedResources.Select(m => m.Guest?.Name ?? m.Node?.Name ?? m.Storage?.Name)
            .OfType<string>()
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var lines = new List<string>();
        var untrustedLines = new List<string>();
        var remainingTokens = MaxTokens - UntrustedTagTokens;
        var ranked = await memorySearch.RankAsync(
            userName,
            rows,
            question.Tokenized.Text,
            names,
            MaxRows,
            cancellationToken
        );
        foreach (var match in ranked)
        {
            // Facts and preferences are included even if unrelated to the question, because there are few of them.
            var memory = match.Memory;
            if (!match.IsRelevant && !IsTrustedFact(memory))
            {
                continue;
            }

            var line = Format(memory);
            if ((remainingTokens -= CountTokens(line)) < 0)
            {
                break;
            }

            (memory.Tainted ? untrustedLines : lines).Add(line);
        }

        if (untrustedLines.Count > 0)
        {
            lines.Add(turn.Wrap("memory", string.Join('\n', untrustedLines)));
        }

        return lines.Count == 0 ? null : string.Join('\n', lines);
    }

    private static bool IsTrustedFact(MemoryEntry memory) => memory is { Tier: MemoryTier.Semantic, Tainted: false };

    private static string Format(MemoryEntry memory) => $"- {Timestamps.FormatDate(memory.At)}: {memory.Text}";

    private static int CountTokens(string line) => ContextBudget.EstimateTokens(line) + 1;
}
