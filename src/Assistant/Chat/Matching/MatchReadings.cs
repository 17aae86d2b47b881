namespace Jarvis.Assistant.Chat;

/// <summary>Lists the ways to read the names of a message. The index is searched for each of them.</summary>
internal static class MatchReadings
{
    private const int MaxFollowUpWords = 4;

    /// <summary>
    /// Returns the names as the parser resolved them, with a name that a guest and a storage share as the storage, and
    /// as ordinary words ("backup server"). Further readings have an app, a camera, a device or a typo.
    /// </summary>
    public static List<MatchRequest> Create(ParsedMessage parsed, DateTimeOffset now)
    {
        var (message, _, context, homeNames) = parsed;
        var names = ReferenceResolver.Resolve(message, context) ?? [];
        var scope = new ClusterScope(message);
        var mentions = names.Where(m => m.Length == 0 || !scope.Covers(m.At)).ToList();
        // In "the app web", the name does not mean the guest.
        mentions.RemoveAll(m =>
            m.Length > 0 && parsed.App is { IsGuestName: false } explicitApp && explicitApp.Name.Covers(m.At)
        );
        List<MatchRequest> readings = [];
        if (mentions.Count == 0 && context.Target is { } subject && message.Tokenized.Words.Count <= MaxFollowUpWords)
        {
            // "Any updates?" after a question about a node.
            readings.Add(Read([subject with { At = 0, Length = 0 }]) with { IsSubjectAssumed = true });
        }

        var plain = Read(mentions);
        readings.Add(plain);
        var shared = mentions.Where(m => m is { Guest: not null, Storage: not null });
        if (shared.Any(m => message.Tokenized.Words.ElementAtOrDefault(m.At + m.Length) is not ("vm" or "container")))
        {
            readings.Add(Read([.. mentions.Select(m => m.Storage is null ? m : m with { Guest = null })]));
        }

        if (mentions.Count > 0)
        {
            readings.Add(Read([]) with { IsSubjectDropped = mentions.All(m => m.Length == 0) });
        }

        // "Docker" can be a tag, and "the Docker containers in web" are not the guests that have it.
        if (plain.HasResource && mentions.Exists(m => (m.Tag ?? m.Pool) is not null))
        {
            readings.Add(Read(mentions.FindAll(MatchRequest.IsResource)));
        }

        // A cluster can be named Home, and "who is at home?" is not about it.
        if (scope.Clusters.Count > 0)
        {
            readings.Add(Read(names) with { Clusters = [] });
        }

        if (message.Corrected.WasCorrected)
        {
            readings.Add(plain with { UsesCorrections = true });
        }

        if (parsed.App is { } app)
        {
            readings.Add(Read(app.Host is null ? [] : [app.Host]) with { Value = app.Name, App = app });
        }

        var named = mentions.Where(m => m.Length > 0 && m.Exact).ToList();
        readings.AddRange(
            FindValues(plain).Select(value => Read(named.FindAll(m => m.At != value.At)) with { Value = value })
        );
        readings.AddRange(
            from token in plain.Tokens
            where token.Name is null && !Vocabulary.IsCoreWord(token.Text)
            // In "what is in infra", no word says that a tag or pool is meant.
            from found in message.WithText($"tagged {token.Text}").NamedResources
            where (found.Tag ?? found.Pool) is not null
            select Read([.. named, found with { At = token.Position }]) with
            {
                Value = new(token.Position, 1, MatchRequest.AnyName, token.Text),
            }
        );
        return readings;

        MatchRequest Read(IReadOnlyList<Mention> subjects) => new(message, subjects, homeNames, message.ToLocal(now));
    }

    private static IEnumerable<NamedValue> FindValues(MatchRequest request)
    {
        var (input, clusters) = (request.Message.Tokenized, request.Message.Clusters);
        // A guest can also be named "garden". The guest wins unless the message mentions a camera.
        var namesCamera = input.HasAny("camera", "cam");
        if (HomeEntityNames.FindIn(input, request.HomeNames.Cameras, namesCamera ? [] : clusters) is var (camera, at))
        {
            yield return new(at.At, at.Length, "{camera}", camera.Id);
        }

        if (HomeEntityNames.FindIn(input, request.HomeNames.Entities, clusters) is var (device, position))
        {
            yield return new(position.At, position.Length, "{device}", device.Id);
        }

        // The only unknown word can be what to search for, or the name of a person.
        var unknown = request.Tokens.Where(t => t.Classes.Contains("<unknown>") && !Vocabulary.IsKnownWord(t.Text));
        if (unknown.Concat(request.Tokens.Where(t => t.Name is { Exact: false })).ToList() is [var word])
        {
            yield return new(word.Position, 1, MatchRequest.AnyName, word.Text);
        }
    }
}
