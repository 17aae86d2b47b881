using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation;

/// <summary>Makes one part of each tool with several targets or steps fail, and checks every report of the run.</summary>
[WithWorkers(WorkerGroups.Automation | WorkerGroups.Backups | WorkerGroups.Apps)]
public sealed class PartialFailureTests
{
    private const string BackupJob = "backup-3f6c1a70-41d2";
    private const string DrillVmid = "950";
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(2);

    private static readonly Dictionary<string, Case> Cases = new(StringComparer.Ordinal)
    {
        ["bulk_guests"] = new("""{"action":"snapshot","selector":{"names":[102,104,105]}}""", "ci (104)")
        {
            Break = rig => RefuseAsync(rig, "/nodes/pve3/qemu/104/snapshot"),
            Headline = "Created snapshots of 1 of 3 guests",
        },
        ["run_backup_job"] = new($$"""{"job":"{{BackupJob}}"}""", "spare (105)")
        {
            Break = async rig =>
            {
                await rig.PutToProxmoxAsync($"/cluster/backup/{BackupJob}", ("vmid", "105,106"));
                await rig.FaultAsync("backup-fail", "105");
            },
            Headline = "Backed up 1 of 2 guests",
        },
        ["safe_update_guest"] = new("""{"guest":104,"check_timeout_s":30}""", "ci (104)")
        {
            Break = async rig =>
            {
                GuestUpdateRig.ListenOnLoopback(rig, 104);
                await GuestUpdateRig.AddCheckAsync(rig, 104);
                await rig.FaultAsync("guest-bad-upgrade", "104");
            },
            NeedsPassphrase = true,
            Result = RunResult.Undone,
        },
        ["check_all_guests"] = new("{}", "ci (104)")
        {
            Break = rig => RefuseAsync(rig, "/nodes/pve3/qemu/104/agent/exec"),
            Headline = "Checked 2 of 3 guests",
        },
        ["reclaim_space"] = new("""{"storage":"local-lvm","node":"pve3"}""", "ci (104)")
        {
            Break = async rig =>
            {
                await rig.RunAsync("start_vm", new { guest = 105 });
                await rig.AdvanceOneMinuteAsync();
                await RefuseAsync(rig, "/nodes/pve3/qemu/104/agent/exec");
            },
            Headline = "Trimmed 1 of 2 guests",
        },
        ["add_space"] = new("""{"guest":104}""", "Grow the file system")
        {
            Break = rig => rig.FaultAsync("guest-resize-fails", "104"),
            Headline = "Completed 1 of 2 steps",
        },
        ["resize_disk"] = new("""{"guest":103,"disk":"rootfs","add_gib":1}""", "Grow the file system")
        {
            Break = rig => rig.FaultAsync("guest-resize-fails", "103"),
            Headline = "Completed 1 of 2 steps",
        },
        ["create_vm"] = new(
            """{"node":"pve1","name":"new","new_vmid":300,"iso":"local:iso/debian-13.2.0-amd64-netinst.iso","start":true}""",
            "Start VM 300"
        )
        {
            Break = rig => RefuseAsync(rig, "/nodes/pve1/qemu/300/status/start"),
            Headline = "Completed 1 of 2 steps",
        },
        ["restart_app"] = new("""{"app":"vpn"}""", "client")
        {
            Break = async rig =>
            {
                rig.AccessGuest(100, guest => guest.Apps = [
                        new() { Name = "vpn", Image = "example/vpn:3" },
                        new()
                        {
                            Name = "client",
                            Image = "example/client:1",
                            Network = "vpn",
                        },
                    ]);
                await rig.EnableDiscoveryAsync(new { names = (int[])[100] });
                await rig.RefreshAppsAsync(100);
            },
            BreakWhileRunning = rig => rig.AddAppFaultAsync("app-exit", 100, "client"),
            Headline = "Restarted 1 of 2 apps",
        },
        ["test_restore"] = new("""{"guest":103}""", "Delete the temporary guest")
        {
            Break = async rig =>
            {
                await rig.RunAsync("backup_guest", new { guest = 103 });
                await RefuseAsync(rig, $"/nodes/pve2/lxc/{DrillVmid}/status/stop");
            },
            Headline = "Completed 1 of 2 steps",
        },
    };

