namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Runs the reads of a scheduled poll one after another, so that they share a connection. Proxmox closes an idle
/// connection before the next poll, and a TLS handshake costs both sides more than a read.
/// </summary>
internal sealed class ReadQueue(TimeProvider clock)
{
    /// <summary>After this time a read starts anyway, so that a slow one does not hold up the others.</summary>
    internal static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    private Task _last = Task.CompletedTask;

    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> read, CancellationToken cancellationToken)
    {
        var finished = new TaskCompletionSource();
        try
        {
            await Interlocked
                .Exchange(ref _last, finished.Task)
                .WaitAsync(MaxWait, clock, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return await read(cancellationToken);
        }
        finally
        {
            finished.SetResult();
        }
    }
}
