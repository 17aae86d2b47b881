using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Validates a runbook and finds the past incidents on which it would have run. Changes nothing.</summary>
internal sealed class RunbookPreviewService(
    CustomRunbookRegistry registry,
    RunbookResolver runbookResolver,
    IncidentStore incidents,
    ClusterStateHistory history,
    LiveClusters clusters,
    TimeProvider time
)
{
    [Limit("Past incidents that the preview of a runbook searches")]
    private const int MaxIncidents = 500;

    [Limit("Matches that the preview of a runbook shows")]
    private const int MaxMatches = 25;

    public async Task<RunbookPreview> PreviewAsync(string yaml, CancellationToken cancellationToken)
    {
        var parsed = await registry.ParseAsync(yaml, cancellationToken);
        if (parsed.Definition is not { } definition)
        {
            return new(parsed.Errors, [], [], 0, 0);
        }

        var runbook = registry.Create(definition, time.GetUtcNow());
        var recent = await incidents.Entries.ListAsync(null, null, null, MaxIncidents, cancellationToken);
        List<(Incident Incident, RunbookContext Context)> matching = [];
        foreach (var incident in recent.Where(incident => incident.Kind == runbook.AlertKind))
        {
            if (
                await runbookResolver.CreatePastContextAsync(incident, cancellationToken) is { } context
                && runbook.AppliesTo(context)
            )
            {
                matching.Add((incident, context));
            }
        }

        List<RunbookPreviewMatch> matches = [];
        foreach (var (incident, context) in matching.Take(MaxMatches))
        {
            var (result, reason) = await EvaluateAsync(runbook, incident, context, cancellationToken);
            matches.Add(new(incident.Id, incident.Cluster, incident.Name, incident.OpenedAt, result, reason));
        }

        return new([], CustomRunbookStep.ListSteps(runbook), matches, matching.Count, recent.Count)
        {
            Warnings = parsed.Warnings,
        };
    }

    private async Task<(RunbookPreviewResult Result, string? Reason)> EvaluateAsync(
        CustomRunbook runbook,
        Incident incident,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var startAt = incident.OpenedAt + runbook.Delay;
        if (startAt > (incident.ResolvedAt ?? time.GetUtcNow()))
        {
            return (
                RunbookPreviewResult.WouldNotRun,
                $"The incident was open for less than {Durations.FormatAsSetting(runbook.Delay)}."
            );
        }

        var conditions = runbook.Definition.Conditions ?? [];
        var state =
            conditions.Count > 0 && clusters.Find(incident.Cluster) is { } cluster
                ? await history.GetStateAtAsync(cluster, startAt, cancellationToken)
                : null;
        var values = conditions
            .Select(condition => (Condition: condition, Value: GetPastValue(condition.Field, state, context)))
            .ToList();
        if (values.Find(v => v.Value is not null && !v.Condition.IsMetBy(v.Value)) is { Condition: { } unmet } past)
        {
            return (RunbookPreviewResult.WouldNotRun, $"{unmet.Field} was {past.Value}.");
        }

        var unknown = values.Where(v => v.Value is null).Select(v => v.Condition.Describe()).ToList();
        return unknown.Count == 0
            ? (RunbookPreviewResult.WouldRun, null)
            : (RunbookPreviewResult.Unknown, $"The history does not show whether {string.Join(" and ", unknown)}.");
    }

    /// <summary>The history has statuses only.</summary>
    private static string? GetPastValue(string field, HistoricalClusterState? state, RunbookContext context)
    {
        var guest = state?.Guests.FirstOrDefault(g => g.Vmid == context.Guest?.Vmid);
        var status = field switch
        {
            ConditionFields.GuestStatusField => guest?.Status,
            ConditionFields.NodeStatusField => state?.Nodes.GetValueOrDefault(guest?.Node ?? context.NodeName ?? ""),
            ConditionFields.StorageStatusField => state?.Storages.GetValueOrDefault(context.Storage?.Id ?? ""),
            _ => null,
        };
        return status is "unknown" or "missing" ? null : status;
    }
}