    [Theory]
    [InlineData("bulk_guests")]
    [InlineData("add_space")]
    public Task No_surface_claims_success(string tool) => AssertReportedAsync(tool);

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("run_backup_job")]
    [InlineData("safe_update_guest")]
    [InlineData("check_all_guests")]
    [InlineData("reclaim_space")]
    [InlineData("resize_disk")]
    [InlineData("create_vm")]
    [InlineData("restart_app")]
    [InlineData("test_restore")]
    public Task No_surface_claims_the_success_of_the_other_tools(string tool) => AssertReportedAsync(tool);

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("shutdown_cluster", "/nodes/pve3/qemu/104/status", "ci (104)")]
    [InlineData("start_cluster", "/nodes/pve3/qemu/104/status/start", "ci (104)")]
    public async Task No_surface_claims_that_a_guest_followed_its_cluster(string tool, string path, string guest)
    {
        await using var rig = await PowerRig.StartAsync();
        if (tool is "start_cluster")
        {
            await rig.CompleteAsync("shutdown_cluster");
        }

        await RefuseAsync(rig.Tools, path);

        await AssertReportedAsync(rig.Tools, await rig.RunAsync(tool), RunResult.PartlyDone, guest);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task No_surface_claims_a_scheduled_snapshot_of_every_guest()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var args = new { selector = new { names = (int[])[102, 104] } };
        await rig.ScheduleAsync("create_scheduled_snapshot", args, rig.InSeconds(90));
        await RefuseAsync(rig, "/nodes/pve3/qemu/104/snapshot");

        var runs = await rig.FinishRunsAsync(1);

        var run = await rig.Cluster.RequestAsync($"/api/tools/runs/{runs[0].AuditId}");
        await AssertReportedAsync(rig, run, RunResult.PartlyDone, "ci (104)");
    }

    private static async Task<ToolRig> StartAsync() =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("RestoreDrills:MinVmid", DrillVmid), ("RestoreDrills:MaxVmid", DrillVmid)]
            ),
        };

    private static Task<string> RefuseAsync(ToolRig rig, string path) =>
        rig.FaultAsync("errors", "*", ("path", path), ("status", "403"));

    private static async Task AssertReportedAsync(string tool)
    {
        var row = Cases[tool];
        await using var rig = row.NeedsPassphrase ? await GuestUpdateRig.StartAsync() : await StartAsync();
        await row.Break(rig);
        var args = JsonElement.Parse(row.Arguments);

        var started = row.NeedsPassphrase
            ? await rig.ApproveAsync(tool, args)
            : (await rig.CallAsync(tool, args, confirmed: true, respondAsync: true)).Answer;
        Assert.True(started.TryGetProperty("outcome", out _), $"{started}");
        if (row.BreakWhileRunning is { } breakLater)
        {
            await rig.Cluster.Server.Time.RunForAsync(ClockStep, ClockStep / 8);
            await breakLater(rig);
        }

        var summary = await AssertReportedAsync(
            rig,
            await rig.WaitForRunAsync(started, ClockStep),
            row.Result,
            row.Broken
        );
        Assert.Equal(row.Headline, summary.Headline);
    }

    private static async Task<RunSummary> AssertReportedAsync(
        ToolRig rig,
        JsonElement run,
        RunResult expected,
        string broken
    )
    {
        Assert.True(run.GetText("outcome") is "failed", $"{run}");
        var summary = await OutcomeAssert.NoSurfaceClaimsSuccessAsync(
            rig.Cluster.Server.Services,
            run.GetText("auditId")!,
            expected
        );
        var target = Assert.Single(summary!.Targets, target =>
            target.Outcome is TargetOutcome.Failed or TargetOutcome.Undone
        );
        Assert.Equal(broken, target.Target);
        return summary;
    }

    /// <param name="Arguments">The call's arguments, as JSON.</param>
    /// <param name="Broken">The target or step that fails.</param>
    private sealed record Case(string Arguments, string Broken)
    {
        public required Func<ToolRig, Task> Break { get; init; }

        public Func<ToolRig, Task>? BreakWhileRunning { get; init; }

        public bool NeedsPassphrase { get; init; }

        public RunResult Result { get; init; } = RunResult.PartlyDone;

        public string? Headline { get; init; }
    }
}
