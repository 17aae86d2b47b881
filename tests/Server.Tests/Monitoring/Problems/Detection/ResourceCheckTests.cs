using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Guest states, memory, storages and file systems against the simulator.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class ResourceCheckTests
{
    [Fact]
    public async Task A_VM_halted_by_an_IO_error_is_critical()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("guest-halt", "102", ("state", "io-error"));
        var view = await lab.AdvanceAsync(CheckHarness.ListCycle);

        var listed = (await lab.Tools.GetFromProxmoxAsync("/cluster/resources?type=vm"))
            .EnumerateArray()
            .Single(g => g.GetProperty("vmid").GetInt32() == 102);
        Assert.Equal("io-error", listed.GetProperty("status").GetString());
        var alert = Assert.Single(new TrackerHarness { View = view }.EvaluateConditions());
        Assert.Equal(
            (AlertKinds.GuestDiskError, "guest/102", AlertSeverity.Critical),
            (alert.Kind, alert.Target, alert.Severity)
        );
    }

    [Fact]
    public async Task A_reboot_is_not_a_crash_while_the_list_still_says_stopped()
    {
        await using var lab = await CheckHarness.StartAsync();
        var harness = new TrackerHarness { View = lab.Cluster.Current.View };
        harness.Evaluate();
        await lab.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/reboot");
        harness.View = await lab.AdvanceAsync(TimeSpan.FromSeconds(40));
        Assert.Contains(harness.View.Tasks, t =>
            t is { Type: "qmstart", Target: "102", State: TaskState.Ok }
            && t.StartedAt > lab.Rig.Server.Time.GetUtcNow().AddMinutes(-1)
        );

        // Whether pvestatd samples the gap between the two tasks is chance.
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);

        // A stop followed by a start has the same gap. Then the node is asked.
        var analysis = await lab.Get<GuestStopAnalyzer>()
            .AnalyzeAsync(lab.Cluster, lab.Cluster.Current.Guest(102)!, null, null, CheckHarness.Cancellation);
        Assert.True(analysis.IsRunningAgain);
    }

    [Fact]
    public void A_guest_that_its_node_reported_as_running_is_a_crash_only_if_the_list_stays_at_stopped()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        harness.Tracker.CompleteProbe(101, GuestStopAnalysis.Unknown with { IsRunningAgain = true });

        Assert.Empty(harness.Evaluate(50));
        Assert.Equal(["guest-crashed guest/101"], harness.Evaluate(20));
    }

    [Fact]
    public async Task A_shared_storage_that_one_node_has_lost_is_reported_for_that_node()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("storage-offline", "nfs", ("node", "pve1"));
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.Equal("Storage nfs is not available on pve1.", Assert.Single(lab.EvaluateThresholds()).Summary);
        Assert.Equal("unknown", await StatusOnAsync("pve1"));
        Assert.Equal("available", await StatusOnAsync("pve2"));

        async Task<string?> StatusOnAsync(string node) =>
            (await lab.Tools.ReadAsync("get_storage", new { node }))
                .GetProperty("items")
                .EnumerateArray()
                .Single(s => s.GetProperty("name").GetString() == "nfs")
                .GetProperty("status")
                .GetString();
    }

    [Fact]
    public async Task The_ZFS_cache_does_not_count_as_used_memory()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("node-load", "pve1", ("memory", "90"), ("arc", "60"));
        await lab.FaultAsync("node-load", "pve2", ("memory", "90"));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        await lab.Rig.WaitForViewAsync(lab.Cluster, v =>
            v.Nodes[0].ArcSize > v.Nodes[0].MaxMemory / 2 && v.Nodes[1].ArcSize is 0
        );

        Assert.Equal([(AlertKinds.Memory, "node/pve2")], lab.EvaluateThresholds().Select(c => c.Key));
    }

    [Fact]
    public void A_memory_alert_waits_for_the_size_of_the_ZFS_cache_and_says_when_it_is_unknown()
    {
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        var sizes = new ArcSizeTracker(clock);
        var thresholdEvaluator = new ThresholdEvaluator("lab", []);
        var view = Readings.Build(
            Readings.Reading(
                0,
                Readings.Node("pve1") with
                {
                    Mem = 29L << 30,
                },
                Readings.Guest(100) with
                {
                    Mem = 27L << 30,
                    MaxMem = 28L << 30,
                },
                Readings.Storage("tank", "pve1") with
                {
                    PluginType = "zfspool",
                }
            )
        );
        Assert.Empty(Evaluate());
        Assert.Empty(Evaluate());

        clock.Advance(TimeSpan.FromMinutes(4));

        Assert.Contains(Assert.Single(Evaluate()).Evidence, w => w.Label == "ZFS cache (ARC)");

        IReadOnlyList<AlertCondition> Evaluate() =>
            thresholdEvaluator.Evaluate(
                sizes.ApplyTo(view),
                new(),
                new EvaluationContext(TimeSpan.Zero, clock.GetUtcNow())
            )!;
    }

    [Theory]
    [InlineData(88, 40, 0, "zfspool", null)]
    [InlineData(94, 45, 10, "zfspool", null)]
    [InlineData(92, 84, 0, "zfspool", "87%")]
    [InlineData(98, 40, 0, "zfspool", "98%")]
    [InlineData(88, 40, 80, "zfspool", "88%")]
    [InlineData(88, 40, 0, "lvmthin", "88%")]
    public void The_ZFS_cache_of_Proxmox_VE_8_is_estimated_unless_the_node_is_short_of_memory(
        int usedPercent,
        int guestPercent,
        int swapPercent,
        string storageType,
        string? expected
    )
    {
        const long Percent = (32L << 30) / 100;
        var polled = Readings.Build(
            Readings.Reading(
                0,
                Readings.Node("pve1") with
                {
                    Mem = usedPercent * Percent,
                },
                Readings.Guest(100) with
                {
                    Mem = guestPercent * Percent,
                    MaxMem = 32L << 30,
                },
                Readings.Storage("tank", "pve1") with
                {
                    PluginType = storageType,
                }
            )
        );
        var node = polled.Nodes[0] with { Version = "8.4.1", Swap = swapPercent, MaxSwap = 100 };
        var view = new ArcSizeTracker(TimeProvider.System).ApplyTo(polled with { Nodes = [node] });
        var evaluator = new ThresholdEvaluator("lab", []);
        EvaluationContext context = new(TimeSpan.Zero, Readings.Start);

        evaluator.Evaluate(view, new(), context);
        var conditions = evaluator.Evaluate(view, new(), context)!;

        Assert.Equal(
            expected is null ? [] : [$"Memory usage on pve1 is {expected}."],
            conditions.Select(c => c.Summary)
        );
    }

    [Fact]
    public async Task The_hosts_memory_figure_is_not_given_as_a_cause_of_slowness()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("guest-no-balloon", "102");
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.True(lab.Cluster.Current.Guest(102) is { } db && db.Memory > db.MaxMemory);
        Assert.Empty(lab.EvaluateThresholds());
        var diagnosis = await lab.ChatAsync("why is db slow?");
        Assert.StartsWith("No cause found", diagnosis, StringComparison.Ordinal);
        Assert.Contains("its memory usage is not reported", diagnosis, StringComparison.Ordinal);
        var answer = await lab.ChatAsync("is db running?");
        Assert.Contains("- Host memory: ", answer, StringComparison.Ordinal);
        Assert.DoesNotContain("- Memory: ", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_lock_is_no_lock()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("old-container-status", "cluster");

        Assert.Equal(
            "",
            (await lab.Tools.GetFromProxmoxAsync("/nodes/pve1/lxc/101/status/current")).GetProperty("lock").GetString()
        );
        Assert.DoesNotContain("locked", await lab.ChatAsync("is dns running?"), StringComparison.Ordinal);
        Assert.Equal(
            "completed",
            (await lab.Tools.RunAsync("create_snapshot", new { guest = 101, name = "plain" }))
                .GetProperty("outcome")
                .GetString()
        );
    }

    [Fact]
    public async Task A_full_VM_file_system_is_reported_and_a_read_only_image_is_not()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("guest-load", "102", ("root", "97"));
        await lab.FaultAsync("guest-readonly-mount", "100");
        await lab.FaultAsync("guest-hang", "104");

        await lab.ReadFileSystemsAsync();

        var alert = Assert.Single(lab.EvaluateThresholds());
        Assert.Equal(
            ("The file system / of db (102) is 97% full.", AlertSeverity.Critical),
            (alert.Summary, alert.Severity)
        );
        Assert.Equal([("guest/104", "file systems")], lab.Unchecked.Select(item => (item.Target, item.Check)));
    }

    [Fact]
    public async Task A_VM_disk_alert_survives_a_restart_until_the_agent_has_been_read()
    {
        await using var lab = await CheckHarness.StartAsync();
        var alert = new Alert
        {
            Id = "1",
            Kind = AlertKinds.Disk,
            Cluster = "lab1",
            Target = "guest/102",
            Name = "db",
            Severity = AlertSeverity.Critical,
            Summary = "Full.",
            RaisedAt = default,
        };
        Assert.Equal("Full.", Assert.Single(lab.EvaluateThresholds(alert)).Summary);

        await lab.ReadFileSystemsAsync();

        Assert.Empty(lab.EvaluateThresholds(alert));
    }

    [Theory]
    [InlineData("/", "ext4", true)]
    [InlineData("C:\\", "NTFS", true)]
    [InlineData("D:\\", "CDFS", false)]
    [InlineData("System Reserved", "NTFS", false)]
    [InlineData("/", "erofs", false)]
    public void Only_writable_mounted_file_systems_can_fill_up(string mountPoint, string type, bool expected) =>
        Assert.Equal(
            expected,
            GuestFileSystems.CanFillUp(
                new()
                {
                    MountPoint = mountPoint,
                    Type = type,
                    TotalBytes = 100,
                    UsedBytes = 100,
                }
            )
        );
}
