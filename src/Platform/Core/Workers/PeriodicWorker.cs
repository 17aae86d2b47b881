namespace Jarvis.Platform.Core;

/// <summary>A worker that repeats one step on a timer. Ticks never overlap, and missed ticks are not made up for.</summary>
internal abstract class PeriodicWorker(WorkerSupervisor supervisor, string job) : Worker(supervisor, job)
{
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    private readonly Lock _timerLock = new();
    private PeriodicTimer? _timer;

    /// <summary>The time between ticks. It is read again for every tick.</summary>
    protected abstract TimeSpan Period { get; }

    /// <summary>The time until the first tick. With zero, it runs at the start.</summary>
    protected virtual TimeSpan FirstDelay => Period;

    /// <summary>The time until a failed tick is repeated: the period, but at most a minute.</summary>
    protected virtual TimeSpan RetryDelay => Period < MaxRetryDelay ? Period : MaxRetryDelay;

    protected virtual TimeProvider Clock => Supervisor.Clock;

    /// <summary>
    /// Whether there is nothing to do, for example because the feature is not configured. It is read after each
    /// successful tick. An idle worker has no timer until <see cref="Wake"/> is called.
    /// </summary>
    protected virtual bool IsIdle => false;

    protected abstract Task TickAsync(CancellationToken cancellationToken);

    /// <summary>Starts the timer of an idle worker. Call it after a change that can end <see cref="IsIdle"/>.</summary>
    protected void Wake()
    {
        lock (_timerLock)
        {
            if (_timer?.Period == Timeout.InfiniteTimeSpan)
            {
                SetPeriod(Period);
            }
        }
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var ticksAtStart = FirstDelay == TimeSpan.Zero;
        using var timer = new PeriodicTimer(ticksAtStart ? Period : FirstDelay, Clock);
        _timer = timer;
        // A disposed timer ends its wait without an exception, whose stack trace would be most of the cost of a stop.
        using var stopping = stoppingToken.Register(Stop);
        try
        {
            if (ticksAtStart)
            {
                await RunTickAsync(stoppingToken);
            }

            while (await timer.WaitForNextTickAsync(CancellationToken.None) && !stoppingToken.IsCancellationRequested)
            {
                await RunTickAsync(stoppingToken);
            }
        }
        finally
        {
            Stop();
        }
    }

    private void Stop()
    {
        PeriodicTimer? timer;
        lock (_timerLock)
        {
            (timer, _timer) = (_timer, null);
        }

        // Outside the lock, because the worker continues on this thread.
        timer?.Dispose();
    }

    private async Task RunTickAsync(CancellationToken stoppingToken)
    {
        lock (_timerLock)
        {
            SetPeriod(Period);
        }

        var succeeded = await RunStepAsync(TickAsync, stoppingToken);
        lock (_timerLock)
        {
            if (succeeded)
            {
                SetPeriod(IsIdle ? Timeout.InfiniteTimeSpan : Period);
            }
            else
            {
                SetPeriod(RetryDelay);
            }
        }
    }

    // Setting the same period again would restart the countdown.
    private void SetPeriod(TimeSpan period)
    {
        if (_timer is not null && _timer.Period != period)
        {
            _timer.Period = period;
        }
    }
}
