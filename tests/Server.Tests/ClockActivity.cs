using System.Collections.Concurrent;
using System.Diagnostics;

namespace Jarvis.Server.Tests;

/// <summary>
/// Tracks the pool threads and the Proxmox requests of one fake clock. An asynchronous flow belongs to the clock once it
/// has read the time or created a timer, which covers the server, its requests and the simulator.
/// </summary>
internal sealed class ClockActivity
{
    /// <summary>The wait for responses is counted in checks, which take longer on a busy machine.</summary>
    private const int MaxResponseChecks = 500;

    /// <summary>A request is probably blocked after this many consecutive checks without any activity.</summary>
    private const int MaxSilentChecks = 50;

    /// <summary>A thread that is busy for longer is probably blocked until the clock moves.</summary>
    private static readonly TimeSpan MaxBusyTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(4);
    private static readonly AsyncLocal<ClockActivity?> Current = new(OnContextChanged);

    private readonly ConcurrentDictionary<int, long> _busySince = new();
    private readonly PendingRequests _requests = new();
    private long _entries;

    static ClockActivity() =>
        DiagnosticListener.AllListeners.Subscribe(new ProxmoxRequestObserver(() => Current.Value?._requests));

    public void TrackCurrentFlow() => Current.Value = this;

    /// <summary>
    /// Waits until no response is expected and no other flow of the clock has run for one check interval, or for the
    /// limits.
    /// </summary>
    public async Task WaitUntilIdleAsync(CancellationToken cancellationToken)
    {
        // This flow only observes.
        Current.Value = null;
        var started = Stopwatch.GetTimestamp();
        var silentChecks = 0;
        for (var checks = 1; ; checks++)
        {
            var isActive = await CheckForActivityAsync(cancellationToken);
            silentChecks = isActive ? 0 : silentChecks + 1;
            if (silentChecks >= MaxSilentChecks || checks >= MaxResponseChecks)
            {
                _requests.MarkAsBlocked();
                return;
            }

            if (!_requests.ExpectsResponse && (!isActive || Stopwatch.GetElapsedTime(started) >= MaxBusyTime))
            {
                return;
            }
        }
    }

    private async Task<bool> CheckForActivityAsync(CancellationToken cancellationToken)
    {
        var entries = Interlocked.Read(ref _entries);
        await Task.Delay(CheckInterval, TimeProvider.System, cancellationToken);
        // Work that was queued earlier starts before this flow continues.
        await Task.Yield();
        return entries != Interlocked.Read(ref _entries) || IsBusy();
    }

    private bool IsBusy() =>
        _busySince.Any(thread => thread.Value != 0 && Stopwatch.GetElapsedTime(thread.Value) < MaxBusyTime);

    private static void OnContextChanged(AsyncLocalValueChangedArgs<ClockActivity?> change)
    {
        if (!Thread.CurrentThread.IsThreadPoolThread)
        {
            return;
        }

        var thread = Environment.CurrentManagedThreadId;
        change.PreviousValue?._busySince[thread] = 0;
        if (change.CurrentValue is { } activity)
        {
            activity._busySince[thread] = Stopwatch.GetTimestamp();
            Interlocked.Increment(ref activity._entries);
        }
    }
}
