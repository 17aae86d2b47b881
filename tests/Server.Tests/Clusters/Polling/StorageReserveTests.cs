using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Clusters.Polling;

public sealed class StorageReserveTests
{
    private const long Gib = 1L << 30;

    [Fact]
    public async Task The_free_space_is_what_Proxmox_reports_as_available()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], [], TestServices.RemoveMonitor) };
        var host = await rig.Cluster.SimulateAsync(1);
        host.Cluster.Read(cluster =>
        {
            var nfs = cluster.Storages["nfs"];
            return nfs.Reserved = nfs.TotalOn("pve1") - nfs.UsedOn("pve1", cluster.Now) - (5 * Gib);
        });
        var live = await rig.Cluster.AddAsync("lab", host);

        var snapshot = await rig.Cluster.WaitForViewAsync(live, view => view.Storages.Any(s => s.Reserved > 0));

        var free = snapshot.Storage("nfs")!.Free;
        Assert.InRange(free!.Value, 4 * Gib, 6 * Gib);
        var rows = (await rig.ReadAsync("get_storage")).GetProperty("items").EnumerateArray();
        Assert.Equal(
            free,
            rows.Single(row => $"{row.GetProperty("name")}" is "nfs").GetProperty("freeBytes").GetInt64()
        );
        Assert.Contains(
            $"nfs has only {Sizes.FormatGib(free)} free",
            await rig.PlanTextAsync(
                "create_container",
                new
                {
                    node = "pve1",
                    name = "wiki",
                    template = JobTestSupport.Template,
                    storage = "nfs",
                    disk_gib = 8,
                }
            ),
            StringComparison.Ordinal
        );
    }
}
