using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class HashChainTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_untouched_log_verifies()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(300);
        await fixture.ReopenAsync();
        await fixture.AppendAsync(5);

        var result = await fixture.Log.VerifyAsync(Cancellation);

        Assert.Equal((true, 305L, 0L), (result.Ok, result.Rows, result.DeletedTexts));
        Assert.Null(fixture.Log.Health.Error);
    }

    [Fact]
    public async Task Long_data_after_short_data_in_one_batch_is_stored_whole()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        var file = new SqliteFile(Path.Combine(fixture.Folder, "events.db"), fixture.Time, EventSchema.Schema);
        var keyPath = Path.Combine(fixture.Folder, "events.key");
        string[] texts = ["short", new('x', PendingEvent.MaxDataBytes - 2)];
        var events = texts.Select(text =>
            EventLogFixture.CreateEvent() with
            {
                Data = JsonElement.Parse($"\"{text}\""),
            }
        );

        using (var store = new EventStore(file, keyPath, fixture.Time))
        {
            store.Append([.. events.Select(newEvent => new PendingEvent(newEvent, awaited: false))]);
        }

        await fixture.ReopenAsync();
        var rows = await fixture.Log.ReadAfterAsync(0, texts.Length, Cancellation);
        Assert.Equal(texts, rows.Select(row => row.Event.Data?.GetString()));
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task An_empty_log_verifies()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(0);
        await fixture.CloseAsync();
        await fixture.ReopenAsync();
        await fixture.AppendAsync(1);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Theory]
    [InlineData("UPDATE events SET type = 'guest.started' WHERE id = 7", 7)]
    [InlineData("UPDATE events SET at = at - 1 WHERE id = 7", 7)]
    [InlineData("UPDATE events SET at = 'noon' WHERE id = 1", 1)]
    [InlineData("UPDATE events SET actor = 'eve' WHERE id = 7", 7)]
    [InlineData("UPDATE events SET target = '' WHERE id = 7", 7)]
    [InlineData("UPDATE events SET severity = 3 WHERE id = 20", 20)]
    [InlineData("UPDATE event_texts SET summary = 'Nothing happened.' WHERE id = 7", 7)]
    [InlineData("UPDATE event_texts SET data = '{}' WHERE id = 7", 7)]
    [InlineData("DELETE FROM events WHERE id = 1", 1)]
    [InlineData("DELETE FROM events WHERE id = 7", 7)]
    [InlineData("DELETE FROM events WHERE id = 20", 20)]
    [InlineData("DELETE FROM events", 1)]
    [InlineData(
        "UPDATE events SET id = -1 WHERE id = 7; UPDATE events SET id = 7 WHERE id = 8; UPDATE events SET id = 8 WHERE id = -1",
        7
    )]
    [InlineData(
        "INSERT INTO events SELECT 21, at, type, severity, source, actor, cluster, node, target, correlation, digest, hash FROM events WHERE id = 20",
        21
    )]
    [InlineData(
        "UPDATE head SET id = 19, hash = (SELECT hash FROM events WHERE id = 19); DELETE FROM events WHERE id = 20",
        19
    )]
    [InlineData("DELETE FROM head", 1)]
    public async Task Tampering_is_detected(string sql, long brokenAt)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(20);
        fixture.Tamper(sql);

        var result = await fixture.Log.VerifyAsync(Cancellation);

        Assert.False(result.Ok);
        Assert.Equal(brokenAt, result.BrokenAt);
    }

    [Theory]
    [InlineData("UPDATE events SET type = 'guest.started' WHERE id = 18")]
    [InlineData("DELETE FROM events WHERE id = 20")]
    [InlineData(
        "INSERT INTO events SELECT 21, at, type, severity, source, actor, cluster, node, target, correlation, digest, hash FROM events WHERE id = 20"
    )]
    [InlineData(
        "UPDATE head SET id = 19, hash = (SELECT hash FROM events WHERE id = 19); DELETE FROM events WHERE id = 20"
    )]
    [InlineData("DELETE FROM head")]
    public async Task Damage_at_the_tail_is_reported_at_startup_and_not_hidden_by_new_events(string sql)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(20);
        await fixture.CloseAsync();
        fixture.Tamper(sql);

        await fixture.ReopenAsync();
        await fixture.AppendAsync(3);

        Assert.NotNull(fixture.Log.Health.Error);
        Assert.True(fixture.Log.Health.Available);
        Assert.Equal(
            "events.damaged",
            (await fixture.Log.ReadAsync(new EventQuery { Type = "events" }, Cancellation)).Items.Single().Event.Type
        );
        Assert.False((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task A_deleted_text_leaves_the_chain_valid()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(10);
        fixture.ExecuteScalar("DELETE FROM event_texts WHERE id IN (3, 4)");

        var result = await fixture.Log.VerifyAsync(Cancellation);
        var rows = await fixture.Log.ReadAfterAsync(2, 1, Cancellation);

        Assert.Equal((true, 10L, 2L), (result.Ok, result.Rows, result.DeletedTexts));
        Assert.Equal("(text deleted)", rows.Single().Event.Summary);
    }

    [Theory]
    [InlineData("UPDATE events SET type = 'x'")]
    [InlineData("DELETE FROM events WHERE id = 1")]
    [InlineData("UPDATE event_texts SET summary = 'x'")]
    public async Task The_database_rejects_updates_and_deletes(string sql)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(2);
        Assert.Throws<SqliteException>(() => fixture.ExecuteScalar(sql));
    }

    [Fact]
    public async Task A_lost_key_is_reported()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(2);
        await fixture.CloseAsync();
        File.Delete(Path.Combine(fixture.Folder, "events.key"));

        await fixture.ReopenAsync();
        await fixture.AppendAsync(1);

        Assert.Contains("events.key", fixture.Log.Health.Error, StringComparison.Ordinal);
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(Path.Combine(fixture.Folder, "events.key"))
                    == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
    }
}
