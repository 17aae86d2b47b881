using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Maintenance.Power;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The shutdowns of the consistency test, and their invariant.</summary>
internal static class PowerSteps
{
    /// <summary>Does both halves, because the other steps need every node. Neither half may raise an alert.</summary>
    public static Task<string?> ShutDownAndStartNodeAsync(ConsistencyWorld world) =>
        ShutDownAndStartNodeAsync(world, TimeSpan.FromMinutes(3));

    public static async Task<string?> ShutDownAndStartNodeAsync(ConsistencyWorld world, TimeSpan downtime)
    {
        if (world.Faults.Count > 0)
        {
            return null;
        }

        var since = world.Rig.Now;
        if (!await TryRunAsync(world, "shutdown_node", new { node = "pve3" }))
        {
            return null;
        }

        await world.Rig.AdvanceAsync(downtime, 3);
        Assert.DoesNotContain(await world.ListAsync("/api/problems"), p => p.GetText("kind") is AlertKinds.NodeOffline);
        Assert.True(await TryRunAsync(world, "start_cluster", new { node = "pve3" }));
        await AssertNoFaultEventAsync(world, since);
        return "a user shuts down pve3 and starts it again";
    }

    /// <summary>A crashed guest, a full disk and a full storage, none of which the shutdown repairs.</summary>
    public static async Task<string?> ShutDownWithProblemsAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        world.Faulted.UnionWith(["guest/103", "guest/104", "storage/pve2/local"]);
        await rig.FaultAsync("guest-load", "103", ("root", "97"));
        await rig.FaultAsync("disk-fill", "local", ("to-percent", "97"), ("node", "pve2"));
        await rig.FaultAsync("guest-crash", "104");
        string[] kinds = [AlertKinds.Disk, AlertKinds.StorageFull, AlertKinds.GuestCrashed];
        await rig.WaitUntilAsync(() => ListAlerts().Count == kinds.Length, "three alerts", 3);
        var before = ListAlerts().ConvertAll(alert => (alert.Kind, alert.Id, IsNotChecked: false));

