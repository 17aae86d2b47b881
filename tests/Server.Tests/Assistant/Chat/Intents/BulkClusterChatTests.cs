using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Consistency;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class BulkClusterChatTests
{
    [Fact]
    public async Task A_bulk_action_runs_only_in_the_cluster_that_it_names()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var unnamed = await rig.ChatAsync("snapshot all vms tagged prod");

        Assert.Equal("Which one do you mean: prod in Home or prod in Office Site?", unnamed.Text);
        Assert.Empty(unnamed.Tools);

        var call = Assert.Single((await rig.ChatAsync("snapshot all vms on pve1 in office site")).Tools);

        var cluster = rig.Cluster.Clusters.Find("lab2")!.Current.View;
        var expected = cluster.Guests.Where(g => g is { Node: "pve1", Type: GuestType.Vm }).Select(g => g.Name);
        Assert.Equal("lab2", call.GetProperty("args").GetText("cluster"));
        Assert.Equal(expected, call.GetProperty("args").GetProperty("selector").GetProperty("names").ListStrings());
    }
}
