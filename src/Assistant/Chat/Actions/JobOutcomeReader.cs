using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A step of a job that has ended, as the line and the answer that it would have had as a single call.</summary>
internal sealed record StepOutcome(JobStepState State, ChatToolLine Call, ToolAnswer Answer);

/// <summary>The steps of a job that has ended, and why it stopped if the result of a step does not say so.</summary>
internal sealed record JobOutcome(IReadOnlyList<StepOutcome> Steps, string? OtherStopReason)
{
    /// <inheritdoc cref="Job.RanPastFailure"/>
    public bool RanPastFailure { get; init; }
}

/// <summary>Reads what each step of a conversation's job did from the gate's records, which outlast a restart.</summary>
internal sealed class JobOutcomeReader(SafetyKernel kernel)
{
    /// <summary>Returns null for any other call, and for a job that has not ended or never started.</summary>
    public JobOutcome? Find(ChatToolLine call, string userName)
    {
        if (
            call is not { Name: JobTools.RunTool, IsOpen: false, AuditId: { } id }
            || FindJob(id, userName) is not { } job
        )
        {
            return null;
        }

        var isExplained =
            job.Steps.Any(step => job.StopReason == (step.Detail ?? step.Verification?.Describe()))
            || job.RanPastFailure && job.Steps[^1].State is not JobStepState.Pending;
        return new([.. job.Steps.Select(step => ReadStep(call, step))], isExplained ? null : job.StopReason)
        {
            RanPastFailure = job.RanPastFailure,
        };
    }

    /// <summary>Returns the answers that the steps of a job would have had as single calls, or null if it has not ended.</summary>
    public List<ToolAnswer>? FindAnswers(ToolAnswer answer, string userName)
    {
        if (answer.Status is ToolStatus.Running || FindJob(answer.AuditId, userName) is not { } job)
        {
            return null;
        }

        var stateRefusal = Verdict.NameOf(VerdictCode.DenyState);
        var reason = job.Steps.Any(step => step.HasFailed) ? ActionSequence.FailureReason : job.StopReason;
        return
        [
            .. job.Steps.Select(step =>
                step.State switch
                {
                    JobStepState.Pending => CreateAnswer(step, ActionSequence.SkippedVerdict) with { Text = reason },
                    JobStepState.Skipped or JobStepState.Refused => CreateAnswer(step, stateRefusal),
                    _ => FindOutput(step) ?? CreateAnswer(step, answer.Verdict),
                }
            ),
        ];
    }

    /// <summary>Returns the steps of a job with their own statuses, or any other call unchanged.</summary>
    public IEnumerable<ChatToolLine> ListSteps(ChatToolLine call, string userName) =>
        Find(call, userName)?.Steps.Select(step => step.Call) ?? JobCalls.ListSteps(call);

    private Job? FindJob(string id, string userName)
    {
        try
        {
            return kernel.Jobs.Find(id, new Caller.Model { User = userName, Role = Role.Viewer });
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure. The job is then reported as a whole.
            return null;
        }
    }

    private StepOutcome ReadStep(ChatToolLine job, JobStep step)
    {
        var answer = CreateAnswer(step, job.Verdict ?? "");
        var call = job with
        {
            Name = step.Tool,
            Args = JsonElement.Parse(step.Arguments),
            Tier = answer.Tier,
            Status = answer.Status,
            IsError = answer.IsError,
            AuditId = step.AuditId,
            Verification = step.Verification?.State,
            Result = answer.Summary?.Result,
        };
        return new(step.State, call, FindOutput(step) ?? answer);
    }

    private ToolAnswer CreateAnswer(JobStep step, string verdict) =>
        new()
        {
            Tool = step.Tool,
            Status = step.State switch
            {
                JobStepState.Completed => ToolStatus.Completed,
                JobStepState.Failed => ToolStatus.Failed,
                JobStepState.Running or JobStepState.Unknown => ToolStatus.Unknown,
                _ => ToolStatus.Refused,
            },
            Verdict = verdict,
            AuditId = step.AuditId ?? "",
            Tier = kernel.Invoker.Catalogue.Find(step.Tool)?.Tier,
            Text = step.Detail,
            Verification = step.Verification,
            Summary = FindSummary(step),
        };

    private RunSummary? FindSummary(JobStep step) =>
        step switch
        {
            { State: JobStepState.Skipped } => RunSummary.NothingToDo(step.Detail),
            { Result: not null, AuditId: { } id } => kernel.Invoker.Find(id)?.Summary,
            _ => null,
        };

    // A command with a non-zero exit code fails its step, and still has an output.
    private ToolAnswer? FindOutput(JobStep step) =>
        step is { State: JobStepState.Completed or JobStepState.Failed, AuditId: { } id }
        && kernel.Invoker.Find(id) is ToolOutcome.Completed outcome
            ? ToolAnswer.FromOutcome(outcome, step.Tool, kernel.Invoker.Catalogue.Find(step.Tool)?.Tier)
            : null;
}
