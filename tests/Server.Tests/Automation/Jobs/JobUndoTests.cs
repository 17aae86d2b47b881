using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;

namespace Jarvis.Server.Tests.Automation.Jobs;

/// <summary>An undo runs once, on the same guest, and only over the state that its job or action has left.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Automation)]
public sealed class JobUndoTests
{
    private const string Spare = "/nodes/pve3/qemu/105";
    private const string Replaced = "was replaced by another guest with its VMID";
    private static readonly (string, object) MoreCores = ("update_guest", new { guest = 104, cores = 5 });
    private static readonly (string, object) ShutDown = ("shutdown_vm", new { guest = 104 });
    private static readonly (string, object) Start = ("start_vm", new { guest = 104 });

    [Theory]
    [InlineData("qemu", "start_vm")]
    [InlineData("lxc", "start_container")]
    public async Task An_undo_leaves_a_later_guest_with_the_same_VMID_alone(string type, string startTool)
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        await CreateAsync(rig, type);
        var action = await rig.RunAsync("update_guest", new { guest = 556, cores = 2 }, confirmed: true);
        var job = await rig.CompleteJobAsync(
            Job(("update_guest", new { guest = 556, memory_mib = 1024 }), (startTool, new { guest = 556 }))
        );
        await rig.RunInProxmoxAsync($"/nodes/pve2/{type}/556/status/stop");

        await DeleteAsync(rig, type);
        await CreateAsync(rig, type);
        await rig.PutToProxmoxAsync($"/nodes/pve2/{type}/556/config", ("memory", "1024"), ("cores", "2"));
        await rig.RunInProxmoxAsync($"/nodes/pve2/{type}/556/status/start");
        var before = await rig.GetGuestStatesAsync();

        await AssertRefusedAsync(rig, await GetUndoAsync(rig, job), Replaced);
        await AssertRefusedAsync(rig, action.GetProperty("result").GetProperty("undo"), Replaced);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_new_guest_that_its_job_renames_is_shown_in_words_and_can_be_undone()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        string[] tags = ["k3s", "lab"];
        var request = Job(
            (
                "create_container",
                new
                {
                    node = "pve2",
                    name = "shop",
                    template = Template,
                    new_vmid = 556,
                    start = false,
                }
            ),
            (
                "update_guest",
                new
                {
                    guest = 556,
                    name = "store",
                    onboot = false,
                    tags,
                    memory_mib = 1024,
                }
            )
        );

        var rows = (await rig.PlanJobAsync(request)).GetProperty("steps")[1].GetProperty("changes").EnumerateArray();
        Assert.Equal(
            ["Memory: 1024 MiB", "Name: store", "Tags: k3s, lab", "Start at boot: no"],
            rows.Select(row => $"{row.GetProperty("what")}: {row.GetProperty("after")}")
        );
        var job = await rig.CompleteJobAsync(request);
        Assert.Contains(
            "the configuration of store (556)",
            (await rig.GetReportAsync(job)).ListSteps("verification").Last(),
            StringComparison.Ordinal
        );

