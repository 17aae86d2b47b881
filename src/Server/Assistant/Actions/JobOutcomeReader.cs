using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Automation.Jobs;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A step of a job that has ended, as the line and the answer that it would have had as a single call.</summary>
internal sealed record StepOutcome(JobStepState State, ChatToolLine Call, ToolAnswer Answer);

/// <summary>The steps of a job that has ended, and why it stopped if the result of a step does not say so.</summary>
internal sealed record JobOutcome(IReadOnlyList<StepOutcome> Steps, string? OtherStopReason);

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

        var isExplained = job.Steps.Any(step => job.StopReason == (step.Detail ?? step.Verification?.Describe()));
        return new([.. job.Steps.Select(step => ReadStep(call, step))], isExplained ? null : job.StopReason);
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
        var answer = new ToolAnswer
        {
            Tool = step.Tool,
            Status = step.State switch
            {
                JobStepState.Completed => ToolStatus.Completed,
                JobStepState.Failed => ToolStatus.Failed,
                JobStepState.Running or JobStepState.Unknown => ToolStatus.Unknown,
                _ => ToolStatus.Refused,
            },
            Verdict = job.Verdict ?? "",
            AuditId = step.AuditId ?? "",
            Tier = kernel.Invoker.Catalogue.Find(step.Tool)?.Tier,
            Text = step.Detail,
            Verification = step.Verification,
        };
        var call = job with
        {
            Name = step.Tool,
            Args = JsonElement.Parse(step.Arguments),
            Tier = answer.Tier,
            Status = answer.Status,
            IsError = answer.IsError,
            AuditId = step.AuditId,
            Verification = step.Verification?.State,
        };

        // A command with a non-zero exit code fails its step, and still has an output.
        var hasRun = step is { State: JobStepState.Completed or JobStepState.Failed, AuditId: not null };
        return hasRun && kernel.Invoker.Find(step.AuditId!) is ToolOutcome.Completed outcome
            ? new(step.State, call, ToolAnswer.FromOutcome(outcome, step.Tool, answer.Tier))
            : new(step.State, call, answer);
    }
}
