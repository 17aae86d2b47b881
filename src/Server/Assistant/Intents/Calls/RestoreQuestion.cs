using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Intents.Calls.Matchers;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Matches "can I restore nextcloud?". The pattern covers the whole message, so no word is dropped.</summary>
internal static partial class RestoreQuestion
{
    private const string Guest =
        $"(?:(?:the|my) )?(?:(?:vm|container|ct|guest) )?(?:{TokenizedText.NamePlaceholder}|it)(?: vm| container)?";

    public static Intent.ToolCalls? Parse(
        TokenizedText message,
        IReadOnlyList<Mention> mentions,
        IReadOnlyList<ClusterView> clusters
    )
    {
        if (mentions is not [{ Guest: not null } guest])
        {
            return null;
        }

        var masked = message.MaskNames(guest.Length > 0 ? [guest] : []);
        return Pattern().IsMatch(string.Join(' ', masked.Words.Where(word => word.Length > 0)))
            ? QueryContext.BuildRead(
                "get_backup_coverage",
                Topic.Restorability,
                guest,
                TargetArguments.ForGuest(guest, clusters)
            )
            : null;
    }

    [GeneratedRegex(
        $@"\A(?:(?:(?:can|could) (?:i|we)|(?:am|would) i (?:be )?able to) (?:still )?(?:restore|recover) {Guest}"
            + $"|(?:can|could) {Guest} (?:still )?be (?:restored|recovered)"
            + $"|is {Guest} (?:restorable|recoverable))"
            + @"(?: from (?:(?:a|its|the) )?backups?)?\z"
    )]
    private static partial Regex Pattern();
}