        // The undo restores the first name before it confirms the deletion with that name.
        var undo = await rig.PlanJobAsync((await GetUndoAsync(rig, job)).GetProperty("args"));
        Assert.Equal(["update_guest", "delete_guest"], undo.ListSteps("tool"));
        Assert.True(undo.GetProperty("steps")[1].GetProperty("isDeferred").GetBoolean());
    }

    [Fact]
    public async Task A_job_that_restarts_guests_says_that_a_failure_leaves_them_stopped()
    {
        await using var rig = await ToolRig.StartAsync();

        Assert.Contains(
            "stay stopped",
            $"{await rig.PlanJobAsync(Job(ShutDown, MoreCores, Start))}",
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "stay stopped",
            $"{await rig.PlanJobAsync(Job(MoreCores, ShutDown))}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_undo_of_a_new_guest_spares_a_later_one_with_its_VMID_and_name()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        var args = new
        {
            node = "pve2",
            name = "shop",
            template = Template,
            new_vmid = 556,
        };
        var undo = (await rig.RunAsync("create_container", args, confirmed: true))
            .GetProperty("result")
            .GetProperty("undo");

        await DeleteAsync(rig, "lxc");
        await CreateAsync(rig, "lxc");

        await AssertRefusedAsync(rig, undo, Replaced);
    }

    [Fact]
    public async Task A_job_that_was_undone_says_so_and_its_undo_spares_a_later_snapshot()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = await rig.CompleteJobAsync(Job(("create_snapshot", new { guest = 105, name = "before" })));
        var undo = await GetUndoAsync(rig, job);

        var undone = await rig.CompleteJobAsync(undo.GetProperty("args"));
        await rig.RunInProxmoxAsync($"{Spare}/snapshot", ("snapname", "before"));

        var report = await rig.GetReportAsync(job);
        Assert.False(report.TryGetProperty("undo", out _));
        Assert.Equal(
            ("This job was undone.", $"{undone.GetProperty("auditId")}", "[]"),
            (
                $"{report.GetProperty("noUndoReason")}",
                $"{report.GetProperty("undoneBy")}",
                report.GetProperty("stepsWithoutUndo").GetRawText()
            )
        );
        await AssertRefusedAsync(rig, undo, "already undone");
    }

    [Fact]
    public async Task Only_a_later_change_of_the_same_setting_refuses_the_undo()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{Spare}/config", ("memory", "1024"));
        var job = await rig.CompleteJobAsync(Job(("update_guest", new { guest = 105, memory_mib = 3072 })));
        var undo = await GetUndoAsync(rig, job);

        await rig.PutToProxmoxAsync($"{Spare}/config", ("memory", "6144"));
        await AssertRefusedAsync(rig, undo, "the setting “memory” of spare (105) was changed");

        await rig.PutToProxmoxAsync($"{Spare}/config", ("memory", "3072"), ("cores", "7"));
        await rig.CompleteJobAsync(undo.GetProperty("args"));
        var config = await rig.GetFromProxmoxAsync($"{Spare}/config");
        Assert.Equal("1024 7", $"{config.GetProperty("memory")} {config.GetProperty("cores")}");
    }

    [Theory]
    [InlineData("می\u200Cخواهم 👨\u200D💻 ⚠\uFE0F")]
    [InlineData("password: hunter2hunter2")]
    [InlineData("The root password is huntertwo, ask Anna.")]
    public async Task Notes_are_restored_exactly_without_showing_a_secret(string notes)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{Spare}/config", ("description", notes));
        var before = await rig.GetGuestStatesAsync();
        var job = await rig.CompleteJobAsync(
            Job(("update_guest", new { guest = 105, description = "New" }), MoreCores)
        );
        var undo = (await GetUndoAsync(rig, job)).GetProperty("args");

        var plan = await rig.PlanJobAsync(undo);
        var undone = await rig.CompleteJobAsync(undo);

        var restored = (await rig.GetFromProxmoxAsync($"{Spare}/config")).GetProperty("description").GetString();
        Assert.Equal(notes, restored!.TrimEnd('\n'));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var audit = await rig.Cluster.RequestAsync("/api/audit?limit=100");
        Assert.DoesNotContain("hunter", $"{job} {undo} {plan} {undone} {audit}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restart_during_a_shutdown_is_reported_with_its_reason_and_can_be_undone()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(JobTestSupport.Tool, Job(ShutDown, MoreCores, Start));
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        Assert.Equal(["running", "pending", "pending"], (await rig.GetReportAsync(run)).ListSteps("state"));

        await rig.Cluster.RestartAsync();
        await rig.FinishJobAsync(run);

        var report = await rig.GetReportAsync(run);
        Assert.Equal(["completed", "pending", "pending"], report.ListSteps("state"));
        var row = Assert.Single(await rig.WaitForEventsAsync("job.stopped", 1));
        var notification = NotificationFactory.FromEvent(row)!;
        Assert.Equal(
            ("The job “Upkeep” stopped.", NotificationKind.Problem, $"/jobs/{run.GetProperty("auditId")}"),
            (notification.Title, notification.Kind, notification.Path)
        );
        Assert.Contains("Jarvis restarted during step 1", notification.Text, StringComparison.Ordinal);
        await rig.CompleteJobAsync(report.GetProperty("undo").GetProperty("args"));
        Assert.Equal("pve3 running", await rig.GetPowerAsync(104));
    }

    [Fact]
    public async Task A_restart_during_the_shutdown_of_an_HA_guest_ends_with_its_power_state_and_can_be_undone()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(JobTestSupport.Tool, Job(("shutdown_vm", new { guest = 100 }), MoreCores));
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        Assert.Equal(["running", "pending"], (await rig.GetReportAsync(run)).ListSteps("state"));
        Assert.NotEmpty(
            (await rig.GetFromProxmoxAsync("/nodes/pve1/tasks?source=all&typefilter=hastop")).EnumerateArray()
        );

        await rig.Cluster.RestartAsync();
        await rig.FinishJobAsync(run);

        var report = await rig.GetReportAsync(run);
        Assert.Equal(["completed", "completed"], report.ListSteps("state"));
        await rig.CompleteJobAsync(report.GetProperty("undo").GetProperty("args"));
        Assert.Equal("pve1 running", await rig.GetPowerAsync(100));
    }

    [Fact]
    public async Task The_undo_of_a_new_guest_is_refused_once_it_was_started_and_stopped_again()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        await rig.SetPassphraseAsync();
        var args = new
        {
            node = "pve2",
            name = "shop",
            template = Template,
            new_vmid = 556,
            start = false,
        };
        var undo = (await rig.RunAsync("create_container", args, confirmed: true))
            .GetProperty("result")
            .GetProperty("undo");
        Assert.Equal(HttpStatusCode.OK, (await rig.PreviewAsync("delete_guest", undo.GetProperty("args"))).Status);

        await rig.RunInProxmoxAsync("/nodes/pve2/lxc/556/status/start");
        await rig.RunInProxmoxAsync("/nodes/pve2/lxc/556/status/stop");
        await rig.AdvanceOneMinuteAsync();

        await AssertRefusedAsync(rig, undo, "shop (556) was started in the meantime");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_undo_of_a_job_deletes_the_guest_that_the_job_itself_started_and_migrated()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        await rig.SetPassphraseAsync();
        var args = new
        {
            node = "pve2",
            name = "shop",
            template = Template,
            new_vmid = 556,
            start = false,
        };
        var guest = new { guest = 556 };
        var job = await rig.CompleteJobAsync(
            Job(
                ("create_container", args),
                ("start_container", guest),
                ("migrate_guest", new { guest = 556, target_node = "pve3" })
            )
        );

        await rig.RunApprovedAsync((await GetUndoAsync(rig, job)).GetProperty("args"), JobTestSupport.Tool);

        Assert.False(rig.Exists(556));
    }

    [Fact]
    public async Task A_job_that_shuts_down_and_deletes_a_guest_announces_the_loss_of_its_snapshots()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        await rig.SetPassphraseAsync();
        var args = new
        {
            node = "pve2",
            name = "shop",
            template = Template,
            new_vmid = 556,
            start = true,
        };
        await rig.CompleteJobAsync(
            Job(("create_container", args), ("create_snapshot", new { guest = 556, name = "installed" }))
        );
        var job = Job(
            ("shutdown_container", new { guest = 556 }),
            ("delete_guest", new { guest = 556, confirm_name = "shop" })
        );

        Assert.Contains(
            "lost for good: all of its snapshots",
            $"{await rig.PlanJobAsync(job)}",
            StringComparison.Ordinal
        );
        await rig.RunApprovedAsync(job, JobTestSupport.Tool);

        Assert.False(rig.Exists(556));
    }

    [Fact]
    public async Task A_second_job_on_a_guest_is_refused_while_the_first_one_waits()
    {
        await using var rig = await ToolRig.StartAsync();
        var run = await rig.ApproveAsync(
            JobTestSupport.Tool,
            Job(ShutDown, ("wait_seconds", new { seconds = 120 }), MoreCores, Start)
        );
        while ((await rig.GetReportAsync(run)).ListSteps("state").First() is not "completed")
        {
            await rig.TickAsync();
        }

        const string Reason = "The job “Upkeep” is still working on ci (104)";
        await AssertRefusedAsync(
            rig,
            JobTestSupport.Tool,
            Job(("update_guest", new { guest = 104, cores = 6 }), Start),
            Reason
        );
        await AssertRefusedAsync(rig, "start_vm", new { guest = 104 }, Reason);

        Assert.Equal("completed", (await rig.FinishJobAsync(run)).GetProperty("outcome").GetString());
        Assert.Equal(5, (await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/config")).GetProperty("cores").GetInt32());
        await rig.CompleteJobAsync((await GetUndoAsync(rig, run)).GetProperty("args"));
        Assert.Equal("pve3 running", await rig.GetPowerAsync(104));
    }

    [Fact]
    public async Task A_job_without_a_recorded_state_says_why_it_cannot_be_undone()
    {
        await using var rig = await ToolRig.StartAsync();
        var job = await rig.CompleteJobAsync(Job(MoreCores));
        var file = rig.Cluster.Server.Services.GetRequiredService<DataFolder>().File("safety.db");
        await using (var connection = new SqliteConnection($"Data Source={file};Pooling=False"))
        {
            await connection.OpenAsync(ToolRig.Cancellation);
            await using var command = new SqliteCommand("UPDATE runs SET undo = NULL", connection);
            await command.ExecuteNonQueryAsync(ToolRig.Cancellation);
        }

        var report = await rig.GetReportAsync(job);

        Assert.False(report.TryGetProperty("undo", out _));
        Assert.Contains("did not record the state", $"{report.GetProperty("noUndoReason")}", StringComparison.Ordinal);
        await AssertRefusedAsync(rig, job.GetProperty("result").GetProperty("undo"), "no record of the state");
    }

    [Fact]
    public async Task An_offered_undo_fits_the_schema_that_MCP_clients_get()
    {
        await using var rig = await ToolRig.StartAsync();
        var undo = (await rig.ReadAsync("start_vm", new { guest = 105 })).GetProperty("undo");
        var tool = rig.Cluster.Server.Services.GetRequiredService<ToolCatalogue>().Find($"{undo.GetProperty("tool")}")!;

        var allowed = GatedMcpTool.CreateInputSchema(tool).GetProperty("properties").EnumerateObject();

        var arguments = undo.GetProperty("args").EnumerateObject().Select(argument => argument.Name).ToHashSet();
        Assert.Contains("undo_of", arguments);
        Assert.Subset(allowed.Select(property => property.Name).ToHashSet(), arguments);
    }

    private static async Task<JsonElement> GetUndoAsync(ToolRig rig, JsonElement job) =>
        (await rig.GetReportAsync(job)).GetProperty("undo");

    private static Task AssertRefusedAsync(ToolRig rig, JsonElement undo, string reason) =>
        AssertRefusedAsync(rig, undo.GetProperty("tool").GetString()!, undo.GetProperty("args"), reason);

    private static async Task AssertRefusedAsync(ToolRig rig, string tool, object args, string reason)
    {
        var (status, answer) = await rig.CallAsync(tool, args, confirmed: true, respondAsync: true);
        Assert.True(status is HttpStatusCode.Conflict, $"{status} {answer}");
        Assert.Contains(reason, answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static Task CreateAsync(ToolRig rig, string type) =>
        type is "qemu"
            ? rig.RunInProxmoxAsync("/nodes/pve2/qemu", ("vmid", "556"), ("name", "shop"), ("memory", "512"))
            : rig.RunInProxmoxAsync(
                "/nodes/pve2/lxc",
                ("vmid", "556"),
                ("hostname", "shop"),
                ("ostemplate", Template),
                ("rootfs", "local-lvm:4"),
                ("net0", "name=eth0,bridge=vmbr0")
            );

    private static async Task DeleteAsync(ToolRig rig, string type)
    {
        await rig.SendToProxmoxAsync(HttpMethod.Delete, $"/nodes/pve2/{type}/556");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            !view.Guests.Any(guest => guest is { Vmid: 556, Missing: false })
        );
    }
}
