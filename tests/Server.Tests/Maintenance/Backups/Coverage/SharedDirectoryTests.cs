using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Two simulators with one seed list the same archives, as two clusters on one NFS share do.</summary>
public sealed class SharedDirectoryTests
{
    [Theory]
    [InlineData(true, "unknown")]
    [InlineData(false, "ok")]
    public async Task A_guest_is_not_backed_up_by_the_archives_of_another_clusters_guest(bool isShared, string expected)
    {
        await using var rig = await ClusterRig.StartAsync();
        await rig.AddAsync("a", await rig.SimulateAsync(seed: 1));
        var second = await rig.SimulateAsync(seed: isShared ? 1 : 2);
        second.Cluster.Read(cluster =>
        {
            cluster.Guests[101].Config["hostname"] = "mail";
            cluster.Guests[101].Refresh();
            return cluster;
        });
        var b = await rig.AddAsync("b", second);
        await rig.WaitForViewAsync(b, view => view.Guests.Any(guest => guest.Name == "mail"));
        await ReadAsync(rig, "b", 101);

        var inA = await ReadAsync(rig, "a", 101);

        Assert.Equal(expected, inA.GetProperty("protection").GetString());
        Assert.Equal(isShared, $"{inA}".Contains("own namespace or directory", StringComparison.Ordinal));
        Assert.Equal(expected, (await ReadAsync(rig, "b", 101)).GetProperty("protection").GetString());
        Assert.Equal("ok", (await ReadAsync(rig, "a", 102)).GetProperty("protection").GetString());
    }

    private static async Task<JsonElement> ReadAsync(ClusterRig rig, string cluster, int vmid) =>
        (await rig.RequestAsync($"/api/backups/coverage?cluster={cluster}"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(item => item.GetProperty("vmid").GetInt32() == vmid);
}
