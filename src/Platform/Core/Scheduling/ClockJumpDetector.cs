namespace Jarvis.Platform.Core;

/// <summary>
/// Notices that the clock has jumped ahead of the time that has really passed. Work that cannot be taken back waits until
/// the new time has lasted, because a wrong clock is usually corrected within minutes. Not thread-safe.
/// </summary>
internal sealed class ClockJumpDetector(TimeProvider time)
{
    [Limit("Jump of the server's clock that delays standing requests and reminders")]
    private static readonly TimeSpan MinJump = TimeSpan.FromMinutes(10);

    [Limit("Time for which they then wait for the clock to be corrected")]
    private static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(5);

    private (DateTimeOffset Time, long Timestamp) _trusted = (time.GetUtcNow(), time.GetTimestamp());
    private long? _jumpedAt;

    /// <summary>Returns false while a jump is recent. Call it regularly.</summary>
    public bool CheckSettled()
    {
        var (now, timestamp) = (time.GetUtcNow(), time.GetTimestamp());
        if (now - _trusted.Time - time.GetElapsedTime(_trusted.Timestamp, timestamp) > MinJump)
        {
            _jumpedAt ??= timestamp;
            if (time.GetElapsedTime(_jumpedAt.Value, timestamp) < SettleTime)
            {
                return false;
            }
        }

        (_trusted, _jumpedAt) = ((now, timestamp), null);
        return true;
    }
}
