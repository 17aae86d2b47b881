using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class StorageReserveTests
{
    private const long Gib = 1L << 30;

    [Fact]
    public void The_reserve_of_a_replaced_file_system_is_dropped_and_read_again()
    {
        var tracker = new StorageReserveTracker(new FakeTimeProvider());
        var large = CreateView(8000 * Gib);
        Assert.Single(tracker.TakeDue(large));
        tracker.Record(
            "tank",
            new()
            {
                Total = 8000 * Gib,
                Used = 0,
                Avail = 7600 * Gib,
            }
        );
        Assert.Equal(7600 * Gib, tracker.ApplyTo(large).Storages[0].Free);
        Assert.Empty(tracker.TakeDue(large));

        var small = CreateView(250 * Gib);

        Assert.Equal(250 * Gib, tracker.ApplyTo(small).Storages[0].Free);
        Assert.Single(tracker.TakeDue(small));
        Assert.Equal(250 * Gib, tracker.ApplyTo(small).Storages[0].Free);
        Assert.Empty(tracker.TakeDue(small));

        static ClusterView CreateView(long total) =>
            new()
            {
                Key = "lab",
                Header = null!,
                Nodes = [],
                Guests = [],
                Tasks = [],
                Storages =
                [
                    new()
                    {
                        Id = "tank",
                        Name = "tank",
                        Node = null,
                        QueryNode = "pve1",
                        Shared = true,
                        Type = "nfs",
                        Status = StorageStatus.Available,
                        Used = 0,
                        Total = total,
                    },
                ],
            };
    }

    [Fact]
    public async Task The_free_space_is_what_Proxmox_reports_as_available()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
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
