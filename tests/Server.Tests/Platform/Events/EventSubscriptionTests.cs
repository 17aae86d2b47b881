using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventSubscriptionTests
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_subscriber_receives_events_as_they_are_stored()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(3);
        await using var rows = fixture.Log.SubscribeAsync(Cancellation).GetAsyncEnumerator(Cancellation);
        var next = rows.MoveNextAsync();
        Assert.False(next.IsCompleted);

        var id = await fixture.Log.AppendAsync(EventLogFixture.CreateEvent("Now."), Cancellation);

        Assert.True(await next.AsTask().WaitAsync(WaitTimeout, Cancellation));
        Assert.Equal(
            (id, "Now.", fixture.Time.GetUtcNow()),
            (rows.Current.Id, rows.Current.Event.Summary, rows.Current.At)
        );
        Assert.Equal([id], (await fixture.Log.ReadAfterAsync(3, 10, Cancellation)).Select(row => row.Id));
    }

    [Fact]
    public async Task A_slow_subscriber_misses_nothing_and_does_not_delay_the_writer()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        await using var rows = fixture.Log.SubscribeAsync(Cancellation).GetAsyncEnumerator(Cancellation);
        var next = rows.MoveNextAsync();
        await Task.WhenAll(
                Enumerable
                    .Range(0, 5000)
                    .Select(_ => fixture.Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation).AsTask())
            )
            .WaitAsync(WaitTimeout, Cancellation);

        for (var id = 2; id <= 5001; id++)
        {
            Assert.True(await next.AsTask().WaitAsync(WaitTimeout, Cancellation));
            Assert.Equal(id, rows.Current.Id);
            if (id <= 5000)
            {
                next = rows.MoveNextAsync();
            }
        }
    }

    [Fact]
    public async Task A_subscriber_that_is_too_far_behind_gets_an_exception()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        await using var rows = fixture.Log.SubscribeAsync(Cancellation).GetAsyncEnumerator(Cancellation);
        var next = rows.MoveNextAsync();
        await fixture.AppendAsync(1);
        await next;
        for (var i = 0; i < 3; i++)
        {
            await Task.WhenAll(
                    Enumerable
                        .Range(0, 7000)
                        .Select(_ => fixture.Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation).AsTask())
                )
                .WaitAsync(WaitTimeout, Cancellation);
        }

        var lagged = await Assert.ThrowsAsync<SubscriberLaggedException>(async () => await rows.MoveNextAsync());
        Assert.Equal(2, lagged.LastId);
    }

    [Fact]
    public async Task A_subscription_ends_when_the_log_stops()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        await using var rows = fixture.Log.SubscribeAsync(Cancellation).GetAsyncEnumerator(Cancellation);
        var next = rows.MoveNextAsync();
        await fixture.CloseAsync();
        Assert.False(await next.AsTask().WaitAsync(WaitTimeout, Cancellation));
    }
}
