namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// Judges the main instance by consecutive check-ins. It counts instead of reading a clock, because the clock of a
/// small computer jumps when it is first synchronized.
/// </summary>
internal sealed class MainInstanceTracker
{
    [Limit("Unanswered check-ins after which a watcher reports Jarvis as down")]
    internal const int MissesUntilDown = 3;

    /// <summary>After a power cut, the watcher usually boots before the main instance.</summary>
    [Limit("Unanswered check-ins after which a watcher that has just started reports Jarvis as down")]
    internal const int MissesUntilDownAtStart = 24;

    /// <summary>Longer than a start, and than the default delay of messages that cannot be edited.</summary>
    [Limit("Check-ins after which a watcher reports a Jarvis that cannot poll, store or notify")]
    internal const int FaultsUntilDown = 18;

    /// <summary>An instance that crashes soon after each start has one outage, not many.</summary>
    [Limit("Healthy check-ins after which a watcher reports Jarvis as back")]
    internal const int AnswersUntilRecovered = 6;

    private bool _hasAnswered;
    private int _misses;
    private int _faults;
    private int _healthyAnswers;

    /// <summary>Whether the last check-in got an answer without a fault.</summary>
    public bool IsHealthy => _healthyAnswers > 0;

    public bool HasRecovered => _healthyAnswers >= AnswersUntilRecovered;

    public bool IsDown =>
        _misses >= (_hasAnswered ? MissesUntilDown : MissesUntilDownAtStart) || _faults >= FaultsUntilDown;

    public void RecordAnswer(bool hasFault)
    {
        _hasAnswered = true;
        _misses = 0;
        _faults = hasFault ? _faults + 1 : 0;
        _healthyAnswers = hasFault ? 0 : _healthyAnswers + 1;
    }

    public void RecordMiss()
    {
        _misses++;
        _healthyAnswers = 0;
    }
}
