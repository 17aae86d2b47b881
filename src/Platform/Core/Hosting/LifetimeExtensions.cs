namespace Jarvis.Platform.Core;

internal static class LifetimeExtensions
{
    /// <summary>Completes when all services have started and the server is listening.</summary>
    public static async Task WaitUntilStartedAsync(
        this IHostApplicationLifetime lifetime,
        CancellationToken cancellationToken
    )
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = lifetime.ApplicationStarted.Register(() => started.TrySetResult());
        await started.Task.WaitAsync(cancellationToken);
    }
}
