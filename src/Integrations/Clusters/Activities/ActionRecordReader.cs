using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Builds the record of a run from its rows in the audit log.</summary>
internal sealed class ActionRecordReader(IServiceProvider services, RunTasks runTasks)
{
    /// <summary>Keeps a record within the size limit of an event's data.</summary>
    private const int MaxTasks = 120;

    // Resolved on use, because the kernel's tools and its event publisher depend on this class.
    public SafetyKernel Kernel => services.GetRequiredService<SafetyKernel>();

    public static string HashApprovalId(string id) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)).AsSpan(0, 12));

    /// <summary>Returns null if the audit log cannot be read, or no longer has the run's details.</summary>
    public ActionRecord? Read(string auditId)
    {
        try
        {
            var rows = Kernel.Audit.ReadSupplemented(auditId);
            var intent = rows.FirstOrDefault(row => row.Part is AuditPart.Intent);
            return intent?.Text is null
                ? null
                : Create(intent, [.. rows.Where(row => row.Part is AuditPart.Outcome or AuditPart.Reconciled)]);
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Returns why a run did not succeed. The text can quote a command's output, so it is only for operators.</summary>
    public string? ReadError(string auditId)
    {
        var outcome = Kernel.Invoker.Find(auditId);
        var error = outcome switch
        {
            { CancelledBy: { } actor } => $"{ActorNames.Describe(actor, null, showKeyName: true)} cancelled it.",
            ToolOutcome.Failed failed => failed.Why,
            ToolOutcome.Unknown unknown => unknown.Why,
            ToolOutcome.Completed { Verification: { } verification } => verification.Describe(),
            _ => null,
        };

        // The row's own sentence has the headline.
        var headline = $"{outcome?.Summary?.Headline}. ";
        return error?.StartsWith(headline, StringComparison.Ordinal) is true ? error[headline.Length..] : error;
    }

    /// <summary>Whether the error of a run, or of a failed step of its job, can quote files. True if that is unknown.</summary>
    public bool MayQuoteFiles(string auditId)
    {
        try
        {
            if (Kernel.Jobs.Read(auditId) is { } job)
            {
                return job.Steps.Any(step =>
                    step.HasFailed && Kernel.FileConsents.MayReturnFiles(step.Tool, JsonElement.Parse(step.Arguments))
                );
            }

            return Read(auditId) is not { } action
                || Kernel.FileConsents.MayReturnFiles(action.Tool, JsonElement.Parse("{}"));
        }
        catch (StoreUnavailableException)
        {
            return true;
        }
    }

    private ActionRecord Create(AuditRow intent, List<AuditRow> outcomes)
    {
        var payload = JsonNode.Parse(intent.Text!)!;
        var outcome = JsonNode.Parse(outcomes.LastOrDefault()?.Text ?? "{}")!;
        var arguments = payload["arguments"] as JsonObject ?? [];
        var targets = AuditTargets.Read(payload).Select(ActionTarget.FromTarget).ToList();
        var values = new ActionValues(arguments, targets)
        {
            GetSubject = () => Kernel.Approvals.Find(intent.Approval)?.Plan.Subject,
            ResultVmid = outcomes.Count > 0 ? FindResultVmid(intent.Id) : null,
        };
        var lastTask = outcomes.Select(row => (string?)JsonNode.Parse(row.Text ?? "{}")!["upid"]).OfType<string>();
        var summary = RunSummary.Read(outcome);
        var purpose = arguments.ContainsKey(ReverseCall.RunArgument) ? " to undo an earlier action" : "";
        return new()
        {
            AuditId = intent.Id,
            Tool = intent.Tool,
            Phrase = ActionPhrases.Create(intent.Tool, values) + purpose,
            Actor = intent.Actor,
            User = (string?)payload["person"],
            ApprovedBy = (string?)payload["approvedBy"],
            ApprovalHash = intent.Approval.Length == 0 ? null : HashApprovalId(intent.Approval),
            Job = Kernel.Invoker.Catalogue.Find(intent.Tool) is { RunsJob: true } ? intent.Id : (string?)payload["job"],
            Status = outcomes.Count == 0 ? ActivityStatus.Running : GetStatus(outcome, summary, outcomes[0]),
            Headline = summary?.MatchesRequest() is false ? summary.Headline : null,
            StartedAt = intent.At,
            EndedAt = outcomes.FirstOrDefault()?.At,
            Cluster = targets.Select(target => target.Cluster).OfType<string>().FirstOrDefault()
                ?? values.Get("cluster"),
            Guests = [.. ListIds("guest").Append(values.Get("new_id")).Select(ParseVmid).OfType<int>().Distinct()],
            // The start after a node's shutdown has no targets.
            Nodes = targets.Count == 0 && values.Get("node") is { } node ? [node] : [.. ListIds("node")],
            Storages = [.. ListIds("storage").Select(id => id.Split('/')[^1])],
            Tasks = [.. runTasks.Get(intent.Id).Union(lastTask, StringComparer.Ordinal).TakeLast(MaxTasks)],
        };

        IEnumerable<string> ListIds(string kind) =>
            targets.Where(target => target.Kind == kind).Select(target => target.Id);
    }

    private string? FindResultVmid(string auditId) =>
        Kernel.Invoker.Find(auditId) is ToolOutcome.Completed { Output.IsJson: true } completed
            ? (JsonNode.Parse(completed.Output.Text) as JsonObject)?["vmid"]?.ToString()
            : null;

    private static ActivityStatus GetStatus(JsonNode outcome, RunSummary? summary, AuditRow firstOutcome)
    {
        if (summary?.Result is RunResult.NothingToDo)
        {
            return ActivityStatus.NothingToDo;
        }

        if ((string?)outcome["outcome"] is nameof(RunState.Completed))
        {
            var state = $"{outcome["verification"]?["state"]}";
            return state.Equals(nameof(VerificationState.NotConfirmed), StringComparison.OrdinalIgnoreCase)
                ? ActivityStatus.Unknown
                : ActivityStatus.Done;
        }

        if (RunEnding.Read(JsonNode.Parse(firstOutcome.Text ?? "{}")!.AsObject()).Cause is CauseCode.Cancelled)
        {
            return ActivityStatus.Cancelled;
        }

        return summary?.Result switch
        {
            RunResult.PartlyDone => ActivityStatus.PartlyDone,
            RunResult.Undone => ActivityStatus.Undone,
            RunResult.Unknown => ActivityStatus.Unknown,
            _ => (string?)outcome["outcome"] is nameof(RunState.Failed)
                ? ActivityStatus.Failed
                : ActivityStatus.Unknown,
        };
    }

    private static int? ParseVmid(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;
}
