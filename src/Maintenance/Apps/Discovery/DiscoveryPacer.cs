using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>Keeps the discovery of one cluster within its part of the call budget. Only VMs cost calls.</summary>
internal sealed class DiscoveryPacer
{
    /// <summary>The command and one status request.</summary>
    public const int CallsPerVm = 2;

    private const int MinWaitSamples = 5;
    private const int MaxWaitSamples = 20;

    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    [Limit("Longest time before discovery retries a guest that it could not read")]
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MaxBusyTime = TimeSpan.FromMinutes(5);

    /// <summary>Empties the budget's window, so that optional work that needs several spare calls gets its turn.</summary>
    private static readonly TimeSpan RestTime = TimeSpan.FromSeconds(95);

    private readonly Queue<(DateTimeOffset At, int Calls)> _recent = new();
    private readonly Queue<TimeSpan> _waits = new();
    private TimeSpan _currentWait;
    private DateTimeOffset? _refusedAt;
    private DateTimeOffset _busySince;
    private DateTimeOffset _lastStart;

    /// <summary>How long each of the latest reads waited for spare calls, on average.</summary>
    public TimeSpan WaitPerVm =>
        _waits.Aggregate(_currentWait, (sum, wait) => sum + wait) / Math.Max(_waits.Count, MinWaitSamples);

    /// <summary>Lengthens the interval until the VMs need a third of the calls that background work may make.</summary>
    public static TimeSpan GetPlannedVmInterval(ClusterView cluster, AppDiscoverySettings settings)
    {
        var minutes =
            CountVms(cluster, settings) * CallsPerVm * 3.0 / CallBudget.GetBackgroundShare(cluster.Nodes.Count);
        return TimeSpan.FromMinutes(Math.Max(settings.IntervalMinutes, Math.Ceiling(minutes)));
    }

    /// <summary>
    /// The interval that VMs really get, because checks come first. It is at most four planned intervals, so that reports
    /// still expire if no calls are left at all.
    /// </summary>
    public static TimeSpan GetVmInterval(ClusterView cluster, AppDiscoverySettings settings, TimeSpan waitPerVm)
    {
        var planned = GetPlannedVmInterval(cluster, settings).TotalMinutes;
        var measured = Math.Round(CountVms(cluster, settings) * waitPerVm.TotalMinutes);
        return TimeSpan.FromMinutes(Math.Clamp(measured, planned, planned * 4));
    }

    /// <summary>Doubles the interval with each failure after the first.</summary>
    public static TimeSpan AddBackoff(TimeSpan interval, int failures)
    {
        var doubled = interval * Math.Pow(2, Math.Clamp(failures - 1, 0, 10));
        return TimeSpan.FromTicks(Math.Max(interval.Ticks, Math.Min(doubled.Ticks, MaxBackoff.Ticks)));
    }

    /// <summary>Takes calls from the allowance, which is half of the background share in any minute.</summary>
    public bool TryStart(int calls, int spareCalls, int nodeCount, DateTimeOffset now)
    {
        while (_recent.TryPeek(out var oldest) && (now - oldest.At).Duration() >= Window)
        {
            _recent.Dequeue();
        }

        if ((now - _lastStart).Duration() >= RestTime)
        {
            _busySince = now;
        }

        // After a longer gap, no VM was waiting.
        if (_refusedAt is { } refusedAt && (now - refusedAt).Duration() < Window)
        {
            _currentWait += (now - refusedAt).Duration();
        }

        var allowance = (CallBudget.GetBackgroundShare(nodeCount) / 2) - _recent.Sum(start => start.Calls);
        if (calls > Math.Min(spareCalls, allowance) || now - _busySince > MaxBusyTime)
        {
            _refusedAt = now;
            return false;
        }

        _waits.Enqueue(_currentWait);
        (_currentWait, _refusedAt) = (TimeSpan.Zero, null);
        if (_waits.Count > MaxWaitSamples)
        {
            _waits.Dequeue();
        }

        _recent.Enqueue((now, calls));
        _lastStart = now;
        return true;
    }

    private static int CountVms(ClusterView cluster, AppDiscoverySettings settings) =>
        cluster.Guests.Count(g => g.Type is GuestType.Vm && g.Status is GuestStatus.Running && settings.Includes(g));
}
