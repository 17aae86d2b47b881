using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Consistency;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class NodeFolderTests
{
    private const string Output = "7000000\t/./var/log\n8000000\t/./var\n2000000\t/./usr\n10000000\t/.\n";

    [Fact]
    [CoversTools("get_node_folders")]
    public async Task The_largest_folders_of_a_node_are_listed()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub("du", $"printf '{Output}'");

        var folders = await rig.Tools.ReadAsync("get_node_folders", new { node = "pve1" });

        Assert.Equal(
            ["/var/log", "/usr"],
            folders.GetProperty("items").EnumerateArray().Select(f => f.GetText("path"))
        );
    }

    [Fact]
    public void A_measurement_without_root_says_what_is_missing() =>
        Assert.Equal(
            "Folders that only root can read are missing. Run the setup.",
            NodeFolderTools.Parse("pve1", new(1, false, Output, "", 0), " Run the setup.").Warning
        );

    [Fact]
    public void A_measurement_without_a_total_fails() =>
        Assert.Throws<ReadFailedException>(() => NodeFolderTools.Parse("pve1", new(127, false, "", "no du", 0), ""));
}
