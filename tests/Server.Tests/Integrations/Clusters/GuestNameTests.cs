using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Guests keep their names when Proxmox no longer reports them.</summary>
public sealed class GuestNameTests
{
    [Fact]
    public async Task The_guests_of_an_offline_node_have_their_names_after_each_restart()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("name", "postgres"));
        await rig.AdvanceOneMinuteAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), ToolRig.Cancellation);

        for (var restart = 0; restart < 2; restart++)
        {
            await rig.Cluster.RestartAsync(() =>
            {
                rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(10));
                return Task.CompletedTask;
            });
            var cluster = rig.Cluster.Clusters.Only!;
            await rig.Cluster.WaitForViewAsync(cluster, view => view.Header.ObservedAt is not null);

            var rows = (await rig.GetFromProxmoxAsync("/cluster/resources?type=vm")).EnumerateArray();
            Assert.False(rows.Single(row => row.GetProperty("vmid").GetInt32() == 102).TryGetProperty("name", out _));
            Assert.Equal(("postgres", "cache"), (cluster.Current.Guest(102)!.Name, cluster.Current.Guest(103)!.Name));
        }
    }

    [Fact]
    public async Task The_changes_name_a_deleted_guest_and_one_whose_history_has_just_begun()
    {
        await using var rig = await ToolRig.StartAsync();
        var ofGuest = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?vmid=105");
        await rig.RunInProxmoxAsync(HttpMethod.Delete, "/nodes/pve3/qemu/105");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Guests.All(g => g.Vmid != 105));

        var ofNode = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?node=pve3");

        Assert.StartsWith(
            "The history of the configuration of spare (105) starts at",
            ofGuest.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "spare (105): Deleted",
            ofNode.GetProperty("entries").EnumerateArray().Select(entry => entry.GetProperty("summary").GetString())
        );
    }
}
