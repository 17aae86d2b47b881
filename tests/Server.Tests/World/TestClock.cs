using System.Diagnostics;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// The clock of a test's servers and simulators. A step starts and ends when all of their work is done, so the speed of
/// the machine has no effect on what happens before which time.
/// </summary>
internal sealed class TestClock(DateTimeOffset start) : CoalescingClock(start)
{
    /// <summary>A wait gets this many steps however slow the machine is.</summary>
    private const int MinStepsBeforeFailure = 5_000;

    private readonly TestWork _work = TestWork.Enter();

    /// <summary>
    /// The clock of network timeouts. Only steps advance it, so a timeout expires only if the request is really stuck.
    /// </summary>
    public CoalescingClock Timeouts { get; } = new(start);

    /// <summary>Connects in memory, and times out on <see cref="Timeouts"/>.</summary>
    public OutboundTransport Transport =>
        new()
        {
            TimeoutClock = Timeouts,
            MinRealTimeout = TestTimeout.Hang,
            ConfigureHandler = MemoryNetwork.Configure,
        };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns when everything that the test has started waits for the clock or for the test.</summary>
    public Task WaitUntilIdleAsync() => IdleMonitor.WaitAsync(_work, () => true, Cancellation);

    /// <summary>Like <see cref="WaitUntilIdleAsync"/>, but other programs, such as an SSH command, may still run.</summary>
    public Task WaitUntilIdleInProcessAsync() => IdleMonitor.WaitAsync(_work, () => false, Cancellation);

    /// <summary>Advances the clock by one step, and returns when the work that became due is done.</summary>
    public async Task StepAsync(TimeSpan step)
    {
        await WaitUntilIdleAsync();
        AdvanceWithTimeouts(step);
        await WaitUntilIdleAsync();
    }

    /// <summary>Advances the clock by the duration, in steps.</summary>
    public async Task RunForAsync(TimeSpan duration, TimeSpan step)
    {
        await WaitUntilIdleAsync();
        for (var end = GetUtcNow() + duration; GetUtcNow() < end; )
        {
            AdvanceWithTimeouts(step);
            await WaitUntilIdleAsync();
        }
    }

    /// <summary>Advances the clock in steps until the task has ended.</summary>
    public async Task<T> RunUntilAsync<T>(Task<T> task, TimeSpan step)
    {
        await RunUntilAsync((Task)task, step);
        return await task;
    }

    /// <summary>Advances the clock in steps until the task has ended.</summary>
    /// <param name="task">The task to wait for.</param>
    /// <param name="step">The time between two checks.</param>
    /// <param name="describe">The failure message, for a task without a limit of its own that never ends.</param>
    public async Task RunUntilAsync(Task task, TimeSpan step, Func<string>? describe = null)
    {
        var started = Stopwatch.GetTimestamp();
        for (var steps = 0; ; steps++)
        {
            await IdleMonitor.WaitAsync(_work, () => !task.IsCompleted, Cancellation);
            if (task.IsCompleted)
            {
                break;
            }

            if (describe is not null)
            {
                FailIfHanging(started, steps, describe);
            }

            AdvanceWithTimeouts(step);
        }

        await task;
    }

    /// <inheritdoc cref="RunUntilAsync(Func{Task{bool}}, TimeSpan, Func{string}?)"/>
    public async Task RunUntilAsync(Func<bool> condition, TimeSpan step, Func<string>? describe = null)
    {
        var started = Stopwatch.GetTimestamp();
        await WaitUntilIdleAsync();
        for (var steps = 0; !condition(); steps++)
        {
            FailIfHanging(started, steps, describe);
            AdvanceWithTimeouts(step);
            await WaitUntilIdleAsync();
        }
    }

    /// <summary>Advances the clock in steps until the condition holds. It is checked while all work is done.</summary>
    /// <param name="condition">Must not need the clock itself.</param>
    /// <param name="step">The time between two checks.</param>
    /// <param name="describe">The failure message, in case the condition never holds.</param>
    public async Task RunUntilAsync(Func<Task<bool>> condition, TimeSpan step, Func<string>? describe = null)
    {
        var started = Stopwatch.GetTimestamp();
        await WaitUntilIdleAsync();
        for (var steps = 0; !await condition(); steps++)
        {
            FailIfHanging(started, steps, describe);
            await StepAsync(step);
        }
    }

    /// <summary>Lets timeouts expire until the task has ended, without advancing the server's clock.</summary>
    public async Task RunTimeoutsUntilAsync(Task task)
    {
        using var ended = new CancellationTokenSource();
        try
        {
            while (!task.IsCompleted)
            {
                await await Task.WhenAny(task, IdleMonitor.WaitAsync(_work, () => !task.IsCompleted, ended.Token));
                Timeouts.Advance(TimeSpan.FromSeconds(task.IsCompleted ? 0 : 1));
            }
        }
        finally
        {
            // A wait that is left behind would take the work of later tests for a hang.
            await ended.CancelAsync();
        }

        await task;
    }

    private static void FailIfHanging(long started, int steps, Func<string>? describe)
    {
        if (steps > MinStepsBeforeFailure && Stopwatch.GetElapsedTime(started) > TestTimeout.Hang)
        {
            Assert.Fail(describe?.Invoke() ?? "The condition was never met.");
        }
    }

    private void AdvanceWithTimeouts(TimeSpan step)
    {
        _work.AssertNoUnmarkedSocket();
        // Timeouts first: a request that this step starts has not waited yet.
        Timeouts.Advance(step);
        Advance(step);
    }
}
