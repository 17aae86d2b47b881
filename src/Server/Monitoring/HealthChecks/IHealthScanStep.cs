namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>
/// A feature's part of the health check, for findings that need their own API calls. Every implementation is found and
/// created by dependency injection. Each kind of finding needs a row in <c>finding-kinds.tsv</c>.
/// </summary>
internal interface IHealthScanStep
{
    Task RunAsync(HealthScan scan, CancellationToken cancellationToken);
}
