namespace Jarvis.Server.Tests.World;

/// <summary>
/// Decides when one wait for a test's work has failed. A wait also lasts while the thread pool has work without a known
/// owner, which is most of the time on a busy machine. That time does not count as long as other tests make progress.
/// </summary>
/// <param name="started">The real time at which the wait started.</param>
internal sealed class HangDetector(TimeSpan started)
{
    private readonly TimeSpan _started = started;
    private TimeSpan _lastCheck = started;
    private TimeSpan _ownWork;

    /// <param name="now">The real time.</param>
    /// <param name="hasOwnWork">Whether the waiting test's own work is running now.</param>
    /// <param name="lastProgress">The real time at which any test or wait last ended.</param>
    public bool IsHanging(TimeSpan now, bool hasOwnWork, TimeSpan lastProgress)
    {
        if (hasOwnWork)
        {
            _ownWork += now - _lastCheck;
        }

        _lastCheck = now;
        var stalledSince = lastProgress > _started ? lastProgress : _started;
        return _ownWork > TestTimeout.Hang || now - stalledSince > TestTimeout.Hang;
    }
}
