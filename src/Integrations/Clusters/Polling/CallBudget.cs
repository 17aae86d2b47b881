using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Admits every Proxmox call of one cluster. Polls and the calls of users never wait. <see cref="BackgroundWork"/> waits
/// for one of three allowances:
/// <list type="bullet">
/// <item>Periodic reads get what the polls leave of max(5, 2 + nodes) calls per 10 s, averaged over a minute.</item>
/// <item>The first of these reads use the start allowance, which does not refill.</item>
/// <item>All other reads, such as evidence, use the reserve, which refills at that same rate.</item>
/// </list>
/// A mark applies to the calling async method and to the methods that it calls.
/// </summary>
internal sealed class CallBudget(TimeProvider clock, Func<int> countNodes)
{
    /// <summary>The number of calls that every poll makes, regardless of the budget.</summary>
    public const int FixedCallsPerPoll = 3;

    [Limit("Proxmox calls that the first checks after a start may make at once, per cluster")]
    public const int StartCalls = 200;

    [Limit("Further Proxmox calls that the first checks may make at once, per node")]
    public const int StartCallsPerNode = 25;

    [Limit("Proxmox calls in reserve for evidence, diagnoses and fix proposals, per cluster")]
    public const int ReserveCalls = 100;

    [Limit("Further Proxmox calls in reserve, per node")]
    public const int ReserveCallsPerNode = 10;

    /// <summary>The rest of the reserve is for urgent reads.</summary>
    private const double OrdinaryShareOfReserve = 0.75;

    private const int SlotCount = 6;
    private const int SlotSeconds = 10;

    /// <summary>How long other calls may leave no capacity at all for background checks.</summary>
    private const int MaxStarvedSlots = 3 * SlotCount;

    private static readonly TimeSpan ReserveRetryDelay = TimeSpan.FromSeconds(1);

    private readonly AsyncLocal<Purpose> _purpose = new();
    private readonly AsyncLocal<bool> _usesStartAllowance = new();
    private readonly AsyncLocal<StrongBox<int>?> _callsOfQuery = new();
    private readonly SlotCalls[] _window = new SlotCalls[SlotCount];
    private readonly Dictionary<Lane, SemaphoreSlim> _queues = Enum.GetValues<Lane>()
        .ToDictionary(lane => lane, _ => new SemaphoreSlim(1));
    private readonly Lock _lock = new();
    private long _lastRefusedSlot = -SlotCount;
    private long? _starvedSinceSlot;
    private int _startCallsUsed;
    private (double Calls, long At) _reserveUsed;

    private enum Purpose
    {
        Default,
        Poll,
        OptionalPoll,
        Check,
        Scan,
        Burst,
        Urgent,
        UserRequest,
        Action,
    }

    /// <summary>How a call is admitted. The calls of one lane wait in the order of their arrival.</summary>
    private enum Lane
    {
        User,
        Poll,
        OptionalPoll,
        UrgentReserve,
        Reserve,
        Check,
        Scan,
    }

    /// <summary>Whether the caller should read everything now, and not spread its reads over several runs.</summary>
    public bool IsBursting => _purpose.Value is Purpose.Burst || _usesStartAllowance.Value;

    /// <summary>The polls and periodic reads of the last minute.</summary>
    public int CallsInLastMinute => SumLastMinute(slot => slot.Calls);

    private int MaxPerMinute => GetMaxPerMinute(countNodes());

    private int BackgroundShare => GetBackgroundShare(countNodes());

    /// <summary>The calls per minute that the fixed polls leave for periodic reads.</summary>
    public static int GetBackgroundShare(int nodeCount) => GetMaxPerMinute(nodeCount) - (FixedCallsPerPoll * SlotCount);

    public void MarkAsPoll() => _purpose.Value = Purpose.Poll;

    /// <summary>Marks the calls that plan, run or verify an action. In background work, they use the reserve.</summary>
    public void MarkAsAction() => _purpose.Value = Purpose.Action;

    /// <summary>Marks checks whose result is awaited. In background work, they use the reserve.</summary>
    public void MarkAsBurst() => _purpose.Value = Purpose.Burst;

    /// <summary>Marks reads that decide whether an alert is raised.</summary>
    public void MarkAsUrgent() => _purpose.Value = Purpose.Urgent;

    /// <summary>Marks a long series of periodic reads, which gets half the rate of the others.</summary>
    public void MarkAsScan() => _purpose.Value = Purpose.Scan;

    /// <summary>Marks periodic reads, unless they are already marked.</summary>
    public void MarkAsBackground() =>
        _purpose.Value = _purpose.Value switch
        {
            Purpose.Default => Purpose.Check,
            Purpose.Poll => Purpose.OptionalPoll,
            var other => other,
        };

    /// <summary>Marks the first periodic reads after a start. They do not wait while the start allowance lasts.</summary>
    public void MarkAsFirstReads()
    {
        MarkAsBackground();
        _usesStartAllowance.Value = true;
    }

    /// <summary>Marks the calls as a lookup on demand.</summary>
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

    /// <summary>
    /// Marks work for which <see cref="AdmitAsync"/> has returned. Its further calls are counted but do not wait,
    /// because it holds a lock that a user's request may need.
    /// </summary>
    public void MarkAsAdmitted() => _callsOfQuery.Value = new(0);

    /// <summary>Waits until a call fits, and counts it.</summary>
    public async Task AdmitAsync(CancellationToken cancellationToken)
    {
        var lane = GetLane();
        if (_callsOfQuery.Value is { } made)
        {
            if (Interlocked.Increment(ref made.Value) > 1 && !TryUseStartAllowance(lane))
            {
                Count(lane);
            }
        }
        else if (lane is Lane.User or Lane.Poll or Lane.OptionalPoll)
        {
            Count(lane);
        }
        else if (!TryUseStartAllowance(lane))
        {
            await WaitForTurnAsync(lane, cancellationToken);
        }
    }

