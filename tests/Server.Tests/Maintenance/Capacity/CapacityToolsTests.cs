using System.Net;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class CapacityToolsTests
{
    [Fact]
    [CoversTools("find_guest_placement", "get_capacity", "get_rightsizing", "predict_node_loss")]
    public async Task The_tools_calculate_from_the_live_cluster()
    {
        await using var rig = await ToolRig.StartAsync();

        var placement = await rig.ReadAsync("find_guest_placement", new { memory_mib = 40 * 1024, disk_gib = 32 });
        var fit = Assert.Single(placement.ReadRows(), n => n.ReadBoolean("fits") is true);
        Assert.Equal(("pve1", "nfs"), (fit.ReadString("node"), fit.ReadString("storage")));
        Assert.NotEqual(
            HttpStatusCode.OK,
            (await rig.CallAsync("find_guest_placement", new { memory_mib = 0 })).Status
        );

        var capacity = await rig.ReadAsync("get_capacity");
        Assert.Equal(4_608d * (1 << 20), capacity.ReadRows("nodes")[0].ReadNumber("allocatedMemoryBytes"));
        var nfs = Assert.Single(capacity.ReadRows("storages"), s => s.ReadString("id") == "nfs");
        Assert.InRange(nfs.ReadNumber("allocatedBytes") ?? 0, 52d * (1 << 30), 53d * (1 << 30));

        var rightsizing = await rig.ReadAsync("get_rightsizing");
        Assert.Equal(5, rightsizing.ReadNumber("checked"));
        Assert.Equal(7, rightsizing.ReadNumber("periodDays"));
        Assert.All((await rig.ReadAsync("get_capacity")).GetProperty("nodes").EnumerateArray(), node =>
            Assert.Equal(
                node.ReadNumber("availableMemoryBytes"),
                node.ReadNumber("freeMemoryBytes") + node.ReadNumber("zfsCacheBytes")
            )
        );

        var prediction = await rig.ReadAsync("predict_node_loss", new { node = "pve1" });
        Assert.True(prediction.ReadBoolean("quorate"));
        Assert.Equal(
            ["dns down ", "web restarts pve2"],
            prediction
                .ReadRows("guests")
                .Select(g => $"{g.ReadString("name")} {g.ReadString("outcome")} {g.ReadString("target")}")
        );
        Assert.Contains(
            "no node pve9",
            await rig.GetErrorAsync("predict_node_loss", new { node = "pve9" }),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(101, "pve1", "the storage nfs is provided by dns (101), which stays down with pve1")]
    [InlineData(104, "pve3", "These guests on other nodes can hang: web (100)")]
    public async Task A_storage_fails_with_the_guest_that_provides_it(int nas, string node, string expected)
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(nas);

        var prediction = await rig.ReadAsync("predict_node_loss", new { node });

        Assert.Contains(expected, prediction.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(prediction.ReadRows("guests"), guest => guest.ReadString("outcome") is "restarts");
    }
}
