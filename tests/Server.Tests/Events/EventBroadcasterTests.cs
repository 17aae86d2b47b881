using System.Runtime.CompilerServices;
using Jarvis.Server.Events;
using Jarvis.Server.Events.Hubs;
using Jarvis.Server.Platform.Realtime;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Events;

public sealed class EventBroadcasterTests
{
    private static readonly TimeSpan Limit = TestTimeout.Hang;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_subscription_restarts_when_it_ends_and_stops_only_on_shutdown()
    {
        var rig = await CreateRigAsync();
        await using var server = rig.Server;
        var calls = 0;
        var (running, stopping) = Forward(rig.Broadcast, cancellationToken =>
            ++calls < 3 ? EmptyStream() : EndlessStream(cancellationToken)
        );

        Assert.Equal(3, calls);
        Assert.False(running.IsCompleted);
        await stopping.CancelAsync();
        await running.WaitAsync(Limit, Cancellation);
        stopping.Dispose();
    }

    [Fact]
    public async Task An_unreadable_event_log_is_logged_once_and_retried_after_a_delay()
    {
        var rig = await CreateRigAsync();
        await using var server = rig.Server;
        var calls = 0;
        var retried = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var (running, stopping) = Forward(rig.Broadcast, cancellationToken =>
        {
            if (++calls == 1)
            {
                throw new EventLogUnavailableException("Events cannot be read: disk");
            }

            retried.TrySetResult();
            return EndlessStream(cancellationToken);
        });

        Assert.Equal(1, calls);
        rig.Time.Advance(EventBroadcaster.RetryDelay);
        await retried.Task.WaitAsync(Limit, Cancellation);
        Assert.False(running.IsCompleted);
        Assert.Single(rig.Log.All, line => line.Contains("Cannot broadcast events", StringComparison.Ordinal));
        await stopping.CancelAsync();
        await running.WaitAsync(Limit, Cancellation);
        stopping.Dispose();
    }

    private static async Task<(
        TestServer Server,
        EventBroadcaster Broadcast,
        FakeTimeProvider Time,
        LogLines Log
    )> CreateRigAsync()
    {
        var server = await TestServer.StartAsync();
        var (time, log) = (new FakeTimeProvider(), new LogLines());
        using var logging = LoggerFactory.Create(b => b.AddProvider(log));
        return (
            server,
            new EventBroadcaster(
                server.Services.GetRequiredService<EventLog>(),
                server.Services.GetRequiredService<IHubContext<EventsHub, IEventsClient>>(),
                Options.Create(new HubsOptions()),
                new(Meters.CreateFactory()),
                time,
                logging.CreateLogger<EventBroadcaster>()
            ),
            time,
            log
        );
    }

    private static (Task Running, CancellationTokenSource Stopping) Forward(
        EventBroadcaster broadcaster,
        Func<CancellationToken, IAsyncEnumerable<EventRow>> subscribe
    )
    {
        var stopping = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        return (broadcaster.ForwardAsync(subscribe, stopping.Token), stopping);
    }

    private static IAsyncEnumerable<EventRow> EmptyStream() => AsyncEnumerable.Empty<EventRow>();

    private static async IAsyncEnumerable<EventRow> EndlessStream(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
        yield break;
    }
}
