using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runs the whole server against simulated clusters with injected faults.</summary>
[WithWorkers(WorkerGroups.Monitoring | WorkerGroups.Automation)]
public sealed class ClusterMonitorTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_crash_raises_an_alert_with_proof_in_its_own_cluster_that_clears_when_the_guest_runs()
    {
        await using var rig = await StartMonitoredAsync(1, 2);
        var guest = FindRunningGuest(rig, "lab1");
        await rig.Simulators[0].AddFaultAsync("guest-crash", $"{guest.Vmid}", null, Cancellation);
        var alert = await WaitForAlertAsync(rig, a => a.Kind == AlertKinds.GuestCrashed);
        Assert.Equal(("lab1", $"guest/{guest.Vmid}"), (alert.Cluster, alert.Target));
        Assert.Contains(alert.Evidence, w => w.Label == "log entry");
        Assert.Single(GetAlertStore(rig).Active);

        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        using var started = await proxmox.PostAsync(
            new Uri(
                $"/api2/json/nodes/{guest.Node}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{guest.Vmid}/status/start",
                UriKind.Relative
            ),
            null,
            Cancellation
        );
        started.EnsureSuccessStatusCode();
        await WaitUntilAsync(rig, () => GetAlertStore(rig).Active.Count == 0);
    }

    [Fact]
    public async Task A_guest_without_start_at_boot_that_powers_itself_off_raises_nothing()
    {
        await using var rig = await StartMonitoredAsync(1);
        var guest = rig.Clusters.Only!.Current.Guest(104)!;
        await rig.Simulators[0].AddFaultAsync("guest-poweroff", $"{guest.Vmid}", null, Cancellation);
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Guests.Single(g => g.Vmid == guest.Vmid).Status is GuestStatus.Stopped
        );
        await AdvanceAsync(rig, TimeSpan.FromMinutes(3));
        Assert.Empty(GetAlertStore(rig).Active);
    }

    [Fact]
    public async Task A_node_power_loss_is_one_alert_with_dependent_guest_alerts()
    {
        await using var rig = await StartMonitoredAsync(1);
        var node = rig.Clusters.Only!.Current.View.Nodes[^1].Name;
        var guests = rig.Clusters.Only.Current.View.Guests.Count(g =>
            g.Node == node && g.Status is GuestStatus.Running && g.HaState is null
        );
        Assert.True(guests > 0);
        await rig.Simulators[0].AddFaultAsync("node-off", node, null, Cancellation);
        var root = await WaitForAlertAsync(rig, a => a.Kind == AlertKinds.NodeOffline);
        await WaitUntilAsync(rig, () => GetAlertStore(rig).Active.Count(a => a.Cause == root.Id) >= guests);
        Assert.Equal([root.Id], GetAlertStore(rig).Active.Where(a => a.Cause is null).Select(a => a.Id));
    }

    [Fact]
    public async Task A_requested_node_shutdown_raises_no_alert()
    {
        await using var rig = await StartMonitoredAsync(1);
        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        using var response = await proxmox.PostAsync(
            new Uri("/api2/json/nodes/pve3/status", UriKind.Relative),
            new FormUrlEncodedContent([new("command", "shutdown")]),
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        await rig.WaitForViewAsync(rig.Clusters.Only!, v =>
            v.Nodes.Single(n => n.Name == "pve3").Status is NodeStatus.Offline
        );
        Assert.Contains(rig.Clusters.Only!.Current.View.Tasks, t =>
            t is { Node: "pve3", Type: "qmshutdown" or "vzshutdown" }
        );
        await AdvanceAsync(rig, TimeSpan.FromMinutes(3));
        Assert.Empty(GetAlertStore(rig).Active);
    }

    [Fact]
    public async Task The_API_lists_acknowledges_and_silences_alerts_and_sets_and_replays_thresholds()
    {
        await using var rig = await StartMonitoredAsync(1);
        var guest = FindRunningGuest(rig, "lab1");
        await rig.Simulators[0].AddFaultAsync("guest-crash", $"{guest.Vmid}", null, Cancellation);
        var alert = await WaitForAlertAsync(rig, a => a.Kind == AlertKinds.GuestCrashed);
        Assert.Equal(
            alert.Id,
            (await rig.RequestAsync("/api/alerts?active=true")).GetProperty("items")[0].GetProperty("id").GetString()
        );
        using (var response = await rig.RequestAsync(HttpMethod.Post, $"/api/problems/{alert.Id}/acknowledge"))
        {
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }

        using (
            var response = await rig.RequestAsync(
                HttpMethod.Post,
                $"/api/problems/{alert.Id}/silence",
                new { minutes = 30 }
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }

        var updated = Assert.Single(GetAlertStore(rig).Active);
        Assert.Equal("admin", updated.AcknowledgedBy);
        Assert.True(updated.SilencedUntil > rig.Server.Time.GetUtcNow());
        using (var unknown = await rig.RequestAsync(HttpMethod.Post, "/api/problems/nothing/acknowledge"))
        {
            await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "PROBLEM_UNKNOWN", unknown);
        }

        using (
            var refused = await rig.RequestAsync(
                HttpMethod.Put,
                "/api/monitor/settings",
                new { limits = new { memory = new { warning = 1 } } }
            )
        )
        {
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "LIMIT_REFUSED", refused);
        }

        using (
            var saved = await rig.RequestAsync(
                HttpMethod.Put,
                "/api/monitor/settings",
                new
                {
                    limits = new Dictionary<string, object> { ["node-memory"] = new { warning = 1, forMinutes = 0 } },
                }
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
        }

        await WaitForAlertAsync(rig, a =>
            a is { Kind: AlertKinds.Memory, Severity: AlertSeverity.Warning }
            && a.Target.StartsWith("node/", StringComparison.Ordinal)
        );
        using var replayed = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/monitor/replay",
            new
            {
                target = "node/pve1",
                measure = "node-memory",
                limit = new { warning = 1 },
            }
        );
        Assert.Equal(HttpStatusCode.OK, replayed.StatusCode);
        Assert.True(
            (await replayed.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("alerts").GetArrayLength()
                > 0
        );
    }

    [Fact]
    public async Task Periodic_checks_raise_node_and_storage_alerts_and_clear_them_after_a_repair()
    {
        await using var rig = await StartMonitoredAsync(1);
        var simulator = rig.Simulators[0];
        await simulator.AddFaultAsync(
            "cert-expiring",
            "pve3",
            new Dictionary<string, string> { ["days"] = "5" },
            Cancellation
        );
        await simulator.AddFaultAsync("zfs-degraded", "pve1", null, Cancellation);
        await simulator.AddFaultAsync("smart-fail", "pve2", null, Cancellation);
        await simulator.AddFaultAsync("stale-lock", "103", null, Cancellation);
        await simulator.AddFaultAsync(
            "disk-fill",
            "local-lvm",
            new Dictionary<string, string> { ["to-percent"] = "96", ["node"] = "pve1" },
            Cancellation
        );
        var storageFault = await simulator.AddFaultAsync("storage-offline", "nfs", null, Cancellation);
        var backupFault = await simulator.AddFaultAsync("backup-fail", "101", null, Cancellation);
        var ceph = await simulator.AddFaultAsync(
            "ceph-warn",
            "cluster",
            new Dictionary<string, string> { ["health"] = "HEALTH_ERR" },
            Cancellation
        );
        await simulator.AddFaultAsync("service-fail", "pve2", null, Cancellation);
        await BackUpAsync(rig, 101, "pve1");
        string[] expected =
        [
            "certificate node/pve3 Critical",
            "pool-health node/pve1 Critical",
            "disk-health node/pve2 Critical",
            "stale-lock guest/103 Warning",
            "storage-full storage/pve1/local-lvm Critical",
            "pool-health cluster Critical",
            "service-failed node/pve2 Warning",
            "storage-offline storage/nfs Critical",
            "backup-failed guest/101 Warning",
        ];
        await WaitUntilAsync(rig, () => expected.All(DescribeActiveAlerts(rig).Contains));

        await simulator.RemoveFaultAsync(storageFault, Cancellation);
        await simulator.RemoveFaultAsync(backupFault, Cancellation);
        await BackUpAsync(rig, 101, "pve1");
        await WaitUntilAsync(rig, () =>
            !DescribeActiveAlerts(rig).Contains(expected[^1]) && !DescribeActiveAlerts(rig).Contains(expected[^2])
        );
        Assert.Subset(DescribeActiveAlerts(rig).ToHashSet(), expected[..^2].ToHashSet());

        // A replication job with an unreachable target is retried every 15 minutes.
        var partition = await simulator.AddFaultAsync("partition", "pve3", null, Cancellation);
        await WaitUntilAsync(rig, () => DescribeActiveAlerts(rig).Contains("replication guest/102 Warning"));
        Assert.NotNull(GetAlertStore(rig).Active.Single(a => a.Kind == ReplicationCheck.Kind).Cause);
        await simulator.RemoveFaultAsync(partition, Cancellation);
        await simulator.RemoveFaultAsync(ceph, Cancellation);
        foreach (var node in (string[])["pve1", "pve2", "pve3"])
        {
            simulator.RepairNode(node);
        }

        // Disks and certificates are rechecked only after hours.
        rig.Server.Time.Advance(TimeSpan.FromHours(12));
        await WaitUntilAsync(rig, () =>
            DescribeActiveAlerts(rig)
                .All(a => a is "stale-lock guest/103 Warning" or "storage-full storage/pve1/local-lvm Critical")
        );
    }

    [Fact]
    public async Task Alerts_of_removed_nodes_storages_and_guests_are_cleared()
    {
        await using var rig = await StartMonitoredAsync(1);
        foreach (
            var (kind, target, name, node) in new[]
            {
                (AlertKinds.DiskHealth, "node/old", "old", "old"),
                (AlertKinds.StorageForecast, "storage/old", "old", null),
                (ReplicationCheck.Kind, "guest/999", "old (999)", "pve2"),
                (AlertKinds.DiskHealth, "node/pve2", "pve2", "pve2"),
            }
        )
        {
            await GetAlertStore(rig)
                .RaiseAsync(
                    new()
                    {
                        Id = GetAlertStore(rig).NewId(),
                        Kind = kind,
                        Cluster = "lab1",
                        Target = target,
                        Node = node,
                        Name = name,
                        Severity = AlertSeverity.Critical,
                        Summary = "Unhealthy.",
                        RaisedAt = rig.Server.Time.GetUtcNow(),
                    },
                    Cancellation
                );
        }

        // The disk really fails, so that the first disk check does not resolve this alert.
        await rig.Simulators[0].AddFaultAsync("smart-fail", "pve2", null, Cancellation);
        var remaining = GetAlertStore(rig).Active.Single(a => a.Target == "node/pve2").Id;

        await rig.RestartAsync();

        await WaitUntilAsync(rig, () => GetAlertStore(rig).Active is [{ Target: "node/pve2" }]);
        Assert.Equal(remaining, GetAlertStore(rig).Active.Single().Id);
    }

    /// <summary>
    /// Starts clusters and waits for their first evaluation. Anything that is off before that counts as intentional.
    /// </summary>
    private static async Task<ClusterRig> StartMonitoredAsync(params int[] seeds)
    {
        var rig = await ClusterRig.StartAsync(seeds);
        var states = rig.Server.Services.GetRequiredService<MonitorStateRegistry>();
        await WaitUntilAsync(rig, () => rig.Clusters.All.All(c => states.GetLastEvaluatedAt(c) is not null));
        return rig;
    }

    [Fact]
    public async Task A_maintenance_window_suppresses_new_check_alerts_until_it_ends()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var window = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new { target = "node/pve1" }
        );
        var id = (await window.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("id").GetString();
        foreach (var node in new[] { "pve1", "pve2" })
        {
            await rig.Simulators[0].AddFaultAsync("service-fail", node, null, Cancellation);
        }

        await WaitForAlertAsync(rig, a => a is { Kind: AlertKinds.ServiceFailed, Target: "node/pve2" });
        await AdvanceAsync(rig, TimeSpan.FromMinutes(6));
        Assert.DoesNotContain(GetAlertStore(rig).Active, a => a.Target == "node/pve1");

        rig.Signed = await rig.Server.SignInAsync();
        using var ended = await rig.RequestAsync(HttpMethod.Delete, $"/api/monitor/windows/{id}");
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        await WaitForAlertAsync(rig, a => a is { Kind: AlertKinds.ServiceFailed, Target: "node/pve1" });

        // An alert that was raised before the window stays active.
        rig.Signed = await rig.Server.SignInAsync();
        using var later = await rig.RequestAsync(HttpMethod.Post, "/api/monitor/windows", new { target = "node/pve2" });
        later.EnsureSuccessStatusCode();
        await AdvanceAsync(rig, TimeSpan.FromMinutes(6));
        Assert.Contains(GetAlertStore(rig).Active, a => a.Target == "node/pve2");
    }

    private static IReadOnlyList<string> DescribeActiveAlerts(ClusterRig rig) =>
        [.. GetAlertStore(rig).Active.Select(a => $"{a.Kind} {a.Target} {a.Severity}")];

    private static async Task BackUpAsync(ClusterRig rig, int vmid, string node)
    {
        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        using var response = await proxmox.PostAsync(
            new Uri($"/api2/json/nodes/{node}/vzdump", UriKind.Relative),
            new FormUrlEncodedContent([new("vmid", $"{vmid}"), new("storage", "local"), new("mode", "snapshot")]),
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }

    private static GuestView FindRunningGuest(ClusterRig rig, string cluster) =>
        rig
            .Clusters.Find(cluster)!
            .Current.View.Guests.First(g => g.Status is GuestStatus.Running && g.HaState is null);

    private static AlertStore GetAlertStore(ClusterRig rig) => rig.Server.Services.GetRequiredService<AlertStore>();

    private static async Task<Alert> WaitForAlertAsync(ClusterRig rig, Func<Alert, bool> predicate)
    {
        await WaitUntilAsync(rig, () => GetAlertStore(rig).Active.Any(predicate));
        return GetAlertStore(rig).Active.First(predicate);
    }

    /// <summary>Advances the clock a few seconds at a time until the condition holds.</summary>
    private static async Task WaitUntilAsync(ClusterRig rig, Func<bool> condition)
    {
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (!condition())
        {
            Assert.False(
                timeout.IsCancellationRequested,
                $"Timed out. Active alerts: {string.Join("; ", GetAlertStore(rig).Active.Select(a => $"{a.Cluster} {a.Kind} {a.Target}: {a.Summary}"))}"
            );
            await rig.Server.Time.StepAsync(TimeSpan.FromSeconds(5));
        }
    }

    private static Task AdvanceAsync(ClusterRig rig, TimeSpan time)
    {
        var end = rig.Server.Time.GetUtcNow() + time;
        return WaitUntilAsync(rig, () => rig.Server.Time.GetUtcNow() >= end);
    }
}
