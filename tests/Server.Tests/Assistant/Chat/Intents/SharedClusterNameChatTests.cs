using Jarvis.Server.Tests.Maintenance.Apps;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Apps)]
public sealed class SharedClusterNameChatTests
{
    [Fact]
    public async Task An_action_in_a_name_that_two_clusters_share_asks_for_the_key()
    {
        await using var rig = await BuiltInChat.StartAsync("Twin", "Twin");
        string[] messages =
        [
            "snapshot all vms tagged prod in twin",
            "start spare in twin",
            "reboot pve1 in twin",
            "put db on vlan 20 in twin",
        ];

        foreach (var message in messages)
        {
            var answer = await rig.ChatAsync(message);

            Assert.Equal(
                "Several clusters are named Twin, so nothing was done. Ask again with the cluster's key: lab1 or lab2.",
                answer.Text
            );
            Assert.Empty(answer.Tools);
            Assert.Empty(answer.Proposals);
        }

        Assert.StartsWith(
            "In Twin (lab1): 5 VMs: 3 running, 1 stopped and 1 template.\nIn Twin (lab2): 5 VMs: 3 running, 1 stopped and 1 template.",
            (await rig.ChatAsync("how many vms are in twin?")).Text,
            StringComparison.Ordinal
        );
        var call = Assert.Single((await rig.ChatAsync("start spare in lab2")).Tools);
        Assert.Equal("""{"guest":"spare","cluster":"lab2"}""", call.GetProperty("args").GetRawText());
    }

    [Fact]
    public async Task A_key_that_is_also_the_shared_name_is_not_suggested()
    {
        await using var rig = await BuiltInChat.StartAsync("Lab1", "Lab1");

        Assert.Equal(
            "Several clusters are named Lab1, so nothing was done. Ask again with the cluster's key: lab2. "
                + "The key lab1 is also the shared name: to use that cluster, rename the other one in Settings → Clusters.",
            (await rig.ChatAsync("start spare in lab1")).Text
        );
    }

    [Fact]
    public async Task An_app_in_a_name_that_two_clusters_share_is_not_restarted_in_the_first()
    {
        await using var rig = await BuiltInChat.StartAsync("Twin", "Twin");
        foreach (var cluster in rig.Cluster.Clusters.All)
        {
            var body = new { enabled = true, cluster = cluster.Key };
            using var response = await rig.Cluster.RequestAsync(HttpMethod.Put, "/api/apps/settings", body);
            response.EnsureSuccessStatusCode();
        }

        await rig.WaitForAppsAsync(list => list.Items.Count(app => app.Name == "gitea") == 2);

        var answer = await rig.ChatAsync("restart gitea in twin");

        Assert.Empty(answer.Tools);
        Assert.EndsWith("the cluster's key: lab1 or lab2.", answer.Text, StringComparison.Ordinal);
        var chosen = await rig.ChatAsync("restart gitea in lab2");
        Assert.Equal("lab2", Assert.Single(chosen.Tools).GetProperty("args").GetProperty("cluster").GetString());
    }
}
