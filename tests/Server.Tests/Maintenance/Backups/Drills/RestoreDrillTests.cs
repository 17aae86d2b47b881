using System.Net;
using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Automation | WorkerGroups.Backups)]
public sealed class RestoreDrillTests
{
    private const string Tool = "test_restore";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData(101, "lxc")]
    [InlineData(102, "qemu")]
    [CoversTools(Tool)]
    public async Task Drill_boots_an_isolated_unpublished_copy_and_removes_it(int vmid, string type)
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var wasPublished = false;
        using var subscription = rig.Cluster.Clusters.Only!.Subscribe(change =>
            wasPublished |= change.After.View.Guests.Any(g => !before.ContainsKey(g.Vmid))
        );

        var run = await BeginAsync(rig, vmid);
        var config = await rig.GetFromProxmoxAsync($"{await WaitForBootAsync(rig, type)}/config");
        var result = (await rig.WaitForRunAsync(run, Step)).GetProperty("result");
        await rig.AdvanceOneMinuteAsync();

        Assert.Contains("link_down=1", config.GetProperty("net0").GetString(), StringComparison.Ordinal);
        Assert.Equal("0", config.GetProperty("onboot").ToString());
        Assert.Equal(type is "qemu", $"{config}".Contains("backup=0", StringComparison.Ordinal));
        Assert.Equal(("passed", "removed"), GetOutcome(result));
        Assert.True(result.GetProperty("restoreSeconds").GetDouble() > 0);
        Assert.False(wasPublished);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Null(Assert.Single(await GetHistoryAsync(rig), r => r.Vmid == vmid).Error);
    }

    [Fact]
    public async Task A_backup_of_the_temporary_guest_is_reported_until_it_is_deleted()
    {
        await using var rig = await StartAsync();
        var run = await BeginAsync(rig, 101);
        var path = (await WaitForBootAsync(rig, "lxc")).Split('/');
        await rig.RunInProxmoxAsync($"/nodes/{path[2]}/vzdump", ("vmid", path[4]), ("storage", "nfs"));
        await rig.WaitForRunAsync(run, Step);
        await WaitForCleanupAsync(rig);

        var fix = Assert.Single(Assert.Single(await ScanAsync()).Proposals);
        Assert.Contains($"vzdump-lxc-{path[4]}-", fix.Arguments, StringComparison.Ordinal);
        await rig.RunAsync(fix.Tool, JsonElement.Parse(fix.Arguments), confirmed: true);

        Assert.Empty(await ScanAsync());

        async Task<List<Recommendation>> ScanAsync()
        {
            await rig.AdvanceOneMinuteAsync();
            var services = rig.Cluster.Server.Services;
            var scan = ActivatorUtilities.CreateInstance<HealthScan>(services, rig.Cluster.Clusters.Only!);
            var step = services.GetServices<IHealthScanStep>().OfType<MissingBackupScan>().Single();
            await rig.Cluster.Server.Time.RunUntilAsync(step.RunAsync(scan, ToolRig.Cancellation), Step);
            Assert.Contains((StrayBackupRecommendation.Kind, "cluster"), scan.Checked);
            return scan.Recommendations.FindAll(recommendation =>
                recommendation.Kind is StrayBackupRecommendation.Kind
            );
        }
    }

    [Fact]
    public async Task Drill_runs_on_another_node_than_that_of_the_guest()
    {
        await using var rig = await StartAsync();

        var (status, started) = await rig.CallAsync(
            Tool,
            new { guest = 101, node = "pve3" },
            confirmed: true,
            respondAsync: true
        );
        Assert.True(status is HttpStatusCode.OK, $"{status} {started}");
        var result = (await rig.WaitForRunAsync(started, Step)).GetProperty("result");

        Assert.Equal(("passed", "removed"), GetOutcome(result));
        Assert.Equal("pve3", result.GetProperty("node").GetString());
    }

    [Fact]
    public async Task Drill_takes_a_free_VMID_from_the_configured_range()
    {
        // Guests 100 to 106 exist.
        await using var rig = await StartAsync(("RestoreDrills:MinVmid", "100"), ("RestoreDrills:MaxVmid", "107"));

        var run = await rig.WaitForRunAsync(await BeginAsync(rig, 101), Step);

        Assert.Equal(107, run.GetProperty("result").GetProperty("temporaryVmid").GetInt32());
    }

    [Fact]
    public async Task Drill_fails_and_changes_no_guest_if_its_VMID_range_is_full()
    {
        await using var rig = await StartAsync(("RestoreDrills:MinVmid", "100"), ("RestoreDrills:MaxVmid", "106"));
        var before = await rig.GetGuestStatesAsync();

        var run = await rig.WaitForRunAsync(await BeginAsync(rig, 101), Step);

        Assert.Contains("no free VMID from 100 to 106", run.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("restore-unbootable", 102, "the guest agent did not respond")]
    [InlineData("restore-unbootable", 101, "the guest stopped while it was booting")]
    [InlineData("restore-fail", 102, "checksum mismatch")]
    [InlineData("restore-fail", 101, "checksum mismatch")]
    public async Task Backup_that_does_not_restore_or_boot_fails_and_leaves_no_guest(
        string fault,
        int vmid,
        string reason
    )
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await rig.FaultAsync(fault, "*");

        var run = await rig.WaitForRunAsync(await BeginAsync(rig, vmid), Step);

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        Assert.Contains(reason, run.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal(("failed", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Contains(reason, Assert.Single(await GetHistoryAsync(rig)).Error, StringComparison.Ordinal);
        var coverage = (await rig.Cluster.RequestAsync("/api/backups/coverage?cluster=lab1"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(item => item.GetProperty("vmid").GetInt32() == vmid);
        Assert.Equal("damaged", coverage.GetProperty("state").GetString());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("guest-hang", "does not respond either")]
    [InlineData("guest-crash", "is not running")]
    public async Task Silent_agent_proves_nothing_unless_the_original_responds(string fault, string reason)
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("restore-unbootable", "102");
        await rig.FaultAsync(fault, "102");

        var run = await rig.WaitForRunAsync(await BeginAsync(rig, 102), Step);

        Assert.Contains(reason, run.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal(("inconclusive", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
        Assert.Empty(await GetHistoryAsync(rig));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Temporary_guest_that_a_user_stops_does_not_count_against_the_backup()
    {
        await using var rig = await StartAsync();
        await BeginAsync(rig, 101);

        await rig.PostToProxmoxAsync($"{await WaitForBootAsync(rig, "lxc")}/status/stop");

        Assert.Equal(("inconclusive", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Container_with_a_bind_mount_is_tested_without_it()
    {
        await using var rig = await StartAsync();
        rig.ConfigureAsRoot(103, ("mp0", "/tank/media,mp=/media"));
        await rig.RunAsync("backup_guest", new { guest = 103 });

        await BeginAsync(rig, 103);
        var config = await rig.GetFromProxmoxAsync($"{await WaitForBootAsync(rig, "lxc")}/config");

        Assert.False(config.TryGetProperty("mp0", out _));
        Assert.Equal(("passed", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
    }

    [Fact]
    public async Task Drill_is_refused_without_space_or_a_backup_of_that_guest()
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var otherBackup = (await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=100"))[0]
            .GetProperty("volid")
            .GetString();
        await rig.FaultAsync("disk-fill", "local-lvm", ("node", "pve2"), ("to-percent", "88"));

        await rig.AssertRefusedAsync(Tool, new { guest = 102 }, "must stay free");
        await rig.AssertRefusedAsync(Tool, new { guest = 103 }, "no backup was found");
        await rig.AssertRefusedAsync(Tool, new { guest = 102, volume = otherBackup }, "is not one of its backups");

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Empty(await ListAsync(rig));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("write error - No space left on device")]
    [InlineData("error trying to connect: Connection refused (os error 111)")]
    [InlineData("missing key - manifest was created with key 0a:1b")]
    [InlineData("an error that says nothing about the data")]
    [InlineData("volume 'local:iso/debian.iso' does not exist")]
    public async Task Full_target_unreachable_server_or_missing_ISO_does_not_count_against_the_backup(string error)
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await rig.FaultAsync("restore-fail", "102", ("error", error));

        await rig.WaitForRunAsync(await BeginAsync(rig, 102), Step);

        Assert.Equal(("inconclusive", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Empty(await GetHistoryAsync(rig));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("true", "passed")]
    [InlineData("false", "failed")]
    public async Task Check_command_needs_the_passphrase_and_decides_the_result(string command, string result)
    {
        await using var rig = await StartAsync();
        await rig.SetKeywordAsync();
        var args = new
        {
            guest = 102,
            command,
            boot_timeout_s = 30,
        };
        var (_, dryRun) = await rig.PreviewAsync(Tool, args);
        var (confirmedStatus, _) = await rig.CallAsync(Tool, args with { boot_timeout_s = 31 }, confirmed: true);

        await rig.ApproveAsync(Tool, args);

        Assert.Equal(HttpStatusCode.Accepted, confirmedStatus);
        Assert.Equal("orange", dryRun.GetProperty("plan").GetProperty("tier").GetString());
        Assert.Equal((result, "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Restart_during_the_boot_removes_the_guest_and_records_it_in_the_audit_log()
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await rig.FaultAsync("restore-unbootable", "102");
        var run = await BeginAsync(rig, 102, bootTimeoutSeconds: 3600);
        await WaitForBootAsync(rig, "qemu");

        await rig.Cluster.RestartAsync();

        var drill = await WaitForCleanupAsync(rig);
        Assert.Equal("removed", GetOutcome(drill).Cleanup);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Empty(await GetHistoryAsync(rig));
        Assert.Contains(
            $"Temporary guest {drill.GetProperty("temporaryVmid")} was removed.",
            await WaitForReconciledRowAsync(rig, run),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Schedule_tests_the_newest_backup_without_another_approval()
    {
        await using var rig = await StartAsync();
        var request = new
        {
            tool = Tool,
            args = new { guest = 102 },
            schedule = $"{rig.Cluster.Server.Time.GetUtcNow().AddMinutes(8):yyyy-MM-ddTHH:mm:ssZ}",
        };
        await rig.RunAsync("create_schedule", request, confirmed: true);
        var approvedAt = rig.Cluster.Server.Time.GetUtcNow();
        await rig.RunAsync("backup_guest", new { guest = 102, storage = "nfs" });
        var before = await rig.GetGuestStatesAsync();
        Assert.Empty(await ListAsync(rig));

        var drill = await WaitForCleanupAsync(rig);

        Assert.Equal(("passed", "removed"), GetOutcome(drill));
        Assert.True(drill.GetProperty("backupAt").GetDateTimeOffset() >= approvedAt.AddSeconds(-1), $"{drill}");
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var store = rig.Cluster.Server.Services.GetRequiredService<ScheduleStore>();
        ScheduleRunRow run;
        do
        {
            await rig.TickAsync();
            run = Assert.Single(await store.ListRunsAsync(null, null, 100, ToolRig.Cancellation));
        } while (run.FinishedAt is null);

        Assert.Equal(ScheduleRunStatus.Succeeded, run.Status);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Another_guest_with_the_temporary_vmid_is_not_touched()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("restore-unbootable", "102");
        var run = await BeginAsync(rig, 102, bootTimeoutSeconds: 3600);
        var path = await WaitForBootAsync(rig, "qemu");
        var drill = Assert.Single(await ListAsync(rig));
        var vmid = drill.GetProperty("temporaryVmid");
        Dictionary<int, string> withReplacement = [];

        await rig.Cluster.RestartAsync(async () =>
        {
            await rig.PostToProxmoxAsync($"{path}/status/stop");
            rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(30));
            await rig.SendToProxmoxAsync(HttpMethod.Delete, path);
            rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(30));
            await rig.PostToProxmoxAsync(
                "/nodes/pve2/qemu",
                ("vmid", vmid.ToString()),
                ("archive", drill.GetProperty("volume").GetString()!)
            );
            rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(10));
            withReplacement = await rig.GetGuestStatesAsync();
        });

        Assert.Equal("skipped", GetOutcome(await WaitForCleanupAsync(rig)).Cleanup);
        Assert.Contains(vmid.GetInt32(), withReplacement.Keys);
        Assert.Equal(withReplacement, await rig.GetGuestStatesAsync());
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Guests.Any(g => g.Vmid == vmid.GetInt32())
        );
        Assert.Contains("was not deleted", await WaitForReconciledRowAsync(rig, run), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Cleanup_waits_for_the_kill_switch()
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        await rig.FaultAsync("restore-unbootable", "102");
        await BeginAsync(rig, 102, bootTimeoutSeconds: 3600);
        var path = await WaitForBootAsync(rig, "qemu");

        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);
        await WaitForDrillAsync(rig, d => d.ToString().Contains("kill switch is on", StringComparison.Ordinal));
        var status = await rig.GetFromProxmoxAsync($"{path}/status/current");
        await rig.SendAsync("""{"active":false}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);

        Assert.Equal("running", status.GetProperty("status").GetString());
        Assert.Equal(("interrupted", "removed"), GetOutcome(await WaitForCleanupAsync(rig)));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Long)]
    public async Task Server_killed_at_any_stage_leaves_no_guest_and_touches_no_other()
    {
        var result = await Bench.RunAsync("drill", "kill");

        Assert.Equal((7, "[]"), (result.GetProperty("stages").GetInt32(), result.GetProperty("wrong").GetRawText()));
    }

    private static async Task<ToolRig> StartAsync(params (string, string)[] settings) =>
        new() { Cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60"), .. settings]) };

    private static async Task<JsonElement> BeginAsync(ToolRig rig, int guest, int bootTimeoutSeconds = 60)
    {
        var args = new { guest, boot_timeout_s = bootTimeoutSeconds };
        var (status, run) = await rig.CallAsync(Tool, args, confirmed: true, respondAsync: true);
        Assert.True(status is HttpStatusCode.OK, $"{status} {run}");
        return run;
    }

    /// <summary>Waits until the temporary guest has been started, and returns its API path.</summary>
    private static async Task<string> WaitForBootAsync(ToolRig rig, string type)
    {
        var drill = await WaitForDrillAsync(rig, d =>
            d.GetProperty("message").GetString() == "Booting the temporary guest."
        );
        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(8));
        return $"/nodes/{drill.GetProperty("node")}/{type}/{drill.GetProperty("temporaryVmid")}";
    }

    private static Task<JsonElement> WaitForCleanupAsync(ToolRig rig) =>
        WaitForDrillAsync(rig, drill => GetOutcome(drill).Cleanup != "pending");

    private static async Task<JsonElement> WaitForDrillAsync(ToolRig rig, Func<JsonElement, bool> condition)
    {
        while (true)
        {
            await rig.TickAsync();
            if (await ListAsync(rig) is [var drill] && condition(drill))
            {
                return drill;
            }

            await rig.Cluster.Server.Time.StepAsync(Step);
        }
    }

    /// <summary>Returns the payload of the audit row that settles an interrupted run.</summary>
    private static async Task<string?> WaitForReconciledRowAsync(ToolRig rig, JsonElement run)
    {
        var audit = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Audit;
        while (true)
        {
            if (audit.Of(run.GetProperty("auditId").GetString()!) is [.., { Part: AuditPart.Reconciled } row])
            {
                return row.Text;
            }

            await rig.TickAsync();
            rig.Cluster.Server.Time.Advance(Step);
        }
    }

    private static async Task<JsonElement[]> ListAsync(ToolRig rig) =>
        [.. (await rig.Cluster.RequestAsync("/api/backups/drills")).GetProperty("items").EnumerateArray()];

    private static (string? Result, string? Cleanup) GetOutcome(JsonElement drill) =>
        (drill.GetProperty("result").GetString(), drill.GetProperty("cleanup").GetString());

    private static Task<IReadOnlyList<RestoreTestResult>> GetHistoryAsync(ToolRig rig) =>
        rig
            .Cluster.Server.Services.GetRequiredService<RestoreDrillStore>()
            .GetResultsAsync("lab1", ToolRig.Cancellation);
}
