using System.Net;
using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Notifications;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>Schedules against the simulator, on the fake clock.</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Notifications | WorkerGroups.Automation | WorkerGroups.Backups)]
public sealed class ScheduleRunTests
{
    private const string EveryMinute = "* * * * *";
    private const string Snapshot = "create_snapshot";
    private const string SnapshotsPath = "/nodes/pve3/qemu/104/snapshot";

    private static CancellationToken Cancellation => ToolRig.Cancellation;

    [Fact]
    [CoversTools("create_schedule", "create_scheduled_snapshot", "get_schedules", "delete_schedule")]
    public async Task Retention_deletes_only_the_snapshots_of_its_own_schedule()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync(SnapshotsPath, ("snapname", "auto-20200101-000000"));
        var id = await CreateAsync(rig, Snapshot, new { guest = 104, keep = 1 }, EveryMinute);
        var listed = Assert.Single(
            (await rig.Cluster.RequestAsync("/api/schedules")).GetProperty("items").EnumerateArray()
        );
        Assert.Equal(
            (id, 104, EveryMinute, "Europe/Berlin"),
            (
                listed.GetProperty("id").GetString(),
                listed.GetProperty("args").GetProperty("guest").GetInt32(),
                listed.GetProperty("schedule").GetString(),
                listed.GetProperty("timeZone").GetString()
            )
        );

        await WaitForRunsAsync(rig, runs => runs.Count(r => r.Status is ScheduleRunStatus.Succeeded) >= 2);
        await rig.RunAsync("delete_schedule", new { id }, confirmed: true);
        await WaitForRunsAsync(rig, runs => runs.TrueForAll(r => r.Status is not ScheduleRunStatus.Running));

