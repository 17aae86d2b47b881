namespace Jarvis.Assistant.Chat;

/// <summary>Checks an interpretation against every word of its message. A word is accounted for if the lexicon lists it
/// under a facet of the interpretation, if it is a name that the calls use, or if it only explains the request.</summary>
/// <param name="Tokens">The words and names of the message.</param>
/// <param name="Unaccounted">The indexes of the tokens that the interpretation would drop.</param>
/// <param name="IsAction">Whether the interpretation is a change.</param>
internal sealed record WordCoverage(IReadOnlyList<Token> Tokens, IReadOnlyList<int> Unaccounted, bool IsAction)
{
    public bool IsComplete => Unaccounted.Count == 0;

    /// <summary>Whether the interpretation needs no check, because its grammar already matched the whole message, or
    /// because it passes the text on unchanged.</summary>
    public static bool IsExempt(Intent intent) =>
        intent
            is { BypassesModel: true }
                or Intent.Greeting
                or Intent.DirectReply { ExtraFacets.Count: 0 }
                or Intent.ToolCalls
                {
                    ExtraFacets.Count: 0,
                    Requests: [{ Tool: "remember" or "recall" or "forget" or "set_reminder" }],
                };

    public static WordCoverage Check(
        Utterance message,
        Intent intent,
        IReadOnlyList<Mention> mentions,
        HomeEntityNames homeNames
    )
    {
        var lexicon = message.Lexicon;
        var usage = intent is Intent.ToolCalls calls ? new NameUsage(calls, message, homeNames) : null;
        var facets = Facets.FromIntent(intent);
        var isAction = facets.Contains(Facets.Action);
        // A word that only resembles a name stays a word, unless the interpretation uses that name.
        var names = mentions
            .Where(m => !m.Exact && usage?.IsUsed(m) is not false)
            .Concat(message.NamedResources)
            .ToList();
        var words = Token.Split(message, names);
        // In "delete the friday snapshot on friday", only one "friday" can be the argument.
        var repeatedTimes = isAction ? FindRepeatedTimeWords(words, lexicon) : [];
        var tokens = words.Select(t => repeatedTimes.Contains(t.Text) ? t : Classify(t, usage)).ToList();

        var accounted = lexicon.Mark(tokens, lexicon.Sections.Where(facets.Contains));
        accounted.ExceptWith(lexicon.Mark(tokens, facets.Select(facet => $"not:{facet}")));
        if (isAction)
        {
            accounted.UnionWith(
                ReasonClauses
                    .Find(tokens, lexicon)
                    .Where(i => tokens[i].Name is not { } name || name.Guest is not null || name.Node is not null)
            );
        }

        var unaccounted = Enumerable
            .Range(0, tokens.Count)
            .Where(i => !accounted.Contains(i) && !IsUsed(tokens[i]))
            .ToList();
        return new(tokens, unaccounted, isAction);

        bool IsUsed(Token token) =>
            token.Name is { } name
                ? usage?.IsUsed(name) is not false
                : usage?.IsDeviceName(token.Text) is true || IsCluster(token.Text);

        bool IsCluster(string word) =>
            message.Clusters.Any(c =>
                ClusterMention.Find(message.Tokenized, c, message.Clusters)?.ContainsWord(message.Tokenized, word)
                    is true
                && (message.Clusters.Count == 1 || usage?.IsValue(c.Key) is true)
            );
    }

    private static HashSet<string> FindRepeatedTimeWords(IReadOnlyList<Token> tokens, Lexicon lexicon) =>
        [
            .. lexicon
                .Mark(tokens, "time")
                .Select(i => tokens[i].Text)
                .Where(word => tokens.Count(t => t.Text == word) > 1),
        ];

    private static Token Classify(Token token, NameUsage? usage)
    {
        if (usage is null)
        {
            return token;
        }

        var added = token.Name switch
        {
            null when usage.IsValue(token.Text) => "<value>",
            { } name when usage.IsTarget(name) => "<target>",
            { Guest: not null } name when !usage.IsUsed(name) => Token.SparedClass,
            _ => null,
        };
        return added is null ? token : token with { Classes = [.. token.Classes, added] };
    }
}
