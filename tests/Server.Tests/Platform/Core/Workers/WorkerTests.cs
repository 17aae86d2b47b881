using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class WorkerTests : IDisposable
{
    private readonly TestClock _time = new(DateTimeOffset.UnixEpoch);
    private readonly LogLines _log = new();
    private readonly ILoggerFactory _logging;
    private readonly WorkerSupervisor _supervisor;

    public WorkerTests()
    {
        _logging = LoggerFactory.Create(builder => builder.AddProvider(_log));
        _supervisor = new(_time, _logging.CreateLogger<WorkerSupervisor>());
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _logging.Dispose();

    [Fact]
    public async Task A_failing_tick_is_logged_once_and_retried_within_a_minute_until_it_works()
    {
        using var worker = new HourlyWorker(_supervisor) { Fails = true };
        await worker.StartAsync(Cancellation);
        await WaitUntilAsync(() => _supervisor.FailingJobs is ["test job"]);

        await AdvanceAsync(TimeSpan.FromMinutes(1));
        await WaitUntilAsync(() => worker.Ticks == 2);
        worker.Fails = false;
        await AdvanceAsync(TimeSpan.FromMinutes(1));
        await WaitUntilAsync(() => _supervisor.FailingJobs.Count == 0);
        await AdvanceAsync(TimeSpan.FromMinutes(59));

        Assert.Equal(3, worker.Ticks);
        Assert.Single(_log.All, line => line.Contains("'test job' failed", StringComparison.Ordinal));
        Assert.Single(_log.All, line => line.Contains("'test job' works again", StringComparison.Ordinal));
        await worker.StopAsync(Cancellation);
    }

    [Fact]
    public async Task An_idle_worker_does_not_tick_until_it_is_woken()
    {
        using var worker = new HourlyWorker(_supervisor) { HasNoWork = true };
        await worker.StartAsync(Cancellation);
        await WaitUntilAsync(() => worker.IdleChecks == 1);

        await AdvanceAsync(TimeSpan.FromHours(5));
        Assert.Equal(1, worker.Ticks);

        worker.AddWork();
        await AdvanceAsync(TimeSpan.FromHours(1));
        await WaitUntilAsync(() => worker.Ticks == 2);
        await worker.StopAsync(Cancellation);
    }

    [Fact]
    public async Task An_event_subscription_that_ends_is_renewed_at_once()
    {
        using var consumer = new TestConsumer(_supervisor, (call, token) =>
            call < 3 ? AsyncEnumerable.Empty<EventRow>() : EndlessStream(token)
        );

        await consumer.StartAsync(Cancellation);
        await WaitUntilAsync(() => consumer.CatchUps == 3);

        Assert.False(consumer.ExecuteTask!.IsCompleted);
        Assert.Empty(_supervisor.FailingJobs);
        await consumer.StopAsync(Cancellation);
        Assert.True(consumer.ExecuteTask.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task An_event_consumer_that_throws_is_restarted_and_counts_as_failing_for_a_minute()
    {
        using var consumer = new TestConsumer(_supervisor, (call, token) =>
            call < 3 ? throw new EventLogUnavailableException("disk") : EndlessStream(token)
        );
        await consumer.StartAsync(Cancellation);
        await WaitUntilAsync(() => _supervisor.FailingJobs is ["test consumer"]);

        while (consumer.CatchUps == 0)
        {
            await AdvanceAsync(Worker.RestartDelay);
        }

        Assert.Equal(["test consumer"], _supervisor.FailingJobs);
        await AdvanceAsync(WorkerSupervisor.RecoveryTime);
        Assert.Empty(_supervisor.FailingJobs);
        Assert.Single(_log.All, line =>
            line.Contains("'test consumer' is waiting for storage: disk", StringComparison.Ordinal)
        );
        await consumer.StopAsync(Cancellation);
    }

    [Fact]
    public async Task An_event_consumer_that_falls_behind_resumes_at_once_and_does_not_count_as_failing()
    {
        using var consumer = new TestConsumer(_supervisor, (call, token) =>
            call == 1 ? throw new SubscriberLaggedException(7) : EndlessStream(token)
        );

        await consumer.StartAsync(Cancellation);
        await WaitUntilAsync(() => consumer.CatchUps == 1);

        Assert.Empty(_supervisor.FailingJobs);
        Assert.Contains("'test consumer' fell behind", Assert.Single(_log.All), StringComparison.Ordinal);
        await consumer.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_job_fails_until_its_failing_subject_works_or_is_removed()
    {
        await _supervisor.RunAsync("checks", "lab", _ => throw new InvalidOperationException(), Cancellation);
        await _supervisor.RunAsync("checks", "office", _ => Task.CompletedTask, Cancellation);
        _supervisor.ForgetOtherSubjects("checks", ["lab", "office"]);

        Assert.Equal(["checks"], _supervisor.FailingJobs);
        Assert.Contains("'checks (lab)' failed", Assert.Single(_log.All), StringComparison.Ordinal);
        _supervisor.ForgetOtherSubjects("checks", ["office"]);
        Assert.Empty(_supervisor.FailingJobs);
    }

    [Fact]
    public async Task Each_cause_in_a_group_of_errors_is_logged_once()
    {
        var defect = new InvalidOperationException();
        var outage = new EventLogUnavailableException("disk");

        foreach (var errors in new Exception[][] { [defect], [defect, outage], [defect, outage] })
        {
            await _supervisor.RunAsync("checks", _ => throw new AggregateException(errors), Cancellation);
        }

        Assert.Collection(
            _log.All,
            line => Assert.Contains("'checks' failed", line, StringComparison.Ordinal),
            line => Assert.Contains("'checks' is waiting for storage: disk", line, StringComparison.Ordinal)
        );
    }

    private static Task WaitUntilAsync(Func<bool> condition) => Polling.UntilAsync("the worker", condition);

    private static async IAsyncEnumerable<EventRow> EndlessStream(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
        yield break;
    }

    private async Task AdvanceAsync(TimeSpan time)
    {
        await _time.StepAsync(time);
    }

    private sealed class HourlyWorker(WorkerSupervisor supervisor) : PeriodicWorker(supervisor, "test job")
    {
        public bool Fails { get; set; }

        public bool HasNoWork { get; set; }

        public int Ticks { get; private set; }

        public int IdleChecks { get; private set; }

        protected override TimeSpan Period => TimeSpan.FromHours(1);

        protected override TimeSpan FirstDelay => TimeSpan.Zero;

        protected override bool IsIdle
        {
            get
            {
                var isIdle = HasNoWork;
                IdleChecks++;
                return isIdle;
            }
        }

        public void AddWork()
        {
            HasNoWork = false;
            Wake();
        }

        protected override Task TickAsync(CancellationToken cancellationToken)
        {
            var fails = Fails;
            Ticks++;
            return fails ? throw new InvalidOperationException("A defect.") : Task.CompletedTask;
        }
    }

    private sealed class TestConsumer(
        WorkerSupervisor supervisor,
        Func<int, CancellationToken, IAsyncEnumerable<EventRow>> subscribe
    ) : EventConsumer(null!, supervisor, "test consumer")
    {
        private int _subscriptions;

        public int CatchUps { get; private set; }

        protected override IAsyncEnumerable<EventRow> SubscribeAsync(CancellationToken cancellationToken) =>
            subscribe(++_subscriptions, cancellationToken);

        protected override Task CatchUpAsync(CancellationToken cancellationToken)
        {
            CatchUps++;
            return Task.CompletedTask;
        }

        protected override Task HandleAsync(EventRow row, CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
