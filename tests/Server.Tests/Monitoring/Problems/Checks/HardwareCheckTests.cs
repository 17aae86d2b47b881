using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox.Wire;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Checks of pools, disks, certificates, Ceph, replication and the QDevice against the simulator.</summary>
[WithWorkers(WorkerGroups.Hosts)]
public sealed class HardwareCheckTests
{
    private static readonly TimeSpan CacheExpiry = TimeSpan.FromSeconds(31);

    [Fact]
    public async Task An_online_pool_with_errors_is_reported_and_stays_so_while_its_status_is_unreadable()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("zfs-errors", "pve1");
        var alert = Assert.Single(await lab.RunRoutineAsync());
        Assert.Equal(
            (AlertKinds.PoolHealth, "node/pve1", AlertSeverity.Warning),
            (alert.Kind, alert.Target, alert.Severity)
        );
        Assert.Contains("214 checksum errors", alert.Summary, StringComparison.Ordinal);

        await lab.FaultAsync("zfs-errors", "pve1", ("data", "3"));
        await lab.AdvanceAsync(CacheExpiry);
        alert = Assert.Single(await lab.RunRoutineAsync());
        Assert.Equal(AlertSeverity.Critical, alert.Severity);
        Assert.Contains("3 data errors", alert.Summary, StringComparison.Ordinal);

