using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Resolves the subjects of a message from exact names, pronouns and misspelled names.</summary>
internal static partial class ReferenceResolver
{
    private const int MaxShortMessageWords = 4;

    private static readonly string[] VagueReferences = WordLists.Get("vague-references");

    /// <summary>Returns null if the message refers to an earlier subject that does not exist.</summary>
    public static IReadOnlyList<Mention>? Resolve(Utterance message, DialogueContext context)
    {
        var input = message.Tokenized;
        var named = message.NamedResources;
        if (UnknownGuestId.Find(message) is not null)
        {
            return named;
        }

        if (
            named.Count == 0
            && input.IndexOf("the other") is >= 0 and var other
            && !input.HasPhrase("after the other")
            && input.Words.ElementAtOrDefault(other + 2) is null or "one"
        )
        {
            return context.PreviousTarget is { } earlier ? [AsImplicit(earlier)] : null;
        }

        if (context.Target is not { } subject)
        {
            return named.Count > 0 ? named : FindFuzzyMatches(message);
        }

        var subjects = input.HasAny("them", "they", "both", "these", "those", "their")
            ? [subject, .. context.OtherTargets]
            : new List<Mention> { subject };
        // "Move it to pve1" names the destination but not the guest. In "restart nas, it hangs", the guest is already
        // named.
        if (named.Count > 0)
        {
            return
                named.All(m => m.Guest is null)
                && subject.Guest is not null
                && FindPronoun(input) is >= 0 and var pronounIndex
                && pronounIndex < named[0].At
                ? [.. subjects.Select(AsImplicit), .. named]
                : named;
        }

        if (
            FindPronoun(input) >= 0
            || input.IsFollowUp && input.Words.Count <= MaxShortMessageWords
            || input.Words is ["why"] or ["why", "not"]
        )
        {
            return [.. subjects.Select(AsImplicit)];
        }

        // "Restart the thing" probably means the previous subject, so the match is marked as inexact.
        if (input.HasPhrase(VagueReferences))
        {
            return [AsImplicit(subject) with { Exact = false }];
        }

        // "Take a snapshot first" probably refers to the previous subject.
        if (FindFuzzyMatches(message) is { Count: > 0 } fuzzyMatches)
        {
            return fuzzyMatches;
        }

        if (
            input.Words.Count(word => word is not "quick") <= MaxShortMessageWords
            && Vocabulary.StartsAction(input.Words, 0)
            && !input.Words.Skip(1).Any(Vocabulary.IsGuestNoun)
            && Vocabulary.FindUnknownWords(input).Count == 0
        )
        {
            return [AsImplicit(subject) with { Exact = false }];
        }

        return [];
    }

    /// <summary>
    /// Replaces "this guest", "this node" and "this storage" with the name of the page's resource, or else of the last
    /// one mentioned. On a guest's page, "this node" is the guest's node.
    /// </summary>
    public static string NamePageSubject(string text, DialogueContext context, IReadOnlyList<ClusterView> clusters) =>
        PageReference()
            .Replace(text, match =>
                GetName(context.PageSubject, match, clusters) ?? GetName(context.Target, match, clusters) ?? match.Value
            );

    private static string? GetName(Mention? subject, Match reference, IReadOnlyList<ClusterView> clusters)
    {
        if (reference.Groups["storage"].Success)
        {
            return subject?.Storage is { } storage ? $"storage {storage.Name}" : null;
        }

        if (reference.Groups["node"].Success)
        {
            return subject?.Node?.Name ?? subject?.Guest?.Node;
        }

        if (subject?.Guest is not { } guest)
        {
            return reference.Groups["guest"].Success ? null : subject?.Node?.Name;
        }

        // A name that is shared, or that is not one plain word, would not identify the guest.
        var isUnique =
            MentionFinder.FindAll(TokenizedText.Parse(guest.Name), clusters) is [{ Or.Count: 0 } found]
            && found.Guest?.Vmid == guest.Vmid;
        return isUnique ? guest.Name : $"guest {guest.Vmid}";
    }

    [GeneratedRegex(
        @"\bthis (?:(?<guest>guest|vm|virtual machine|container|ct|lxc)|(?<node>node|host)|(?<storage>storage|datastore)|machine|server|box)(?![\w-])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex PageReference();

    private static Mention AsImplicit(Mention mention) => mention with { At = 0, Length = 0 };

    /// <summary>Returns the index of the first pronoun, or -1. "There is" and "this week" have none.</summary>
    public static int FindPronoun(TokenizedText input) =>
        Lexicon.Default.MarkWords("pronoun", input.Words).DefaultIfEmpty(-1).Min();

    // An ordinary word is not a misspelled name: "next" does not mean nextcloud.
    private static List<Mention> FindFuzzyMatches(Utterance message) =>
        [
            .. Enumerable
                .Range(0, message.Tokenized.Words.Count)
                .Where(i => !message.Lexicon.Contains(message.Tokenized.Words[i]))
                .Select(i => MentionFinder.FindSimilar(message.Tokenized, i, message.SearchedClusters))
                .OfType<Mention>()
                .Take(2),
        ];
}
