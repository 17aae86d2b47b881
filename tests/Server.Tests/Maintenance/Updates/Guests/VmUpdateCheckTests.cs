using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class VmUpdateCheckTests
{
    private const string Tool = "refresh_vm_updates";

    [Fact]
    [CoversTools(Tool)]
    public async Task The_updates_of_a_VM_are_known_from_its_check_until_its_next_start()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Empty(await ListAsync());
        await rig.AssertRefusedAsync(Tool, new { guest = 105 }, "not running");
        await rig.AssertRefusedAsync(Tool, new { guest = 101 }, "It is a container");

        await rig.RunAsync(Tool, new { guest = 104 });

        var check = Assert.Single(await ListAsync());
        Assert.Equal(104, check.GetProperty("vmid").GetInt32());
        Assert.InRange(check.GetProperty("total").GetInt32(), 1, 100);

        await rig.RunAsync("restart_vm", new { guest = 104 }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        Assert.Empty(await ListAsync());

        async Task<List<JsonElement>> ListAsync()
        {
            var path = $"/api/clusters/{rig.Cluster.Clusters.Only!.Key}/pending-guest-updates";
            return [.. (await rig.Cluster.RequestAsync(path)).GetProperty("items").EnumerateArray()];
        }
    }
}
