using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Answers a question such as "will that cause downtime?" from the plan that awaits approval.</summary>
internal static class PlanQuestion
{
    public static bool IsIn(Utterance message) =>
        message.NamedResources.Count == 0
        && (message.Tokenized.HasQuestionMark || message.Lexicon.Matches("match.question", Token.Split(message, [])))
        && message.Lexicon.Matches("plan.question", Token.Split(message, []));

    /// <summary>Warnings are only counted, because they can quote untrusted text.</summary>
    public static Intent.DirectReply Answer(ShownPlan plan)
    {
        var interrupted = ListTargets(plan, Effect.Interrupts);
        var removed = ListTargets(plan, Effect.Removes);
        var warnings = plan.WarningDetails.Count;
        string?[] sentences =
        [
            plan.Summary,
            interrupted is null ? "The plan lists no interruption" : $"It interrupts {interrupted}",
            removed is null ? null : $"It removes {removed}",
            plan.Duration is null ? null : $"Duration: {plan.Duration}",
            plan.Undo is null ? null : $"Undo: {plan.Undo}",
            warnings == 0 ? null : $"Read the {DisplayFormat.Pluralize(warnings, "warning")} in the approval request",
            "It is still waiting for your approval",
        ];
        return new(string.Join(' ', sentences.OfType<string>().Select(sentence => $"{sentence.TrimEnd('.')}.")))
        {
            KeepsPlan = true,
        };
    }

    private static string? ListTargets(ShownPlan plan, Effect effect)
    {
        var names = plan
            .Targets.Where(shown => shown.Effect == effect)
            .Select(shown => shown.Target?.Name ?? shown.Target?.Id ?? shown.Text)
            .ToList();
        return names.Count == 0 ? null : DisplayFormat.List(names);
    }
}
