namespace Jarvis.Server.Clusters.Polling;

/// <summary>
/// Limits background polling to max(5, 2 + nodes) Proxmox calls per 10 s, averaged over a minute. The fixed polls are
/// counted as they happen, and background checks get what is left. Calls for a user request or an action are never
/// counted or refused.
/// </summary>
internal sealed class CallBudget(TimeProvider clock)
{
    /// <summary>The number of calls that every poll makes, regardless of the budget.</summary>
    public const int FixedCallsPerPoll = 3;

    private const int SlotCount = 6;
    private const int SlotSeconds = 10;

    /// <summary>How long other calls may leave no capacity at all for background checks.</summary>
    private const int MaxStarvedSlots = 3 * SlotCount;

    private readonly AsyncLocal<Purpose> _purpose = new();
    private readonly (long Slot, int Calls, int Background)[] _window = new (long, int, int)[SlotCount];
    private readonly Lock _lock = new();
    private long _lastRefusedSlot = -SlotCount;
    private long? _starvedSinceSlot;

    private enum Purpose
    {
        /// <summary>The poller's fixed reads, or a lookup that has not been classified yet.</summary>
        Default,
        Background,
        MarkAsBurst,
        UserRequest,
        Action,
    }

    /// <summary>Marks the calls of this async method, and of the methods it calls, as part of an action.</summary>
    public void MarkAsAction() => _purpose.Value = Purpose.Action;

    /// <summary>Exempts the checks that this async method runs: the first ones after a start, or those a user asked for.</summary>
    public void MarkAsBurst() => _purpose.Value = Purpose.MarkAsBurst;

    public bool IsBursting => _purpose.Value is Purpose.MarkAsBurst;

    /// <summary>Marks the calls of this async method as background work, unless they are already marked.</summary>
    public void MarkAsBackground()
    {
        if (_purpose.Value is Purpose.Default)
        {
            _purpose.Value = Purpose.Background;
        }
    }

    /// <summary>Marks the calls of this async method as a user request.</summary>
    /// <returns>False when they are already marked with another purpose.</returns>
    public bool TryMarkAsUserRequest()
    {
        if (_purpose.Value is not Purpose.Default)
        {
            return false;
        }

        _purpose.Value = Purpose.UserRequest;
        return true;
    }

    public void RecordCall()
    {
        if (_purpose.Value is Purpose.Action or Purpose.UserRequest or Purpose.MarkAsBurst)
        {
            return;
        }

        lock (_lock)
        {
            var slot = CurrentSlot();
            ref var entry = ref _window[slot % SlotCount];
            if (entry.Slot != slot)
            {
                entry = (slot, 0, 0);
            }

            entry.Calls++;
            if (_purpose.Value is Purpose.Background)
            {
                entry.Background++;
            }
        }
    }

    public int CallsInLastMinute => SumLastMinute(e => e.Calls);

    /// <summary>How many task log reads fit beside the fixed polls in the next 10 s.</summary>
    public int GetSpareCalls(int nodeCount) =>
        Math.Clamp(
            MaxPerMinute(nodeCount) - CallsInLastMinute - FixedCallsPerPoll,
            0,
            MaxPerMinute(nodeCount) / SlotCount - FixedCallsPerPoll
        );

    /// <summary>
    /// The number of optional background calls that fit now. Zero while a health check is waiting for capacity.
    /// </summary>
    public int GetSpareBackgroundCalls(int nodeCount) =>
        CurrentSlot() - Volatile.Read(ref _lastRefusedSlot) < SlotCount ? 0 : GetBackgroundCapacity(nodeCount);

    /// <summary>The calls per minute that the fixed polls leave for all background work.</summary>
    public static int GetBackgroundShare(int nodeCount) => MaxPerMinute(nodeCount) - (FixedCallsPerPoll * SlotCount);

    /// <summary>Whether the calls may be made now. Only background work is ever refused.</summary>
    public bool AllowsCalls(int nodeCount, int calls = 1)
    {
        if (_purpose.Value is not Purpose.Background || FitsInBackground(nodeCount, calls))
        {
            return true;
        }

        Volatile.Write(ref _lastRefusedSlot, CurrentSlot());
        return false;
    }

    /// <summary>
    /// Constant activity causes so many extra polls that nothing is left. After three minutes of that, background checks
    /// get their usual share in addition, so that they do not stop.
    /// </summary>
    private bool FitsInBackground(int nodeCount, int calls)
    {
        lock (_lock)
        {
            var slot = CurrentSlot();
            var fits = calls <= GetBackgroundCapacity(nodeCount);
            if (fits)
            {
                _starvedSinceSlot = null;
                return true;
            }

            _starvedSinceSlot ??= slot;
            var share = GetBackgroundShare(nodeCount) - SumLastMinute(e => e.Background);
            return slot - _starvedSinceSlot >= MaxStarvedSlots && calls <= share;
        }
    }

    /// <summary>Reserves a full minute of fixed polls, even if fewer have been made so far.</summary>
    private int GetBackgroundCapacity(int nodeCount) =>
        Math.Max(
            0,
            MaxPerMinute(nodeCount)
                - Math.Max(CallsInLastMinute, (FixedCallsPerPoll * SlotCount) + SumLastMinute(e => e.Background))
        );

    private static int MaxPerMinute(int nodeCount) => Math.Max(5, 2 + nodeCount) * SlotCount;

    private int SumLastMinute(Func<(long Slot, int Calls, int Background), int> selector)
    {
        lock (_lock)
        {
            var slot = CurrentSlot();
            return _window.Sum(e => e.Slot > slot - SlotCount ? selector(e) : 0);
        }
    }

    private long CurrentSlot() => (long)clock.GetElapsedTime(0).TotalSeconds / SlotSeconds;
}
