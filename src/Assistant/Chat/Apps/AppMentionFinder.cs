using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Assistant.Chat;

/// <summary>Finds the app that a question names, so that the index can fill it in.</summary>
internal sealed class AppMentionFinder(AppNameSource source, LiveClusters clusters)
{
    private const int MaxNameWords = 3;
    private const int MinTypoLength = 6;

    /// <summary>Returns null if the parser has answered the message, or if it names no app.</summary>
    public async Task<AppMention?> FindAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    )
    {
        if (parsed is not Intent.Unrecognized { Miss: not null, IsSmallTalk: false })
        {
            return null;
        }

        var (words, places) = AppPlaces.Find(message);
        var guests = (await source.ListAppsAsync(clusters.All, cancellationToken)).Where(places.Includes).ToList();
        var spellings = AppSubject.ListSpellings(guests).ToLookup(spelling => FuzzyMatcher.Normalize(spelling));
        for (var length = MaxNameWords; length > 0; length--)
        {
            for (var at = 0; at + length <= words.Count; at++)
            {
                var phrase = words.GetRange(at, length);
                var text = FuzzyMatcher.Normalize(string.Concat(phrase));
                var canBeTypo = length == 1 && text.Length >= MinTypoLength && !Vocabulary.IsCorrectlySpelled(text);
                var spelling = spellings[text].FirstOrDefault()
                    ?? spellings.FirstOrDefault(s => canBeTypo && FuzzyMatcher.IsTypo(s.Key, text))?.First();
                if (text.Length > 0 && !phrase.Contains(null) && spelling is not null)
                {
                    var isExplicit =
                        places.Guests.Count > 0 || words.ElementAtOrDefault(at - 1) is "app" or "application";
                    var name = new NamedValue(at, length, "{app}", spelling);
                    if (Create(message, name, guests, isExplicit) is { } app)
                    {
                        return app;
                    }
                }
            }
        }

        var pronoun = ReferenceResolver.FindPronoun(message.Tokenized);
        return pronoun >= 0 && AppSubject.FindPrevious(context, guests) is { } previous
            ? Create(message, new(pronoun, 1, "{app}", previous), guests, isExplicit: true)
            : null;
    }

    private static AppMention? Create(
        Utterance message,
        NamedValue name,
        List<CurrentGuestApps> guests,
        bool isExplicit
    )
    {
        var words = string.Join(' ', message.Tokenized.Words.Skip(name.At).Take(name.Length));
        // A guest is often named after its app. An app of that name in another guest has to be called an app.
        var isShared = !isExplicit && AppSubject.HasOtherMeaning(message.WithText(words));
        var hosts = guests.FindAll(guest =>
            AppLookup.Find(guest.Apps, name.Value).Count > 0
            && (!isShared || name.Value.Equals(guest.Guest.Name, StringComparison.OrdinalIgnoreCase))
        );
        if (hosts is not [var host])
        {
            return hosts.Count == 0 ? null : new(name, null);
        }

        var broken = host.Apps.Count(app => AppProblemRules.FindKind(host, app) is not null);
        var isOnlyFault = broken > 0 && broken == new AppSubject(name.Value, host).Broken.Count;
        return new(name, new Mention(0, 0, true, host.Cluster.Key, host.Guest))
        {
            NeedsDiagnosis = host.Guest.Status is not GuestStatus.Running || isOnlyFault,
            IsGuestName = isShared,
            ModelHint = isShared ? null : AppSubject.CreateHint(words, host),
        };
    }
}
