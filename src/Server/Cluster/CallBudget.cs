namespace Jarvis.Server.Cluster;

/// <summary>
/// Limits background polling to max(5, 2 + nodes) Proxmox calls per 10 s, averaged over a minute. The fixed polls are
/// counted as they happen, and background checks get what is left. Calls for a user request or an action are never
/// counted or refused.
/// </summary>
internal sealed class CallBudget(TimeProvider clock)
{
    /// <summary>Calls of one cadence that are made in any case.</summary>
    public const int Fixed = 3;

    private const int Slots = 6;
    private const int SlotSeconds = 10;

    private readonly AsyncLocal<Purpose> _purpose = new();
    private readonly (long Slot, int Calls, int Background)[] _window = new (long, int, int)[Slots];
    private readonly Lock _gate = new();
    private long _checkRefused = -Slots;

    private enum Purpose
    {
        /// <summary>The poller's fixed reads, or a lookup that has not been classified yet.</summary>
        Default,
        Background,
        Burst,
        UserRequest,
        Action,
    }

    /// <summary>Marks the calls of this async method, and of the methods it calls, as part of an action.</summary>
    public void Act() => _purpose.Value = Purpose.Action;

    /// <summary>Exempts the checks that this async method runs: the first ones after a start, or those a user asked for.</summary>
    public void Burst() => _purpose.Value = Purpose.Burst;

    public bool IsBursting => _purpose.Value is Purpose.Burst;

    /// <summary>Marks the calls of this async method as background work, unless they are already marked.</summary>
    public void StayInBackground()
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

    public void Count()
    {
        if (_purpose.Value is Purpose.Action or Purpose.UserRequest or Purpose.Burst)
        {
            return;
        }

        lock (_gate)
        {
            var slot = Now();
            ref var entry = ref _window[slot % Slots];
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

    public int LastMinute => Within(e => e.Calls);

    /// <summary>How many task log reads fit beside the fixed polls in the next 10 s.</summary>
    public int Spare(int nodes) =>
        Math.Clamp(MaxPerMinute(nodes) - LastMinute - Fixed, 0, MaxPerMinute(nodes) / Slots - Fixed);

    /// <summary>How many optional background calls fit now. Zero while a health check is waiting for room.</summary>
    public int SpareInBackground(int nodes) =>
        Now() - Volatile.Read(ref _checkRefused) < Slots ? 0 : RoomInBackground(nodes);

    /// <summary>Whether the calls may be made now. Only background work is ever refused.</summary>
    public bool MayAsk(int nodes, int calls = 1)
    {
        if (_purpose.Value is not Purpose.Background || calls <= RoomInBackground(nodes))
        {
            return true;
        }

        Volatile.Write(ref _checkRefused, Now());
        return false;
    }

    /// <summary>Reserves a full minute of fixed polls, even if fewer have been made so far.</summary>
    private int RoomInBackground(int nodes) =>
        Math.Max(0, MaxPerMinute(nodes) - Math.Max(LastMinute, (Fixed * Slots) + Within(e => e.Background)));

    private static int MaxPerMinute(int nodes) => Math.Max(5, 2 + nodes) * Slots;

    private int Within(Func<(long Slot, int Calls, int Background), int> count)
    {
        lock (_gate)
        {
            var slot = Now();
            return _window.Sum(e => e.Slot > slot - Slots ? count(e) : 0);
        }
    }

    private long Now() => (long)clock.GetElapsedTime(0).TotalSeconds / SlotSeconds;
}
