using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>Builds the report of a job, and the job that undoes it, from the gate's records.</summary>
/// <param name="getKernel">Resolved on use, so that a tool can use this class.</param>
/// <param name="undoPlanner">Builds the undo.</param>
/// <param name="clusters">Tell whether a guest was replaced.</param>
internal sealed class JobReporter(Func<SafetyKernel> getKernel, JobUndoPlanner undoPlanner, LiveClusters clusters)
{
    private const int MaxResultLength = 1500;
    private const string UndoField = "undo";
    private const string Withheld = "Not shown, because it can quote files, and no user has agreed to that.";

    /// <summary>Returns the report of a job that the caller may see, or null. Without an ID, that of the newest one.</summary>
    /// <exception cref="StoreUnavailableException">The gate's store cannot be read.</exception>
    public JobView? Find(string? id, Caller caller, bool withholdsFiles = false)
    {
        var kernel = getKernel();

        // Read in this order, so that a job that ends in between still counts as running.
        var jobId = id ?? kernel.Jobs.FindNewest(caller)?.Id ?? "";
        var outcome = kernel.Invoker.Find(jobId);
        if (kernel.Jobs.Find(jobId, caller) is not { } job)
        {
            return null;
        }

        var status = outcome switch
        {
            ToolOutcome.Running => JobStatus.Running,
            ToolOutcome.Completed => JobStatus.Completed,
            _ => JobStatus.Stopped,
        };
        var named = outcome?.CancelledBy is { } actor ? DescribeCancellation(job, actor) : job;
        var report = Create(named, status, caller, outcome?.Result);
        return new(withholdsFiles ? WithholdFiles(report, job) : report, JsonElement.Parse(job.Arguments))
        {
            HasReplacedGuest = job.Steps.SelectMany(step => step.Targets).Any(WasReplaced),
        };

        bool WasReplaced(Target target) =>
            target.Kind is Kind.Guest
            && int.TryParse(target.Id, CultureInfo.InvariantCulture, out var vmid)
            && clusters.Find(target.Cluster)?.Ledger.WasReplacedSince(vmid, job.StartedAt) is true;
    }

    public JobReport Create(Job job, JobStatus status, Caller reader, RunResult? result = null)
    {
        var invoker = getKernel().Invoker;
        var title = (string)JsonNode.Parse(job.Arguments)!["title"]!;
        var outputs = job
            .Steps.Select(step =>
                (step.AuditId is null ? null : invoker.Find(step.AuditId) as ToolOutcome.Completed)?.Output
            )
            .ToList();
        var undoSteps = job.Steps.Select(step => IsChangeInNewGuest(job, step) ? null : ToUndoStep(step)).ToList();

        // Only a user can request a deletion, and one who undoes a model's job may not expect it.
        var deletions = undoSteps.FindAll(JobUndoPlanner.DeletesGuest);
        var kept = job.IsFromModel || reader is not Caller.Operator ? deletions : [];
        var undo = undoPlanner.Plan(title, [.. undoSteps.Select(step => kept.Contains(step) ? null : step)]);
        var newGuests = deletions.Select(step => FindKeptGuest(step!["args"]!, job)).OfType<KeptGuest>().ToList();
        var keepsGuests = kept.Count > 0 && newGuests.Count > 0;
        var undoRuns = job.Steps.Select(step => step.UndoneBy).OfType<string>().Distinct().ToList();
        var isBeingUndone = undoRuns.Exists(id => invoker.Find(id) is ToolOutcome.Running);
        var isUndone =
            undo.Call is null && !isBeingUndone && undoRuns.Exists(id => invoker.Find(id) is ToolOutcome.Completed);
        var isUnrecorded = job.Steps.Zip(outputs).Any(step => step.First.Undo is null && HasUndoCall(step.Second));
        var noUndoReason = undo.Call switch
        {
            _ when isBeingUndone => "This job is being undone.",
            null when undoRuns.Count > 0 && keepsGuests => "This job was undone, except for its new guests.",
            null when undoRuns.Count > 0 => "This job was undone.",
            null when isUnrecorded =>
                "This job cannot be undone, because the version of Jarvis that ran it did not record the state that it left.",
            _ => null,
        };
        var withoutUndo =
            from entry in job.Steps.Index()
            where entry.Item is { AuditId: not null, UndoneBy: null } && !undo.ReversedSteps.Contains(entry.Index)
            where invoker.Catalogue.Find(entry.Item.Tool) is not { OnlyReads: true }
            select entry.Index + 1;
        var steps = job.Steps.Select(
            (step, index) =>
                CreateStep(step, index + 1, outputs[index], status) with
                {
                    IsUndone = step.UndoneBy is { } run && invoker.Find(run) is ToolOutcome.Completed,
                }
        );
        var hasLostItsGuests = deletions.Count > 0 && newGuests.Count == 0;
        var hasEnded = status is not JobStatus.Running;
        return new(job.Id, PlainText.Shown(title, JobTools.MaxTitleLength * 2), status, job.StartedAt, [.. steps])
        {
            Result = isUndone && !keepsGuests ? RunResult.Undone : result,
            StopReason =
                status is JobStatus.Stopped
                    ? job.StopReason ?? "Jarvis restarted, and could not continue the job."
                    : null,
            Undo = hasEnded && noUndoReason is null ? undo.Call : null,
            NoUndoReason = hasEnded ? noUndoReason : null,
            UndoneBy = undoRuns.FindLast(id => getKernel().Jobs.Exists(id)),
            StepsWithoutUndo = hasEnded ? [.. withoutUndo] : [],
            KeptGuests = hasEnded && keepsGuests ? newGuests : null,
            NewGuests = hasEnded ? newGuests : [],
            Address = status is JobStatus.Completed && !hasLostItsGuests ? FindAddress(job, outputs) : null,
        };
    }

