using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>A message with one reading of the names in it, prepared for a search of the capability index.</summary>
internal sealed record MatchRequest(
    Utterance Message,
    IReadOnlyList<Mention> Mentions,
    HomeEntityNames HomeNames,
    DateTimeOffset Now
)
{
    private const int MaxFollowUpWords = 4;

    public IReadOnlyList<Token> Tokens { get; } = Token.Split(Message, Mentions);

    /// <summary>Whether the subject is that of the previous message, although no word refers to it.</summary>
    public bool IsSubjectAssumed { get; init; }

    public Mention? FirstMention => Mentions.Count > 0 ? Mentions[0] : null;

    /// <summary>The message with its names and numbers replaced by the placeholders that the examples use.</summary>
    public string SearchText => string.Join(' ', Tokens.Select(ToSearchWord));

    /// <summary>The words that are neither names nor fillers.</summary>
    public IReadOnlyList<string> ContentWords => field ??= FindContentWords();

    /// <summary>Whether the message asks for information. "Can you …?" is a request.</summary>
    public bool IsQuestion => Message.SentenceType is not SentenceType.Request && Matches("match.question");

    /// <summary>Whether the message only reports something, as in "nextcloud is back up".</summary>
    public bool IsStatement => Message.SentenceType is not SentenceType.Request && Matches("match.statement");

    public bool IsHowTo => Matches("match.how-to");

    /// <summary>
    /// Returns every reading of the names: as the parser resolved them, with a name that a guest and a storage share
    /// as the storage, and as ordinary words ("backup server", or a word that only resembles a name).
    /// </summary>
    public static IEnumerable<MatchRequest> CreateReadings(
        Utterance message,
        DialogueContext context,
        HomeEntityNames homeNames,
        DateTimeOffset now
    )
    {
        var mentions = ReferenceResolver.Resolve(message, context) ?? [];
        if (mentions.Count == 0 && context.Target is { } subject && message.Tokenized.Words.Count <= MaxFollowUpWords)
        {
            // "Any updates?" after a question about a node.
            yield return new(message, [subject with { At = 0, Length = 0 }], homeNames, now)
            {
                IsSubjectAssumed = true,
            };
        }

        yield return new(message, mentions, homeNames, now);
        if (mentions.Any(m => m is { Guest: not null, Storage: not null }))
        {
            yield return new(
                message,
                [.. mentions.Select(m => m.Storage is null ? m : m with { Guest = null })],
                homeNames,
                now
            );
        }

        if (mentions.Count > 0)
        {
            yield return new(message, [], homeNames, now);
        }
    }

    public bool Matches(string section) => Message.Lexicon.Matches(section, Tokens);

    /// <summary>Returns the words such as "remove" or "off" that reverse a request, and that did not become an argument.</summary>
    public List<string> FindReversals(IReadOnlySet<int> used) =>
        [.. Message.Lexicon.Mark(Tokens, "match.reversal").Except(used).Select(index => Tokens[index].Text)];

    /// <summary>
    /// Whether the message has a time, condition or negation that a change would ignore.
    /// </summary>
    /// <param name="used">The indexes of the tokens that became arguments of the change.</param>
    /// <param name="vocabulary">The words that describe the change.</param>
    /// <param name="schedule">The change's own schedule parameter, if it has one.</param>
    public bool HasQualifier(IReadOnlySet<int> used, CapabilityVocabulary vocabulary, ToolParameter? schedule)
    {
        var lexicon = Message.Lexicon;
        var harmless = lexicon.Mark(Tokens, "any", "guard.description", "match.description");
        harmless.UnionWith(used);
        // In "delete the schedule", the word names the object.
        harmless.UnionWith(
            Tokens.Index().Where(t => t.Item.Text is "schedule" && vocabulary.IsInName("schedule")).Select(t => t.Index)
        );
        if (schedule is not null)
        {
            harmless.UnionWith(lexicon.Mark(Tokens, schedule.IsRequired ? "time" : "match.new-schedule"));
        }

        // "Without downtime" and "roll back if it breaks" are what the tool does anyway, as its examples show.
        foreach (var match in lexicon.Find("condition", Tokens).Concat(lexicon.Find("match.exclusion", Tokens)))
        {
            var clause = string.Join(' ', Tokens.Skip(match.Start).Select(t => t.Text));
            if (vocabulary.HasExampleEndingIn(clause))
            {
                harmless.UnionWith(match.Marked);
            }
        }

        var qualifiers = lexicon.Mark(Tokens, "time", "condition", "guard.negation", "match.exclusion");
        // An unknown phrase such as "on boxing day" may be a time.
        var unknownPhrases = lexicon
            .Find("guard.preposition", Tokens)
            .Where(m => !lexicon.Mark(Tokens, "guard.particle").Contains(m.Start))
            .Select(m => m.End - 1)
            .Where(i => Tokens[i].Classes.Contains("<unknown>") && !vocabulary.Contains(Tokens[i].Text));
        return !harmless.IsSupersetOf(qualifiers.Concat(unknownPhrases));
    }

    private List<string> FindContentWords()
    {
        var fillers = Message.Lexicon.Mark(Tokens, "any", "read", "period", "match.how-to");
        return
        [
            .. Tokens
                .Where((t, i) => t.Name is null && !fillers.Contains(i) && !Vocabulary.IsStopWord(t.Text))
                .Select(t => t.Text),
        ];
    }

    private string ToSearchWord(Token token)
    {
        var name = token.Name ?? (token.Text is "it" or "its" ? Mentions.FirstOrDefault(m => m.Length == 0) : null);
        return name switch
        {
            { Guest: not null } => "{guest}",
            { Node: not null } => "{node}",
            { Storage: not null } => "{storage}",
            not null => "{name}",
            _ when token.Classes.Contains("<size>") => "{number} GB",
            _ when token.Text.All(char.IsAsciiDigit) => "{number}",
            _ => token.Text,
        };
    }
}
