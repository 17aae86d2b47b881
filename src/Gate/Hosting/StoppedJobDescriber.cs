using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Describes a stopped job for its event and notification. These reach other services, so they quote neither a step's
/// summary nor its error, which can contain a command or its output.
/// </summary>
internal static class StoppedJobDescriber
{
    public static StoppedJobEventData Describe(SafetyKernel kernel, ActionRecord action)
    {
        var intent = kernel.Audit.ReadSupplemented(action.AuditId).First(row => row.Part is AuditPart.Intent);
        var payload = JsonNode.Parse(intent.Text!)!;
        var title = $"{payload["arguments"]?["title"]}".ReplaceLineEndings(" ");
        var job = ReadJob(kernel, action.AuditId);
        var index = job is null ? 0 : FindStopIndex(job);
        var step = job?.Steps[index];
        var reason = job is null ? "" : DescribeStop(kernel, job, index);

        var targets = AuditTargets.Read(payload);
        var stepTargets = targets
            .Where(target => step?.Targets.Contains(new(target.Cluster ?? "", target.Kind, target.Id)) is true)
            .ToList();
        return new(
            PlainText.ForUsers($"The job “{title}” stopped.\n{reason}", kernel.Redacted),
            stepTargets.Select(target => target.Cluster).OfType<string>().FirstOrDefault() ?? action.Cluster,
            ApprovalDescriber.FindMainTarget(stepTargets.Count > 0 ? stepTargets : targets)
        );
    }

    private static Job? ReadJob(SafetyKernel kernel, string id)
    {
        try
        {
            return kernel.Jobs.Read(id);
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Returns the first step that failed, or the last one that had its turn, or the next one if that succeeded.</summary>
    private static int FindStopIndex(Job job)
    {
        if (job.RanPastFailure)
        {
            return job.Steps.TakeWhile(step => !step.HasFailed).Count();
        }

        var started = job.Steps.Count(step => step.State is not JobStepState.Pending);
        var isBetweenSteps = started == 0 || HasSucceeded(job.Steps[started - 1]);
        return isBetweenSteps && started < job.Steps.Count ? started : started - 1;
    }

    private static bool HasSucceeded(JobStep step) =>
        step.State is JobStepState.Completed or JobStepState.Skipped
        && step.Verification?.State is not VerificationState.NotConfirmed;

    private static string DescribeStop(SafetyKernel kernel, Job job, int index)
    {
        if (job.RanPastFailure)
        {
            return $"Step {index + 1} of {job.Steps.Count} did not succeed, and the job continued after it.";
        }

        var step = job.Steps[index];
        var reason = step.State switch
        {
            // The job has a reason of its own, such as a full disk.
            _ when job.StopReason is not null && job.StopReason != step.Detail => job.StopReason,
            _ when job.StopReason is null => "Jarvis restarted, and could not continue the job.",
            _ when step.WasInterrupted => "Jarvis restarted during this step.",
            JobStepState.Refused => job.StopReason,
            JobStepState.Failed => $"{FindCommandFailure(kernel, step) ?? "The step failed"}.",
            _ => "The result of the step is unknown.",
        };
        var position = step.State is JobStepState.Pending ? "before" : "at";
        return $"It stopped {position} step {index + 1} of {job.Steps.Count}. {reason}";
    }

    private static string? FindCommandFailure(SafetyKernel kernel, JobStep step) =>
        kernel.Invoker.Find(step.AuditId!) is ToolOutcome.Completed completed
            ? ToolCommandResult.FromOutput(completed.Output)?.Failure
            : null;
}
