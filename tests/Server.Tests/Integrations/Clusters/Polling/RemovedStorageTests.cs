using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class RemovedStorageTests
{
    [Fact]
    public async Task A_storage_that_is_removed_disabled_or_taken_off_a_node_in_Proxmox_is_forgotten()
    {
        await using var lab = await CheckHarness.StartAsync();

        await lab.Tools.SendToProxmoxAsync(HttpMethod.Delete, "/storage/tank");
        await lab.Tools.PutToProxmoxAsync("/storage/nfs", ("disable", "1"));
        await lab.Tools.PutToProxmoxAsync("/storage/local", ("nodes", "pve1,pve2"));
        var view = await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.Equal(
            ["pve1/local", "pve1/local-lvm", "pve2/local", "pve2/local-lvm", "pve3/local-lvm"],
            view.Storages.Select(storage => storage.Id)
        );
        Assert.Empty(lab.EvaluateThresholds());

        await lab.Tools.PutToProxmoxAsync("/storage/nfs", ("disable", "0"));
        Assert.Contains((await lab.AdvanceAsync(CheckHarness.ListCycle)).Storages, storage => storage.Id == "nfs");
    }

    [Fact]
    public async Task The_backups_on_a_forgotten_storage_no_longer_count()
    {
        await using var rig = await ToolRig.StartAsync();
        var reader = rig.Cluster.Server.Services.GetRequiredService<BackupStatusReader>();
        var cluster = rig.Cluster.Clusters.Only!;
        await rig.BackUpAsync(ReuseRig.Vm);
        await rig.AdvanceOneMinuteAsync();
        var before = await reader.GetAsync(cluster, TimeSpan.FromHours(1), TestContext.Current.CancellationToken);

        await rig.PutToProxmoxAsync("/storage/nfs", ("disable", "1"));
        await rig.Cluster.WaitForViewAsync(cluster, view => view.Storages.All(storage => storage.Name != "nfs"));
        var after = await reader.GetAsync(cluster, TimeSpan.FromHours(1), TestContext.Current.CancellationToken);

        Assert.Contains(before.Inventory.Files, file => file.Storage == "nfs");
        Assert.DoesNotContain(after.Inventory.Files, file => file.Storage == "nfs");
    }

    [Fact]
    public async Task A_storage_that_is_still_configured_or_whose_configuration_is_unknown_stays_missing()
    {
        var clock = new FakeTimeProvider();
        var finder = new RemovedStorageFinder(clock);
        var listed = Readings.Reading(0, Readings.Node("pve1"), Readings.Storage("tank", "pve1"));
        var unlisted = Readings.Reading(10, Readings.Node("pve1"));
        var known = Readings.Build(listed, unlisted).Storages;
        StorageConfig[] withoutTank = [new() { Storage = "local" }];

        Assert.Empty(await FindAfterAsync(60, [new() { Storage = "tank", Nodes = "pve1" }]));
        Assert.Empty(await FindAfterAsync(61, null));
        Assert.Empty(await FindAfterAsync(61, []));
        Assert.Empty(await FindAfterAsync(10, withoutTank));
        Assert.Equal(["pve1/tank"], await FindAfterAsync(61, withoutTank));

        Task<IReadOnlyList<string>> FindAfterAsync(int seconds, IReadOnlyList<StorageConfig>? configs)
        {
            clock.Advance(TimeSpan.FromSeconds(seconds));
            return finder.FindAsync(known, unlisted.Resources, () => Task.FromResult(configs));
        }
    }
}
