using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Investigation;

/// <summary>Has a model investigate the most frequent journal error that is not in the catalog, at most once a day.</summary>
internal sealed class UnknownErrorInvestigator(
    UnknownErrorTracker unknownErrors,
    ModelInvestigator modelInvestigator,
    Documents<StoredInvestigation> store,
    LiveClusters clusters,
    EventLog events,
    IOptions<KnownErrorsOptions> options,
    IOptions<InvestigationOptions> investigationOptions,
    IOptions<MonitoringOptions> monitoringOptions,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "investigation of unknown errors")
{
    /// <summary>The latest run is also stored under this ID, so that the daily limit holds across restarts.</summary>
    private const string LatestId = "patrol";

    [Limit("Minimum time between two investigations of unknown journal errors")]
    private static readonly TimeSpan MinInterval = TimeSpan.FromDays(1);

    [Limit("Minimum time between two investigations of the same unknown error")]
    private static readonly TimeSpan SameErrorInterval = TimeSpan.FromDays(30);

    protected override TimeSpan Period => TimeSpan.FromMinutes(15);

    protected override bool IsIdle =>
        !options.Value.InvestigateUnknown
        || !investigationOptions.Value.Automatic
        || !monitoringOptions.Value.GuessByModel;

    public async Task InvestigateNextAsync(CancellationToken cancellationToken)
    {
        var candidates = (
            from cluster in clusters.All
            from error in unknownErrors.ListRepeated(cluster)
            orderby error.Error.Count descending
            select (cluster.Key, error)
        ).ToList();
        if (candidates.Count == 0 || await RanWithinAsync(LatestId, MinInterval, cancellationToken))
        {
            return;
        }

        foreach (var (cluster, error) in candidates)
        {
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{cluster} {error.Error.Signature}"));
            var id = $"{LatestId}-{Convert.ToHexStringLower(hash, 0, 8)}";
            if (!await RanWithinAsync(id, SameErrorInterval, cancellationToken))
            {
                await InvestigateAsync(id, cluster, error, cancellationToken);
                return;
            }
        }
    }

    protected override Task TickAsync(CancellationToken cancellationToken) =>
        IsIdle ? Task.CompletedTask : InvestigateNextAsync(cancellationToken);

    private async Task<bool> RanWithinAsync(string id, TimeSpan period, CancellationToken cancellationToken) =>
        time.GetUtcNow() - (await store.FindAsync(id, cancellationToken))?.Result.StartedAt < period;

    private async Task InvestigateAsync(
        string id,
        string cluster,
        RepeatedError repeated,
        CancellationToken cancellationToken
    )
    {
        var (node, error, _, firstSeenAt) = repeated;
        var run = new InvestigationRun(
            id,
            new(cluster, ResourceRef.Node(node), Symptom.Unspecified),
            // The result is only an event, which every viewer can read.
            InvestigationToolbox.CreateCaller(id) with
            {
                Role = Role.Viewer,
            },
            time.GetUtcNow()
        )
        {
            Question = "What causes the repeated error in the journal, and does it need attention?",
            IsShared = true,
        };
        if (await modelInvestigator.SelectProviderAsync(run, cancellationToken) is not { } provider)
        {
            return;
        }

        // Counted first, so that a run that fails is not repeated.
        await store.SaveAsync(StoredInvestigation.Create(LatestId, cluster, run.Result), cancellationToken);
        run.StartStep("Read the repeated error");
        run.CompleteStep($"{error.Count} times since {Timestamps.FormatExact(firstSeenAt)} on {node}:\n{error.Line}");
        await modelInvestigator.InvestigateAsync(run, provider, cancellationToken);
        run.Finish(InvestigationState.Completed);
        if (run.Result.Report is not { } report)
        {
            return;
        }

        await store.SaveAsync(StoredInvestigation.Create(id, cluster, run.Result), cancellationToken);
        var cause = IncidentCausePublisher.Summarize(report);
        // Hosted models and API keys read events too.
        var conclusion = cause switch
        {
            null => "A model found no cause.",
            _ when run.HasReadFiles => "A model has read files and found a possible cause. See its investigation.",
            _ => $"Possible cause (suggested by a model): {cause} {report.NextStep}",
        };
        await events.AppendAsync(
            new()
            {
                Type = "patrol.investigated",
                Severity = cause is null ? Severity.Info : Severity.Warning,
                Source = Source.Monitor,
                Cluster = cluster,
                Node = node,
                Target = ResourceRef.Node(node),
                Summary = LogText.Show(
                    $"The journal of {node} repeats an unknown error: “{LogText.Show(error.Line, 200)}”. {conclusion}",
                    maxLength: 900
                ),
            },
            cancellationToken
        );
    }
}
