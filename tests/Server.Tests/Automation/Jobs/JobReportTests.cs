using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;
using RunResult = Jarvis.Safety.RunResult;

namespace Jarvis.Server.Tests.Automation.Jobs;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Notifications | WorkerGroups.Automation)]
public sealed class JobReportTests
{
    private static readonly (string, object) MoreCores = ("update_guest", new { guest = 105, cores = 3 });
    private static readonly (string, object) Start = ("start_vm", new { guest = 105 });

    [Fact]
    [CoversTools("get_job_report")]
    public async Task A_failure_stops_the_job_and_undo_reverses_the_steps_before_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("backup-fail", "103");
        var before = await ReadMemoryAsync(rig);

        var outcome = await rig.RunJobAsync(
            Job(
                ("update_guest", new { guest = 103, memory_mib = 2048 }),
                ("update_guest", new { guest = 103, memory_mib = 3072 }),
                ("backup_guest", new { guest = 103, storage = "nfs" }),
                Start
            )
        );

        GuestUpdateRig.AssertContainsAll(
            outcome.GetProperty("why").GetString()!,
            "The job stopped at step 3 of 4 (Back up cache (103) to nfs).",
            "Steps 1 and 2 completed. Step 4 did not run."
        );
        var auditId = outcome.GetProperty("auditId").GetString()!;
        await OutcomeAssert.NoSurfaceClaimsSuccessAsync(rig.Cluster.Server.Services, auditId, RunResult.PartlyDone);
        Assert.Equal(
            ("failed", """{"result":"partlyDone","headline":"Completed 2 of 4 steps","targets":[]}"""),
            (outcome.GetProperty("outcome").GetString(), outcome.GetProperty("summary").GetRawText())
        );
        var stopped = Assert.Single(await rig.WaitForEventsAsync("job.stopped", 1));
        Assert.Equal("It stopped at step 3 of 4. The step failed.", NotificationFactory.FromEvent(stopped)!.Text);
        var report = await rig.GetReportAsync(outcome);
        Assert.Equal(["completed", "completed", "failed", "pending"], report.ListSteps("state"));
        Assert.Equal("[3]", report.GetProperty("stepsWithoutUndo").GetRawText());
        Assert.Equal(
            report.GetProperty("id").GetString(),
            (await rig.ReadAsync("get_job_report")).GetProperty("id").GetString()
        );
        var rows = await rig.ListAsync("/api/activity?limit=200");
        var row = Assert.Single(rows, row => row.GetProperty("auditId").ValueKind is JsonValueKind.String);
        Assert.Equal(
            (
                "admin tried to run a job of 4 steps on cache (103) and spare (105). Completed 2 of 4 steps.",
                report.GetProperty("id").GetString(),
                1
            ),
            (
                row.GetProperty("text").GetString(),
                row.GetProperty("job").GetString(),
                row.GetProperty("tasks").GetArrayLength()
            )
        );

        await rig.CompleteJobAsync(report.GetProperty("undo").GetProperty("args"));

