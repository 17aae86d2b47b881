using Jarvis.Automation.Jobs;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>A message that takes back the previous request: "no wait", "cancel that", "yes but tomorrow".</summary>
internal sealed record Retraction
{
    /// <summary>What follows the retraction, such as "the other one".</summary>
    public required IReadOnlyList<Token> Rest { get; init; }

    /// <summary>The names in the retraction itself, as in "cancel the restart of postgres".</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>It says "cancel" or the like, so it can also refer to a request before the last answer.</summary>
    public bool IsExplicit { get; init; }

    /// <summary>It forbids an action whose verb occurs again in the rest: "don't stop it, I mean stop nas".</summary>
    public bool RepeatsForbiddenVerb { get; init; }

    /// <summary>It asks for the previous action at another time or under a condition.</summary>
    public bool Postpones { get; init; }

    public static Retraction? Find(Utterance message)
    {
        var lexicon = message.Lexicon;
        var tokens = Token.Split(message, message.NamedResources);
        var isQualified = lexicon.Matches("time", tokens) || lexicon.Matches("condition", tokens);
        if (
            isQualified
            && lexicon.Find("postponement", tokens).Exists(m => m.Start == 0)
            && !lexicon.Matches("not:postponement", tokens)
        )
        {
            return new() { Rest = [], Postpones = true };
        }

        var matches = lexicon.Find("retraction", tokens);
        var end = 0;
        while (matches.Where(m => m.Start == end).MaxBy(m => m.End) is { } next)
        {
            end = next.End;
        }

        if (end == 0 && !lexicon.Matches("retraction.correction", tokens))
        {
            return null;
        }

        var retractionTokens = tokens.Take(end).ToList();
        return new()
        {
            Rest = [.. tokens.Skip(end)],
            Names = [.. retractionTokens.Select(t => t.Name?.Called).OfType<string>()],
            IsExplicit = lexicon.Matches("retraction.explicit", retractionTokens),
            RepeatsForbiddenVerb =
                lexicon.Matches("prohibition", retractionTokens)
                && retractionTokens.SkipWhile(t => t.Text is not "not").ElementAtOrDefault(1) is { } verb
                && tokens.Skip(end).Any(t => t.Corrected == verb.Corrected),
        };
    }

    /// <summary>Whether it also applies to older requests. A plain "no" replies only to the last answer.</summary>
    public bool IncludesEarlierRequests(DialogueContext context) =>
        IsExplicit && context.Proposal is null && context.Approvals.Count == 0 || Names.Count > 0;

    /// <summary>Says what the retraction did to the previous request; null if there was none to retract.</summary>
    public static string? DescribeEffect(DialogueContext context)
    {
        if (context.Withdrawn.Count > 0)
        {
            return $"Withdrew the request to {DisplayFormat.List(context.Withdrawn)}. {context.Cancellation}".TrimEnd();
        }

        if (context.Cancellation is { } cancellation)
        {
            return cancellation;
        }

        if (context.Proposal is not null)
        {
            return "All right, no action was taken.";
        }

        if (context.LastActions is [{ Tool: JobTools.RunTool, Status: ToolStatus.Running }])
        {
            return "The job is still running. Say “cancel that” to stop it.";
        }

        var ran = context.LastActions.Where(d => d.Status is ToolStatus.Completed or ToolStatus.Running).ToList();
        var advice = context.LastActions.All(UndoIntentParser.CanUndo) ? " Say “undo that” to reverse it." : "";
        return context.Previous is { Action: not null } && ran.Count > 0
            ? $"It is too late to cancel “{DisplayFormat.List(ran.Select(d => d.Description))}”.{advice}"
            : null;
    }
}
