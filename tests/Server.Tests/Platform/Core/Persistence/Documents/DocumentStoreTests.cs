using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class DocumentStoreTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private DocumentHost<SampleNote> _host;

    public DocumentStoreTests() => _host = new(_folder.Path, SampleNote.Kind);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Documents<SampleNote> Notes => _host.Documents;

    public void Dispose()
    {
        _host.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Documents_are_listed_in_the_order_of_their_creation(bool isCached)
    {
        Restart(SampleNote.Kind with { IsCached = isCached });
        await SaveAsync(
            new("b") { Cluster = "lab" },
            new("c"),
            new("a") { Cluster = "lab" },
            new("b") { Cluster = "lab", Min = 1 }
        );

        Assert.Equal(["b", "c", "a"], await ListIdsAsync());
        Assert.Equal(["b", "a"], (await Notes.ListAsync(new("lab"), Cancellation)).Select(note => note.Id));
        Restart();
        Assert.Equal(["b", "c", "a"], await ListIdsAsync());
    }

    [Fact]
    public async Task A_save_that_changes_nothing_has_no_new_version_and_no_event()
    {
        var first = await Notes.SaveAsync(new("a"), Cancellation);
        Notes.Changed += _ => Assert.Fail("Nothing has changed.");
        var events = 0;
        Notes.Changed += _ => events++;

        Assert.Equal(first, await Notes.SaveAsync(new("a"), Cancellation));
        Assert.Equal(0, events);

        // The failing subscriber stops neither the write nor the other subscriber.
        var forced = await _host.Db.WriteAsync(
            connection => Notes.Save(connection, new("a"), forceNewVersion: true),
            Cancellation
        );
        Assert.NotEqual(first.Version, forced.Version);
        Assert.Equal(1, events);
    }

    [Fact]
    public async Task A_document_that_is_created_again_repeats_no_version_and_has_no_history()
    {
        var first = await Notes.SaveAsync(new("a"), Cancellation);
        var second = await Notes.SaveAsync(new("a", "edited"), Cancellation);
        await Notes.DeleteAsync("a", Cancellation);
        Restart();

        var again = await Notes.SaveAsync(new("a"), Cancellation);

        Assert.True(again.Version > second.Version);
        var stale = await Notes.EditAsync("a", first.Version, note => note with { Min = 1 }, Cancellation);
        Assert.Equal("EDIT_CONFLICT", stale.Error?.Code);
    }

    [Fact]
    public async Task The_cache_and_the_subscribers_see_a_transaction_only_after_its_commit()
    {
        await SaveAsync(new SampleNote("a"));
        List<string> seen = [];
        Notes.Changed += change =>
            seen.Add($"{change.Id}: {string.Join(' ', Notes.ListCached()!.Select(note => note.Id))}");

        await Assert.ThrowsAsync<SqliteException>(() =>
            _host.Db.WriteAsync(
                connection =>
                {
                    Notes.Save(connection, new("lost"));
                    connection.Run("NONSENSE");
                },
                Cancellation
            )
        );
        await _host.Db.WriteAsync(
            connection =>
            {
                Notes.Delete(connection, "a");
                Notes.Save(connection, new("b"));
                Assert.NotNull(Notes.Find(connection, "b"));
                Assert.Equal("a", Assert.Single(Notes.ListCached()!).Id);
            },
            Cancellation
        );

        Assert.Equal(["a: b", "b: b"], seen);
    }

    [Fact]
    public async Task A_write_on_a_full_disk_leaves_the_cache_as_it_was()
    {
        await SaveAsync(new SampleNote("a", "short"));
        await _host.Db.WriteAsync(connection => connection.Run("PRAGMA max_page_count = 1"), Cancellation);

        await Assert.ThrowsAsync<SqliteException>(() => SaveAsync(new SampleNote("a", new('x', 1_000_000))));

        Assert.Equal("short", Notes.FindCached("a")!.Text);
        Assert.Contains("full", _host.Db.WriteError, StringComparison.Ordinal);
        await SaveAsync(new SampleNote("a", "fits"));
        Assert.Equal("fits", Notes.FindCached("a")!.Text);
    }

    [Fact]
    public async Task Concurrent_updates_lose_nothing()
    {
        await SaveAsync(new SampleNote("a"));

        await Parallel.ForAsync(0, 50, Cancellation, async (_, cancellationToken) =>
            await Notes.UpdateAsync("a", note => note with { Max = note.Max + 1 }, cancellationToken)
        );

        Assert.Equal(60, Notes.FindCached("a")!.Max);
    }

    [Fact]
    public async Task A_default_is_stored_only_once_it_changes()
    {
        Assert.Null(await Notes.UpdateAsync("a", note => note with { Min = 1 }, Cancellation));
        Restart(SampleNote.Kind with { Default = id => new(id, "default") });

        await Notes.UpdateAsync("a", note => note with { }, Cancellation);
        Assert.Equal(new(new("a", "default"), 0), await Notes.GetVersionedAsync("a", Cancellation));

        await Notes.UpdateAsync("a", note => note with { Min = 1 }, Cancellation);
        Assert.Equal(new("a", "default", 1), Notes.FindCached("a"));
    }

    [Theory]
    [InlineData(true, "{")]
    [InlineData(true, "null")]
    [InlineData(false, """{"min":"many"}""")]
    public async Task A_damaged_document_is_reported_and_affects_no_other(bool isCached, string json)
    {
        await SaveAsync(new("a"), new("b"));
        await _host.Db.WriteAsync(
            connection => connection.Run("UPDATE documents SET json = $0 WHERE id = 'a'", json),
            Cancellation
        );
        Restart(SampleNote.Kind with { IsCached = isCached, Default = id => new(id) });

        Assert.Equal(["b"], await ListIdsAsync());
        Assert.Equal(["note/a"], Notes.Damaged);
        await Assert.ThrowsAsync<DocumentException>(() => Notes.GetAsync("a", Cancellation));

        Assert.False((await Notes.PutAsync(new("a", "repaired"), 0, Cancellation)).Failed);
        Assert.Equal("repaired", (await Notes.GetAsync("a", Cancellation)).Text);
        Assert.Empty(Notes.Damaged);
    }

    [Fact]
    public async Task A_stored_document_that_is_too_large_or_invalid_stays_usable_but_cannot_grow()
    {
        var text = new string('x', DocumentRows.MaxBytes);
        await SaveAsync(new SampleNote("a", Min: 99));
        await _host.Db.WriteAsync(
            connection => connection.Run("UPDATE documents SET json = json_set(json, '$.text', $0)", text),
            Cancellation
        );
        Restart();

        Assert.Equal(98, (await Notes.UpdateAsync("a", note => note with { Min = 98 }, Cancellation))!.Min);
        await Assert.ThrowsAsync<DocumentException>(() => SaveAsync(new SampleNote("a", $"{text}more")));
        Assert.Equal("TOO_LARGE", (await Notes.PutAsync(new("b", text), null, Cancellation)).Error?.Code);
    }

    [Fact]
    public async Task Retention_deletes_the_oldest_closed_documents_of_one_cluster()
    {
        Restart(SampleNote.Kind with { Retention = new(2, note => note.At, note => note.Id == "open") });

        await SaveAsync(
            Create("other", "home", 0),
            Create("open", "lab", 0),
            Create("3", "lab", 3),
            Create("1", "lab", 1),
            Create("2", "lab", 2)
        );

        Assert.Equal(["other", "open", "3", "2"], await ListIdsAsync());

        static SampleNote Create(string id, string cluster, int day) =>
            new(id) { Cluster = cluster, At = DateTimeOffset.UnixEpoch.AddDays(day) };
    }

    [Fact]
    public async Task A_guest_takes_only_its_own_documents_with_it()
    {
        await SaveAsync(
            new("own") { Cluster = "lab", Vmid = 100 },
            new("neighbor") { Cluster = "lab", Vmid = 101 },
            new("elsewhere") { Cluster = "home", Vmid = 100 }
        );
        var guest = new GuestKey("lab", 100, "web");
        var data = Assert.Single(_host.GuestData);

        Assert.Equal([new("Note own")], await data.DescribeAsync(guest, Cancellation));
        Assert.Equal([new(100), new(101)], await data.ListSettingsAsync("lab", Cancellation));
        await _host.DeleteGuestAsync(guest);

        Assert.Equal(["neighbor", "elsewhere"], await ListIdsAsync());
    }

    [Fact]
    public async Task Two_edits_that_are_invalid_together_are_a_conflict()
    {
        var loaded = await Notes.SaveAsync(new("a"), Cancellation);
        var theirs = await Notes.PutAsync(new("a", Max: 3), loaded.Version, Cancellation);

        var together = await Notes.PutAsync(new("a", Min: 5), loaded.Version, Cancellation);
        var alone = await Notes.PutAsync(new("a", Min: 50), loaded.Version, Cancellation);

        Assert.Equal(["max"], together.Error!.EditConflict!.ChangedFields);
        Assert.Equal(theirs.Value!.Version, together.Error.EditConflict.CurrentVersion);
        Assert.Equal("RANGE", alone.Error?.Code);
        Assert.Equal(theirs.Value.Value, Notes.FindCached("a"));
    }

    [Fact]
    public async Task A_form_that_has_loaded_the_default_is_merged()
    {
        Restart(SampleNote.Kind with { Default = id => new(id) });
        await Notes.PutAsync(new("a", "theirs"), 0, Cancellation);

        var saved = await Notes.PutAsync(new("a", Min: 1), 0, Cancellation);

        Assert.Equal(new("a", "theirs", 1), saved.Value?.Value);
    }

    [Fact]
    public async Task Linked_fields_are_merged_with_other_fields_but_not_with_each_other()
    {
        Restart(SampleNote.Kind with { LinkedFields = ["text", "min"] });
        var loaded = await Notes.SaveAsync(new("a"), Cancellation);
        await Notes.SaveAsync(new("a", "edited"), Cancellation);

        var linked = await Notes.PutAsync(new("a", Min: 1), loaded.Version, Cancellation);
        var other = await Notes.PutAsync(new("a", Max: 20), loaded.Version, Cancellation);

        Assert.Equal(["text"], linked.Error!.EditConflict!.ChangedFields);
        Assert.Equal(new("a", "edited", Max: 20), other.Value?.Value);
    }

    [Fact]
    public async Task A_stale_form_does_not_bring_back_a_deleted_document()
    {
        var loaded = await Notes.SaveAsync(new("a"), Cancellation);
        await Notes.DeleteAsync("a", Cancellation);

        var stale = await Notes.PutAsync(new("a", "edited"), loaded.Version, Cancellation);
        var unversioned = await Notes.EditAsync("a", null, note => note, Cancellation);

        Assert.Equal((412, 0L), (stale.Error!.Status, stale.Error.EditConflict!.CurrentVersion));
        Assert.Equal(404, unversioned.Error?.Status);
        Assert.Empty(await ListIdsAsync());
    }

    [Fact]
    public async Task A_form_that_is_older_than_the_kept_versions_is_refused()
    {
        List<long> versions = [];
        for (var i = 0; i < DocumentRows.MaxEarlierVersions + 2; i++)
        {
            versions.Add((await Notes.SaveAsync(new("a", $"{i}"), Cancellation)).Version);
        }

        var tooOld = await Notes.PutAsync(new("a", "0", Min: 1), versions[0], Cancellation);
        var oldest = await Notes.PutAsync(new("a", "1", Min: 1), versions[1], Cancellation);

        Assert.Equal(["text", "min"], tooOld.Error!.EditConflict!.ChangedFields);
        Assert.Equal(new("a", $"{versions.Count - 1}", 1), oldest.Value?.Value);
    }

    [Fact]
    public async Task A_request_that_cannot_be_merged_needs_the_current_version()
    {
        var first = await Notes.SaveAsync(new("a"), Cancellation);
        var second = await Notes.SaveAsync(new("a", "edited"), Cancellation);

        Assert.Equal(["text"], Check(first.Version)!.EditConflict!.ChangedFields);
        Assert.Null(Check(second.Version));
        Assert.Null(Check(null));

        ApiError? Check(long? version) => _host.Db.Read(connection => Notes.CheckVersion(connection, "a", version));
    }

    private void Restart(DocumentKind<SampleNote>? kind = null)
    {
        _host.Dispose();
        _host = new(_folder.Path, kind ?? SampleNote.Kind);
    }

    private async Task SaveAsync(params SampleNote[] notes)
    {
        foreach (var note in notes)
        {
            await Notes.SaveAsync(note, Cancellation);
        }
    }

    private async Task<List<string>> ListIdsAsync() =>
        [.. (await Notes.ListAsync(Cancellation)).Select(note => note.Id)];
}