    /// <summary>Counts a call like a poll.</summary>
    public void RecordCall() => Count(Lane.Poll);

    /// <summary>How many task log reads fit beside the fixed polls in the next 10 s.</summary>
    public int GetSpareCalls() =>
        Math.Clamp(MaxPerMinute - CallsInLastMinute - FixedCallsPerPoll, 0, BackgroundShare / SlotCount);

    /// <summary>The number of optional background calls that fit now. Zero while a check is waiting for capacity.</summary>
    public int GetSpareBackgroundCalls() =>
        CurrentSlot() - Volatile.Read(ref _lastRefusedSlot) < SlotCount ? 0 : GetBackgroundCapacity();

    private static int GetMaxPerMinute(int nodeCount) => Math.Max(5, 2 + nodeCount) * SlotCount;

    private Lane GetLane() =>
        (_purpose.Value, BackgroundWork.IsActive) switch
        {
            (Purpose.Poll, _) or (Purpose.Default, false) => Lane.Poll,
            (Purpose.OptionalPoll, _) => Lane.OptionalPoll,
            (Purpose.Check, _) => Lane.Check,
            (Purpose.Scan, _) => Lane.Scan,
            (_, false) => Lane.User,
            (Purpose.Urgent, _) => Lane.UrgentReserve,
            _ => Lane.Reserve,
        };

    private bool TryUseStartAllowance(Lane lane)
    {
        lock (_lock)
        {
            var fits =
                lane is Lane.Check or Lane.Scan
                && _usesStartAllowance.Value
                && _startCallsUsed < StartCalls + (StartCallsPerNode * countNodes());
            _startCallsUsed += fits ? 1 : 0;
            return fits;
        }
    }

    private async Task WaitForTurnAsync(Lane lane, CancellationToken cancellationToken)
    {
        await _queues[lane].WaitAsync(cancellationToken);
        try
        {
            while (!TryCount(lane))
            {
                var untilNextSlot = TimeSpan.FromSeconds(SlotSeconds - (CurrentSecond() % SlotSeconds));
                var delay = lane is Lane.Check or Lane.Scan ? untilNextSlot : ReserveRetryDelay;
                await Task.Delay(delay, clock, cancellationToken);
            }
        }
        finally
        {
            _queues[lane].Release();
        }
    }

    private bool TryCount(Lane lane)
    {
        lock (_lock)
        {
            var reserve = ReserveCalls + (ReserveCallsPerNode * countNodes());
            var perSlot = BackgroundShare / SlotCount;
            var fits = lane switch
            {
                Lane.UrgentReserve => GetUsedReserve() + 1 <= reserve,
                Lane.Reserve => GetUsedReserve() + 1 <= reserve * OrdinaryShareOfReserve,
                Lane.Check => GetCurrentSlotCalls().Paced < perSlot && FitsInBackground(),
                _ => GetCurrentSlotCalls().Paced < perSlot / 2 && FitsInBackground(),
            };
            if (fits)
            {
                Count(lane);
            }

            return fits;
        }
    }

    private void Count(Lane lane)
    {
        lock (_lock)
        {
            if (lane is Lane.Reserve or Lane.UrgentReserve)
            {
                _reserveUsed = (GetUsedReserve() + 1, clock.GetTimestamp());
            }
            else if (lane is not Lane.User)
            {
                ref var slot = ref GetCurrentSlotCalls();
                slot.Calls++;
                slot.Background += lane is Lane.Poll ? 0 : 1;
                slot.Paced += lane is Lane.Check or Lane.Scan ? 1 : 0;
            }
        }
    }

    private double GetUsedReserve() =>
        Math.Max(0, _reserveUsed.Calls - (clock.GetElapsedTime(_reserveUsed.At).TotalMinutes * MaxPerMinute));

    /// <summary>
    /// Constant activity causes so many extra polls that nothing is left. After three minutes of that, background checks
    /// get their usual share in addition, so that they do not stop.
    /// </summary>
    private bool FitsInBackground()
    {
        if (GetBackgroundCapacity() > 0)
        {
            _starvedSinceSlot = null;
            return true;
        }

        var slot = CurrentSlot();
        _starvedSinceSlot ??= slot;
        Volatile.Write(ref _lastRefusedSlot, slot);
        return slot - _starvedSinceSlot >= MaxStarvedSlots
            && SumLastMinute(entry => entry.Background) < BackgroundShare;
    }

    /// <summary>Reserves a full minute of fixed polls, even if fewer have been made so far.</summary>
    private int GetBackgroundCapacity() =>
        Math.Max(
            0,
            Math.Min(MaxPerMinute - CallsInLastMinute, BackgroundShare - SumLastMinute(slot => slot.Background))
        );

    private ref SlotCalls GetCurrentSlotCalls()
    {
        var number = CurrentSlot();
        ref var slot = ref _window[number % SlotCount];
        if (slot.Number != number)
        {
            slot = new() { Number = number };
        }

        return ref slot;
    }

    private int SumLastMinute(Func<SlotCalls, int> selector)
    {
        lock (_lock)
        {
            var current = CurrentSlot();
            return _window.Sum(slot => slot.Number > current - SlotCount ? selector(slot) : 0);
        }
    }

    private long CurrentSecond() => (long)clock.GetElapsedTime(0).TotalSeconds;

    private long CurrentSlot() => CurrentSecond() / SlotSeconds;

    /// <summary>The calls of 10 s. Paced calls are those that waited for their turn.</summary>
    private record struct SlotCalls(long Number, int Calls, int Background, int Paced);
}
