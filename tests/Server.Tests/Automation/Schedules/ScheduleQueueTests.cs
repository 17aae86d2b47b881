using System.Net;
using Jarvis.Automation.Schedules;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Automation.Schedules.ScheduleTestSupport;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>Runs that meet other work, a fault or a changed selection.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class ScheduleQueueTests
{
    private const string Snapshot = "create_snapshot";

    [Fact]
    public Task Two_nights_of_overlapping_work_lose_no_run_and_repeat_none() => PlayNightsAsync(2);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Long)]
    public Task A_month_of_overlapping_work_loses_no_run_and_repeats_none() => PlayNightsAsync(31);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Runs_behind_a_long_backup_survive_a_restart_and_keep_their_order()
    {
        await using var rig = await StartAsync();
        var start = rig.GetNow();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/resize", ("disk", "scsi0"), ("size", "400G"));
        await rig.ScheduleAsync(Snapshot, new { guest = 104 }, rig.InSeconds(60));
        await rig.ScheduleAsync("shutdown_vm", new { guest = 104 }, rig.InSeconds(70));
        await rig.ScheduleAsync("start_vm", new { guest = 104 }, rig.InSeconds(80));
        var deleted = await rig.ScheduleAsync("stop_vm", new { guest = 104 }, rig.InSeconds(90));
        await rig.AdvanceUntilAsync(_ => rig.GetNow() > start.AddSeconds(20));
        await rig.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104"), ("storage", "nfs"));

        await rig.AdvanceUntilAsync(runs => runs.Count(run => run.Message is not null) == 4);
        var waiting = (await rig.ListAsync("/api/schedules/runs"))[^1];
        Assert.Equal("A backup of ci (104) is in progress.", waiting.GetProperty("message").GetString());
        Assert.Equal(
            waiting.GetProperty("dueAt").GetDateTimeOffset().AddHours(24),
            waiting.GetProperty("waitingUntil").GetDateTimeOffset()
        );
        Assert.Equal(
            HttpStatusCode.NoContent,
            await rig.GetStatusAsync(HttpMethod.Delete, $"/api/schedules/{deleted}")
        );
        await rig.Cluster.RestartAsync();
        var finished = await rig.FinishRunsAsync(4);

        AssertSucceeded(finished[..3]);
        Assert.True(finished[0].FinishedAt - finished[0].DueAt > DueRuns.MaxDelay, $"{finished[0].FinishedAt}");
        Assert.Equal("The schedule was deleted before the run started.", finished[3].Message);
        Assert.Single(await rig.GetTasksAsync("pve3", "qmsnapshot", start));
        Assert.Empty(await rig.GetTasksAsync("pve3", "qmstop", start));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Only_a_transient_refusal_is_retried_and_only_while_the_run_may_be_late()
    {
        await using var rig = await StartAsync();
        var due = rig.InSeconds(60);
        await rig.ScheduleAsync("start_vm", new { guest = 100 }, due);
        await rig.ScheduleAsync(Snapshot, new { guest = 104 }, due);
        await rig.ScheduleAsync("restart_vm", new { guest = 102 }, due);
        await rig.FaultAsync("stale-lock", "102");
        var fault = await rig.FaultAsync("errors", "*", ("path", "/nodes/pve3/qemu/104"));

        var early = await rig.AdvanceUntilAsync(runs => runs is [{ FinishedAt: not null }, { Message: not null }, _]);
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);
        var runs = await rig.FinishRunsAsync(3);

        Assert.NotNull(early[1].WaitUntil);
        Assert.Equal(
            [ScheduleRunStatus.NothingToDo, ScheduleRunStatus.Succeeded, ScheduleRunStatus.Refused],
            runs.Select(run => run.Status)
        );
        Assert.InRange((runs[0].FinishedAt - runs[0].DueAt)!.Value.TotalMinutes, 0, 1);
        Assert.InRange((runs[2].FinishedAt - runs[2].DueAt)!.Value.TotalMinutes, 10, 11);
        Assert.Contains("is locked (backup)", runs[2].Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_name_of_a_guest_does_not_make_a_final_refusal_temporary()
    {
        await using var rig = await StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("name", "quorum"));
        await rig.AdvanceOneMinuteAsync();
        await rig.ScheduleAsync("start_vm", new { guest = 104 }, rig.InSeconds(60));

        var run = Assert.Single(await rig.FinishRunsAsync(1));

        Assert.Equal(ScheduleRunStatus.NothingToDo, run.Status);
        Assert.Contains("quorum (104)", run.Message, StringComparison.Ordinal);
        Assert.InRange((run.FinishedAt - run.DueAt)!.Value.TotalMinutes, 0, 1);
    }

    [Fact]
    public async Task A_run_names_its_real_targets_and_a_shrunk_selection_is_notified_once()
    {
        await using var rig = await StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tags", "nightly"));
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("tags", "nightly"));
        await rig.AdvanceOneMinuteAsync();
        // Exactly two runs a day, so that no third one starts while the second is in progress.
        var first = rig.GetNow().AddMinutes(2);
        var twice = $"{first.Minute},{first.Minute + 2} {first.Hour} * * *";
        await rig.ScheduleAsync(Snapshot, new { selector = new { tag = "nightly" } }, twice);
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("tags", "other"));
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("name", "postgres"));

        var runs = await rig.FinishRunsAsync(2);

        AssertSucceeded(runs);
        Assert.All(await rig.ListAsync("/api/schedules/runs"), run =>
        {
            Assert.Equal("ci (104)", run.GetProperty("targets").GetString());
            Assert.EndsWith(
                "The selection has shrunk and no longer includes postgres (102).",
                run.GetProperty("message").GetString(),
                StringComparison.Ordinal
            );
        });
        var events = await rig.WaitForEventsAsync("schedule.succeeded", 2);
        Assert.Equal([Severity.Warning, Severity.Info], events.Select(row => row.Event.Severity));
        Assert.Contains(
            "for ci (104) succeeded. The selection has shrunk",
            events[0].Event.Summary,
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_true_outcome_is_recorded_after_a_full_disk_and_after_a_restart()
    {
        await using var rig = await StartAsync();
        var start = rig.GetNow();
        await rig.ScheduleAsync("backup_guest", new { guest = 105 }, rig.InSeconds(20));
        await rig.AdvanceUntilAsync(runs => runs is [{ AuditId: not null }]);

        await rig.RunSqlAsync(
            "CREATE TRIGGER full BEFORE UPDATE ON schedule_runs BEGIN SELECT RAISE(ABORT, 'disk full'); END"
        );
        await rig.AdvanceUntilAsync(_ =>
            rig.Cluster.Server.Log.All.Any(line => line.Contains("Could not save a run", StringComparison.Ordinal))
        );
        await rig.RunSqlAsync("DROP TRIGGER full");
        AssertSucceeded(await rig.FinishRunsAsync(1));

        await rig.ScheduleAsync("backup_guest", new { guest = 104 }, rig.InSeconds(20));
        await rig.AdvanceUntilAsync(_ => rig.Cluster.Clusters.Only!.Current.Guest(104)!.Lock is "backup");
        await rig.Cluster.RestartAsync();
        await rig.AdvanceUntilAsync(runs => runs[1].Status is ScheduleRunStatus.Unknown);

        AssertSucceeded(await rig.AdvanceUntilAsync(runs => runs[1].Status is not ScheduleRunStatus.Unknown));
        Assert.Equal(2, (await rig.WaitForEventsAsync("schedule.succeeded", 2)).Count);
        Assert.Equal(2, (await rig.GetTasksAsync("pve3", "vzdump", start)).Count);
    }

    /// <summary>
    /// Every night, two snapshots, a backup, a drill and an update of db (102) are due in the minute in which Proxmox's
    /// own job backs it up. One of the snapshots also covers cache (103).
    /// </summary>
    private static async Task PlayNightsAsync(int nights)
    {
        const int SchedulesPerNight = 5;
        await using var rig = await StartAsync();
        await rig.SetKeywordAsync();
        var start = rig.GetNow();
        var job = (await rig.GetFromProxmoxAsync("/cluster/backup"))[0];
        var first = DateTimeOffset.FromUnixTimeSeconds(job.GetProperty("next-run").GetInt64());
        var nightly = $"{first.Minute} {first.Hour} * * *";
        await rig.ScheduleAsync(Snapshot, new { guest = 102, keep = 3 }, nightly);
        await rig.ScheduleAsync(
            "backup_guest",
            new
            {
                guest = 102,
                storage = "nfs",
                prune = true,
            },
            nightly
        );
        await rig.ScheduleAsync("test_restore", new { guest = 102 }, nightly);
        await rig.WaitForSuccessAsync(
            await rig.ApproveAsync("create_schedule", Request("safe_update_guest", new { guest = 102 }, nightly))
        );
        await rig.ScheduleAsync(
            Snapshot,
            new
            {
                selector = new { node = "pve2" },
                keep = 2,
                name = "node",
            },
            nightly
        );

        List<ScheduleRunRow> runs = [];
        for (var night = 0; night < nights; night++)
        {
            await rig.JumpToAsync(first.AddDays(night).AddSeconds(-20));
            runs = await rig.FinishRunsAsync((night + 1) * SchedulesPerNight);
            // The guest has no new updates after the first night.
            AssertSucceeded(
                runs.FindAll(run => run is not { Tool: "safe_update_guest", Status: ScheduleRunStatus.NothingToDo })
            );

            // Proxmox's task list is the proof that each run happened once, and that the job lost no guest.
            var since = first.AddDays(night).AddMinutes(-1);
            var backups = await rig.GetTasksAsync("pve2", "vzdump", since);
            Assert.Equal(["OK", "OK"], backups.Select(task => task.GetProperty("status").GetString()));
            Assert.Single(await rig.GetTasksAsync("pve2", "qmrestore", since));
            Assert.Single(await rig.GetTasksAsync("pve2", "vzsnapshot", since));
        }

        Assert.Equal(nights * SchedulesPerNight, runs.DistinctBy(run => (run.ScheduleId, run.DueAt)).Count());
        Assert.Equal(nights * SchedulesPerNight, runs.Count);
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        var updates = await rig.ListAsync("/api/guest-updates");
        // The history stops naming a snapshot once it has expired, but its task stays in Proxmox's list.
        var safetySnapshots = updates.Count(u => u.GetProperty("state").GetString() is "updated" or "notVerified");
        Assert.Equal(nights, updates.Count);
        Assert.Equal((2 * nights) + safetySnapshots, (await rig.GetTasksAsync("pve2", "qmsnapshot", start)).Count);
    }
}
