namespace Jarvis.Server.Cluster;

/// <summary>Keeps what watching costs Proxmox, and what people look at, within max(5, 2 + nodes) calls per 10 s, in the mean of a
/// minute. The fixed reads are counted as they happen. What nobody waits for asks first, leaves people their part, and gives way to
/// them. What somebody wants done costs what it must, and is not counted.</summary>
internal sealed class CallBudget(TimeProvider clock)
{
    /// <summary>Calls of one cadence that are made in any case.</summary>
    public const int Fixed = 3;

    private const int Slots = 6;
    private const int SlotSeconds = 10;

    /// <summary>One of so many calls is kept for people: a page takes up to six.</summary>
    private const int PartForPeople = 5;

    private readonly AsyncLocal<Purpose> _purpose = new();
    private readonly (long Slot, int Calls, int Background)[] _window = new (long, int, int)[Slots];
    private readonly Lock _gate = new();
    private long _personRefused = -Slots;
    private long _checkRefused = -Slots;

    private enum Purpose
    {
        Looking,
        Background,
        Acting,
    }

    /// <summary>The calls of this async method, and of those that it calls, are for what somebody wants done.</summary>
    public void Act() => _purpose.Value = Purpose.Acting;

    /// <summary>The calls of this async method, and of those that it calls, are for nobody who waits.</summary>
    public void StayInBackground()
    {
        if (_purpose.Value is Purpose.Looking)
        {
            _purpose.Value = Purpose.Background;
        }
    }

    public void Count()
    {
        if (_purpose.Value is Purpose.Acting)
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

    /// <summary>How many calls for who watches a task fit beside the fixed ones, for the next 10 s.</summary>
    public int Spare(int nodes) =>
        IsLately(Volatile.Read(ref _personRefused))
            ? 0
            : Math.Clamp(Most(nodes) - LastMinute - Fixed, 0, Most(nodes) / Slots - Fixed);

    /// <summary>How many calls that nobody waits for there is room for now, beside checks that wait for room.</summary>
    public int SpareInBackground(int nodes) =>
        IsLately(Volatile.Read(ref _personRefused)) || IsLately(Volatile.Read(ref _checkRefused))
            ? 0
            : RoomInBackground(nodes);

    /// <summary>Whether this may be asked now, beside all that was asked within the minute; whoever acts always may. After a refusal what can wait does, for a minute.</summary>
    public bool MayAsk(int nodes, int calls = 1)
    {
        switch (_purpose.Value)
        {
            case Purpose.Looking when LastMinute + calls > Most(nodes):
                Volatile.Write(ref _personRefused, Now());
                return false;
            case Purpose.Background when calls > RoomInBackground(nodes):
                Volatile.Write(ref _checkRefused, Now());
                return false;
            default:
                return true;
        }
    }

    /// <summary>Fixed reads to come count as if they had been made: a quiet minute is no room for a burst that people pay for.</summary>
    private int RoomInBackground(int nodes) =>
        Math.Max(
            0,
            Math.Min(
                Most(nodes) - LastMinute,
                Most(nodes) - (Most(nodes) / PartForPeople) - (Fixed * Slots) - Within(e => e.Background)
            )
        );

    private static int Most(int nodes) => Math.Max(5, 2 + nodes) * Slots;

    private int Within(Func<(long Slot, int Calls, int Background), int> count)
    {
        lock (_gate)
        {
            var slot = Now();
            return _window.Sum(e => e.Slot > slot - Slots ? count(e) : 0);
        }
    }

    private bool IsLately(long slot) => Now() - slot < Slots;

    private long Now() => (long)clock.GetElapsedTime(0).TotalSeconds / SlotSeconds;
}
