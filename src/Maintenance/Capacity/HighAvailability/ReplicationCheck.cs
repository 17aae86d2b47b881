using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Reports failing replication jobs.</summary>
[AlertKind(Kind, "has a failing replication job")]
internal sealed class ReplicationCheck(
    HealthDataReader healthData,
    ClusterReaders readers,
    ErrorCatalog catalog,
    ErrorExplainer explainer,
    TimeProvider time
) : NodeAlertCheck(time)
{
    public const string Kind = "replication";

    private const int MaxLogLines = 1_000;

    private static readonly string[] TransientErrors =
    [
        "host-unreachable",
        "replication-lock-timeout",
        "replication-stream-incomplete",
        "ssh-connection-lost",
        "ssh-target-unreachable",
    ];

    /// <summary>By job. The log is read again only when the job's error changes.</summary>
    private readonly Dictionary<string, (string? Error, ErrorExplanation? Explanation)> _explained = [];

    public override TimeSpan Interval => PeriodicChecks.RoutineInterval;

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (await healthData.GetFailingReplicationsAsync(context.Cluster, node, cancellationToken) is not { } failing)
        {
            return null;
        }

        List<AlertCondition> conditions = [];
        foreach (var job in failing)
        {
            if (FailedDuringShutdown(context, job))
            {
                continue;
            }

            var explanation = await ExplainAsync(context.Cluster, node, job, cancellationToken);
            conditions.Add(CreateCondition(context.Cluster, node, job, explanation));
        }

        return conditions;
    }

    /// <summary>Such a job stays failed until Proxmox retries it. An alert from before the shutdown stays open.</summary>
    private bool FailedDuringShutdown(AlertCheckContext context, FailingReplication job) =>
        job is { To: { } target, LastTry: { } at }
        && !context.Previous.Any(condition => ResourceRef.Parse(condition.Target).Vmid == job.Vmid)
        && context.Cluster.PlannedDowntime.WasShutDown(target, at, context.Cluster.Current, Time.GetUtcNow());

    /// <summary>The job's error is often only an exit code, and its log has the cause.</summary>
    private async Task<ErrorExplanation?> ExplainAsync(
        LiveCluster cluster,
        string node,
        FailingReplication job,
        CancellationToken cancellationToken
    )
    {
        if (FindOfflineTarget(cluster, job) is not null)
        {
            return null;
        }

        if (job.Failures > 1 && _explained.TryGetValue(job.Job, out var known) && known.Error == job.Error)
        {
            return known.Explanation;
        }

        var log = await readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync(
                client => client.GetReplicationLogAsync(node, job.Job, MaxLogLines, cancellationToken),
                cancellationToken
            );
        var explanation = catalog.ExplainTask(
            LogScopes.Replication,
            [.. (log ?? []).Select(line => line.T ?? ""), job.Error ?? ""]
        );
        if (log is not null)
        {
            _explained[job.Job] = (job.Error, explanation);
        }

        return explanation;
    }

    /// <summary>Proxmox waits up to 30 minutes before it retries a failed job.</summary>
    private static bool MayPassOnRetry(ErrorExplanation? explanation) =>
        explanation?.Id is null
        || explanation.Category is ErrorCategory.Storage or ErrorCategory.Cancelled
        || TransientErrors.Contains(explanation.Id);

    private static string? FindOfflineTarget(LiveCluster cluster, FailingReplication job) =>
        job.To is { } to && cluster.Current.Node(to) is not { Status: NodeStatus.Online, Missing: false } ? to : null;

    /// <summary>
    /// Replication to an offline node cannot succeed, so that failure is grouped under the node's alert.
    /// </summary>
    private AlertCondition CreateCondition(
        LiveCluster cluster,
        string node,
        FailingReplication job,
        ErrorExplanation? explanation
    )
    {
        var offlineNode = FindOfflineTarget(cluster, job);
        var guest = job.Vmid is { } id ? cluster.Current.Guest(id) : null;
        var offer = explainer.CreateOffer(explanation?.Fix, guest, node);
        if (offer is null && guest is not null && offlineNode is null && MayPassOnRetry(explanation))
        {
            var arguments = new JsonObject { ["guest"] = guest.Vmid, ["target_node"] = job.To };
            offer = new("run_replication", arguments.ToJsonString(), $"Replicate {guest.DisplayName} now");
        }

        return new(
            Kind,
            job.Vmid is { } vmid ? ResourceRef.Guest(vmid) : ResourceRef.Node(node),
            node,
            $"replication {job.Job}",
            offlineNode is null && job.Failures >= 3 ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"Replication of {guest?.LiveName ?? "a guest"} to {job.To} is failing{(explanation?.Title is { } title ? $": {title}" : "")}.",
            [
                new("failures", job.Failures.ToString(CultureInfo.InvariantCulture), "0"),
                new("error", job.Error ?? "not reported"),
                .. explanation is null
                || job.Error is null
                || explanation.Line.Contains(job.Error, StringComparison.Ordinal)
                    ? (Evidence[])[]
                    : [new("log", explanation.Line)],
                .. Evidence.FromExplanation(explanation),
            ]
        )
        {
            Item = job.Job,
            Parent = offlineNode is null ? null : (AlertKinds.NodeOffline, ResourceRef.Node(offlineNode)),
            Facts = AlertFacts.Write(
                new KnownErrorFacts(offer) { Command = explanation?.CreateCommand(guest?.Vmid, node) }
            ),
        };
    }
}