        Assert.Equal((before, "pve3 stopped"), (await ReadMemoryAsync(rig), await rig.GetPowerAsync(105)));
        report = await rig.GetReportAsync(outcome);
        Assert.Equal(
            ("undone", false),
            (report.GetProperty("result").GetString(), report.TryGetProperty("undo", out _))
        );
        Assert.Contains(
            "admin undid a job on cache (103).",
            (await rig.ListAsync("/api/activity?limit=200")).Select(entry => entry.GetProperty("text").GetString())
        );
    }

    [Fact]
    public async Task A_job_is_verified_in_the_state_that_it_ends_in()
    {
        await using var rig = await ToolRig.StartAsync();

        var outcome = await rig.CompleteJobAsync(Job(Start, ("stop_vm", new { guest = 105 })));

        Assert.Equal("spare (105) is stopped", outcome.GetProperty("verification").GetProperty("detail").GetString());
    }

    [Fact]
    public async Task An_edit_in_Proxmox_stops_a_running_job_which_is_listed_once()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(Tool, Job(("backup_guest", new { guest = 103, storage = "nfs" }), MoreCores));
        await WaitForStepAsync(rig, run, "running", "pending");
        var listed = Assert.Single((await rig.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());
        var progress = listed.GetProperty("progress");
        Assert.Equal(
            $"Step 1 of 2. {progress.GetProperty("unlabeledText").GetString()}".TrimEnd(),
            progress.GetProperty("text").GetString()
        );

        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("cores", "4"));

        var outcome = await rig.FinishJobAsync(run);
        Assert.Contains(
            "spare (105) in lab1 was changed outside this job",
            outcome.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(["completed", "refused"], (await rig.GetReportAsync(run)).ListSteps("state"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_edit_of_the_notes_does_not_stop_a_running_job()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(Tool, Job(("backup_guest", new { guest = 103, storage = "nfs" }), MoreCores));
        await WaitForStepAsync(rig, run, "running", "pending");

        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("description", "A spare VM"));

        await rig.FinishJobAsync(run);
        Assert.Equal(["completed", "completed"], (await rig.GetReportAsync(run)).ListSteps("state"));
    }

    [Fact]
    public async Task A_job_continues_after_a_restart_without_repeating_its_backup()
    {
        await using var rig = await ToolRig.StartAsync();
        var since = rig.GetNow();
        var run = await rig.ApproveAsync(Tool, Job(("backup_guest", new { guest = 104, storage = "nfs" }), Start));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Guests.Any(guest => guest is { Vmid: 104, Lock: "backup" })
        );

        await rig.Cluster.RestartAsync();

        var outcome = await rig.WaitForRunAsync(run, TimeSpan.FromSeconds(5));
        Assert.True(outcome.GetProperty("outcome").ValueEquals("completed"), outcome.ToString());
        Assert.Equal("notConfirmed", outcome.GetProperty("verification").GetProperty("state").GetString());
        Assert.Single(await rig.GetTasksAsync("pve3", "vzdump", since));
        Assert.Equal("pve3 running", await rig.GetPowerAsync(105));
    }

    [Fact]
    [CoversTools("wait_for_tasks", "wait_for_service_checks")]
    public async Task A_job_waits_for_a_running_task_and_for_service_checks()
    {
        await using var rig = await GuestUpdateRig.StartAsync(104);
        await rig.AssertRefusedAsync(
            Tool,
            Job(("wait_for_service_checks", new { guest = 103 })),
            "Step 1: cache (103) has no service check."
        );
        await rig.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104"), ("storage", "nfs"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Guests.Any(guest => guest is { Vmid: 104, Lock: "backup" })
        );

        var outcome = await rig.CompleteJobAsync(
            Job(
                ("wait_for_tasks", new { guest = 105 }),
                ("wait_for_tasks", new { guest = 104 }),
                ("restart_vm", new { guest = 104 }),
                ("wait_for_service_checks", new { guest = 104 })
            )
        );

        Assert.Equal(
            ["skipped", "completed", "completed", "completed"],
            outcome.GetProperty("result").ListSteps("state")
        );
        await rig.FaultAsync("guest-service-down", "104");
        var stopped = await rig.RunJobAsync(
            Job(("wait_for_service_checks", new { guest = 104, timeout_s = 10 }), Start)
        );
        GuestUpdateRig.AssertContainsAll(
            stopped.GetProperty("why").GetString()!,
            "timed out after 10 seconds",
            "“Web” is failing"
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_wait_sees_a_task_that_no_poll_has_seen()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104"), ("storage", "nfs"));
        Assert.Null(rig.Cluster.Clusters.Only!.Current.Guest(104)!.Lock);

        var outcome = await rig.CompleteJobAsync(
            Job(("wait_for_tasks", new { guest = 104 }), ("create_snapshot", new { guest = 104, name = "after" }))
        );

        Assert.Equal(["completed", "completed"], outcome.GetProperty("result").ListSteps("state"));
    }

    [Fact]
    public async Task Different_actions_cannot_continue_after_a_failure()
    {
        await using var rig = await ToolRig.StartAsync();
        var steps = new[]
        {
            new { tool = "backup_guest", args = new { guest = 104 } },
            new { tool = "start_vm", args = new { guest = 105 } },
        };

        await rig.AssertRefusedAsync(
            Tool,
            new
            {
                title = "Two",
                steps,
                stop_at_failure = false,
            },
            "use the same tool"
        );
    }

    [Fact]
    public async Task A_blank_title_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        var steps = new[] { new { tool = "start_vm", args = new { guest = 105 } } };

        await rig.AssertRefusedAsync(Tool, new { title = " \u200B ", steps }, "The title is blank");
    }

    [Theory]
    [InlineData("می\u200Cخواهم 👨\u200D💻 ⚠\uFE0F\u202E", "می\u200Cخواهم 👨\u200D💻 ⚠\uFE0F")]
    [InlineData("pass\u200Cword=hunter2hunter2", "password=[redacted]")]
    public void A_notification_keeps_joiners_unless_they_hide_a_secret(string summary, string title)
    {
        var row = new EventRow(
            1,
            DateTimeOffset.UnixEpoch,
            new()
            {
                Type = "job.stopped",
                Severity = Severity.Warning,
                Source = Source.System,
                Summary = summary,
                Correlation = "j1",
            }
        );

        Assert.Equal(title, NotificationFactory.FromEvent(row)!.Title);
    }

    [Fact]
    public async Task A_command_that_exits_with_an_error_stops_the_job()
    {
        await using var rig = await GuestUpdateRig.StartAsync();

        var outcome = await rig.RunJobAsync(Job(("execute_in_guest", new { guest = 102, command = "false" }), Start));

        Assert.Contains("Failed with exit code 1.", outcome.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal("pve3 stopped", await rig.GetPowerAsync(105));
    }

    [Fact]
    public async Task The_event_of_a_stopped_job_has_its_step_and_target_but_no_command()
    {
        await using var rig = await GuestUpdateRig.StartAsync();

        await rig.RunJobAsync(Job(MoreCores, ("execute_in_guest", new { guest = 102, command = "false" }), Start));

        var row = Assert.Single(await rig.WaitForEventsAsync("job.stopped", 1));
        var notification = NotificationFactory.FromEvent(row)!;
        Assert.Equal(
            ("The job “Upkeep” stopped.", "It stopped at step 2 of 3. Failed with exit code 1."),
            (notification.Title, notification.Text)
        );
        Assert.Equal(
            ("lab1", "guest/102", "admin"),
            (notification.Cluster, notification.Target, notification.Requester)
        );
        Assert.True(notification.IsVisibleTo("olga", Safety.Role.Operator));
        Assert.Null(EventAudience.Everyone.Filter(row)!.Event.Data);
    }

    [Fact]
    public async Task A_command_waits_for_the_guest_agent_of_a_VM_that_the_job_has_started()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        var job = Job(
            ("shutdown_vm", new { guest = 102 }),
            ("start_vm", new { guest = 102 }),
            ("execute_in_guest", new { guest = 102, command = "hostname" })
        );

        var outcome = await rig.RunJobAsync(job);

        Assert.Equal(Enumerable.Repeat("completed", 3), (await rig.GetReportAsync(outcome)).ListSteps("state"));
    }

    [Fact]
    public async Task Undo_leaves_a_guest_running_that_the_job_only_turned_off_and_on()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job(
            ("create_snapshot", new { guest = 104, name = "before" }),
            ("shutdown_vm", new { guest = 104 }),
            ("start_vm", new { guest = 104 })
        );

        var report = await rig.GetReportAsync(await rig.CompleteJobAsync(job));

        Assert.Equal(["delete_snapshot"], report.GetProperty("undo").GetProperty("args").ListSteps("tool"));
        Assert.Empty(report.GetProperty("stepsWithoutUndo").EnumerateArray());
    }

    [Fact]
    public async Task Steps_whose_result_already_holds_are_skipped()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job(
            ("update_guest", new { guest = 105, name = "spare" }),
            ("migrate_guest", new { guest = 105, target_node = "pve3" }),
            ("remove_from_ha", new { guest = 105 }),
            Start
        );

        var outcome = await rig.CompleteJobAsync(job);

        Assert.Equal(["skipped", "skipped", "skipped", "completed"], outcome.GetProperty("result").ListSteps("state"));
    }

    [Fact]
    public async Task The_plan_names_what_blocks_a_deferred_step_now()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = Job(("shutdown_container", new { guest = 103 }), ("clone_guest", new { guest = 103, name = "copy" }));

        var plan = await rig.PlanJobAsync(job);

        Assert.Contains(
            "An earlier step must resolve this: Cannot create a full clone of cache (103)",
            plan.ListSteps("warnings").Last(),
            StringComparison.Ordinal
        );
        Assert.Equal(["False", "False"], plan.ListSteps("isIrreversible"));
    }

    [Fact]
    [CoversTools("wait_seconds")]
    public async Task A_timed_wait_delays_the_next_step()
    {
        await using var rig = await ToolRig.StartAsync();
        var startedAt = rig.GetNow();

        await rig.CompleteJobAsync(Job(("wait_seconds", new { seconds = 120 }), Start));

        var tasks = await rig.GetFromProxmoxAsync("/nodes/pve3/tasks?vmid=105&typefilter=qmstart");
        Assert.True(tasks[0].GetProperty("starttime").GetInt64() >= startedAt.ToUnixTimeSeconds() + 120);
    }

    [Fact]
    public async Task A_step_that_could_never_run_refuses_the_job_before_anything_changes()
    {
        await using var rig = await GuestUpdateRig.StartAsync();

        await rig.AssertRefusedAsync(
            Tool,
            Job(MoreCores, ("start_container", new { guest = 105 })),
            "Step 2: spare (105) on pve3 is not a container."
        );
        await rig.AssertRefusedAsync(
            Tool,
            Job(
                MoreCores,
                (
                    "add_device",
                    new
                    {
                        guest = 105,
                        type = "usb",
                        mapping = "zigbee",
                    }
                )
            ),
            "Step 2: There is no resource mapping zigbee"
        );
        await rig.AssertRefusedAsync(
            Tool,
            Job(Start, ("safe_update_guest", new { guest = 105 })),
            "Step 2: This action cannot be planned before"
        );
    }

    [Fact]
    public async Task A_finished_job_can_be_saved_as_a_schedule_or_a_runbook()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var job = Job(
            ("create_snapshot", new { guest = "spare", name = "before" }),
            Start,
            ("shutdown_vm", new { guest = 105 })
        );
        var path = $"/api/jobs/{(await rig.CompleteJobAsync(job)).GetProperty("auditId")}";

        await rig.ScheduleAsync(Tool, (await rig.Cluster.RequestAsync(path)).GetProperty("args"), "*/5 * * * *");

        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(1));
        Assert.Equal(2, (await rig.GetSnapshotNamesAsync("/nodes/pve3/qemu/105/snapshot")).Count);
        var yaml = (await rig.Cluster.RequestAsync($"{path}/runbook")).GetProperty("yaml").GetString()!;
        Assert.Equal(HttpStatusCode.BadRequest, await SaveAsync(yaml));
        Assert.Equal(
            HttpStatusCode.Created,
            await SaveAsync(yaml.Replace("choose-an-alert", "memory", StringComparison.Ordinal))
        );

        Task<HttpStatusCode> SaveAsync(string text) =>
            rig.GetStatusAsync(HttpMethod.Post, "/api/custom-runbooks", new { yaml = text });
    }

    [Fact]
    public async Task The_report_of_a_cancelled_job_names_the_user()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(Tool, Job(MoreCores, ("wait_seconds", new { seconds = 600 }), Start));
        while ((await rig.GetReportAsync(run)).ListSteps("state").ElementAt(1) is "pending")
        {
            await rig.TickAsync();
        }

        await rig.SendAsync("", path: $"/api/tools/runs/{run.GetProperty("auditId")}/cancel");
        await rig.FinishJobAsync(run);

        var report = await rig.GetReportAsync(run);
        Assert.Equal("It was stopped because admin cancelled it.", report.GetProperty("stopReason").GetString());
        Assert.Equal(
            "The action did not complete: admin cancelled it.",
            report.GetProperty("steps")[1].GetProperty("error").GetString()
        );
    }

    [Fact]
    public async Task A_job_that_creates_a_guest_can_start_later_but_cannot_repeat()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var job = Job(
            (
                "create_container",
                new
                {
                    node = "pve2",
                    name = "notes",
                    template = Template,
                }
            ),
            ("start_container", new { guest = "notes" })
        );
        await rig.AssertRefusedAsync(
            "create_schedule",
            ScheduleTestSupport.Request(Tool, job, "0 3 * * *"),
            "only once"
        );

        await rig.ScheduleAsync(Tool, job, rig.InSeconds(30));

        Assert.DoesNotContain(107, (await rig.GetGuestStatesAsync()).Keys);
        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(1));
        Assert.Equal("pve2 running", await rig.GetPowerAsync(107));
    }

    private static async Task<string> ReadMemoryAsync(ToolRig rig) =>
        (await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/103/config")).GetProperty("memory").ToString();

    private static async Task WaitForStepAsync(ToolRig rig, JsonElement run, params string[] states)
    {
        while (!(await rig.GetReportAsync(run)).ListSteps("state").SequenceEqual(states))
        {
            await rig.TickAsync();
        }
    }
}
