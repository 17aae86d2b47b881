using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Resolves "the first one" and "the older snapshot" from the rows of the previous answer.</summary>
internal static partial class RowReference
{
    private const int MaxOptions = 5;

    private static readonly string[] Ordinals = ["first", "second", "third", "fourth", "fifth"];

    /// <summary>Returns the message with the row in place of the reference, or null if it refers to no row for certain.</summary>
    public static Utterance? Resolve(Utterance message, DialogueContext context)
    {
        var text = message.Tokenized.Text;
        if (context.IncompleteTemplate is { } template && FindByName(context.Rows, text) is { } named)
        {
            return Rewrite(
                template.Replace(FollowUpParser.Placeholder, named.Reference, StringComparison.Ordinal),
                named
            );
        }

        if (
            Find(message) is not { } reference
            || Select(context.Rows, reference.Groups["which"].Value.ToLowerInvariant()) is not { } row
            || reference.Groups["noun"] is { Success: true } noun && !IsKind(row, noun.Value)
        )
        {
            return null;
        }

        return Rewrite(Replace(text, reference, row.Reference), row);

        Utterance Rewrite(string request, AnswerRow chosen) =>
            message.WithText(request, message.Clusters.Count > 1 ? chosen.Cluster : null);
    }

    /// <summary>Returns the question for a reference that was not resolved, or null if the message has none.</summary>
    public static Intent.DirectReply? AskWhichOne(Utterance message, DialogueContext context)
    {
        // "The oldest snapshot" can be about other things than the previous answer.
        if (Find(message) is not { } reference || reference.Groups["noun"].Success)
        {
            return null;
        }

        var question = context.Rows.Count is > 1 and <= MaxOptions
            ? $"Which one do you mean: {string.Join(" or ", context.Rows.Select(row => row.Name))}?"
            : "Which one do you mean? Give its name or ID.";
        return new(question) { Template = Replace(message.Tokenized.Text, reference, FollowUpParser.Placeholder) };
    }

    // In "roll gitea back to the last one" and "the last snapshot of gitea", the message has its own subject.
    // "Which guest is the oldest?" asks for a row instead of referring to one.
    private static Match? Find(Utterance message)
    {
        var text = message.Tokenized.Text;
        var reference = Reference().Match(text);
        var asksForRow =
            message.Tokenized.StartsWithAny("which", "what")
            && !message.Tokenized.IsFollowUp
            && message.Tokenized.HasPhrase("is the");
        return reference.Success && !asksForRow && message.WithText(text[..reference.Index]).NamedResources.Count == 0
            ? reference
            : null;
    }

    private static AnswerRow? FindByName(IReadOnlyList<AnswerRow> rows, string reply) =>
        rows.FirstOrDefault(row => row.Name.Equals(reply.Trim(), StringComparison.OrdinalIgnoreCase));

    private static AnswerRow? Select(IReadOnlyList<AnswerRow> rows, string which)
    {
        var byAge = rows.All(row => row.CreatedAt is not null) ? rows.OrderBy(row => row.CreatedAt).ToList() : [];
        return which switch
        {
            "older" or "newer" when rows.Count != 2 => null,
            "older" or "oldest" => byAge.FirstOrDefault(),
            "newer" or "newest" or "latest" => byAge.LastOrDefault(),
            "last" when rows is [{ Kind: "task" }, ..] => byAge.LastOrDefault(),
            "last" => rows.ElementAtOrDefault(rows.Count - 1),
            "top" => rows.ElementAtOrDefault(0),
            [>= '1' and <= '9', ..] => rows.ElementAtOrDefault(which[0] - '1'),
            _ => rows.ElementAtOrDefault(Array.IndexOf(Ordinals, which)),
        };
    }

    private static bool IsKind(AnswerRow row, string noun) => row.Kind.Equals(noun, StringComparison.OrdinalIgnoreCase);

    private static string Replace(string text, Match reference, string replacement) =>
        text[..reference.Index] + replacement + text[(reference.Index + reference.Length)..];

    [GeneratedRegex(
        @"\bthe (?<which>first|second|third|fourth|fifth|[1-9](?:st|nd|rd|th)|top|last|older|oldest|newer|newest|latest)"
            + @"(?: one\b| (?<noun>guest|node|storage|snapshot|task)\b(?! (?:of|on|in|from|for)\b)|(?=\W*\z))",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Reference();
}
