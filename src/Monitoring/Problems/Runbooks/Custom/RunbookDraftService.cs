using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds incidents that users fixed by hand, and drafts runbooks from the audit log. Stores nothing.</summary>
internal sealed class RunbookDraftService(
    IncidentStore incidents,
    CustomRunbookRegistry registry,
    RunbookResolver runbookResolver,
    SafetyKernel kernel,
    TimeProvider time
)
{
    private const int MaxIncidents = 50;
    private const int MaxActions = 1000;
    private const int MaxDrafts = 5;

    [Limit("Time for which the draft of a runbook is listed")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(7);

    /// <summary>Returns the draft for one incident or, without an ID, for the recently resolved ones.</summary>
    public async Task<List<RunbookDraft>> ListAsync(string? incidentId, CancellationToken cancellationToken)
    {
        await registry.RefreshAsync(cancellationToken);
        var candidates = await (await FindIncidentsAsync(incidentId, cancellationToken))
            .ToAsyncEnumerable()
            .Where(NeedsRunbookAsync)
            .ToListAsync(cancellationToken);
        if (candidates.Count == 0)
        {
            return [];
        }

        var filter = new AuditActionFilter
        {
            Row = new(From: candidates.Min(i => i.OpenedAt), Until: candidates.Max(i => i.ResolvedAt)?.AddSeconds(1)),
            Result = AuditActionResult.Succeeded,
        };
        var actions = kernel
            .Audit.ReadActions(limit: MaxActions, filter: filter)
            .Where(IsManualChange)
            .OrderBy(action => action.Seq)
            .Select(action => (action.At, Call: new Lazy<RecordedCall?>(() => ReadCall(action))))
            .ToList();
        var drafts =
            from incident in candidates
            let calls = actions
                .Where(action => action.At >= incident.OpenedAt && action.At <= incident.ResolvedAt)
                .Select(action => action.Call.Value)
                .OfType<RecordedCall>()
                .Where(call => RunbookDraftWriter.IsRelated(incident, call))
                .TakeLast(RunbookSchema.MaxSteps)
                .ToList()
            where calls.Count > 0
            select (Key: (incident.Cluster, incident.Kind, incident.Target), Draft: CreateDraft(incident, calls));
        return [.. drafts.DistinctBy(draft => draft.Key).Take(MaxDrafts).Select(draft => draft.Draft)];
    }

    private static RunbookDraft CreateDraft(Incident incident, List<RecordedCall> calls) =>
        new(
            incident.Id,
            incident.Cluster,
            incident.Summary,
            [.. calls.Select(call => call.Tool.Name)],
            RunbookDraftWriter.Write(incident, calls)
        );

    private async Task<IEnumerable<Incident>> FindIncidentsAsync(string? id, CancellationToken cancellationToken)
    {
        if (id is not null)
        {
            return await incidents.Entries.FindAsync(id, cancellationToken) is { IsOpen: false } incident
                ? [incident]
                : [];
        }

        var resolved = await incidents.Entries.ListAsync(null, false, null, MaxIncidents, cancellationToken);
        return resolved.Where(incident => time.GetUtcNow() - incident.ResolvedAt < MaxAge);
    }

    private async ValueTask<bool> NeedsRunbookAsync(Incident incident, CancellationToken cancellationToken) =>
        RunbookSchema.TriggerKinds.Contains(incident.Kind)
        && incident.Attempts is not [.., { Outcome: RemediationAttempt.Completed }]
        && await runbookResolver.CreatePastContextAsync(incident, cancellationToken) is { } context
        && !registry.Runbooks.Any(runbook => runbook.AppliesTo(context));

    /// <summary>A change from the dashboard, the REST API or a user's chat.</summary>
    private bool IsManualChange(AuditAction action) =>
        action.Actor.Split(':')[0] is "person" or "model"
        && kernel.Invoker.Catalogue.Find(action.Tool) is { } tool
        && RunbookTools.IsAllowed(tool);

    private RecordedCall? ReadCall(AuditAction action) =>
        kernel.Audit.Of(action.Id).FirstOrDefault(row => row.Seq == action.Seq)?.Text is { } payload
        && JsonNode.Parse(payload)?["arguments"] is JsonObject arguments
        && HasSucceeded(action, arguments)
            ? new(kernel.Invoker.Catalogue.Find(action.Tool)!, arguments)
            : null;

    /// <summary>The call of a command completes whatever its exit code is, so only its result tells whether it worked.</summary>
    private bool HasSucceeded(AuditAction action, JsonObject arguments) =>
        !arguments.ContainsKey("command")
        || kernel.Invoker.Find(action.Id) is ToolOutcome.Completed completed
            && ToolCommandResult.FromOutput(completed.Output) is { Failure: null };
}
