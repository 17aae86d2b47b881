using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>An action of Jarvis raises no alert.</summary>
[WithWorkers(WorkerGroups.Backups | WorkerGroups.Apps)]
public sealed class OwnActionTests
{
    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("stop_vm", """{"guest":102}""")]
    [InlineData("stop_container", """{"guest":103}""")]
    [InlineData("shutdown_vm", """{"guest":102}""")]
    [InlineData("shutdown_container", """{"guest":103}""")]
    [InlineData("restart_vm", """{"guest":102}""")]
    [InlineData("restart_container", """{"guest":103}""")]
    [InlineData("rollback_snapshot", """{"guest":102,"name":"before"}""")]
    [InlineData("rollback_snapshot", """{"guest":103,"name":"before"}""")]
    [InlineData("migrate_guest", """{"guest":103,"target_node":"pve3"}""")]
    [InlineData("migrate_guest", """{"guest":102,"target_node":"pve3"}""")]
    [InlineData("restore_backup", """{"volume":"VOLUME","node":"pve2"}""")]
    [InlineData("safe_update_guest", """{"guest":102,"check_timeout_s":240}""")]
    [InlineData("backup_guest", """{"guest":102,"storage":"nfs","mode":"stop"}""")]
    [InlineData("backup_guest", """{"guest":103,"storage":"nfs","mode":"stop"}""")]
    [InlineData("test_restore", """{"guest":102}""")]
    [InlineData("reboot_node", """{"node":"pve2"}""")]
    public async Task An_action_on_guests_with_service_checks_raises_no_alert(string tool, string arguments)
    {
        var services = new SimulatorServices();
        await using var rig = await RemediationRig.StartAsync(
            settings: [("Auth:AccessMinutes", "60")],
            adjust: builder => builder.Services.AddSingleton<ISimulatedServices>(services)
        );
        services.Host = rig.Simulator;
        await rig.Tools.SetKeywordAsync();
        foreach (var (vmid, type) in ((int, string)[])[(102, "qemu"), (103, "lxc")])
        {
            var settings = new
            {
                name = "Web",
                kind = "systemd",
                target = "nginx",
                // The default of 10 seconds is only two steps of the clock.
                timeoutSeconds = 30,
            };
            await rig.SendAsync(HttpMethod.Post, "/api/service-checks", new { vmid, settings }, HttpStatusCode.Created);
            // A snapshot prevents the migration of a local disk.
            if (tool is "rollback_snapshot")
            {
                await rig.Tools.PostToProxmoxAsync($"/nodes/pve2/{type}/{vmid}/snapshot", ("snapname", "before"));
            }
        }

        rig.Tools.AccessGuest(102, guest => guest.Apps = [new() { Name = "nginx", Ports = ["127.0.0.1:80"] }]);
        await rig.FaultAsync("guest-bad-upgrade", "102");
        var backups = await rig.Tools.GetFromProxmoxAsync("/nodes/pve2/storage/nfs/content?content=backup&vmid=102");
        var args = JsonElement.Parse(
            arguments.Replace("VOLUME", backups[0].GetProperty("volid").GetString(), StringComparison.Ordinal)
        );
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 2);

        var (_, answer) = await rig.Tools.CallAsync(tool, args, confirmed: true, respondAsync: true);
        if (answer.GetProperty("outcome").GetString() is not ("running" or "completed"))
        {
            answer = await rig.Tools.ApproveAsync(tool, args);
        }

        var ended = await rig.Tools.WaitForRunAsync(answer, TimeSpan.FromSeconds(2));
        Assert.Contains(
            tool is "safe_update_guest" ? "Rolled back" : "\"completed\"",
            ended.ToString(),
            StringComparison.Ordinal
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6), 5);

        var alerts = await rig.Alerts.Entries.ListAsync(rig.Lab, null, null, 100, RemediationRig.Cancellation);
        Assert.Empty(alerts.Select(a => a.Summary));
    }

    [Fact]
    public void A_standalone_node_is_not_reported_as_unreachable_while_Jarvis_reboots_it()
    {
        var harness = new TrackerHarness();
        harness.View = harness.View with { Nodes = [TrackerHarness.CreateNode("pve1")], Guests = [] };
        harness.Evaluate();
        harness.RebootingNodes = ["pve1"];
        harness.View = harness.View with { Header = harness.View.Header with { UnreachableSince = Readings.Start } };
        Assert.Empty(harness.Evaluate());
        harness.RebootingNodes = [];
        Assert.Equal([$"{AlertKinds.ClusterUnreachable} cluster"], harness.Evaluate());
    }

    [Fact]
    public void A_node_that_does_not_return_from_a_reboot_by_Jarvis_is_reported_when_the_action_ends()
    {
        var harness = new TrackerHarness();
        harness.View = harness.View with { Guests = [] };
        harness.Evaluate();
        harness.RebootingNodes = ["pve1"];
        harness.BeginTask("stopall", "");
        harness.Set("pve1", node => node with { Status = NodeStatus.Offline });
        Assert.Empty(harness.Evaluate());

        harness.RebootingNodes = [];

        Assert.Equal([$"{AlertKinds.NodeOffline} node/pve1"], harness.Evaluate());
    }

    [Theory]
    [InlineData(-5, false)]
    [InlineData(3_590, true)]
    [InlineData(3_605, true)]
    public void The_shutdown_before_a_backup_in_stop_mode_does_not_explain_a_later_stop(int seconds, bool explains)
    {
        var sighting = new GuestSighting("pve1", Readings.Start.AddHours(1), StartedAt: Readings.Start);
        var task = new Jarvis.Proxmox.Wire.ClusterTask
        {
            Upid = "",
            Type = "qmshutdown",
            StartTime = Readings.Start.AddSeconds(seconds).ToUnixTimeSeconds(),
        };

        Assert.Equal(explains, GuestStopAnalyzer.ExplainsStop(task, [task], sighting));
    }

    [Theory]
    [InlineData("qmsnapshot", true)]
    [InlineData("qmdelsnapshot", true)]
    [InlineData("vzdump", true)]
    [InlineData("vncproxy", true)]
    [InlineData("qmresume", false)]
    [InlineData("hastart", false)]
    public void A_stop_just_before_the_last_sighting_counts_unless_a_later_task_can_start_the_guest(
        string laterType,
        bool explains
    )
    {
        var sighting = new GuestSighting("pve1", Readings.Start.AddHours(1), StartedAt: Readings.Start);
        var stop = new Jarvis.Proxmox.Wire.ClusterTask
        {
            Upid = "",
            Type = "qmshutdown",
            StartTime = sighting.At.AddSeconds(-10).ToUnixTimeSeconds(),
        };
        var later = stop with { Type = laterType, StartTime = stop.StartTime + 5 };

        Assert.Equal(explains, GuestStopAnalyzer.ExplainsStop(stop, [later, stop], sighting));
    }

    [Theory]
    [InlineData("vzstart", "101", 60, true)]
    [InlineData("vzrollback", "101", 60, true)]
    [InlineData("qmshutdown", "101", 170, true)]
    [InlineData("stopall", "", 170, true)]
    [InlineData("vzdump", "101", 300, true)]
    [InlineData("vzdump", "101", 900, false)]
    [InlineData("qmigrate", "101", 60, false)]
    [InlineData("vzstart", "102", 60, false)]
    public void A_running_task_explains_failing_service_checks(string type, string target, int seconds, bool explains)
    {
        var harness = new TrackerHarness();
        harness.BeginTask(type, target);

        Assert.Equal(
            explains,
            RecentTaskTracker.IsInterrupting(harness.View, harness.View.Guests[0], Readings.Start.AddSeconds(seconds))
        );
    }

    private sealed class SimulatorServices : ISimulatedServices
    {
        public SimulatorHost? Host { get; set; }

        public bool? AreUp(string cluster, int vmid) => Host?.AreServicesUp(vmid);
    }
}