        var names = await GetSnapshotNamesAsync(rig);
        Assert.Equal(2, names.Count(name => name.StartsWith("auto-", StringComparison.Ordinal)));
        Assert.Contains("auto-20200101-000000", names);
        Assert.Empty((await rig.ReadAsync("get_schedules")).GetProperty("items").EnumerateArray());
    }

    [Fact]
    [CoversTools("pause_schedule", "resume_schedule")]
    public async Task A_schedule_with_both_day_fields_follows_crontab_also_after_a_pause()
    {
        await using var rig = await ToolRig.StartAsync();
        var id = await CreateAsync(rig, Snapshot, new { guest = 104 }, "0 2 3 * 1");

        await rig.RunAsync("pause_schedule", new { id }, confirmed: true);
        var paused = (await rig.ReadAsync("get_schedules")).GetProperty("items")[0];
        await rig.RunAsync("resume_schedule", new { id }, confirmed: true);
        var resumed = (await rig.ReadAsync("get_schedules")).GetProperty("items")[0];

        Assert.True(paused.GetProperty("paused").GetBoolean());
        Assert.Equal(
            "on the 3rd of every month at 02:00, and every Monday at 02:00",
            resumed.GetProperty("description").GetString()
        );
        Assert.Equal(
            [3, 8, 15, 22, 29],
            resumed.GetProperty("upcoming").EnumerateArray().Select(at => at.GetDateTimeOffset().Day)
        );
    }

    [Fact]
    public async Task The_preview_and_maintenance_windows_read_words_and_calendar_events()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Preview = "/api/schedules/preview?timeZone=Europe/Berlin&text=";

        var action = await rig.Cluster.RequestAsync($"{Preview}mon..fri 21:00");
        var job = await rig.Cluster.RequestAsync($"{Preview}first sunday of the month&kind=backup-job");
        using var refused = await rig.Cluster.RequestAsync(HttpMethod.Get, $"{Preview}every 5 hours");
        var repeat = new
        {
            schedule = "saturdays at 11pm",
            timeZone = "Europe/Berlin",
            durationMinutes = 60,
        };
        using var created = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/monitor/windows", new { repeat });

        Assert.Equal("every weekday at 21:00", action.GetProperty("description").GetString());
        Assert.Equal(5, action.GetProperty("upcoming").GetArrayLength());
        Assert.Equal("sun *-*-01..07 02:00", job.GetProperty("schedule").GetString());
        var onNodes = await rig.Cluster.RequestAsync(
            "/api/schedules/preview?timeZone=Asia/Tokyo&text=02:00&kind=backup-job&cluster=lab1"
        );
        Assert.Equal("Europe/Berlin", onNodes.GetProperty("timeZone").GetString());
        Assert.Equal(0, onNodes.GetProperty("upcoming")[0].GetDateTimeOffset().UtcDateTime.Hour);
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.Contains(
            "every 6 hours",
            await refused.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        var window = JsonElement.Parse(await created.Content.ReadAsStringAsync(Cancellation));
        Assert.Equal("0 23 * * 6", window.GetProperty("repeat").GetProperty("schedule").GetString());
        Assert.Equal("every Saturday at 23:00", window.GetProperty("repeatDescription").GetString());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scheduled_snapshot_waits_for_the_lock_of_its_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await GetSnapshotNamesAsync(rig);
        var snapshotLock = rig.Cluster.Server.Services.GetRequiredService<GuestSnapshotLock>();
        using (await snapshotLock.AcquireAsync(rig.Cluster.Clusters.All[0].Key, 104, Cancellation))
        {
            await CreateAsync(rig, Snapshot, new { guest = 104 }, EveryMinute);
            var runs = await WaitForRunsAsync(rig, runs => runs.Count >= 3);

            // One run can wait behind the one in progress, and it stands for all later ones.
            Assert.Equal(
                [
                    (ScheduleRunStatus.Running, false),
                    (ScheduleRunStatus.Running, true),
                    (ScheduleRunStatus.Missed, false),
                ],
                runs.Take(3).Select(run => (run.Status, run.WaitUntil is not null))
            );
            Assert.Equal(before, await GetSnapshotNamesAsync(rig));
        }

        await WaitForRunsAsync(rig, runs => runs[0].Status is ScheduleRunStatus.Succeeded);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_run_that_was_due_during_downtime_is_missed_and_notified()
    {
        await using var rig = await ToolRig.StartAsync();
        var (time, before) = (rig.Cluster.Server.Time, await GetSnapshotNamesAsync(rig));
        await CreateAsync(rig, Snapshot, new { guest = 104 }, $"{time.GetUtcNow().AddHours(1):yyyy-MM-ddTHH:mm:ssZ}");

        await rig.Cluster.RestartAsync(() =>
        {
            time.Advance(TimeSpan.FromHours(2));
            return Task.CompletedTask;
        });

        Assert.Equal(
            ScheduleRunStatus.Missed,
            Assert.Single(await WaitForRunsAsync(rig, runs => runs.Count > 0)).Status
        );
        Assert.Equal(before, await GetSnapshotNamesAsync(rig));
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();
        EventRow? missed = null;
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (missed is null)
        {
            await rig.TickAsync();
            missed = (await events.ReadAfterAsync(0, 1000, timeout.Token)).FirstOrDefault(e =>
                e.Event.Type is "schedule.missed"
            );
            Assert.False(timeout.IsCancellationRequested, "No event was posted.");
        }

        Assert.Equal("/c/lab1/automation/runs", NotificationFactory.FromEvent(missed)?.Path);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_run_that_a_crash_interrupted_is_never_repeated()
    {
        await using var rig = await ToolRig.StartAsync();
        var (time, before) = (rig.Cluster.Server.Time, await GetSnapshotNamesAsync(rig));
        var due = time.GetUtcNow().AddHours(1);
        var id = await CreateAsync(rig, Snapshot, new { guest = 104 }, $"{due:yyyy-MM-ddTHH:mm:ssZ}");
        var store = rig.Cluster.Server.Services.GetRequiredService<ScheduleStore>();
        var schedule = Assert.Single(await store.ListAsync(Cancellation));
        ScheduleRunRow[] claimed =
        [
            new()
            {
                ScheduleId = id,
                Cluster = schedule.Cluster,
                Tool = schedule.Tool,
                Targets = schedule.Targets,
                DueAt = due,
                Status = ScheduleRunStatus.Running,
            },
        ];
        // This is all that a process leaves behind if it is killed during the run.
        Assert.True(await store.ClaimAsync(schedule, null, claimed, Cancellation));
        Assert.False(await store.ClaimAsync(schedule, null, claimed, Cancellation));

        await rig.Cluster.RestartAsync(() =>
        {
            time.Advance(TimeSpan.FromMinutes(61));
            return Task.CompletedTask;
        });

        Assert.Single(await WaitForRunsAsync(rig, runs => runs[0].Status is ScheduleRunStatus.Unknown));
        Assert.Equal(before, await GetSnapshotNamesAsync(rig));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Long)]
    public async Task A_server_that_is_killed_before_or_during_a_run_never_runs_it_twice()
    {
        var result = await Bench.RunAsync("schedule", "kill");

        Assert.Equal(3, result.GetProperty("stages").GetInt32());
        Assert.True(result.GetProperty("wrong").GetArrayLength() == 0, result.GetRawText());
    }

    [Theory]
    [InlineData(false, "Succeeded")]
    [InlineData(true, "Refused")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_restore_drill_runs_on_a_schedule_unless_its_guest_was_replaced(bool isReplaced, string status)
    {
        await using var rig = await ToolRig.StartAsync();
        await CreateAsync(rig, "test_restore", new { guest = 102 }, InFiveMinutes(rig));
        if (isReplaced)
        {
            // While Jarvis is off, it cannot tell such an edit from a replacement.
            await rig.RestartAsync(() =>
                rig.PutToProxmoxAsync(
                    "/nodes/pve2/qemu/102/config",
                    ("smbios1", "uuid=00000000-0000-4000-8000-000000000001"),
                    ("net0", "virtio,bridge=vmbr0")
                )
            );
        }

        var run = Assert.Single(await WaitForRunsAsync(rig, runs => runs is [{ FinishedAt: not null }]));

        Assert.True(status == $"{run.Status}", $"{run.Status}: {run.Message}");
        var drills = (await rig.Cluster.RequestAsync("/api/backups/drills")).GetProperty("items");
        Assert.Equal(isReplaced ? 0 : 1, drills.GetArrayLength());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_kill_switch_refuses_a_run_but_not_a_revocation()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await GetSnapshotNamesAsync(rig);
        var id = await CreateAsync(rig, Snapshot, new { guest = 104 }, InFiveMinutes(rig));
        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);

        var run = Assert.Single(await WaitForRunsAsync(rig, runs => runs is [{ FinishedAt: not null }]));

        Assert.Equal(ScheduleRunStatus.Refused, run.Status);
        Assert.Contains("kill switch", run.Message, StringComparison.Ordinal);
        Assert.Equal(before, await GetSnapshotNamesAsync(rig));
        using var deleted = await rig.Cluster.RequestAsync(HttpMethod.Delete, $"/api/schedules/{id}");
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_deleted_creator_stops_the_schedule(bool isNameReused)
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        await server.AddAccountAsync("otto", AccountRole.Operator, TestServer.Password);
        var otto = (await server.SignInAsync("otto")).Access;
        await CreateAsync(rig, Snapshot, new { guest = 104 }, InFiveMinutes(rig), otto);
        Assert.True(await server.Services.GetRequiredService<AccountStore>().RemoveAsync("otto", Cancellation));
        server.Time.Advance(TimeSpan.FromSeconds(1));
        if (isNameReused)
        {
            await server.AddAccountAsync("otto", AccountRole.Operator, TestServer.Password);
        }

        var due = rig.GetNow().AddMinutes(6);
        await rig.JumpToAsync(due.AddMinutes(-1));

        Assert.Empty(await WaitForRunsAsync(rig, _ => rig.GetNow() > due));
        var schedule = Assert.Single(await rig.GetStore().ListAsync(Cancellation));
        Assert.True(schedule is { Paused: true, OwnerDeleted: true });
        Assert.Contains("otto, was deleted", schedule.PausedReason, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_paused_schedule_has_no_next_run_until_it_is_resumed()
    {
        await using var rig = await ToolRig.StartAsync();
        var id = await CreateAsync(rig, Snapshot, new { guest = 104 }, "0 2 1 1 *");

        foreach (var paused in new[] { true, false })
        {
            using var response = await rig.Cluster.RequestAsync(
                HttpMethod.Patch,
                $"/api/schedules/{id}",
                new { paused }
            );
            Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
            var schedule = (await rig.Cluster.RequestAsync("/api/schedules")).GetProperty("items")[0];
            Assert.Equal(paused, schedule.GetProperty("nextRunAt").ValueKind is JsonValueKind.Null);
        }
    }

    private static string InFiveMinutes(ToolRig rig) =>
        $"{rig.Cluster.Server.Time.GetUtcNow().AddMinutes(5):yyyy-MM-ddTHH:mm:ssZ}";

    private static async Task<string> CreateAsync(
        ToolRig rig,
        string tool,
        object args,
        string schedule,
        string? bearer = null
    )
    {
        var request = new
        {
            tool,
            args,
            schedule,
            time_zone = "Europe/Berlin",
        };
        var answer = await rig.RunAsync("create_schedule", request, confirmed: true, bearer);
        return answer.GetProperty("result").GetProperty("id").GetString()!;
    }

    private static async Task<List<string>> GetSnapshotNamesAsync(ToolRig rig) =>
        [
            .. (await rig.GetFromProxmoxAsync(SnapshotsPath))
                .EnumerateArray()
                .Select(s => s.GetProperty("name").GetString()!),
        ];

    /// <summary>Advances the clock until the runs, oldest first, meet the condition.</summary>
    private static async Task<List<ScheduleRunRow>> WaitForRunsAsync(
        ToolRig rig,
        Func<List<ScheduleRunRow>, bool> condition
    )
    {
        var store = rig.Cluster.Server.Services.GetRequiredService<ScheduleStore>();
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (true)
        {
            var runs = await store.ListRunsAsync(null, null, 100, Cancellation);
            runs.Reverse();
            if (condition(runs))
            {
                rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
                return runs;
            }

            Assert.False(
                timeout.IsCancellationRequested,
                string.Join('\n', runs.Select(r => $"{r.Status} {r.Message}"))
            );
            await rig.TickAsync();
            rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(2));
        }
    }
}
