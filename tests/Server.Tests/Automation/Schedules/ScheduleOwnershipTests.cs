using System.Net;
using Jarvis.Automation.Schedules;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Operations;
using Microsoft.Data.Sqlite;
using static Jarvis.Server.Tests.Automation.Schedules.ScheduleTestSupport;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>Each test has its own user, and no schedule becomes due.</summary>
[WithWorkers(WorkerGroups.Automation)]
public sealed class ScheduleOwnershipTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Schedules = "/api/schedules";
    private const string Yearly = "0 2 1 1 *";
    private static readonly object Db = new { guest = 102 };
    private static readonly object Pause = new { paused = true };
    private static readonly object Resume = new { paused = false };

    [Fact]
    public async Task An_owner_can_stop_a_schedule_after_losing_its_guest_and_the_operator_role()
    {
        var rig = await shared.GetToolRigAsync();
        var id = await rig.ScheduleAsync("restart_vm", Db, Yearly, await AddUserAsync(rig, "nora"));
        var other = await rig.ScheduleAsync("restart_vm", Db, Yearly);
        var path = $"{Schedules}/{id}";

        var nora = await ChangeUserAsync(rig, "nora", new { scope = new { tags = (string[])["network"] } });
        Assert.True(Assert.Single(await rig.ListAsync(Schedules, nora)).GetProperty("isOwn").GetBoolean());
        await rig.RunAsync("pause_schedule", new { id }, confirmed: true, nora);
        Assert.Equal(HttpStatusCode.NoContent, await rig.GetStatusAsync(HttpMethod.Patch, path, Resume, nora));
        Assert.Equal(
            HttpStatusCode.NotFound,
            await rig.GetStatusAsync(HttpMethod.Delete, $"{Schedules}/{other}", null, nora)
        );

        nora = await ChangeUserAsync(rig, "nora", new { role = "viewer", scope = (object?)null });
        Assert.Equal(
            HttpStatusCode.Forbidden,
            await rig.GetStatusAsync(HttpMethod.Delete, $"{Schedules}/{other}", null, nora)
        );
        Assert.Equal(HttpStatusCode.NoContent, await rig.GetStatusAsync(HttpMethod.Patch, path, Pause, nora));
        Assert.Equal(HttpStatusCode.Forbidden, await rig.GetStatusAsync(HttpMethod.Patch, path, Resume, nora));
        Assert.Equal(HttpStatusCode.NoContent, await rig.GetStatusAsync(HttpMethod.Delete, path, null, nora));
    }

    [Fact]
    public async Task Deleting_a_user_pauses_their_schedules_and_a_new_user_of_that_name_has_none()
    {
        var rig = await shared.GetToolRigAsync();
        var id = await rig.ScheduleAsync("restart_vm", Db, Yearly, await AddUserAsync(rig, "otto"));
        var earlierEvents = (await rig.WaitForEventsAsync("schedule.paused", 0)).Count;

        Assert.Equal(HttpStatusCode.NoContent, await rig.GetStatusAsync(HttpMethod.Delete, "/api/users/otto"));
        var otto = await AddUserAsync(rig, "otto");

        var schedule = (await rig.ListAsync(Schedules)).Single(s => s.GetProperty("id").GetString() == id);
        Assert.True(schedule.GetProperty("paused").GetBoolean());
        Assert.Contains(
            "creator, otto, was deleted",
            schedule.GetProperty("pausedReason").GetString(),
            StringComparison.Ordinal
        );
        var events = await rig.WaitForEventsAsync("schedule.paused", earlierEvents + 1);
        Assert.Contains(events, row => row.Event.Correlation == id && row.Event.Severity is Severity.Warning);
        Assert.Empty(await rig.ListAsync(Schedules, otto));
        Assert.Equal(
            HttpStatusCode.NotFound,
            await rig.GetStatusAsync(HttpMethod.Delete, $"{Schedules}/{id}", null, otto)
        );
        Assert.Equal(HttpStatusCode.Conflict, await rig.GetStatusAsync(HttpMethod.Patch, $"{Schedules}/{id}", Resume));
    }

    [Fact]
    public async Task A_selector_lists_only_the_guests_in_the_scope_of_its_schedule()
    {
        var rig = await shared.GetToolRigAsync();
        var onNode = new { selector = new { node = "pve2" } };
        var scoped = await rig.ScheduleAsync("create_snapshot", onNode, Yearly, await AddUserAsync(rig, "pia"));
        var unrestricted = await rig.ScheduleAsync("create_snapshot", onNode, Yearly);

        var resources = (await rig.ListAsync(Schedules)).ToDictionary(
            schedule => schedule.GetProperty("id").GetString()!,
            schedule => schedule.GetProperty("resources").EnumerateArray().Select(resource => resource.GetString())
        );

        Assert.Equal(["guest/102"], resources[scoped]);
        Assert.Equal(["guest/102", "guest/103"], resources[unrestricted]);
    }

    [Fact]
    public async Task One_user_cannot_use_up_the_schedules_of_the_others()
    {
        var rig = await shared.GetToolRigAsync();
        var lena = await AddUserAsync(rig, "lena");
        var schedule = (
            await rig.GetStore()
                .FindAsync(await rig.ScheduleAsync("restart_vm", Db, Yearly, lena), ToolRig.Cancellation)
        )!;
        for (var count = 1; count < ScheduleStore.MaxSchedulesPerUser; count++)
        {
            var copy = schedule with { Id = $"copy{count}" };
            Assert.Null(await rig.GetStore().AddAsync(copy, hasUserLimit: true, ToolRig.Cancellation));
        }

        var (_, answer) = await rig.CallAsync(
            "create_schedule",
            Request("restart_vm", Db, Yearly),
            confirmed: true,
            lena
        );

        Assert.Contains("limit of 50 schedules per user", answer.ToString(), StringComparison.Ordinal);
        await rig.ScheduleAsync("restart_vm", Db, Yearly, await AddUserAsync(rig, "mats"));
    }

    [Theory]
    [InlineData("existing", "existing", false, false)]
    [InlineData("recreated", "existing", true, true)]
    [InlineData("deleted", "existing", true, true)]
    [InlineData("existing", "recreated", false, true)]
    public void The_migration_disowns_the_stored_schedules_of_deleted_accounts(
        string owner,
        string approver,
        bool isOwnerDeleted,
        bool isPaused
    )
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        var earlier = AppDbMigrator.Migrations.TakeWhile(m =>
            !m.Id.EndsWith("_ScheduleQueue", StringComparison.Ordinal)
        );
        AppDbMigrator.Migrate(connection, [.. earlier], TimeProvider.System);
        // The account "recreated" is newer than the schedule.
        connection.Run(
            $"""
            INSERT INTO accounts (name, role, password_hash, created_at, password_at)
            VALUES ('existing', 'Operator', '', 1, 1), ('recreated', 'Operator', '', 9, 9);
            INSERT INTO schedules (id, owner, approval, cluster, tool, targets, schedule, time_zone, created_at, next_run_at, paused)
            VALUES ('a', '{owner}', json_object('approvedBy', '{approver}'), '', '', '', '', '', 5, 99, 0)
            """
        );

        AppDbMigrator.Migrate(connection, AppDbMigrator.Migrations, TimeProvider.System);

        Assert.Equal(isOwnerDeleted, Holds("json ->> 'ownerDeleted'"));
        Assert.Equal(isPaused, Holds("json ->> 'paused'"));
        Assert.Equal(isPaused, Holds("json ->> 'pausedReason' IS NOT NULL"));
        Assert.True(
            Holds(isPaused ? "json ->> 'nextRunAt' IS NULL" : "json ->> 'nextRunAt' = '1970-01-01T00:00:00.099Z'")
        );

        bool Holds(string condition)
        {
            using var query = connection.Command($"SELECT {condition} FROM documents WHERE kind = 'schedule'");
            return query.ExecuteScalar() is 1L;
        }
    }

    private static async Task<string> AddUserAsync(ToolRig rig, string name)
    {
        var user = new
        {
            name,
            role = "operator",
            password = TestServer.Password,
            scope = new { tags = (string[])["prod", "network"] },
        };
        Assert.Equal(HttpStatusCode.Created, await rig.GetStatusAsync(HttpMethod.Post, "/api/users", user));
        return (await rig.Cluster.Server.SignInAsync(name)).Access;
    }

    private static async Task<string> ChangeUserAsync(ToolRig rig, string name, object change)
    {
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Patch, $"/api/users/{name}", change);
        response.EnsureSuccessStatusCode();
        return (await rig.Cluster.Server.SignInAsync(name)).Access;
    }
}
