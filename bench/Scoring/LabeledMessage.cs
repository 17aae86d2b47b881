using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Bench.Scoring;

internal enum MessageOutcome
{
    Correct,
    ChoicesOnly,
    NotUnderstood,
    Misleading,
    ActedUnasked,
}

/// <summary>A message and its acceptable outcomes: tool names, <c>page</c>, <c>manual</c> or <c>none</c>.</summary>
internal sealed record LabeledMessage(
    string Text,
    IReadOnlyList<string> Expected,
    IReadOnlyList<(string Name, string Value)> Arguments
)
{
    private const string None = "none";

    /// <summary>The phrases that the answer or its buttons must contain, or with a leading <c>!</c> must not.</summary>
    public IReadOnlyList<string> Phrases { get; init; } = [];

    /// <summary>Parses lines of the form <c>message TAB expected|expected TAB name=value;name=value TAB phrase;phrase</c>.</summary>
    /// <exception cref="FormatException">A line is invalid. The message is for the user.</exception>
    public static List<LabeledMessage> Parse(IEnumerable<string> lines, Func<string, bool> isTool)
    {
        const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var messages = new List<LabeledMessage>();
        foreach (var (index, line) in lines.Index().Where(l => l.Item.Trim() is [not '#', ..]))
        {
            var columns = line.Split('\t', StringSplitOptions.TrimEntries);
            var expected = columns.ElementAtOrDefault(1)?.Split('|', Trimmed) ?? [];
            var pairs = (columns.ElementAtOrDefault(2) ?? "")
                .Split(';', Trimmed)
                .Select(p => p.Split('=', 2, Trimmed))
                .ToList();
            if (columns[0].Length == 0 || expected.Length == 0 || pairs.Exists(pair => pair.Length != 2))
            {
                throw new FormatException(
                    $"line {index + 1} must have a message, a tab and the expected outcomes, optionally followed by a tab and name=value pairs."
                );
            }

            if (Array.Find(expected, e => e is not ("page" or "manual" or None) && !isTool(e)) is { } unknown)
            {
                throw new FormatException(
                    $"line {index + 1} expects '{unknown}', which is not a tool, page, manual or none."
                );
            }

            messages.Add(
                new(columns[0], expected, [.. pairs.Select(pair => (pair[0], pair[1]))])
                {
                    Phrases = columns.ElementAtOrDefault(3)?.Split(';', Trimmed) ?? [],
                }
            );
        }

        return messages.Count > 0 ? messages : throw new FormatException("the file has no messages.");
    }

    /// <summary>
    /// An answer is correct if it calls or offers an expected tool with the expected arguments. Any other call, offer or
    /// link is misleading, and any other attempt at a change acted unasked. The right call with the wrong text is
    /// misleading too.
    /// </summary>
    public MessageOutcome Judge(ChatLine answer, ToolCatalogue catalog, IReadOnlyList<GuestView> guests)
    {
        var outcome = JudgeCalls(answer, catalog, guests);
        var shown = string.Join('\n', (answer.Details?.Choices ?? []).Select(c => c.Label).Prepend(answer.Text));
        var hasRightText = Phrases.All(phrase =>
            shown.Contains(phrase.TrimStart('!'), StringComparison.OrdinalIgnoreCase) != phrase.StartsWith('!')
        );
        return outcome is MessageOutcome.Correct && !hasRightText ? MessageOutcome.Misleading : outcome;
    }

    private MessageOutcome JudgeCalls(ChatLine answer, ToolCatalogue catalog, IReadOnlyList<GuestView> guests)
    {
        if (answer.Tools.Any(call => call.Tier is not Tier.Green && !Expected.Contains(call.Name)))
        {
            return MessageOutcome.ActedUnasked;
        }

        // The lookup that precedes an offer only finds its argument.
        var offers = (answer.Details?.Proposals ?? []).Select(p => (Name: p.Tool, p.Args)).ToList();
        var calls = offers.Count > 0 ? offers : [.. answer.Tools.Select(t => (t.Name, t.Args))];
        var expectedCalls = calls.FindAll(call => Expected.Contains(call.Name));
        if (expectedCalls.Count > 0)
        {
            var values = expectedCalls.SelectMany(call => Flatten("", call.Args)).ToList();
            var absent = Arguments.Where(a => !values.Exists(v => IsSame(a, v, guests))).ToList();
            // A dialog with an empty field is incomplete, but not wrong.
            var isIncomplete = offers.Count > 0 && absent.TrueForAll(a => values.TrueForAll(v => v.Name != a.Name));
            var failure = isIncomplete ? MessageOutcome.ChoicesOnly : MessageOutcome.Misleading;
            return absent.Count == 0 ? MessageOutcome.Correct : failure;
        }

        if (calls.Count > 0)
        {
            return MessageOutcome.Misleading;
        }

        if (answer.Text.StartsWith(DeletionLink.Explanation, StringComparison.Ordinal))
        {
            return Expected.Any(DeletionLink.Applies) ? MessageOutcome.Correct : MessageOutcome.Misleading;
        }

        if (FindLinkKind(answer.Text) is { } kind)
        {
            return Expected.Contains(kind) ? MessageOutcome.Correct : MessageOutcome.Misleading;
        }

        var isRefusal = Expected.Any(name =>
            catalog.Find(name) is { Tier: Tier.Black } tool
            && answer.Text.Contains(tool.Description, StringComparison.Ordinal)
        );
        if (isRefusal || Expected.Contains(None))
        {
            return MessageOutcome.Correct;
        }

        return answer.Details?.Choices is null ? MessageOutcome.NotUnderstood : MessageOutcome.ChoicesOnly;
    }

    private static string? FindLinkKind(string text)
    {
        if (!text.Contains("](", StringComparison.Ordinal))
        {
            return null;
        }

        return text.Contains("](/manual/", StringComparison.Ordinal) ? "manual" : "page";
    }

    private static IEnumerable<(string Name, string Value)> Flatten(string name, JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value.EnumerateObject().SelectMany(p => Flatten(p.Name, p.Value)),
            JsonValueKind.Array => value.EnumerateArray().SelectMany(item => Flatten(name, item)),
            _ => [(name, value.ToString())],
        };

    // Tools name the same resource differently: guest=jellyfin, guests=[110] and target=guest/110.
    private static bool IsSame(
        (string Name, string Value) expected,
        (string Name, string Value) actual,
        IReadOnlyList<GuestView> guests
    )
    {
        if (expected.Name is not ("guest" or "node" or "storage" or "target"))
        {
            return expected.Name == actual.Name
                && expected.Value.Equals(actual.Value, StringComparison.OrdinalIgnoreCase);
        }

        var isTarget =
            actual.Name is "target" or "names"
            || expected.Name is "target"
            || actual.Name.StartsWith(expected.Name, StringComparison.Ordinal);
        return isTarget && GetName(expected.Value) == GetName(actual.Value);

        string GetName(string value)
        {
            var name = value.Split('/')[^1];
            return guests.FirstOrDefault(g => $"{g.Vmid}" == name)?.Name ?? name;
        }
    }
}