    /// <summary>Removes the output and the errors of the steps that can quote files.</summary>
    private JobReport WithholdFiles(JobReport report, Job job)
    {
        var consents = getKernel().FileConsents;
        var quoting = job
            .Steps.Select(step => consents.MayReturnFiles(step.Tool, JsonElement.Parse(step.Arguments)))
            .ToList();
        var steps = report.Steps.Zip(quoting, (step, quotesFiles) => quotesFiles ? Withhold(step) : step);
        var hasQuotingFailure = job.Steps.Zip(quoting).Any(step => step.First.HasFailed && step.Second);
        return report with
        {
            Steps = [.. steps],
            StopReason = hasQuotingFailure && report.StopReason is not null ? "A step failed." : report.StopReason,
        };

        static JobStepReport Withhold(JobStepReport step) =>
            step with
            {
                Result = step.Result is null ? null : Withheld,
                Error = step.Error is null ? null : Withheld,
                Verification = step.Verification is { State: VerificationState.NotConfirmed }
                    ? Verification.NotConfirmed("see the report in the dashboard")
                    : step.Verification,
            };
    }

    private KeptGuest? FindKeptGuest(JsonNode deletion, Job job)
    {
        var vmid = (int)deletion["guest"]!;
        return
            clusters.Find((string)deletion["cluster"]!) is { } cluster
            && cluster.Current.Guest(vmid) is { Missing: false } guest
            && !cluster.Ledger.WasReplacedSince(vmid, job.StartedAt)
            ? new(cluster.Key, vmid, guest.DisplayName)
            : null;
    }

    /// <summary>The first change installs the app, and later ones edit its proxy and DNS.</summary>
    private static string? FindAddress(Job job, List<ToolOutput?> outputs)
    {
        return ListUrls(ServiceCheckEditTools.AddTool).LastOrDefault()
            ?? ListUrls(GuestChangeTools.ChangeTool).FirstOrDefault();

        IEnumerable<string> ListUrls(string tool) =>
            job
                .Steps.Zip(outputs)
                .Where(step => step.First.Tool == tool && step.First.UndoneBy is null)
                .Select(step => (string?)ReadObject(step.Second)?["url"])
                .OfType<string>();
    }

    /// <summary>The gate stores the caller that cancelled a job by its ID, such as <c>person:anna</c>. Users see its name.</summary>
    private Job DescribeCancellation(Job job, string actor)
    {
        var reason = StopText.DescribeCancellation(ActorNames.Describe(actor, null, showKeyName: true));
        var steps = job.Steps.ToList();
        var index = steps.FindLastIndex(step => step.State is not JobStepState.Pending);
        if (index >= 0 && WasCancelled(steps[index]))
        {
            var detail = steps[index].State switch
            {
                JobStepState.Unknown => StopText.DescribeUnknownRun(reason),
                JobStepState.Failed => StopText.DescribeFailedRun(reason),
                _ => StopText.DescribeJob(reason),
            };
            steps[index] = steps[index] with { Detail = detail };
        }

        return job with
        {
            StopReason = StopText.DescribeJob(reason),
            Steps = steps,
        };
    }

    /// <summary>For the last step of a cancelled job. The gate stores no run for a wait, a read or a refused step.</summary>
    private bool WasCancelled(JobStep step)
    {
        var outcome = step.AuditId is null ? null : getKernel().Invoker.Find(step.AuditId);
        return step is { HasFailed: true, WasInterrupted: false, Detail: not null }
            && (outcome is null || outcome.CancelledBy is not null);
    }

    private static JobStepReport CreateStep(JobStep step, int number, ToolOutput? output, JobStatus status)
    {
        var isAbandoned = step.State is JobStepState.Running && status is not JobStatus.Running;
        var state = step switch
        {
            _ when isAbandoned => JobStepState.Unknown,
            { Result: RunResult.NothingToDo } => JobStepState.Skipped,
            _ => step.State,
        };
        return new(number, step.Tool, step.Summary, state)
        {
            Error = step.Detail,
            Verification = step.Verification,
            Result = output is null ? null : ShortText.Truncate(RemoveUndoCall(output), MaxResultLength),
            AuditId = step.AuditId,
        };
    }

    private static JsonObject? ReadObject(ToolOutput? output) =>
        output is { IsJson: true } ? JsonNode.Parse(output.Text) as JsonObject : null;

    private static bool HasUndoCall(ToolOutput? output) => ReadObject(output)?[UndoField] is JsonObject;

    /// <summary>A new guest is deleted or kept as a whole. A reload without its files would fail, and stop the undo.</summary>
    private static bool IsChangeInNewGuest(Job job, JobStep step) =>
        step.Tool is GuestChangeTools.ChangeTool
        && job.Steps.Any(other =>
            JobUndoPlanner.DeletesGuest(ToUndoStep(other with { UndoneBy = null }))
            && step.Targets.Any(target =>
                target.Kind is Kind.Guest
                && target.Id == $"{JsonNode.Parse(other.Undo!.Arguments)!["guest"]}"
                && other.Targets.Contains(target)
            )
        );

    private static JsonObject? ToUndoStep(JobStep step) =>
        step is { Undo: { } undo, UndoneBy: null }
            ? new JsonObject { ["tool"] = undo.Tool, ["args"] = JsonNode.Parse(undo.Arguments) }
            : null;

    private static string RemoveUndoCall(ToolOutput output) =>
        ReadObject(output) is { } result && result.Remove(UndoField) ? result.ToJsonString() : output.Text;
}
