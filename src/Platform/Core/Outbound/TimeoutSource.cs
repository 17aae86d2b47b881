namespace Jarvis.Platform.Core;

/// <summary>A token source that is canceled when its timeout elapses on the given clock, or with the linked token.</summary>
internal sealed class TimeoutSource : CancellationTokenSource
{
    private readonly CancellationTokenRegistration _link;

    public TimeoutSource(TimeSpan duration, TimeProvider clock, CancellationToken linkedToken = default)
        : base(duration, clock) => _link = linkedToken.Register(Cancel);

    /// <summary>Starts the timeout again from now. <see cref="Timeout.InfiniteTimeSpan"/> suspends it.</summary>
    public void Restart(TimeSpan duration) => CancelAfter(duration);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _link.Dispose();
        }

        base.Dispose(disposing);
    }
}
