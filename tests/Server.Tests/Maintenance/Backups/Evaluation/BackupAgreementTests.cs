using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Coverage, alerts, the health check, chat and metrics give the same verdict on the simulator's backups.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class BackupAgreementTests
{
    [Fact]
    public async Task A_failed_backup_offers_the_fix_of_its_known_error()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backup-fail", "103", ("error", "CT is locked (snapshot)"));
        await BackUpAsync(lab, "pve2", "103", "nfs");

        var alert = (await lab.RunRoutineAsync()).Single(a => a is { Target: "guest/103", Kind: "backup-failed" });

        var offer = alert.GetFacts<KnownErrorFacts>()?.Offer;
        Assert.Equal(new("unlock_guest", """{"guest":103}""", "Unlock guest cache (103)"), offer);
    }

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
                "The backup of cache (103) to nfs failed: backup group has another owner.",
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
        Assert.StartsWith("postgres (121) has no usable backup.", answer, StringComparison.Ordinal);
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
    [Trait(TestLevel.Name, TestLevel.Full)]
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
    public async Task A_guest_has_its_backup_as_soon_as_the_job_has_reached_the_next_guest()
    {
        await using var lab = await CheckHarness.StartAsync();
        Assert.Equal("none", Text((await GetCoverageAsync(lab))[104], "protection"));
        await lab.Tools.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104,105"), ("storage", "nfs"));

        for (var step = 0; lab.Cluster.Current.Guest(105)!.Lock is not "backup"; step++)
        {
            Assert.True(step < 100, "The job did not reach its second guest.");
            await lab.AdvanceAsync(TimeSpan.FromSeconds(5));
        }

        var coverage = await GetCoverageAsync(lab);
        Assert.Equal(("ok", "running"), (Text(coverage[104], "protection"), Text(coverage[105], "lastResult")));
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
    [Trait(TestLevel.Name, TestLevel.Full)]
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

    [Fact]
    public async Task A_failed_group_is_as_severe_as_its_oldest_backup()
    {
        await using var lab = await CheckHarness.StartAsync();
        var oldest = lab.Rig.Server.Time.GetUtcNow().AddDays(-20);
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "104"), ("ages", "3,4,5"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "106"), ("ages", "20,21,22"));
        await lab.FaultAsync("backup-fail", "*");
        await BackUpAsync(lab, "pve3", "104,106", "nfs");

        var alerts = await lab.RunRoutineAsync();

        var parent = Assert.Single(alerts, alert => alert.Parent is null);
        Assert.Equal((AlertKinds.BackupFailed, AlertSeverity.Critical), (parent.Kind, parent.Severity));
        Assert.EndsWith(
            FormattableString.Invariant($" The oldest last backup is from {oldest:yyyy-MM-dd HH:mm}\u00a0UTC."),
            parent.Summary,
            StringComparison.Ordinal
        );
        Assert.All(alerts.Where(alert => alert.Kind == parent.Kind && alert.Parent is not null), alert =>
            Assert.Equal(AlertSeverity.Warning, alert.Severity)
        );
    }

    [Theory]
    [InlineData(AlertKinds.BackupOverdue, "10,11,12", "ok", "are overdue. The oldest last backup is from ")]
    [InlineData(BackupDamageCheck.VerificationKind, "0.2,1.2", "failed", "on nfs failed verification.")]
    public async Task The_guests_of_one_storage_keep_one_parent_alert_while_it_is_unreadable(
        string kind,
        string ages,
        string verification,
        string summary
    )
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "100"), ("ages", ages), ("verification", verification));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "101"), ("ages", ages), ("verification", verification));
        async Task AssertGroupedAsync()
        {
            var alerts = await lab.RunRoutineAsync();
            Assert.Equal(
                [("storage/nfs", null), ("guest/100", "storage/nfs"), ("guest/101", "storage/nfs")],
                alerts.Select(alert => (alert.Target, alert.Parent?.Target))
            );
            Assert.All(alerts, alert => Assert.Equal((kind, AlertSeverity.Critical), (alert.Kind, alert.Severity)));
            Assert.Contains(summary, alerts[0].Summary, StringComparison.Ordinal);
        }

        await AssertGroupedAsync();

        await lab.FaultAsync("errors", "*", ("path", "/nodes/pve1/storage/nfs"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(31));
        await AssertGroupedAsync();

        lab.Simulator.Cluster.Read(cluster => cluster.Storages["nfs"].Enabled = false);
        await lab.AdvanceAsync(TimeSpan.FromSeconds(31));
        Assert.Equal(
            [("guest/100", null), ("guest/101", "guest/100")],
            (await lab.RunRoutineAsync()).Select(alert => (alert.Target, alert.Parent?.Target))
        );
    }

    [Fact]
    public async Task The_chat_and_the_tool_name_failed_damaged_and_overdue_guests()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "100"), ("ages", "10,11,12"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "101"), ("ages", "0.2,1.2"), ("verification", "failed"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "20,21,22"));
        await lab.FaultAsync("backup-fail", "102");
        await BackUpAsync(lab, "pve2", "102", "nfs");
        async Task<IEnumerable<string>> ReadProblemsAsync(object arguments) =>
            (await lab.Tools.ReadAsync("get_backups", arguments))
                .GetProperty("problems")
                .EnumerateArray()
                .Select(problem => $"{Text(problem, "vmid")} {Text(problem, "state")}");

        Assert.Equal(["102 failed", "101 damaged", "100 overdue"], await ReadProblemsAsync(new { }));
        Assert.Equal(["102 failed", "101 damaged", "100 overdue"], await ReadProblemsAsync(new { storage = "nfs" }));
        Assert.Empty(await ReadProblemsAsync(new { storage = "local" }));
        string[] questions = ["are my backups ok?", "how are my backups?", "which guests have no backup?"];
        foreach (var question in questions)
        {
            Assert.Contains(
                "Backup problems:\n- db (102): failed, last good backup overdue\n- dns (101): damaged\n- web (100): overdue",
                await lab.ChatAsync(question),
                StringComparison.Ordinal
            );
        }

        Assert.Contains(
            "Backup problems:\n- db (102): failed, last good backup overdue",
            await lab.ChatAsync("is db backed up?"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_job_that_has_stored_nothing_is_a_recommendation_until_its_first_backup()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "103"), ("ages", "0.2,1.2"));
        await AddJobAsync(lab, "103,104", "local");
        static bool IsMissingCopy(Recommendation recommendation) =>
            recommendation.Kind is BackupEvaluator.MissingCopyRecommendationKind;

        Assert.Equal(
            "Backup job \"23:00 to local\" has no backup of cache (103) on local yet.",
            Assert.Single((await ScanAsync(lab)).Recommendations, IsMissingCopy).Summary
        );

        await BackUpAsync(lab, "pve2", "103", "local");
        var scan = await ScanAsync(lab);
        Assert.DoesNotContain(scan.Recommendations, IsMissingCopy);
        Assert.Contains((BackupEvaluator.MissingCopyRecommendationKind, "guest/103"), scan.Checked);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Recommendations_close_without_a_health_check_once_there_are_backups_even_overdue_ones()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "103"), ("ages", "0.2,1.2"));
        await AddJobAsync(lab, "103", "local");
        var worker = lab.Get<HealthScanWorker>();
        await worker.ScanAsync(requested: true, CheckHarness.Cancellation);
        IEnumerable<string> GetTargets() =>
            worker
                .Recommendations.Open.Where(f =>
                    f.Kind is BackupEvaluator.MissingRecommendationKind or BackupEvaluator.MissingCopyRecommendationKind
                )
                .Select(recommendation => recommendation.Target)
                .Order(StringComparer.Ordinal);
        Assert.Equal(["guest/103", "guest/104", "guest/105", "guest/106"], GetTargets());

        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "105"), ("ages", "10,11,12"));
        await BackUpAsync(lab, "pve2", "103", "local");
        await lab.RunRoutineAsync();

        Assert.Equal(["guest/104", "guest/106"], GetTargets());
    }

    [Fact]
    public async Task A_guest_without_a_backup_gets_one_recommendation_without_another_health_check()
    {
        await using var lab = await CheckHarness.StartAsync();
        var worker = lab.Get<HealthScanWorker>();
        var volume = await lab.Tools.BackUpAsync(ReuseRig.Vm);

        // A recommendation would prevent the first health check.
        await lab.RunRoutineAsync();
        Assert.Empty(worker.Recommendations.Open);
        await worker.ScanAsync(requested: true, CheckHarness.Cancellation);
        Assert.DoesNotContain("spare (105) has no backup.", await ListAsync());

        await lab.Tools.CreateAsync(120, "wiki");
        Assert.Contains("wiki (120) has no backup.", await ListAsync());

        await lab.Tools.DestroyAsync(120);
        Assert.DoesNotContain("wiki (120) has no backup.", await ListAsync());

        await lab.Tools.CreateAsync(120, "docs");
        Assert.Contains("docs (120) has no backup.", await ListAsync());

        var path = $"/nodes/pve3/storage/nfs/content/{Uri.EscapeDataString(volume)}";
        await lab.Tools.RunInProxmoxAsync(HttpMethod.Delete, path);
        Assert.Contains("spare (105) has no backup.", await ListAsync());

        var eventCount = await CountEventsAsync();
        await ListAsync();
        Assert.Equal(eventCount, await CountEventsAsync());

        // Also asserts that the Backups page has the same guests.
        async Task<List<string>> ListAsync()
        {
            await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
            await lab.Rig.Server.Time.WaitUntilIdleAsync();
            await lab.RunRoutineAsync();
            var listed = worker.ListCurrent().Where(f => f.Kind is BackupEvaluator.MissingRecommendationKind).ToList();
            var missing = (await GetCoverageAsync(lab)).Where(item => Text(item.Value, "protection") == "none");
            Assert.Equal(
                missing.Select(item => item.Key).Order(),
                listed.Select(f => ResourceRef.Parse(f.Target).Vmid!.Value).Order()
            );
            return listed.ConvertAll(f => f.Summary);
        }

        async Task<int> CountEventsAsync()
        {
            var query = new EventQuery { Cluster = lab.Cluster.Key, Limit = EventQuery.MaxLimit };
            var page = await lab.Get<EventLog>().ReadAsync(query, CheckHarness.Cancellation);
            return page.Items.Count(row => row.Event.Type is "finding.new" or "finding.changed");
        }
    }

    [Theory]
    [InlineData(BackupDamageCheck.VerificationKind, "Storage pbs has a damaged backup")]
    [InlineData(AlertKinds.BackupOverdue, "Storage pbs has an overdue backup")]
    public void A_title_starts_with_the_verdict_so_that_a_table_can_cut_it_off(string kind, string expected) =>
        Assert.Equal(expected, ProblemTitles.Create(null, kind, "storage/pbs"));

    private static async Task<HealthScan> ScanAsync(CheckHarness lab)
    {
        lab.Get<CheckPacing>().BeginBurst(lab.Cluster);
        var scan = new HealthScan(lab.Cluster, lab.Get<MetricHistory>(), lab.Rig.Server.Time);
        await ActivatorUtilities
            .CreateInstance<MissingBackupScan>(lab.Rig.Server.Services)
            .RunAsync(scan, CheckHarness.Cancellation);
        return scan;
    }

    /// <summary>Returns the guests without a backup.</summary>
    private static async Task<List<int>> AssertMissingBackupsAgreeAsync(CheckHarness lab)
    {
        var recommendations = (await ScanAsync(lab)).Recommendations.Where(f =>
            f.Kind is BackupEvaluator.MissingRecommendationKind
        );
        var missing = (await GetCoverageAsync(lab))
            .Where(item => Text(item.Value, "protection") == "none")
            .Select(item => item.Key)
            .Order()
            .ToList();
        var report = await lab.Tools.ReadAsync("get_backups");

        Assert.Equal(
            missing,
            recommendations.Select(recommendation => ResourceRef.Parse(recommendation.Target).Vmid!.Value).Order()
        );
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
