using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class SkippedCheckTests
{
    [Fact]
    public async Task A_denied_guest_agent_is_asked_again_in_the_next_pass()
    {
        await using var lab = await CheckHarness.StartAsync();
        var fileSystems = lab.Get<GuestFileSystems>();
        var agents = lab.Get<GuestAgentTracker>();
        var denial = await lab.Simulator.AddFaultAsync(
            "errors",
            "*",
            new Dictionary<string, string> { ["path"] = "/nodes/pve2/qemu/102/agent", ["status"] = "403" },
            CheckHarness.Cancellation
        );
        await RunPassAsync();
        Assert.Contains(lab.Unchecked, item => item is { Target: "guest/102", Check: "file systems" });
        Assert.Null(agents.GetLastResponseTime(lab.Cluster.Key, 102));

        await lab.Simulator.RemoveFaultAsync(denial, CheckHarness.Cancellation);
        await lab.AdvanceAsync(TimeSpan.FromMinutes(5));
        await RunPassAsync();

        Assert.DoesNotContain(lab.Unchecked, item => item.Target == "guest/102");
        Assert.NotNull(agents.GetLastResponseTime(lab.Cluster.Key, 102));

        async Task RunPassAsync()
        {
            await lab.Tools.WithClockAsync(fileSystems.RefreshAsync(lab.Cluster, CheckHarness.Cancellation));
            await lab.Tools.WithClockAsync(agents.RefreshAsync(lab.Cluster, CheckHarness.Cancellation));
        }
    }

    [Fact]
    public async Task Monitor_only_lists_updates_and_orphaned_disks_as_skipped_with_complete_commands()
    {
        var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("monitor", "9")));
        await using var lab = new CheckHarness(rig, cluster, host);
        var storage = cluster.Current.View.Storages.First(s => s.Name == "nfs");
        var checks = lab.Get<HealthDataReader>();
        lab.Get<CheckPacing>().BeginBurst(cluster);

        Assert.Null(await checks.GetUpdatesAsync(cluster, "pve1", CheckHarness.Cancellation));
        Assert.Null(await checks.FindOrphanedDisksAsync(cluster, storage, CheckHarness.Cancellation));

        var updates = Assert.Single(lab.Unchecked, item => item.Check == "package updates");
        var disks = Assert.Single(lab.Unchecked, item => item.Check == CheckName.OrphanedDisks.Text);
        Assert.Equal(("node/pve1", false, false), (updates.Target, updates.IsError, disks.IsError));
        Assert.Matches("lacks Sys.Modify on /nodes/pve1.*`pveum role add JarvisUpdates .*`$", updates.Reason);
        Assert.Matches("lacks VM.Config.Disk on /vms.*`pveum role add JarvisDisks .*`$", disks.Reason);
        Assert.Contains("lacks Sys.Modify on /nodes.", updates.GeneralReason, StringComparison.Ordinal);
        Assert.StartsWith("pveum role add JarvisUpdates ", updates.Commands?[0], StringComparison.Ordinal);
        Assert.StartsWith("pveum role add JarvisDisks ", disks.Commands?[0], StringComparison.Ordinal);
    }
}
