using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Assistant.Chat;

/// <summary>A guest or app that a message may describe.</summary>
/// <param name="Phrase">The user's words for it.</param>
/// <param name="Label">Its name for the answer.</param>
/// <param name="Message">The message with its name in place of the phrase.</param>
internal sealed record PurposeMatch(string Phrase, string Label, string Message);

/// <summary>Finds what "the ad blocker" means, from the catalog of apps and the purposes in the guests' notes.</summary>
internal sealed partial class PurposeMatcher(AppNameSource source, LiveClusters clusters)
{
    /// <summary>The words after an article. The lookahead lets the matches of two articles overlap.</summary>
    [GeneratedRegex(@"\b(?:the|my|our)(?=(?: (?<word>[\w-]+)){1,3})", RegexOptions.IgnoreCase)]
    private static partial Regex Description { get; }

    /// <summary>Returns the meanings of the first and longest phrase that has any.</summary>
    public async Task<List<PurposeMatch>> FindAsync(Utterance message, CancellationToken cancellationToken)
    {
        var text = message.Tokenized.Text;
        if (
            message.Tokenized.IsTooLong
            || message.NamedResources.Any(name => name.Guest is not null)
            || !Description.IsMatch(text)
        )
        {
            return [];
        }

        var apps = await source.ListAppsAsync(clusters.All, cancellationToken);
        var meanings =
            from article in Description.Matches(text)
            let words = article.Groups["word"].Captures
            from last in words.Reverse()
            let end = last.Index + last.Length
            // In "the DNS server of pve1", the phrase is a setting.
            where !text.AsSpan(end).StartsWith(" of ", StringComparison.OrdinalIgnoreCase)
            let phrase = text[words[0].Index..end]
            select FindNames(phrase, apps)
                .Select(found => new PurposeMatch(
                    phrase,
                    found.Label,
                    text[..article.Index] + found.Name + text[end..]
                ))
                .DistinctBy(match => match.Message)
                .ToList();
        return meanings.FirstOrDefault(matches => matches.Count > 0) ?? [];
    }

    private IEnumerable<(string Name, string Label)> FindNames(string phrase, IReadOnlyList<CurrentGuestApps> apps)
    {
        var wanted = FuzzyMatcher.Normalize(phrase);
        var words = TokenizedText.Parse(phrase).Words;
        // Notes mention backups, disks and networks too, so a phrase needs a word that means nothing else.
        var isSpecific = !words.All(Vocabulary.IsKnownWord) && !words.Any(Vocabulary.IsStopWord);
        foreach (var cluster in clusters.All)
        {
            foreach (var guest in cluster.Current.View.Guests.Where(guest => !guest.Missing && !guest.Template))
            {
                var inside = apps.Where(host => host.Cluster.Key == cluster.Key && host.Guest.Vmid == guest.Vmid)
                    .SelectMany(host => host.Apps)
                    .Select(app => AppCatalog.Find(app.App))
                    .FirstOrDefault(HasPurpose);
                var notes = cluster.Configs.FindPurpose(guest.Vmid) ?? "";
                var isNoted = isSpecific && TokenizedText.Parse(notes).HasPhrase(string.Join(' ', words));
                if (HasPurpose(AppCatalog.FindByName(guest.Name)) || (inside is null && isNoted))
                {
                    yield return (guest.Name, guest.DisplayName);
                }
                else if (inside is not null)
                {
                    var isUnique = apps.Count(host => host.Apps.Any(app => AppCatalog.Find(app.App) == inside)) == 1;
                    // The index looks for the app's own spelling: pihole, not Pi-hole.
                    var plain = FuzzyMatcher.Normalize(inside.Title);
                    var title = AppSubject.ListSpellings(apps).Contains(plain) ? plain : inside.Title;
                    var name = isUnique ? title : $"{title} in {guest.Name}";
                    yield return (name, $"{inside.Title} in {guest.DisplayName}");
                }
            }
        }

        bool HasPurpose(KnownApp? app) =>
            app?.Purposes.Any(purpose => FuzzyMatcher.Normalize(purpose) == wanted) is true;
    }
}
