using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class SuccessionRulesTests
{
    private static readonly DateTimeOffset Start = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly GuestMarks First = CreateMarks("01", "files");

    [Theory]
    [InlineData("01", "renamed", "same")]
    [InlineData("02", "files", "uncertain")]
    [InlineData("02", "other", "uncertain")]
    public void Without_tasks_after_an_interruption_the_marks_decide(string address, string name, string expected)
    {
        var record = Settle(CreateRecord() with { HasChanged = true }, CreateMarks(address, name), 10);

        var outcome = record.Cleanup switch
        {
            GuestCleanup.None => "same",
            GuestCleanup.Revoke => "uncertain",
            _ => "new",
        };
        Assert.Equal(expected, outcome);
        Assert.Equal(expected is "same", record.FindOwner(Start.AddMinutes(1)).IsCurrent);
    }

    [Fact]
    public void A_guest_that_returns_after_another_had_its_ID_gets_its_own_backups_back()
    {
        var record = CreateRecord();
        record = Apply(Apply(record, LifecycleKind.Destroy, 10), LifecycleKind.Create, 11);
        record = Settle(record, CreateMarks("02", "other"), 12);
        record = Apply(Apply(record, LifecycleKind.Destroy, 20), LifecycleKind.Restore, 21);
        record = Settle(record, First, 22);

        int[] minutes = [5, 15, 25];
        Assert.Equal(
            [true, false, true],
            minutes.Select(minute => record.FindOwner(Start.AddMinutes(minute)).IsCurrent)
        );
        Assert.Equal(First.Hash, record.Last.Identity);
    }

    [Fact]
    public void Tasks_from_before_the_first_sighting_end_the_earlier_backups_and_delete_nothing()
    {
        var record = Apply(Apply(CreateRecord(), LifecycleKind.Destroy, -20), LifecycleKind.Create, -10);

        Assert.False(record.NeedsReading);
        Assert.False(record.FindOwner(Start.AddMinutes(-30)).IsCurrent);
        Assert.True(record.FindOwner(Start.AddMinutes(-5)).IsCurrent);
    }

    [Fact]
    public void The_migration_turns_deleted_guests_into_tenures()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        var earlier = AppDbMigrator.Migrations.TakeWhile(m => !m.Id.EndsWith("_VmidRecords", StringComparison.Ordinal));
        AppDbMigrator.Migrate(connection, [.. earlier], TimeProvider.System);
        connection.Run(
            $"""
            INSERT INTO deleted_guests (id, cluster, vmid, name, type, node, tags, identity, deleted_at, deleted_by, is_pending)
            SELECT column1, 'lab', 106, 'files', 'Container', 'pve3', '', column1, {Start.ToUnixTimeMilliseconds()} + column2 * 60000, 'admin', 0
            FROM (VALUES ('other', 20), ('{First.Hash}', 10))
            """
        );

        AppDbMigrator.Migrate(connection, AppDbMigrator.Migrations, TimeProvider.System);

        using var query = connection.Command("SELECT document FROM vmid_records");
        var record = JsonSerializer.Deserialize((string)query.ExecuteScalar()!, VmidRecordJson.Default.VmidRecord)!;
        record = Settle(record with { IsListed = true }, First, 30);
        int[] minutes = [5, 15, 25];
        Assert.Equal(
            [true, false, true],
            minutes.Select(minute => record.FindOwner(Start.AddMinutes(minute)).IsCurrent)
        );
        Assert.Equal(GuestCleanup.None, record.Cleanup);
    }

    private static GuestMarks CreateMarks(string address, string name) =>
        GuestMarks.From(
            new Dictionary<string, string>
            {
                ["hostname"] = name,
                ["net0"] = $"name=eth0,hwaddr=BC:24:11:00:00:{address}",
            }
        );

    private static VmidRecord CreateRecord() =>
        new(106, [new GuestTenure { Type = GuestType.Container, FirstSeenAt = Start }.With(First)]) { IsListed = true };

    private static VmidRecord Apply(VmidRecord record, LifecycleKind kind, int minute) =>
        SuccessionRules.Apply(record, new(106, kind, Start.AddMinutes(minute), IsRunning: false));

    private static VmidRecord Settle(VmidRecord record, GuestMarks marks, int minute) =>
        SuccessionRules.Settle(record, GuestType.Container, marks, isWatched: false, Start.AddMinutes(minute));
}
