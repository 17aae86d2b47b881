using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Closes the recommendations of a removed cluster or guest, and those that a setting has fixed.</summary>
internal sealed class RecommendationCleanup(HealthScanWorker scans) : IClusterData
{
    public string? Description => null;

    public async Task OnDeletedAsync(string key)
    {
        try
        {
            await CloseAsync(recommendation => recommendation.Cluster == key, CancellationToken.None);
        }
        catch (EventStoreUnavailableException)
        {
            // The monitor's periodic cleanup closes them later.
        }
    }

    /// <summary>Closes the recommendations of a kind without waiting for the next health check.</summary>
    public async Task TryResolveAsync(string kind)
    {
        try
        {
            await scans.Recommendations.TryCatchUpAsync(CancellationToken.None);
            foreach (
                var recommendation in scans
                    .Recommendations.Open.Where(recommendation => recommendation.Kind == kind)
                    .ToList()
            )
            {
                await scans.ResolveAsync(recommendation, CancellationToken.None);
            }
        }
        catch (EventStoreUnavailableException)
        {
            // The next health check closes them.
        }
    }

    public Task ApplyRetentionAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        scans.Recommendations.ApplyRetentionAsync(now, cancellationToken);

    /// <exception cref="EventStoreUnavailableException">A change could not be stored.</exception>
    public async Task CloseAsync(Func<Recommendation, bool> isRemoved, CancellationToken cancellationToken)
    {
        await scans.Recommendations.TryCatchUpAsync(cancellationToken);
        foreach (var recommendation in scans.Recommendations.Open.Where(isRemoved).ToList())
        {
            var closed = new NewEvent
            {
                Type = "finding.changed",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = $"No longer monitored: {recommendation.Summary}",
                Cluster = recommendation.Cluster,
                Target = recommendation.Target,
                Correlation = recommendation.Id,
            };
            await scans.Recommendations.ChangeAsync(
                recommendation.Id,
                current => (closed, current with { State = RecommendationState.Fixed }),
                cancellationToken
            );
        }
    }
}
