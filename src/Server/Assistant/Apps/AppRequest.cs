using System.Text.RegularExpressions;
using Jarvis.Server.Apps;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Apps;

internal enum AppRequestKind
{
    Updates,
    Problems,
    Contents,
    Logs,
    Restart,
    Start,
    Stop,
    Update,
    Cause,
    Status,
}

/// <summary>A message about an app. Each pattern covers the whole message, so none has a time or a condition.</summary>
/// <param name="Kind">What the user asks for.</param>
/// <param name="Name">The user's words for the app. Empty for a question about all apps.</param>
/// <param name="IsExplicit">Whether the message calls it an app or names its guest.</param>
/// <param name="Guests">The guests that the message can mean. Empty if it names none.</param>
/// <param name="Cluster">The key of the cluster that the message names.</param>
internal sealed partial record AppRequest(
    AppRequestKind Kind,
    string Name,
    bool IsExplicit,
    IReadOnlyList<Mention> Guests,
    string? Cluster
)
{
    private const string Polite = "(?:(?:can|could|would|will) you )?";
    private const string Noun = "(?<noun>app|application|(?:docker|podman) container|(?:compose )?(?:stack|project))";
    private const string App = $"(?:(?:the|my) )?(?:{Noun} )?(?<name>.+?)(?: (?:{Noun}|container|service))?";
    private const string Show = $"{Polite}(?:(?:show|get|read|tail|give|display|check|print)(?: me)? )?";
    private const string Logs = "(?:the )?(?:(?:latest|last|recent) )?(?:logs?|log lines)";
    private const string Broken =
        "(?:down|broken|unhealthy|offline|failing|crashing|restarting|stopped|not (?:running|working|responding|healthy|up))";
    private const string Apps = "(?:apps|applications|(?:docker|podman) (?:containers|images))";

    [GeneratedRegex(
        $"^(?:(?:which|what|do any|any)(?: of (?:my|the))? {Apps} (?:have|has|need|needs|with) (?:an |any )?updates?(?: available)?"
            + $"|(?:which|what|are any) {Apps} (?:are )?(?:outdated|out of date)"
            + $"|(?:are there )?any (?:app updates|updates for (?:my |the )?{Apps})|are my {Apps} up to date)$"
    )]
    private static partial Regex UpdatesPattern { get; }

    [GeneratedRegex(
        $"^(?:which|what|are any|are there any|any)(?: of (?:my|the))? {Apps} (?:are |have )?"
            + "(?:down|broken|unhealthy|failing|failed|crashing|crashed|restarting|problems)$"
    )]
    private static partial Regex ProblemsPattern { get; }

    [GeneratedRegex(
        $"^(?:(?:what|(?:which|what) {Apps}) (?:(?:is|are) running|runs?|are)|(?:list|show)(?: me)?(?: the)? {Apps})$"
    )]
    private static partial Regex ContentsPattern { get; }

    [GeneratedRegex($"^(?:(?<noun>docker|podman) logs {App}|{Show}(?:{Logs} (?:of|for|from) {App}|{App} logs?))$")]
    private static partial Regex LogsPattern { get; }

    [GeneratedRegex($"^{Polite}(?:(?<noun>docker|podman) )?(?:restart|bounce) {App}(?: now)?$")]
    private static partial Regex RestartPattern { get; }

    [GeneratedRegex($"^{Polite}(?:(?<noun>docker|podman) )?start {App}(?: now)?$")]
    private static partial Regex StartPattern { get; }

    [GeneratedRegex($"^{Polite}(?:(?<noun>docker|podman) )?(?:stop|shut down) {App}(?: now)?$")]
    private static partial Regex StopPattern { get; }

    [GeneratedRegex($"^{Polite}(?:safely )?(?:update|upgrade) {App}(?: now)?$")]
    private static partial Regex UpdatePattern { get; }

    [GeneratedRegex(
        $"^(?:why is {App} {Broken}|why is not {App} (?:running|working|up)|why (?:did|does|has) {App} "
            + "(?:stop|stopped|crash|crashed|fail|failed|keep (?:crashing|restarting)|not (?:start|work))"
            + $"|what (?:is wrong with|happened to) {App}|(?:diagnose|troubleshoot) {App}|(?!why |is ){App} is {Broken})$"
    )]
    private static partial Regex CausePattern { get; }

    [GeneratedRegex(
        $"^(?:is {App} (?:still )?(?:up and running|running|up|okay|healthy|working|online|{Broken})|how is {App}(?: doing)?"
            + $"|(?:what is |show )?(?:the )?(?:status|state|health|version) of {App}|{App} (?:status|version)"
            + $"|(?:what|which) version (?:is|of) {App}(?: is)?(?: running| installed)?|where (?:does {App} run|is {App}(?: running)?))$"
    )]
    private static partial Regex StatusPattern { get; }

    /// <summary>Returns null if the message has none of the known forms, or if its cluster is ambiguous.</summary>
    public static AppRequest? Parse(Utterance message)
    {
        if (message.Tokenized.IsTooLong || new ClusterScope(message).AskForKey() is not null)
        {
            return null;
        }

        List<string?> words = [.. message.Tokenized.Words];
        var guest = message.NamedResources.LastOrDefault(name =>
            name.Guest is not null && RemovePlace(words, name.At, name.Length)
        );
        // Of clusters with the same name, the one that has the guest is meant.
        var candidates = message.Clusters.OrderBy(view => guest is not null && guest.Cluster != view.Key);
        var cluster = candidates.FirstOrDefault(view =>
            ClusterMention.Find(message.Tokenized, view, message.Clusters) is { } name
            && RemovePlace(words, name.At, name.Length)
        );
        var text = string.Join(' ', words.OfType<string>());
        (AppRequestKind Kind, Regex Pattern)[] forms =
        [
            (AppRequestKind.Updates, UpdatesPattern),
            (AppRequestKind.Problems, ProblemsPattern),
            (AppRequestKind.Contents, ContentsPattern),
            (AppRequestKind.Logs, LogsPattern),
            (AppRequestKind.Restart, RestartPattern),
            (AppRequestKind.Start, StartPattern),
            (AppRequestKind.Stop, StopPattern),
            (AppRequestKind.Update, UpdatePattern),
            (AppRequestKind.Cause, CausePattern),
            (AppRequestKind.Status, StatusPattern),
        ];
        foreach (var (kind, pattern) in forms)
        {
            if (pattern.Match(text) is { Success: true } match)
            {
                var isExplicit = guest is not null || match.Groups["noun"].Success;
                return new(
                    kind,
                    match.Groups["name"].Value,
                    isExplicit,
                    guest is null ? [] : [guest, .. guest.Or],
                    cluster?.Key
                );
            }
        }

        return null;
    }

    /// <summary>Whether the guest is within the places that the message names.</summary>
    public bool Includes(CurrentGuestApps guest) =>
        (Cluster is null || Cluster == guest.Cluster.Key)
        && (Guests.Count == 0 || Guests.Any(g => g.Cluster == guest.Cluster.Key && g.Guest?.Vmid == guest.Guest.Vmid));

    /// <summary>Blanks out a phrase such as "in web" or "on VM 100". Returns false if the name is not in one.</summary>
    private static bool RemovePlace(List<string?> words, int at, int length)
    {
        var start = words.ElementAtOrDefault(at - 1) is "vm" or "guest" or "ct" or "cluster" ? at - 2 : at - 1;
        if (words.ElementAtOrDefault(start) is not ("in" or "on" or "inside"))
        {
            return false;
        }

        for (var index = start; index < at + length; index++)
        {
            words[index] = null;
        }

        return true;
    }
}
