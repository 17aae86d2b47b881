using System.Text.Json;
using Jarvis.Server.Backups.Alerts;
using Jarvis.Server.Backups.Evaluation;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Platform.Telemetry;
using Jarvis.Server.Tests.Monitoring;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Backups.Evaluation;

/// <summary>Coverage, alerts, the health check, chat and metrics give the same verdict on the simulator's backups.</summary>
public sealed class BackupAgreementTests
{
    [Fact]
    public async Task A_working_job_does_not_hide_that_the_job_to_another_storage_has_stopped()
    {
        await using var lab = await CheckHarness.StartAsync();
        await AddJobAsync(lab, "103", "nfs");
        await AddJobAsync(lab, "103", "local");
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "103"), ("ages", "20,21,22"));
        var fault = await lab.FaultAsync("backup-fail", "103", ("error", "backup owner check failed"));
        await BackUpAsync(lab, "pve2", "103", "nfs");
        await lab.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        await BackUpAsync(lab, "pve2", "103", "local");

        var alerts = (await lab.RunRoutineAsync()).Where(alert => alert.Target == "guest/103");

        Assert.Equal(
            [
                "The backup of cache (103) to nfs failed: the guest's backups on the backup server belong to another user or token.",
                "The last backup of cache (103) on nfs is 20 days old.",
            ],
            alerts.Select(alert => alert.Summary)
        );
        var item = (await GetCoverageAsync(lab))[103];
        Assert.Equal(
            ("failed", "ok", "failed"),
            (Text(item, "state"), Text(item, "protection"), Text(item, "lastResult"))
        );
        Assert.Equal(
            [("local", "ok", "ok"), ("nfs", "overdue", "failed")],
            item.GetProperty("targets")
                .EnumerateArray()
                .Select(t => (Text(t, "storage"), Text(t, "protection"), Text(t, "lastResult")))
                .Order()
        );
        Assert.Equal(["sameNode"], item.GetProperty("causes").EnumerateArray().Select(cause => Text(cause, "kind")));
        Assert.Equal(
            (1, 1),
            (GetGauge(lab, "jarvis_guest_backup_protected", 103), GetGauge(lab, "jarvis_guest_backup_failed", 103))
        );

        await BackUpAsync(lab, "pve2", "103", "nfs");
        Assert.DoesNotContain(await lab.RunRoutineAsync(), alert => alert.Target == "guest/103");
    }

    [Fact]
    public async Task Backups_whose_key_is_missing_are_no_backups()
    {
        await using var lab = await CheckHarness.StartAsync("homelab");
        await lab.FaultAsync("backups-stored", "pbs", ("vmid", "120"), ("ages", "0.3,1.3"), ("key", "0a:1b"));
        await lab.FaultAsync("backups-stored", "pbs", ("vmid", "121"), ("ages", "0.3,1.3"), ("key", "0a:1b"));

        var alerts = (await lab.RunRoutineAsync()).Where(alert => alert.Kind == BackupDamageCheck.KeyKind);

        Assert.Equal(
            [("storage/pbs", null), ("guest/120", "storage/pbs"), ("guest/121", "storage/pbs")],
            alerts.Select(alert => (alert.Target, alert.Parent?.Target))
        );
        Assert.Contains(121, await AssertMissingBackupsAgreeAsync(lab));
        var answer = await lab.ChatAsync("can I restore postgres?");
        Assert.StartsWith("No, ", answer, StringComparison.Ordinal);
        Assert.Contains("encryption key", answer, StringComparison.Ordinal);

        lab.Simulator.Cluster.Read(cluster =>
            cluster.Storages["pbs"].Settings = new Dictionary<string, string>(cluster.Storages["pbs"].Settings)
            {
                ["encryption-key"] = "0a:1b",
            }
        );
        Assert.DoesNotContain(await lab.RunRoutineAsync(), alert => alert.Kind == BackupDamageCheck.KeyKind);
        Assert.Equal("ok", Text((await GetCoverageAsync(lab))[121], "protection"));
    }

    [Fact]
    public async Task Guests_whose_storage_is_disabled_by_day_are_unknown_everywhere()
    {
        await using var lab = await CheckHarness.StartAsync("homelab");
        var before = await AssertMissingBackupsAgreeAsync(lab);
        lab.Simulator.Cluster.Read(cluster => cluster.Storages["pbs"].Enabled = false);
        await lab.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.Subset(before.ToHashSet(), (await AssertMissingBackupsAgreeAsync(lab)).ToHashSet());
        Assert.Equal("unknown", Text((await GetCoverageAsync(lab))[121], "protection"));
        Assert.Contains(
            "cannot be checked",
            await lab.ChatAsync("which guests have no backup?"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_cancelled_job_is_no_failure_and_changes_no_protection()
    {
        await using var lab = await CheckHarness.StartAsync();
        var before = await AssertMissingBackupsAgreeAsync(lab);
        var upid = await lab.Tools.PostToProxmoxAsync(
            "/nodes/pve3/vzdump",
            ("vmid", "104,105,106"),
            ("storage", "nfs")
        );
        await lab.AdvanceAsync(TimeSpan.FromSeconds(2));
        await lab.Tools.SendToProxmoxAsync(HttpMethod.Delete, $"/nodes/pve3/tasks/{Uri.EscapeDataString(upid!)}");
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.Empty(await lab.RunRoutineAsync());
        var coverage = await GetCoverageAsync(lab);
        Assert.Equal(("none", "cancelled"), (Text(coverage[104], "state"), Text(coverage[104], "lastResult")));
        Assert.Equal(("none", ""), (Text(coverage[105], "state"), Text(coverage[105], "lastResult")));
        Assert.Equal(before, await AssertMissingBackupsAgreeAsync(lab));
    }

    [Fact]
    public async Task A_failure_is_found_after_other_tasks_have_pushed_it_out_of_the_cluster_list()
    {
        await using var lab = await CheckHarness.StartAsync();
        Assert.Empty(await lab.RunRoutineAsync());
        await lab.FaultAsync("backup-fail", "103");
        var upid = await lab.Tools.PostToProxmoxAsync("/nodes/pve2/vzdump", ("vmid", "103"), ("storage", "nfs"));
        lab.Rig.Server.Time.Advance(TimeSpan.FromSeconds(30));
        for (var i = 0; i < 30; i++)
        {
            await lab.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/snapshot", ("snapname", $"s{i}"));
            lab.Rig.Server.Time.Advance(TimeSpan.FromSeconds(4));
        }

        var view = await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.DoesNotContain(view.Tasks, task => task.Upid == upid);
        Assert.Equal(
            "The backup of cache (103) to nfs failed: there is no space left for the backup.",
            Assert.Single(await lab.RunRoutineAsync()).Summary
        );
        Assert.Equal(upid, Text((await GetCoverageAsync(lab))[103], "lastTask"));
    }

    [Fact]
    public async Task The_guests_of_one_failed_job_have_one_parent_alert()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backup-fail", "*");
        await BackUpAsync(lab, "pve3", "104,106", "nfs");

        var alerts = await lab.RunRoutineAsync();

        Assert.Equal(
            [("storage/nfs", null), ("guest/104", "storage/nfs"), ("guest/106", "storage/nfs")],
            alerts.Select(alert => (alert.Target, alert.Parent?.Target))
        );
        Assert.Equal([104, 106], alerts[0].GetFacts<FailedBackupFacts>()!.Guests!);
    }

    /// <summary>Returns the guests without a backup.</summary>
    private static async Task<List<int>> AssertMissingBackupsAgreeAsync(CheckHarness lab)
    {
        lab.Get<CheckPacing>().BeginBurst(lab.Cluster);
        var scan = new HealthScan(
            lab.Cluster,
            lab.Get<HealthDataReader>(),
            lab.Get<MetricHistory>(),
            lab.Get<AlertStore>(),
            lab.Rig.Server.Time
        );
        await ActivatorUtilities
            .CreateInstance<MissingBackupScan>(lab.Rig.Server.Services)
            .RunAsync(scan, CheckHarness.Cancellation);
        var missing = (await GetCoverageAsync(lab))
            .Where(item => Text(item.Value, "protection") == "none")
            .Select(item => item.Key)
            .Order()
            .ToList();
        var report = await lab.Tools.ReadAsync("get_backups");

        Assert.Equal(missing, scan.Findings.Select(finding => ResourceRef.Parse(finding.Target).Vmid!.Value).Order());
        Assert.Equal(
            missing,
            report
                .GetProperty("withoutBackup")
                .EnumerateArray()
                .Select(guest => guest.GetProperty("vmid").GetInt32())
                .Order()
        );
        return missing;
    }

    private static int? GetGauge(CheckHarness lab, string name, int vmid) =>
        (int?)
            lab.Get<IEnumerable<IGaugeSource>>()
                .OfType<BackupGaugeSource>()
                .Single()
                .Collect()
                .Single(family => family.Name == name)
                .Samples.Single(sample => sample.Labels.Contains($"vmid=\"{vmid}\"", StringComparison.Ordinal))
                .Value;

    private static Task<string?> AddJobAsync(CheckHarness lab, string guests, string storage) =>
        lab.Tools.PostToProxmoxAsync("/cluster/backup", ("vmid", guests), ("storage", storage), ("schedule", "23:00"));

    private static async Task BackUpAsync(CheckHarness lab, string node, string guests, string storage)
    {
        var upid = await lab.Tools.PostToProxmoxAsync($"/nodes/{node}/vzdump", ("vmid", guests), ("storage", storage));
        for (
            var step = 0;
            !lab.Cluster.Current.View.Tasks.Any(task => task.Upid == upid && task.EndedAt is not null);
            step++
        )
        {
            Assert.True(step < 20, "The backup did not end.");
            await lab.AdvanceAsync(TimeSpan.FromSeconds(40));
        }
    }

    private static string Text(JsonElement item, string name) => item.GetProperty(name).ToString();

    private static async Task<Dictionary<int, JsonElement>> GetCoverageAsync(CheckHarness lab) =>
        (await lab.Rig.RequestAsync("/api/backups/coverage"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(item => item.GetProperty("vmid").GetInt32());
}
