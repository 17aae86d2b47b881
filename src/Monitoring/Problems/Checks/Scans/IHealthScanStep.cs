namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A part of the health check, which makes one API call at a time. Every implementation is found and created by
/// dependency injection. Each kind of recommendation needs a row in <c>recommendation-kinds.tsv</c>.
/// </summary>
internal interface IHealthScanStep
{
    Task RunAsync(HealthScan scan, CancellationToken cancellationToken);
}
