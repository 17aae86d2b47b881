using System.Net;
using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Simulator;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Nodes;

/// <summary>Jarvis runs in a container of the cluster, and stops when the container's node reboots.</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Notifications | WorkerGroups.Automation)]
public sealed class OwnNodeRebootTests
{
    private const string OwnMac = "02:00:00:00:00:07";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);
    private readonly HaMaintenanceTests.SimulatedCommand _command = new();

    [Theory]
    [InlineData("reboot_node")]
    [InlineData("maintain_node")]
    public async Task A_single_node_is_rebooted_and_verified_after_the_restart(string tool)
    {
        var scenario = new SimulatorOptions
        {
            Scenario = "fleet",
            Nodes = 1,
            Guests = 3,
        };
        await using var rig = await StartAsync(100, scenario, withMonitor: true);
        rig.InstallKernel("node001");
        var before = await rig.GetGuestStatesAsync();
        var args = new Dictionary<string, object> { ["node"] = "node001", ["include_protected"] = Include(100) };
        if (tool is "maintain_node")
        {
            args["upgrade"] = false;
        }

        Assert.Contains("Jarvis stops with node001", await rig.PlanTextAsync(tool, args), StringComparison.Ordinal);
        var run = await RunWithRestartAsync(rig, tool, args, 100);

        await AssertVerifiedOnceAsync(rig, run);
        Assert.Contains(ActionTestSupport.NewKernel, run.GetProperty("result").ToString(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(3), Step);
        Assert.DoesNotMatch("crash|reboot|offline", (await rig.Cluster.RequestAsync("/api/problems")).ToString());
    }

    [Theory]
    [InlineData("reboot_node")]
    [InlineData("maintain_node")]
    public async Task The_refusal_says_how_to_include_a_protected_guest_and_the_plan_then_flags_it(string tool)
    {
        await using var rig = await StartAsync(101);

        var (_, refusal) = await rig.CallAsync(tool, new { node = "pve1" });
        var plan = await rig.PlanTextAsync(tool, new { node = "pve1", include_protected = Include(101) });

        Assert.EndsWith(
            "An administrator can select it under “Protected targets to include” in the dashboard (include_protected in the API).",
            refusal.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.Matches(@"dns \(101\) is protected: .* This action can interrupt it\.", plan);
    }

    [Fact]
    public async Task A_rolling_update_ends_with_the_own_node_and_restores_Ceph_HA_and_the_guests()
    {
        await using var rig = await StartAsync(101);
        await rig.FaultAsync("ceph", "cluster");
        var before = await rig.GetGuestStatesAsync();
        var args = new
        {
            nodes = (string[])["pve1", "pve3"],
            upgrade = false,
            include_protected = Include(101),
        };

        Assert.StartsWith(
            "Update 2 nodes of lab1, one at a time: pve3, pve1.",
            await rig.PlanTextAsync("rolling_update", args),
            StringComparison.Ordinal
        );
        var run = await RunWithRestartAsync(rig, "rolling_update", args, 101, () =>
        {
            var state = SimulatedState.Describe(rig.Cluster.Simulators[0]);
            Assert.Contains("Ceph flags: noout", state);
            Assert.DoesNotContain(state, line => line.StartsWith("100 on pve1", StringComparison.Ordinal));
            Assert.True(_command.Requests[^1]);
        });

        await AssertVerifiedOnceAsync(rig, run);
        Assert.Equal("Rebooted 2 nodes", run.GetProperty("summary").GetProperty("headline").GetString());
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Contains("Ceph flags: ", SimulatedState.Describe(rig.Cluster.Simulators[0]));
        Assert.False(_command.Requests[^1]);
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task A_guest_that_does_not_come_back_fails_the_action_and_is_notified()
    {
        await using var rig = await StartAsync(101);
        var args = new
        {
            node = "pve1",
            upgrade = false,
            include_protected = Include(101),
        };

        var run = await RunWithRestartAsync(rig, "maintain_node", args, 101, () =>
            SimulatedState.Configure(rig.Cluster.Simulators[0], 101, "onboot", "0")
        );

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        var notification = NotificationFactory.FromEvent(
            Assert.Single(await ListAsync(rig, ContinuedRunNotifier.EndedEvent))
        )!;
        Assert.Equal(Severity.Warning, notification.Severity);
        Assert.Contains("not running after 10 minutes: dns (101)", notification.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_reboot_needs_the_consent_and_a_guest_that_starts_at_boot()
    {
        await using var rig = await StartAsync(101);
        var listed = Assert.Single((await rig.Cluster.RequestAsync("/api/power/protected")).EnumerateArray());
        Assert.Equal(
            ("guest/101", "pve1"),
            (listed.GetProperty("id").GetString(), listed.GetProperty("node").GetString())
        );
        await rig.PutToProxmoxAsync("/nodes/pve1/lxc/101/config", ("onboot", "0"));
        await rig.AdvanceOneMinuteAsync();

        foreach (var tool in (string[])["reboot_node", "maintain_node"])
        {
            var body = JsonSerializer.Serialize(new { tool, args = new { node = "pve1" } });
            await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_PROTECTED", body);
            await rig.AssertRefusedAsync(
                tool,
                new { node = "pve1", include_protected = Include(101) },
                "Jarvis would not come back"
            );
        }

        await rig.AssertRefusedAsync(
            "rolling_update",
            new { upgrade = false, include_protected = Include(101) },
            "Jarvis would not come back"
        );
        Assert.Contains(
            "pve1 will be skipped. dns (101) is protected: Jarvis runs on it.",
            await rig.PlanTextAsync("rolling_update", new { upgrade = false }),
            StringComparison.Ordinal
        );
    }

    private static string[] Include(int vmid) => [$"guest/{vmid}"];

    /// <summary>Stops the server with its guest, and starts it again once the node has booted.</summary>
    private static async Task<JsonElement> RunWithRestartAsync(
        ToolRig rig,
        string tool,
        object args,
        int vmid,
        Action? whileDown = null
    )
    {
        var (simulator, time) = (rig.Cluster.Simulators[0], rig.Cluster.Server.Time);
        var node = rig.Cluster.Clusters.Only!.Current.Guest(vmid)!.Node;
        var run = await rig.ApproveAsync(tool, args);
        await time.RunUntilAsync(() => !SimulatedState.IsRunning(simulator, vmid), Step);
        await rig.Cluster.RestartAsync(async () =>
        {
            whileDown?.Invoke();
            await time.RunUntilAsync(() => !IsOn(), Step);
            await time.RunUntilAsync(IsOn, Step);
        });
        return await rig.WaitForRunAsync(run, Step);

        bool IsOn() => simulator.Cluster.Read(cluster => cluster.Nodes[node].Power is NodePower.On);
    }

    private static async Task AssertVerifiedOnceAsync(ToolRig rig, JsonElement run)
    {
        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
        Assert.True(run.GetProperty("verification").GetProperty("state").GetString() == "verified", run.ToString());
        var ended = Assert.Single(await ListAsync(rig, "run.ended"));
        Assert.Equal(run.GetProperty("auditId").GetString(), ended.Event.Correlation);
        var notification = NotificationFactory.FromEvent(
            Assert.Single(await ListAsync(rig, ContinuedRunNotifier.EndedEvent))
        )!;
        Assert.StartsWith("Verified: ", notification.Text, StringComparison.Ordinal);
    }

    private static async Task<IReadOnlyList<EventRow>> ListAsync(ToolRig rig, string type)
    {
        await rig.TickAsync();
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();
        return (await events.ReadAsync(new() { Type = type }, ToolRig.Cancellation)).Items;
    }

    private async Task<ToolRig> StartAsync(int vmid, SimulatorOptions? scenario = null, bool withMonitor = false)
    {
        var cluster = await ClusterRig.StartAsync(
            [1],
            [("Auth:AccessMinutes", "60"), ("Safety:PlanSeconds", "40")],
            builder =>
            {
                builder.Services.AddSingleton<IHaManagerCommand>(_command);
                builder.Services.AddSingleton(new LocalMachine([], [OwnMac], null, GuestType.Container));
            },
            scenario,
            workers: withMonitor ? WorkerGroups.Monitor : WorkerGroups.None
        );
        _command.Simulator = cluster.Simulators[0];
        var rig = new ToolRig { Cluster = cluster };
        if (!SimulatedState.IsRunning(cluster.Simulators[0], vmid))
        {
            await rig.RunInProxmoxAsync(
                $"/nodes/{cluster.Clusters.Only!.Current.Guest(vmid)!.Node}/lxc/{vmid}/status/start"
            );
            await rig.AdvanceOneMinuteAsync();
        }

        await cluster.RestartAsync(() =>
        {
            rig.ConfigureAsRoot(vmid, ("net7", $"name=eth7,bridge=vmbr0,hwaddr={OwnMac}"), ("onboot", "1"));
            return Task.CompletedTask;
        });
        var kernel = cluster.Server.Services.GetRequiredService<SafetyKernel>();
        await cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(30), Step);
        Assert.Equal($"{vmid}", Assert.Single(kernel.Own).Id);
        await rig.SetKeywordAsync();
        return rig;
    }
}
