using System.Text.Json;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventLogTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_appended_event_is_read_back_unchanged()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        var newEvent = new NewEvent
        {
            Type = "guest.stopped",
            Severity = Severity.Error,
            Source = Source.Mcp,
            Summary = "Größer 🦊",
            Actor = "anna",
            Cluster = "lab",
            Node = "pve1",
            Target = "guest/100",
            Correlation = "run-1",
            Data = JsonElement.Parse("""{"exit":[1,"a"]}"""),
        };

        var id = await fixture.Log.AppendAsync(newEvent, Cancellation);
        await fixture.ReopenAsync();
        var row = (await fixture.Log.ReadAfterAsync(0, 10, Cancellation)).Single();

        Assert.Equal((id, fixture.Time.GetUtcNow()), (row.Id, row.At));
        Assert.Equal(newEvent with { Data = null }, row.Event with { Data = null });
        Assert.Equal("""{"exit":[1,"a"]}""", row.Event.Data!.Value.GetRawText());
    }

    [Fact]
    public async Task A_read_waits_until_a_new_log_has_its_tables()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        Task<EventPage>? early = null;
        await fixture.ReopenAsync(beforeStart: log => early = log.ReadAsync(new(), Cancellation));

        Assert.Empty((await early!).Items);
    }

    [Fact]
    public async Task Concurrent_appends_get_ordered_IDs_without_gaps()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        var ids = await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(writer =>
                    Task.Run(
                        async () =>
                        {
                            var writerIds = new List<long>();
                            for (var i = 0; i < 200; i++)
                            {
                                writerIds.Add(
                                    await fixture.Log.AppendAsync(
                                        EventLogFixture.CreateEvent($"{writer}:{i}"),
                                        Cancellation
                                    )
                                );
                            }

                            return writerIds;
                        },
                        Cancellation
                    )
                )
        );

        Assert.All(ids, writerIds => Assert.Equal(writerIds.Order(), writerIds));
        Assert.Equal(Enumerable.Range(1, 1600).Select(i => (long)i), ids.SelectMany(writerIds => writerIds).Order());
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task Posted_events_are_stored_before_the_log_stops()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        for (var i = 0; i < 1000; i++)
        {
            Assert.True(fixture.Log.TryPost(EventLogFixture.CreateEvent()));
        }

        await fixture.ReopenAsync();
        await fixture.AppendAsync(1);
        Assert.Equal(1001, fixture.Log.Health.LastId);
    }

    [Fact]
    public async Task Long_texts_and_data_are_truncated()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        var data = JsonSerializer.SerializeToElement(new string('x', 17_000));
        await fixture.Log.AppendAsync(
            EventLogFixture.CreateEvent(new string('a', 501)) with
            {
                Data = data,
                Actor = new string('b', 300),
            },
            Cancellation
        );

        var newEvent = (await fixture.Log.ReadAfterAsync(0, 1, Cancellation)).Single().Event;

        Assert.Equal(new string('a', 499) + "…", newEvent.Summary);
        Assert.Equal(256, newEvent.Actor!.Length);
        Assert.Equal(
            (true, 17_002),
            (
                newEvent.Data!.Value.GetProperty("truncated").GetBoolean(),
                newEvent.Data.Value.GetProperty("bytes").GetInt32()
            )
        );
        Assert.StartsWith("\"xxx", newEvent.Data.Value.GetProperty("beginning").GetString(), StringComparison.Ordinal);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Theory]
    [InlineData("nul \0 inside")]
    [InlineData("half a pair \ud83e")]
    [InlineData("")]
    public async Task Unusual_text_does_not_break_the_chain(string summary)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.Log.AppendAsync(EventLogFixture.CreateEvent(summary), Cancellation);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Theory]
    [InlineData("")]
    [InlineData("Guest.Stopped")]
    [InlineData("guest stopped")]
    public async Task A_malformed_type_is_rejected(string type)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await fixture.Log.AppendAsync(EventLogFixture.CreateEvent(type: type), Cancellation)
        );
    }

    [Fact]
    public async Task Bytes_are_counted_by_day()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(20);
        await fixture.ReopenAsync();
        await fixture.AppendAsync(20);
        var today = fixture.Log.Health.BytesWrittenToday;
        fixture.Time.Advance(TimeSpan.FromDays(1));
        await fixture.AppendAsync(1);

        Assert.InRange(today, 40 * 4096, 4_000_000);
        Assert.InRange(fixture.Log.Health.BytesWrittenToday, 4096, today / 2);
    }
}
