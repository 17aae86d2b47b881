namespace Jarvis.Proxmox;

/// <summary>
/// A token source that is cancelled when the timeout elapses on the given clock or a linked token is cancelled.
/// </summary>
internal sealed class RequestTimeoutSource : CancellationTokenSource
{
    private readonly CancellationTokenRegistration[] registrations;

    public RequestTimeoutSource(TimeSpan timeout, TimeProvider clock, params CancellationToken[] linkedTokens)
        : base(timeout, clock)
    {
        Duration = timeout;
        registrations = [.. linkedTokens.Select(token => token.Register(Cancel))];
    }

    public TimeSpan Duration { get; }

    /// <summary>Starts the timeout again from now.</summary>
    public void Restart() => CancelAfter(Duration);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            foreach (var registration in registrations)
            {
                registration.Dispose();
            }
        }

        base.Dispose(disposing);
    }
}
