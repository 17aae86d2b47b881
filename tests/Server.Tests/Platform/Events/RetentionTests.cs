namespace Jarvis.Server.Tests.Platform.Events;

public sealed class RetentionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Whole_days_are_deleted_and_the_rest_still_verifies()
    {
        await using var fixture = await CreateLogAsync(5, 100);
        await ApplyRetentionAsync(fixture, keepDays: 2);

        var result = await fixture.Log.VerifyAsync(Cancellation);

        Assert.Equal((true, 200L, 301L), (result.Ok, result.RemovedThrough, result.Rows));
        Assert.Equal(201, (await fixture.Log.ReadAfterAsync(0, 1, Cancellation)).Single().Id);
        Assert.Equal(0L, fixture.ExecuteScalar("SELECT count(*) FROM event_texts WHERE id <= 200"));
    }

    [Fact]
    public async Task The_cutoff_day_is_kept_in_full()
    {
        await using var fixture = await CreateLogAsync(3, 10);
        await ApplyRetentionAsync(fixture, keepDays: 3);
        Assert.Equal(0, (await fixture.Log.VerifyAsync(Cancellation)).RemovedThrough);
    }

    [Fact]
    public async Task IDs_continue_after_all_events_are_deleted()
    {
        await using var fixture = await CreateLogAsync(1, 10);
        fixture.Time.Advance(TimeSpan.FromDays(30));
        await fixture.ReopenAsync(keepDays: 1);
        await fixture.Log.WaitForFirstRetentionAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation);

        Assert.Equal(11, await fixture.Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation));
        await fixture.ReopenAsync(keepDays: 1);
        await fixture.AppendAsync(1);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
        Assert.Null(fixture.Log.Health.Error);
    }

    [Fact]
    public async Task Retention_deletes_several_batches_and_runs_again_on_a_later_day()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        for (var i = 0; i < 5000; i++)
        {
            fixture.Log.TryPost(EventLogFixture.CreateEvent());
        }

        await fixture.AppendAsync(1);
        fixture.Time.Advance(TimeSpan.FromDays(3));
        await ApplyRetentionAsync(fixture, keepDays: 1);
        Assert.Equal(5001, (await fixture.Log.VerifyAsync(Cancellation)).RemovedThrough);
        fixture.Time.Advance(TimeSpan.FromDays(3));
        await ApplyRetentionAsync(fixture, keepDays: 1);

        var result = await fixture.Log.VerifyAsync(Cancellation);
        Assert.Equal((true, 5002L, 1L), (result.Ok, result.RemovedThrough, result.Rows));
        Assert.InRange((long)fixture.ExecuteScalar("PRAGMA page_count")!, 1, 100);
    }

    [Fact]
    public async Task Personal_texts_are_erased_from_the_file_before_their_events_expire()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.Log.AppendAsync(
            EventLogFixture.CreateEvent("Annabella was recognised.", "camera.face"),
            Cancellation
        );
        await fixture.Log.AppendAsync(EventLogFixture.CreateEvent("nas stopped."), Cancellation);
        fixture.Time.Advance(TimeSpan.FromDays(29));
        await ApplyRetentionAsync(fixture, keepDays: 90);
        Assert.Equal(
            ["Annabella was recognised.", "nas stopped."],
            (await fixture.Log.ReadAfterAsync(0, 2, Cancellation)).Select(r => r.Event.Summary)
        );
        fixture.Time.Advance(TimeSpan.FromDays(2));
        await ApplyRetentionAsync(fixture, keepDays: 90);

        Assert.Equal(
            ["(text deleted)", "nas stopped."],
            (await fixture.Log.ReadAfterAsync(0, 2, Cancellation)).Select(r => r.Event.Summary)
        );
        var result = await fixture.Log.VerifyAsync(Cancellation);
        Assert.Equal((true, 1L), (result.Ok, result.DeletedTexts));
        await fixture.CloseAsync();
        var file = await File.ReadAllBytesAsync(Path.Combine(fixture.Folder, "events.db"), Cancellation);
        Assert.True(file.AsSpan().IndexOf("nas stopped"u8) > 0);
        Assert.Equal(-1, file.AsSpan().IndexOf("Annabella"u8));
    }

    [Theory]
    [InlineData("DROP TRIGGER checkpoints_keep; UPDATE checkpoints SET signature = zeroblob(32)")]
    [InlineData(
        "DROP TRIGGER checkpoints_keep; UPDATE checkpoints SET through = 210; DELETE FROM events WHERE id <= 210"
    )]
    [InlineData(
        "INSERT INTO checkpoints SELECT 300, hash, at, zeroblob(32) FROM events WHERE id = 300; DELETE FROM events WHERE id <= 300"
    )]
    [InlineData("DROP TRIGGER checkpoints_stay; DELETE FROM checkpoints")]
    public async Task A_forged_checkpoint_is_detected(string sql)
    {
        await using var fixture = await CreateLogAsync(5, 100);
        await ApplyRetentionAsync(fixture, keepDays: 2);
        fixture.Tamper(sql);
        Assert.False((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task An_interrupted_deletion_verifies_and_is_finished_later()
    {
        await using var fixture = await CreateLogAsync(5, 100);
        await ApplyRetentionAsync(fixture, keepDays: 2);
        await fixture.CloseAsync();
        fixture.Tamper(
            "INSERT INTO events SELECT 200, at, type, severity, source, actor, cluster, node, target, "
                + "correlation, digest, hash FROM events WHERE id = 201"
        );

        await fixture.ReopenAsync(keepDays: 2);
        await fixture.AppendAsync(1);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
        await ApplyRetentionAsync(fixture, keepDays: 2);
        Assert.Equal(201L, fixture.ExecuteScalar("SELECT min(id) FROM events"));
    }

    private static async Task<EventLogFixture> CreateLogAsync(int days, int eventsPerDay)
    {
        var fixture = await EventLogFixture.OpenAsync();
        for (var day = 0; day < days; day++)
        {
            await fixture.AppendAsync(eventsPerDay);
            if (day < days - 1)
            {
                fixture.Time.Advance(TimeSpan.FromDays(1));
            }
        }

        return fixture;
    }

    /// <summary>Retention runs after the first append, and between later appends until it has finished.</summary>
    private static async Task ApplyRetentionAsync(EventLogFixture fixture, int keepDays)
    {
        await fixture.ReopenAsync(keepDays);
        await fixture.AppendAsync(1);
        await fixture.Log.WaitForFirstRetentionAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation);
    }
}
