using System.Text.Json;

namespace Jarvis.Server.Tests.Operations;

public sealed class ThinPoolGuardTests
{
    [Fact]
    public async Task A_clone_is_stopped_before_it_fills_a_thin_pool()
    {
        await using var rig = await ToolRig.StartAsync();
        var started = await StartCloneOnNearlyFullPoolAsync(rig);

        await FillAsync(rig, "99.5");
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        Assert.Contains(
            "Jarvis stopped the task, because pve3/local-lvm had only",
            run.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.False(rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests.ContainsKey(150)));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_clone_whose_data_fits_completes_although_its_disk_is_larger_than_the_free_space()
    {
        await using var rig = await ToolRig.StartAsync();

        var run = await rig.WaitForRunAsync(await StartCloneOnNearlyFullPoolAsync(rig), TimeSpan.FromSeconds(1));

        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
    }

    /// <summary>The guest's disk has 80 GiB, and the pool 72 GiB free.</summary>
    private static async Task<JsonElement> StartCloneOnNearlyFullPoolAsync(ToolRig rig)
    {
        await FillAsync(rig, "91");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], view =>
            view.Storages.Any(storage => storage.Id == "pve3/local-lvm" && storage.Used > 0.9 * storage.Total)
        );
        var args = new
        {
            guest = 104,
            name = "copy",
            new_vmid = 150,
        };
        var (_, started) = await rig.CallAsync("clone_guest", args, confirmed: true, respondAsync: true);
        Assert.True(started.GetProperty("outcome").GetString() == "running", started.ToString());
        return started;
    }

    private static Task<string> FillAsync(ToolRig rig, string percent) =>
        rig.FaultAsync("disk-fill", "local-lvm", ("node", "pve3"), ("to-percent", percent));
}
