namespace Jarvis.Platform.Core;

/// <summary>Replaces the console lifetime for a host that its owner starts and stops, so that the host handles no signals.</summary>
internal sealed class PassiveLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
