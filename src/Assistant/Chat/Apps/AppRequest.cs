using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>A request to change an app. Each pattern covers the whole message, so none has a time or a condition.</summary>
/// <param name="Kind">What the user asks for. An update is a change.</param>
/// <param name="Name">The user's words for the app.</param>
/// <param name="IsExplicit">Whether the message calls it an app or names its guest.</param>
/// <param name="Places">The guest and the cluster that the message names.</param>
internal sealed partial record AppRequest(ActionKind Kind, string Name, bool IsExplicit, AppPlaces Places)
{
    private const string Polite = "(?:(?:can|could|would|will) you )?";
    private const string Noun = "(?<noun>app|application|(?:docker|podman) container|(?:compose )?(?:stack|project))";
    private const string App = $"(?:(?:the|my) )?(?:{Noun} )?(?<name>.+?)(?: (?:{Noun}|container|service))?";

    /// <summary>The group of each verb is named after its <see cref="ActionKind"/>.</summary>
    private const string Verb =
        "(?:(?<Restart>restart|bounce)|(?<Start>start)|(?<Stop>stop|shut down)|(?:safely )?(?<Change>update|upgrade))";

    [GeneratedRegex($"^{Polite}(?:(?<noun>docker|podman) )?{Verb} {App}(?: now)?$")]
    private static partial Regex Pattern { get; }

    /// <summary>Returns null if the message has none of the known forms, or if its cluster is ambiguous.</summary>
    public static AppRequest? Parse(Utterance message)
    {
        if (message.Tokenized.IsTooLong || new ClusterScope(message).AskForKey() is not null)
        {
            return null;
        }

        var (words, places) = AppPlaces.Find(message);
        if (Pattern.Match(string.Join(' ', words.OfType<string>())) is not { Success: true } match)
        {
            return null;
        }

        var kind = Enum.GetValues<ActionKind>().First(value => match.Groups[$"{value}"].Success);
        return new(kind, match.Groups["name"].Value, places.Guests.Count > 0 || match.Groups["noun"].Success, places);
    }
}
