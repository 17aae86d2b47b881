using Jarvis.Server.Tests.Integrations.Hosts;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// Crosses every threshold in both directions in a simulated cluster, and checks that alerts are raised and cleared.
/// </summary>
[WithWorkers(WorkerGroups.Hosts)]
public sealed class ThresholdScenarioTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>The fault that causes the load, the expected alert, its thresholds and their recovery values.</summary>
    private static readonly (
        string Fault,
        string Aim,
        string Measure,
        string Alert,
        int Warning,
        int Critical,
        int CriticalEnds,
        int WarningEnds
    )[] Cases =
    [
        ("node-load", "pve1", "cpu", "processor node/pve1", 80, 95, 90, 75),
        ("node-load", "pve1", "load", "load node/pve1", 200, 400, 360, 180),
        ("node-load", "pve1", "memory", "memory node/pve1", 85, 95, 90, 80),
        ("node-load", "pve1", "root", "disk node/pve1", 90, 95, 92, 87),
        ("guest-load", "103", "memory", "memory guest/103", 85, 95, 90, 80),
        ("guest-load", "103", "root", "disk guest/103", 90, 95, 92, 87),
        ("disk-fill", "nfs", "to-percent", "storage-full storage/nfs", 85, 95, 92, 82),
    ];

    [Fact]
    public async Task Resource_alerts_are_raised_at_their_thresholds_and_cleared_at_their_recovery_values()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await ApplyLoadAsync(l => l.Warning - 0.5, null);
        await ApplyLoadAsync(l => l.Warning + 0.5, "Warning");
        await ApplyLoadAsync(l => l.WarningEnds + 0.5, "Warning");
        await ApplyLoadAsync(l => l.Critical + 0.5, "Critical");
        await ApplyLoadAsync(l => l.CriticalEnds + 0.5, "Critical");
        await ApplyLoadAsync(l => l.CriticalEnds - 0.5, "Warning");
        await ApplyLoadAsync(l => l.WarningEnds - 0.5, null);

        async Task ApplyLoadAsync(
            Func<
                (
                    string Fault,
                    string Aim,
                    string Measure,
                    string Alert,
                    int Warning,
                    int Critical,
                    int CriticalEnds,
                    int WarningEnds
                ),
                double
            > level,
            string? expected
        )
        {
            foreach (var group in Cases.GroupBy(l => (l.Fault, l.Aim)))
            {
                await rig.FaultAsync(
                    group.Key.Fault,
                    group.Key.Aim,
                    [.. group.Select(l => (l.Measure, $"{level(l):0.0}"))]
                );
            }

            // Nodes are polled for their load in turn, which lags behind the fast fake clock.
            await rig.WaitUntilAsync(
                () =>
                    rig.Snapshot.Node("pve1") is { Load: [_, var load, ..], MaxCpu: { } cores }
                    && Math.Abs((load / cores) - (level(Cases[1]) / 100)) < 0.01,
                "the load",
                5
            );
            // CPU usage is evaluated as a five-minute average.
            await rig.AdvanceAsync(Minute * 7, 5);
            Assert.Equal(
                expected is null ? [] : Cases.Select(l => $"{l.Alert} {expected}").Order(StringComparer.Ordinal),
                DescribeActiveAlerts(rig)
            );
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_hot_CPU_is_alerted_until_it_has_cooled_down()
    {
        await using var host = await Sshd.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [.. host.Settings("pve1")]);
        await rig.AcceptHostKeyAsync(host, "pve1");
        foreach (
            var (celsius, expected) in ((int, string[])[])
                [
                    (74, []),
                    (76, ["temperature node/pve1 Warning"]),
                    (86, ["temperature node/pve1 Critical"]),
                    (79, ["temperature node/pve1 Warning"]),
                    (71, ["temperature node/pve1 Warning"]),
                    (69, []),
                ]
        )
        {
            host.AddStub(
                "find",
                $"echo /sys/class/hwmon/hwmon1/name:k10temp; echo /sys/class/hwmon/hwmon1/temp1_input:{celsius}000"
            );
            await rig.WaitUntilAsync(() => rig.Snapshot.Node("pve1")!.Temperature == celsius, $"{celsius} °C", 2);
            await rig.AdvanceAsync(Minute * 2, 2);
            Assert.Equal(expected, DescribeActiveAlerts(rig));
        }
    }

    /// <summary>
    /// Simulates days in which backups fail, a storage fills up, a certificate nears expiry and a task hangs.
    /// </summary>
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Slow_problems_are_alerted_on_the_expected_day()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var startedAt = rig.Now;
        var firstSeenOnDay = new Dictionary<string, double>(StringComparer.Ordinal);
        await AdvanceDaysAsync(3);
        Assert.Empty(firstSeenOnDay);

        // The remaining scenario covers nine days.
        var backupFault = await rig.FaultAsync("backup-fail", "*");
        var diskFault = await rig.FaultAsync("disk-fill", "nfs", ("gib-per-hour", "30"));
        await rig.FaultAsync("cert-expiring", "pve3", ("days", "32"));
        await rig.FaultAsync("guest-hang", "104");
        await rig.Tools.PostToProxmoxAsync("/nodes/pve3/qemu/104/status/shutdown", ("timeout", "300000"));
        startedAt = rig.Now;
        await AdvanceDaysAsync(4);
        await rig.FaultAsync("cert-expiring", "pve3", ("days", "10"));
        await AdvanceDaysAsync(4);
        await rig.RemoveFaultAsync(backupFault);
        await rig.RemoveFaultAsync(diskFault);
        await rig.FaultAsync("disk-fill", "nfs", ("to-percent", "0"));
        rig.Simulator.RepairNode("pve3");
        // Lets the storage empty and the server see every guest that was halted.
        await rig.AdvanceAsync(Minute * 5, 10);
        // Guests that ran out of space stay halted until they are resumed.
        foreach (var halted in rig.Snapshot.View.Guests.Where(g => g.Halt is not null))
        {
            await rig.Tools.PostToProxmoxAsync($"/nodes/{halted.Node}/qemu/{halted.Vmid}/status/resume");
        }

        await AdvanceDaysAsync(4);

        var report = string.Join("; ", firstSeenOnDay.Select(s => $"{s.Key} on day {s.Value:0.0}"));
        foreach (
            var (alert, from, until) in ((string, double, double)[])
                [
                    ("stuck-task guest/104 Warning", 0.5, 1),
                    ("stuck-task guest/104 Critical", 2, 2.6),
                    ("backup-old guest/101 Warning", 1.2, 3),
                    ("backup-old guest/101 Critical", 6.2, 8),
                    ("certificate node/pve3 Warning", 2, 3),
                    ("certificate node/pve3 Critical", 7, 8),
                    ("storage-fills storage/nfs Warning", 0, 4),
                    ("storage-fills storage/nfs Critical", 4, 7),
                ]
        )
        {
            Assert.True(
                firstSeenOnDay.TryGetValue(alert, out var day) && day >= from && day <= until,
                $"{alert}: {report}"
            );
        }

        Assert.Empty(DescribeActiveAlerts(rig));

        async Task AdvanceDaysAsync(int days)
        {
            for (var end = rig.Now.AddDays(days); rig.Now < end; )
            {
                rig.Cluster.Server.Time.Advance(TimeSpan.FromHours(4));
                // The checks run one after another, with pauses.
                await rig.AdvanceAsync(Minute * 5, 10);
                foreach (var alert in DescribeActiveAlerts(rig))
                {
                    firstSeenOnDay.TryAdd(alert, (rig.Now - startedAt).TotalDays);
                }
            }
        }
    }

    private static IReadOnlyList<string> DescribeActiveAlerts(RemediationRig rig) =>
        [.. rig.Alerts.Active.Select(a => $"{a.Kind} {a.Target} {a.Severity}").Order(StringComparer.Ordinal)];
}
