using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Tests.Monitoring;

namespace Jarvis.Server.Tests.Clusters.Privileges;

public sealed class SkippedCheckTests
{
    [Fact]
    public async Task Monitor_only_lists_updates_and_orphaned_disks_as_skipped_with_complete_commands()
    {
        var rig = await ClusterRig.StartAsync([], [], TestServices.RemoveMonitor);
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("monitor", "9")));
        await using var lab = new CheckHarness(rig, cluster, host);
        var storage = cluster.Current.View.Storages.First(s => s.Name == "nfs");
        var checks = lab.Get<HealthDataReader>();
        checks.Pacing.BeginBurst(cluster);

        Assert.Null(await checks.GetUpdatesAsync(cluster, "pve1", CheckHarness.Cancellation));
        Assert.Null(await checks.FindOrphanedDisksAsync(cluster, storage, CheckHarness.Cancellation));

        var updates = Assert.Single(lab.Unchecked, item => item.Check == "package updates");
        var disks = Assert.Single(lab.Unchecked, item => item.Check == UncheckedItems.OrphanedDisks);
        Assert.Equal(("node/pve1", false, false), (updates.Target, updates.IsError, disks.IsError));
        Assert.Matches("lacks Sys.Modify on /nodes/pve1.*`pveum role add JarvisUpdates .*`$", updates.Reason);
        Assert.Matches("lacks VM.Config.Disk on /vms.*`pveum role add JarvisDisks .*`$", disks.Reason);
    }
}