        await lab.FaultAsync("errors", "*", ("path", "/nodes/pve1/disks/zfs/tank"));
        await lab.AdvanceAsync(CacheExpiry);
        Assert.Equal(alert.Summary, Assert.Single(await lab.RunRoutineAsync()).Summary);
        Assert.Equal("ZFS pool tank", Assert.Single(lab.Unchecked).Check);
    }

    [Theory]
    [InlineData("AVAIL", false)]
    [InlineData("INUSE", false)]
    [InlineData("UNAVAIL", true)]
    public void A_hot_spare_is_a_problem_only_when_it_is_unavailable(string state, bool isProblem)
    {
        var spares = new ZfsDevice { Name = "spares", Children = [new() { Name = "/dev/sdc1", State = state }] };
        var detail = new ZfsPoolDetail
        {
            Name = "tank",
            Errors = "No known data errors",
            Children = [spares],
        };
        Assert.Equal(isProblem, ZfsHealth.Evaluate(new() { Name = "tank", Health = "ONLINE" }, detail).HasProblem);
    }

    [Fact]
    public async Task A_worn_SATA_SSD_is_reported_and_a_disk_without_SMART_is_only_unchecked()
    {
        await using var lab = await CheckHarness.StartAsync("homelab");
        await lab.FaultAsync("smart-fail", "hermes", ("disk", "/dev/sda"), ("mode", "worn"));
        await lab.FaultAsync("smart-fail", "hermes", ("disk", "/dev/nvme0n1"), ("mode", "disabled"));
        Assert.False(
            (await lab.Tools.GetFromProxmoxAsync("/nodes/hermes/disks/smart?disk=/dev/sda")).TryGetProperty(
                "wearout",
                out _
            )
        );

        var alert = Assert.Single(await lab.RunBackgroundAsync(), c => c.Kind == AlertKinds.DiskHealth);

        Assert.Equal(
            new Evidence("/dev/sda (CT2000MX500SSD1, serial SE03B4DBD5DEF9)", "3% of its life left"),
            Assert.Single(alert.Evidence, item => item.IsFact)
        );
        Assert.Equal([("SMART data of /dev/nvme0n1", false)], lab.Unchecked.Select(item => (item.Check, item.IsError)));
    }

    [Fact]
    public async Task A_hard_disk_is_read_once_a_day_and_keeps_its_result_in_between()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("smart-fail", "pve1", ("disk", "/dev/sda"));
        var first = Assert.Single(await lab.RunBackgroundAsync(), c => c.Kind == AlertKinds.DiskHealth);
        Assert.Contains("/dev/sda", first.Summary, StringComparison.Ordinal);
        Assert.Empty(lab.Unchecked);

        await lab.FaultAsync("smart-fail", "pve1", ("disk", "/dev/sdb"));
        await lab.AdvanceAsync(TimeSpan.FromHours(6));
        var between = Assert.Single(await lab.RunBackgroundAsync(), c => c.Kind == AlertKinds.DiskHealth);
        Assert.Equal((first.Summary, AlertSeverity.Critical), (between.Summary, between.Severity));

        await lab.AdvanceAsync(TimeSpan.FromHours(18));
        var both = (await lab.RunBackgroundAsync()).Where(c => c.Kind == AlertKinds.DiskHealth).ToList();
        Assert.Equal(first.Summary, Assert.Single(both, c => c.Item == first.Item).Summary);
        Assert.Contains("/dev/sdb", Assert.Single(both, c => c.Item != first.Item).Summary, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hard_disk_whose_SMART_request_fails_is_unchecked_and_no_error()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("errors", "*", ("path", "/nodes/pve1/disks/smart"));

        Assert.DoesNotContain(await lab.RunBackgroundAsync(), c => c.Kind == AlertKinds.DiskHealth);

        Assert.False(Assert.Single(lab.Unchecked, item => item.Check is "SMART data of /dev/sda").IsError);
    }

    [Fact]
    public async Task A_hard_disk_that_may_not_be_woken_is_read_while_in_use_and_is_otherwise_unchecked()
    {
        await using var lab = await CheckHarness.StartAsync();
        lab.Get<IOptions<MonitoringOptions>>().Value.SmartOfHardDisks = false;
        await lab.FaultAsync("smart-fail", "pve1", ("disk", "/dev/sda"));
        var now = lab.Rig.Server.Time.GetUtcNow();
        var inUse = new SensorReading("a", SensorKind.Disk, "sda", 35) { QueriedAt = now };
        lab.Cluster.Temperatures.Record("pve1", new(null, now) { Sensors = [inUse] });

        var alert = Assert.Single(await lab.RunBackgroundAsync(), c => c.Kind == AlertKinds.DiskHealth);

        Assert.Contains("/dev/sda", alert.Summary, StringComparison.Ordinal);
        Assert.Equal([("SMART data of /dev/sdb", false)], lab.Unchecked.Select(item => (item.Check, item.IsError)));
    }

    [Theory]
    [InlineData("OK", false)]
    [InlineData("PASSED", false)]
    [InlineData("UNKNOWN", false)]
    [InlineData("SMART Disabled", false)]
    [InlineData("FAILED!", true)]
    public void Only_a_failure_verdict_marks_a_disk_as_failing(string health, bool isFailing) =>
        Assert.Equal(isFailing, DiskHealth.Evaluate(new() { DevPath = "/dev/sda" }, health, null).HasProblem);

    [Theory]
    [InlineData("cluster", "20", "10")]
    [InlineData("acme", "29", "25")]
    public async Task A_certificate_that_Proxmox_renews_is_reported_only_when_the_renewal_is_overdue(
        string certificate,
        string daysBeforeRenewal,
        string daysWhenOverdue
    )
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("cert-expiring", "pve1", ("certificate", certificate), ("days", daysBeforeRenewal));
        await lab.FaultAsync("cert-expiring", "pve2", ("certificate", certificate), ("days", daysWhenOverdue));
        await lab.FaultAsync("cert-expiring", "pve3", ("certificate", "custom"), ("days", daysBeforeRenewal));

        Assert.Equal(
            [(AlertKinds.Certificate, "node/pve2"), (AlertKinds.Certificate, "node/pve3")],
            (await lab.RunBackgroundAsync()).Select(c => c.Key).Order()
        );
    }

    [Fact]
    public void A_disk_keeps_its_alert_when_its_path_changes()
    {
        Assert.Equal(["A", "B"], ListItems(("/dev/sda", "A"), ("/dev/sdb", "B")));
        Assert.Equal(["A"], ListItems(("/dev/sdc", "A")));
        Assert.Equal(["/dev/sda", "/dev/sdb"], ListItems(("/dev/sda", "0"), ("/dev/sdb", "0")));

        static IEnumerable<string> ListItems(params (string Path, string Serial)[] disks) =>
            ComponentConditions
                .Create(
                    AlertKinds.DiskHealth,
                    "pve1",
                    "disk",
                    [
                        .. disks.Select(disk => new ComponentHealth(disk.Path, "failed", true)
                        {
                            FailedIds = [disk.Serial],
                        }),
                    ],
                    []
                )
                .Select(condition => condition.Item!);
    }

    [Fact]
    public async Task Ceph_is_found_when_the_node_that_is_asked_does_not_have_it()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("ceph-warn", "cluster", ("health", "HEALTH_ERR"));
        await lab.FaultAsync("ceph-absent", "pve1");

        var alert = Assert.Single(await lab.RunRoutineAsync());

        Assert.Equal(
            (AlertKinds.PoolHealth, "cluster", AlertSeverity.Critical),
            (alert.Kind, alert.Target, alert.Severity)
        );
        var report = (await lab.Tools.ReadAsync("get_ceph_status")).GetProperty("items")[0];
        Assert.Equal("HEALTH_ERR", report.GetProperty("health").GetString());
        Assert.Equal(1, report.GetProperty("pools").GetArrayLength());
    }

    [Theory]
    [InlineData("OSD_NEARFULL", "Delete unneeded data or add OSDs.")]
    [InlineData("TOO_MANY_PGS", "Run \"ceph health detail\" on a node")]
    public async Task The_advice_for_ceph_fits_the_check_that_fails(string check, string advice)
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("ceph-warn", "cluster", ("check", check));

        var alert = Assert.Single(await lab.RunRoutineAsync());

        Assert.StartsWith(advice, Evidence.Find(alert.Evidence, EvidenceKind.Advice), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_disabled_replication_job_is_not_a_failure()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("replication-disabled", "102");

        Assert.Equal(
            3,
            (await lab.Tools.GetFromProxmoxAsync("/nodes/pve2/replication"))[0].GetProperty("fail_count").GetInt32()
        );
        Assert.Empty(await lab.RunRoutineAsync());
    }

    [Fact]
    public async Task Each_failed_service_of_a_node_has_its_own_alert()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("service-fail", "pve2", ("service", "cron"));
        await lab.FaultAsync("service-fail", "pve2", ("service", "postfix"));

        Assert.Equal(
            ["cron failed on pve2.", "postfix failed on pve2."],
            (await lab.RunRoutineAsync()).Select(c => c.Summary).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task A_check_that_keeps_failing_raises_a_warning_and_hides_nothing_else()
    {
        await using var lab = await CheckHarness.StartAsync();
        var errors = await lab.FaultAsync("errors", "*", ("path", "/nodes/pve1/services"));
        await lab.FaultAsync("service-fail", "pve2");
        Assert.Equal([(AlertKinds.ServiceFailed, "node/pve2")], (await lab.RunRoutineAsync()).Select(c => c.Key));

        await lab.AdvanceAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(
            "Cannot check services on pve1.",
            Assert.Single(await lab.RunRoutineAsync(), c => c.Kind == AlertKinds.CheckFailed).Summary
        );

        await lab.Simulator.RemoveFaultAsync(errors, CheckHarness.Cancellation);
        Assert.DoesNotContain(await lab.RunRoutineAsync(), c => c.Kind == AlertKinds.CheckFailed);
    }

    [Fact]
    public async Task Two_nodes_keep_quorum_through_a_QDevice_and_its_loss_is_reported()
    {
        await using var lab = await CheckHarness.StartAsync("fleet", nodes: 2, guests: 4);
        Assert.Empty(await RunFleetRoutineAsync(lab));
        var qdevice = await lab.FaultAsync("qdevice", "cluster");
        var lost = await lab.FaultAsync("qdevice-lost", "cluster");
        await lab.AdvanceAsync(CacheExpiry);
        Assert.Contains(
            "Connect failed",
            Assert.Single(await RunFleetRoutineAsync(lab)).Summary,
            StringComparison.Ordinal
        );

        await lab.Simulator.RemoveFaultAsync(lost, CheckHarness.Cancellation);
        await lab.Simulator.RemoveFaultAsync(qdevice, CheckHarness.Cancellation);
        await lab.AdvanceAsync(CacheExpiry);
        Assert.Contains(
            "is not running",
            Assert.Single(await RunFleetRoutineAsync(lab)).Summary,
            StringComparison.Ordinal
        );

        await lab.FaultAsync("qdevice", "cluster");
        await lab.FaultAsync("node-off", lab.Cluster.Current.View.Nodes[1].Name);
        var view = await lab.AdvanceAsync(CacheExpiry);
        Assert.True(view.Header.Quorate);
        Assert.Empty(await RunFleetRoutineAsync(lab));
        Assert.Empty(lab.EvaluateThresholds());
        Assert.Equal(
            [("node checks", false), ("backups", false)],
            lab.Unchecked.Select(item => (item.Check, item.IsError))
        );
    }

    [Fact]
    public async Task A_standalone_node_is_quorate_and_raises_nothing()
    {
        await using var lab = await CheckHarness.StartAsync("fleet", nodes: 1, guests: 4);

        Assert.Equal(
            "node",
            Assert
                .Single((await lab.Tools.GetFromProxmoxAsync("/cluster/status")).EnumerateArray())
                .GetProperty("type")
                .GetString()
        );
        Assert.True(lab.Cluster.Current.View.Header.Quorate);
        Assert.Empty(await RunFleetRoutineAsync(lab));
        Assert.Empty(lab.EvaluateThresholds());
        Assert.Empty(lab.Unchecked);
    }

    /// <summary>The fleet has no backups, which is a problem of its own.</summary>
    private static async Task<List<AlertCondition>> RunFleetRoutineAsync(CheckHarness lab) =>
        [.. (await lab.RunRoutineAsync()).Where(condition => condition.Kind is not NoBackupsCondition.Kind)];
}
