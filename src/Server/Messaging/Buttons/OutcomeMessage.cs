using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Describes how an approved call ended. An error can quote a command's output, so it stays in the dashboard.</summary>
internal static class OutcomeMessage
{
    private const string ErrorHint = "See Activity in the dashboard for the error.";
    private const string ExclusionHint = "At least one target was excluded. See Activity in the dashboard.";

    /// <param name="title">The action, without a final period.</param>
    /// <param name="outcome">Null if the gate no longer knows the run.</param>
    public static string Describe(string title, ToolOutcome? outcome)
    {
        var headline = outcome?.Summary?.MatchesRequest() is false ? outcome.Summary.Headline : null;
        var hasExclusions = outcome?.Summary?.Targets.Any(target => target.Outcome is TargetOutcome.Excluded) is true;
        return outcome switch
        {
            ToolOutcome.Completed completed
                when ToolCommandResult.FromOutput(completed.Output)?.Failure is { } failure => $"{failure}: {title}.",
            { Result: RunResult.NothingToDo } when hasExclusions => $"Nothing to do: {title}. {ExclusionHint}",
            { Result: RunResult.NothingToDo } => $"Nothing to do: {title}.",
            { Result: RunResult.PartlyDone } => $"Partly done: {title}. {headline}. {ErrorHint}",
            { Result: RunResult.Undone } => $"Failed and rolled back: {title}. {ErrorHint}",
            ToolOutcome.Completed { Result: RunResult.Unknown } => $"Ran: {title}. {outcome.Verification?.Describe()}",
            ToolOutcome.Completed => $"Done: {headline ?? title}. {outcome.Verification?.Describe()}".TrimEnd(),
            ToolOutcome.Failed => $"Failed: {title}. {ErrorHint}",
            _ => $"Result unknown: {title}. Jarvis does not repeat the action. Check its target in the dashboard.",
        };
    }
}
