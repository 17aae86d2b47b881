using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Reads what Jarvis itself has recorded about a target: open problems and recommendations, its actions and its reboots
/// of a node.
/// </summary>
internal sealed class OwnRecordsReader(
    ProblemService problems,
    HealthScanWorker healthScan,
    Lazy<AuditTrail> audit,
    EventLog events
)
{
    private const int MaxRecords = 100;

    public async Task<List<ProblemFacts>> ReadProblemsAsync(
        FactReader reader,
        string target,
        CancellationToken cancellationToken
    )
    {
        var open = await problems.ListOpenAsync(reader.Cluster, cancellationToken);
        reader.AddSource(new("open problems", problems.Error));
        return [.. open.Where(p => Concerns(p, target)).Select(p => new ProblemFacts(p.Kind, p.Summary, p.Since))];
    }

    /// <summary>Returns the target's recommendations whose kind names symptoms, the most important first.</summary>
    public List<RecommendationFacts> ReadRecommendations(FactReader reader, string target) =>
        [
            .. healthScan
                .Recommendations.Open.Where(recommendation =>
                    recommendation.Cluster == reader.Cluster.Key && recommendation.Target == target
                )
                .OrderBy(recommendation => recommendation.Rank)
                .Select(recommendation =>
                    RecommendationFacts.Create(recommendation.Kind, recommendation.Summary, recommendation.FoundAt)
                )
                .OfType<RecommendationFacts>(),
        ];

    /// <summary>Returns the changes that Jarvis made or tried on the target, newest first.</summary>
    public async Task<List<ActionFacts>> ReadActionsAsync(
        FactReader reader,
        string target,
        DateTimeOffset from,
        CancellationToken cancellationToken
    )
    {
        const string source = "actions of Jarvis";
        var gateTarget = ToGateTarget(reader.Cluster.Key, ResourceRef.Parse(target));
        try
        {
            var filter = new AuditActionFilter { Row = new(From: from), Target = gateTarget };
            var actions = audit.Value.ReadActions(limit: MaxRecords, filter: filter);
            var rollbacks = actions.Any(action => action.Tool is "safe_update_guest")
                ? await ReadRollbacksAsync(reader, target, cancellationToken)
                : [];
            reader.AddSource(new(source));
            return
            [
                .. from action in actions
                let outcome = ToOutcome(action)
                where
                    outcome is not null
                    && action.TargetDetails.Any(named => IsTarget(named, reader.Cluster.Key, gateTarget))
                select new ActionFacts(action.Tool, action.At, outcome.Value, action.Detail)
                {
                    RolledBackAt = rollbacks.FirstOrDefault(row => row.Event.Correlation == action.Id)?.At,
                },
            ];
        }
        catch (Exception e) when (e is StoreUnavailableException or DbException)
        {
            reader.AddSource(new(source, e.Message));
            return [];
        }
    }

    public async Task<List<RebootRequest>> ReadRebootRequestsAsync(
        FactReader reader,
        string node,
        DateTimeOffset until,
        CancellationToken cancellationToken
    )
    {
        var query = new EventQuery
        {
            Type = PlannedDowntime.RebootRequestedEvent,
            Cluster = reader.Cluster.Key,
            Target = ResourceRef.Node(node),
            To = until,
            Limit = 5,
        };
        try
        {
            var page = await events.ReadAsync(query, cancellationToken);
            return [.. page.Items.Select(row => new RebootRequest(row.At, FindTool(row), row.Event.Actor))];
        }
        catch (Exception e) when (e is EventLogUnavailableException or StoreUnavailableException or DbException)
        {
            reader.AddSource(new("reboots by Jarvis", e.Message));
            return [];
        }
    }

    private async Task<IReadOnlyList<EventRow>> ReadRollbacksAsync(
        FactReader reader,
        string target,
        CancellationToken cancellationToken
    )
    {
        var query = new EventQuery
        {
            Type = "guest-update.rolled-back",
            Cluster = reader.Cluster.Key,
            Target = target,
            Limit = MaxRecords,
        };
        try
        {
            var page = await events.ReadAsync(query, cancellationToken);
            return page.Items;
        }
        catch (EventLogUnavailableException e)
        {
            reader.AddSource(new("rollbacks by Jarvis", e.Message));
            return [];
        }
    }

    private static bool Concerns(Problem problem, string target)
    {
        var resource = ResourceRef.Parse(target);
        return resource.Kind is ResourceKind.Cluster
            || problem.Target == target
            || problem.Affected.Any(affected => affected.Target == target)
            || resource.NodeName is { } node && ResourceRef.Parse(problem.Target).StorageParts?.Node == node;
    }

    /// <summary>Returns null for the whole cluster.</summary>
    private static Target? ToGateTarget(string cluster, ResourceRef resource) =>
        resource.Kind switch
        {
            ResourceKind.Guest => new(cluster, Kind.Guest, resource.Id!),
            ResourceKind.Node => new(cluster, Kind.Node, resource.Id!),
            ResourceKind.Storage => new(cluster, Kind.Storage, resource.Id!),
            _ => null,
        };

    private static bool IsTarget(NamedTarget named, string cluster, Target? target) =>
        named.Cluster == cluster && (target is null || (named.Kind, named.Id) == (target.Kind, target.Id));

    private static DiagnosisActionOutcome? ToOutcome(AuditAction action) =>
        action.Result switch
        {
            AuditActionResult.Succeeded when action.Verification?.State is VerificationState.NotConfirmed =>
                DiagnosisActionOutcome.Unconfirmed,
            AuditActionResult.Succeeded => DiagnosisActionOutcome.Completed,
            AuditActionResult.Failed or AuditActionResult.PartlyDone or AuditActionResult.Undone =>
                DiagnosisActionOutcome.Failed,
            AuditActionResult.Running => DiagnosisActionOutcome.Running,
            AuditActionResult.Unknown => DiagnosisActionOutcome.Unconfirmed,
            _ => null,
        };

    private string? FindTool(EventRow row) =>
        row.Event.Correlation is { } auditId && audit.Value.Of(auditId) is [var call, ..] ? call.Tool : null;
}