        Assert.True(await TryRunAsync(world, "shutdown_cluster", new { }));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
        var problems = (await world.ListAsync("/api/problems")).FindAll(problem =>
            kinds.Contains(problem.GetText("kind"))
        );
        Assert.Equal(kinds.Length, problems.Count(problem => problem.GetText("notChecked") is not null));
        Assert.True(await TryRunAsync(world, "start_cluster", new { }));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(8), 3);

        Assert.Equal(before, ListAlerts().Select(alert => (alert.Kind, alert.Id, alert.IsNotChecked)));
        return "a user shuts down a cluster with three problems, and starts it again";

        List<Alert> ListAlerts() =>
            [.. rig.Alerts.Active.Where(alert => kinds.Contains(alert.Kind)).OrderBy(alert => alert.Kind)];
    }

    /// <summary>The snapshot starts while the cluster still lists the guest as running.</summary>
    public static async Task<string?> TakeSnapshotAfterStopAsync(ConsistencyWorld world)
    {
        const string Guest = "/nodes/pve1/lxc/101";
        var rig = world.Rig;

        // Each round meets the polls at a different moment.
        for (var round = 0; round < 5; round++)
        {
            await rig.Tools.PostToProxmoxAsync($"{Guest}/status/stop");
            await rig.AdvanceAsync(TimeSpan.FromSeconds(3));
            await rig.Tools.PostToProxmoxAsync($"{Guest}/snapshot", ("snapname", $"stopped{round}"));
            await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
            Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(101)!.Status);
            Assert.DoesNotContain(await world.ListAsync("/api/problems"), p =>
                p.GetText("kind") is AlertKinds.GuestCrashed
            );
            await rig.Tools.PostToProxmoxAsync($"{Guest}/status/start");
            await rig.AdvanceAsync(TimeSpan.FromSeconds(39), 3);
        }

        return "a user stops dns (101) and takes a snapshot at once";
    }

    /// <summary>Only the UPS may have an alert: neither the aborted backup nor the nodes are a problem.</summary>
    public static async Task<string?> CutPowerDuringBackupAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var ups = await world.ConnectUpsAsync(rig.Lab);
        world.Faulted.Add(ups);
        var settings = new { ups = ups["ups/".Length..], start_after_minutes = 1 };
        Assert.True(await TryRunAsync(world, "set_power_plan", new { settings }));
        await world.SendAsync(HttpMethod.Patch, "/api/power/plan", new { mode = "armed" });
        // A guest that is protected after the approval must not keep the nodes on.
        SimulatedState.Configure(rig.Simulator, 103, "tags", "jarvis-protected");
        var running = rig.RunningGuests(rig.Lab);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/vzdump", ("vmid", "102"), ("storage", "nfs"));

        var cut = await rig.FaultAsync(
            "power-cut",
            "cluster",
            ("charge", "30"),
            ("runtime", "36000"),
            ("recharge", "60")
        );
        await WaitForSequenceAsync(world, "off");
        await rig.RemoveFaultAsync(cut);
        var sequence = await WaitForSequenceAsync(world, "completed");

        Assert.Equal(["Aborted a running backup on pve2."], sequence.GetProperty("shutdownProblems").ListStrings());
        await rig.WaitUntilAsync(() => rig.RunningGuests(rig.Lab) == running, "the guests that ran before the cut");
        Assert.All(rig.Snapshot.View.Guests, guest => Assert.Null(guest.Lock));

        // Without such an event, the check of a scoped user's Activity would have nothing to hide.
        Assert.Contains(await world.ListAsync("/api/events?limit=1000"), row => row.GetText("target") == ups);
        return "the power fails during a backup of db (102), and returns";
    }

    /// <summary>The health state, the Power page and the problems must tell a shutdown from an outage.</summary>
    public static async Task<string?> FailAfterClusterShutdownAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var since = rig.Now;
        Assert.True(await TryRunAsync(world, "shutdown_cluster", new { }));
        await AssertStateAsync(isShutDown: true);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
        await AssertStateAsync(isShutDown: true);
        await AssertNoFaultEventAsync(world, since);

        world.Faulted.Add(ResourceRef.Cluster);
        SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
        await AssertStateAsync(isShutDown: false);

        var outage = await rig.FaultAsync("errors", "*", ("status", "595"));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
        await AssertStateAsync(isShutDown: false);
        Assert.True(await IsOutageReportedAsync());
        Assert.Equal("critical", (await world.ListAsync("/api/events?type=cluster.blind"))[0].GetText("severity"));

        await rig.RemoveFaultAsync(outage);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);
        Assert.True(await TryRunAsync(world, "start_cluster", new { }));
        return "the cluster is shut down, powered on without Jarvis, fails, and is started";

        async Task AssertStateAsync(bool isShutDown)
        {
            var health = (await world.ListAsync("/api/monitor/health"))[0].GetProperty("state");
            Assert.NotEqual("healthy", health.GetText("level"));
            Assert.Equal(isShutDown, (await world.GetAsync("/api/power")).GetText("powerOffId") is not null);
            var scoped = (await world.ListAsync("/api/monitor/health", ConsistencyWorld.ScopedUser))[0]
                .GetProperty("state");
            Assert.Equal(
                isShutDown && rig.Snapshot.View.Header.UnreachableSince is not null,
                scoped.GetProperty("isShutDown").GetBoolean()
            );
            Assert.False(isShutDown && await IsOutageReportedAsync());
        }

        async Task<bool> IsOutageReportedAsync() =>
            (await world.ListAsync("/api/problems")).Exists(p => p.GetText("kind") == AlertKinds.ClusterUnreachable);
    }

    /// <summary>The console's task has Jarvis's token and runs on a node that the action starts.</summary>
    public static async Task<string?> OpenConsoleDuringStartAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        Assert.True(await TryRunAsync(world, "shutdown_node", new { node = "pve3" }));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3), 3);
        var token = rig
            .Cluster.Server.Services.GetRequiredService<ClusterReaders>()
            .GetTokenId(rig.Cluster.Clusters.Find(rig.Lab)!);
        var bearer = await world.GetTokenAsync("admin");
        var run = await world.TryStartApprovedAsync("start_cluster", new { node = "pve3" });
        await rig.WaitUntilAsync(() => rig.Snapshot.Node("pve3")!.Status is NodeStatus.Online, "the boot of pve3");

        var console = SimulatedState.OpenNodeConsole(rig.Simulator, "pve3", token);
        var ended = await rig.Tools.WaitForRunAsync(run!.Value, TimeSpan.FromSeconds(3), bearer);
        await rig.Tools.WaitForSuccessAsync(ended, bearer);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(10), 3);

        var rows = await world.ListAsync("/api/activity?limit=1000");
        Assert.Null(
            Assert.Single(rows, row => row.GetProperty("tasks").ListStrings().Contains(console)).GetText("auditId")
        );
        Assert.NotNull(
            Assert
                .Single(rows, row => row.GetProperty("events").EnumerateArray().Any(IsBootOfShutdown))
                .GetText("auditId")
        );
        return "a user opens a shell on pve3 while Jarvis starts that node";

        static bool IsBootOfShutdown(JsonElement change) =>
            change.GetText("type") is "node.reboot-classified"
            && change.GetText("summary")!.StartsWith("Node pve3 was shut down", StringComparison.Ordinal);
    }

    /// <summary>Compares the Power page's records with the nodes.</summary>
    public static async Task<List<string>> CheckAsync(ConsistencyWorld world) =>
        [
            .. (await world.GetAsync("/api/power"))
                .GetProperty("sequences")
                .EnumerateArray()
                .Where(sequence => sequence.GetText("state") is not "completed")
                .Where(sequence => world.Rig.Snapshot.Node(sequence.GetText("node")!)?.Status is NodeStatus.Online)
                .Select(sequence =>
                    $"the Power page shows an unfinished shutdown of a running node: {sequence.GetText("message")}"
                ),
        ];

    /// <summary>An error or a critical event would show a toast.</summary>
    private static async Task AssertNoFaultEventAsync(ConsistencyWorld world, DateTimeOffset since) =>
        Assert.Empty(
            from row in await world.ListAsync("/api/events?limit=1000")
            where row.GetProperty("at").GetDateTimeOffset() > since
            where row.GetText("type") is "node.offline" or "quorum.lost" or "cluster.blind" or "poll.failed"
            where row.GetText("severity") is not "info"
            select row.GetText("summary")
        );

    /// <summary>Returns false if the gate refuses the call in the cluster's present state.</summary>
    private static async Task<bool> TryRunAsync(ConsistencyWorld world, string tool, object arguments)
    {
        if (await world.TryApproveAsync(tool, arguments) is not { } run)
        {
            return false;
        }

        await world.Rig.Tools.WaitForSuccessAsync(run, await world.GetTokenAsync("admin"));
        return true;
    }

    private static async Task<JsonElement> WaitForSequenceAsync(ConsistencyWorld world, string state)
    {
        var deadline = world.Rig.Now.AddHours(1);
        while (true)
        {
            var power = await world.GetAsync("/api/power");
            var sequences = power.GetProperty("sequences").EnumerateArray().ToList();
            if (sequences is [var sequence] && sequence.GetText("state") == state)
            {
                return sequence;
            }

            Assert.True(world.Rig.Now < deadline, power.ToString());
            await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(10), 2);
        }
    }
}
