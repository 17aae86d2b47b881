namespace Jarvis.Server.Voice;

/// <summary>
/// The period in which speech needs no wake phrase. It starts only after the assistant has finished speaking.
/// </summary>
internal sealed class FollowUpWindow(TimeProvider time)
{
    [Limit("Time after a question from the assistant in which you can omit the wake word")]
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(10);
    private DateTimeOffset _start;
    private DateTimeOffset _end;

    /// <summary>Whether the answer being spoken asks a question, so that the window must open when it ends.</summary>
    public bool IsPending { get; set; }

    /// <summary>The time until the window closes. Zero or negative if it is closed.</summary>
    public TimeSpan Remaining => _end - time.GetUtcNow();

    public bool Contains(DateTimeOffset instant) => instant >= _start && instant < _end;

    /// <summary>Closes the window until the question in the current answer has been spoken.</summary>
    public void ExpectReply()
    {
        _start = _end = default;
        IsPending = true;
    }

    public void Open(TimeSpan delay)
    {
        _start = time.GetUtcNow() + delay;
        _end = _start + Duration;
        IsPending = false;
    }
}
