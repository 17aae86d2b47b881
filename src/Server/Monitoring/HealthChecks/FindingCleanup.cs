using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Storage;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>Closes the findings of a removed cluster or guest, and those that a setting has fixed.</summary>
internal sealed class FindingCleanup(HealthScanWorker scans) : IClusterData
{
    public string? Description => null;

    public async Task OnDeletedAsync(string key)
    {
        try
        {
            await CloseAsync(finding => finding.Cluster == key, CancellationToken.None);
        }
        catch (EventStoreUnavailableException)
        {
            // The monitor's periodic cleanup closes them later.
        }
    }

    /// <summary>Closes the findings of a kind without waiting for the next health check.</summary>
    public async Task TryResolveAsync(string kind)
    {
        try
        {
            await scans.Findings.TryCatchUpAsync(CancellationToken.None);
            foreach (var finding in scans.Findings.Open.Where(finding => finding.Kind == kind).ToList())
            {
                await scans.ResolveAsync(finding, CancellationToken.None);
            }
        }
        catch (EventStoreUnavailableException)
        {
            // The next health check closes them.
        }
    }

    public Task ApplyRetentionAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        scans.Findings.ApplyRetentionAsync(now, cancellationToken);

    /// <exception cref="EventStoreUnavailableException">A change could not be stored.</exception>
    public async Task CloseAsync(Func<Finding, bool> isRemoved, CancellationToken cancellationToken)
    {
        await scans.Findings.TryCatchUpAsync(cancellationToken);
        foreach (var finding in scans.Findings.Open.Where(isRemoved).ToList())
        {
            var closed = new NewEvent
            {
                Type = "finding.changed",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = $"No longer monitored: {finding.Summary}",
                Cluster = finding.Cluster,
                Target = finding.Target,
                Correlation = finding.Id,
            };
            await scans.Findings.ChangeAsync(
                finding.Id,
                current => (closed, current with { State = FindingState.Fixed }),
                cancellationToken
            );
        }
    }
}
