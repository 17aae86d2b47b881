using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The report of a call that has ended.</summary>
/// <param name="Text">The text for the conversation.</param>
/// <param name="SpokenText">A short form, which quotes no output.</param>
/// <param name="IsUntrusted">Whether the text quotes the output of a tool that returns untrusted text.</param>
internal sealed record OutcomeText(string Text, string SpokenText, bool IsUntrusted);

/// <summary>Describes the result of a call or a job for its conversation.</summary>
internal sealed class OutcomeDescriber(SafetyKernel kernel, ActionHistoryRecorder actionHistory)
{
    private const int MaxOutputLength = 4_000;
    private const int MaxErrorLength = 1_000;

    /// <param name="call">The call.</param>
    /// <param name="answer">Its result.</param>
    /// <param name="planSummary">The summary that a user approved, or null.</param>
    public OutcomeText Describe(ChatToolLine call, ToolAnswer answer, string? planSummary) =>
        Describe(call, answer, planSummary, MaxOutputLength);

    /// <summary>Says how far the job got, followed by one line for each step.</summary>
    public OutcomeText Describe(JobOutcome job)
    {
        var outputLength = MaxOutputLength / Math.Max(1, job.Steps.Count(step => step.Answer.Command is not null));
        var steps = job.Steps.Select(step => Describe(step, outputLength)).ToList();
        var stoppedAt = job
            .Steps.TakeWhile(step => step.State is JobStepState.Completed or JobStepState.Skipped)
            .Count();
        var headline = job.Steps.Any(step => step.Answer.IsUnconfirmed)
            ? "The job ran to its end, but not every step is confirmed."
            : "The job is complete.";
        if (job.Steps.All(step => step.Answer.IsNeedless))
        {
            headline = "The job had nothing to do.";
        }

        var spokenText = headline;
        if (stoppedAt < steps.Count)
        {
            var position = job.Steps[stoppedAt].State is JobStepState.Pending ? "before" : "at";
            var done = job.Steps.Count(step => step.State is JobStepState.Completed or JobStepState.Skipped);
            headline = job.RanPastFailure
                ? $"The job completed only {done} of {steps.Count} steps."
                : $"The job stopped {position} step {stoppedAt + 1} of {steps.Count}.";
            spokenText = $"{headline} {steps[stoppedAt].SpokenText}";
        }

        string[] lines =
        [
            $"{headline}{FormatReason(job.OtherStopReason)}",
            .. steps.Select((step, index) => $"{index + 1}. {step.Text}"),
        ];
        return new(string.Join('\n', lines), spokenText, steps.Exists(step => step.IsUntrusted));
    }

    /// <summary>Reports the actions of an answer that ends before they do. A model's reply is slower, and may say "done".</summary>
    public string DescribeStatus(IEnumerable<ActionStep> steps) =>
        string.Join(' ', steps.Select(DescribeStatus).Append("I will report the result here."));

    private string DescribeStatus(ActionStep step)
    {
        var (call, answer) = step;
        var args = AgentLoop.GetDisplayArguments(call);
        if (DescribeSuccess(call.Name, args, answer) is { } done)
        {
            return $"{done}.{answer.VerificationNote}";
        }

        if (answer.Approval is { IsOnlyFileConsent: true } consent)
        {
            return $"Waiting for approval: {consent.Plan.Summary}";
        }

        var label = answer.Status switch
        {
            ToolStatus.Running => "In progress",
            ToolStatus.AwaitingApproval => "Waiting for approval",
            ToolStatus.Refused when answer.Verdict is ActionSequence.SkippedVerdict => "Not run yet",
            ToolStatus.Refused => "Not run",
            ToolStatus.Unknown => "Result unknown",
            ToolStatus.Completed when answer.IsUnconfirmed => "Not confirmed",
            _ => answer.Succeeded ? "Done" : answer.FailureLabel,
        };
        return $"{label}: {actionHistory.Describe(call.Name, args)}.";
    }

    private OutcomeText Describe(StepOutcome step, int outputLength)
    {
        if (step.Answer.Status is not ToolStatus.Refused)
        {
            return Describe(step.Call, step.Answer, null, outputLength);
        }

        var label = step.State is JobStepState.Skipped ? "Not needed" : "Not run";
        var headline = $"{label}: {actionHistory.Describe(step.Call.Name, step.Call.Args)}.";
        return new($"{headline}{FormatReason(step.Answer.Text)}", headline, IsUntrusted: false);
    }

    private OutcomeText Describe(ChatToolLine call, ToolAnswer answer, string? planSummary, int outputLength)
    {
        var command = answer.Command;
        var actionName = actionHistory.Describe(call.Name, call.Args);
        var statusText = command?.Failure
            ?? answer.Status switch
            {
                ToolStatus.Completed when answer.IsUnconfirmed => "Ran",
                ToolStatus.Completed => "Done",
                ToolStatus.Failed => answer.FailureLabel,
                ToolStatus.Unknown => "Result unknown",
                _ => "Refused",
            };
        var details = FormatDetails(answer, command, outputLength);
        var verificationNote = command?.Failure is null ? answer.VerificationNote : "";
        var completed = DescribeSuccess(call.Name, call.Args, answer);
        var headline = completed ?? $"{statusText}: {planSummary?.TrimEnd('.') ?? actionName}";
        // An approved summary has the title already. The call's phrase has only names.
        if (call.Name is GuestChangeTools.ChangeTool && (completed is not null || planSummary is null))
        {
            headline += call.Args.ReadString("title") is { } title
                ? $": “{PlainText.Shown(title, MaxErrorLength)}”"
                : "";
        }

        var quotesOutput =
            answer.IsUnconfirmed
            || details.Length > 0
                && answer.Status is not ToolStatus.Refused
                && ActionFormatter.DescribeUpgrade(answer) is null;
        var spokenStatus = answer.IsUnconfirmed ? "Not confirmed" : statusText;
        return new(
            $"{headline}.{verificationNote}{details}",
            completed is null ? $"{spokenStatus}: {actionName}." : $"{completed}.",
            quotesOutput && kernel.Invoker.Catalogue.Find(call.Name) is { Outside: true }
        );
    }

    /// <summary>Returns what a call did, in the past tense. Null unless it is known to have succeeded.</summary>
    private string? DescribeSuccess(string tool, JsonElement args, ToolAnswer answer) =>
        answer.Headline
        ?? (answer.Succeeded && !answer.IsUnconfirmed ? actionHistory.DescribeCompleted(tool, args) : null);

    /// <summary>Returns the error of a failed call, or the output of a command, image analysis or upgrade.</summary>
    private static string FormatDetails(ToolAnswer answer, ToolCommandResult? command, int outputLength)
    {
        if (answer.Status is not ToolStatus.Completed)
        {
            return answer.IsNeedless ? "" : FormatReason(answer.Text);
        }

        if (command is not null)
        {
            return FormatOutput(command.Output, outputLength) + FormatOutput(command.Errors, outputLength);
        }

        return answer is { Tool: "analyze_camera_snapshot", Result: { } analysis }
            ? FormatOutput(analysis.ReadString("answer") ?? "", outputLength)
            : ActionFormatter.DescribeUpgrade(answer) ?? "";
    }

    private static string FormatReason(string? reason) =>
        string.IsNullOrEmpty(reason) ? "" : $" {PlainText.Shown(reason, MaxErrorLength)}";

    private static string FormatOutput(string output, int maxLength) =>
        PlainText.Stripped(output).Trim() is { Length: > 0 } text ? $"\n{ShortText.Truncate(text, maxLength)}" : "";
}
