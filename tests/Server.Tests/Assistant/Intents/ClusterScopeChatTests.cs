namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ClusterScopeChatTests
{
    [Fact]
    public async Task A_lookup_that_names_a_cluster_reads_only_that_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        (string Message, string Tool)[] cases =
        [
            ("list the storage in Office Site", "get_storage"),
            ("list the nodes of the office site cluster", "get_cluster_resources"),
            ("list the vms in lab2", "get_vms"),
            ("how many guests are in office site", "get_cluster_resources"),
            ("which guests have no backup in office site", "get_backups"),
            ("recent tasks in office site", "get_recent_tasks"),
            ("what happened today in office site", "get_events"),
            ("any problems in office site", "get_problems"),
            ("any alerts in cluster lab2", "get_alerts"),
            ("which vm uses the most memory in office site", "get_cluster_resources"),
            ("does office site have quorum", "get_cluster_status"),
            ("list the isos in office site", "get_storage_content"),
            ("what is on nfs in office site", "get_storage_content"),
            ("can I fit a 16 GB VM in office site", "find_guest_placement"),
            ("which containers start at boot in office site", "get_guest_config"),
            ("list the vms >> and in office site?", "get_vms"),
            ("list the vms on pve1 in office site >> and pve2?", "get_vms"),
        ];

        foreach (var (message, tool) in cases)
        {
            var answer = await rig.ChatAsync(message);

            Assert.True(
                answer.Text.Contains("cluster: Office Site", StringComparison.Ordinal),
                $"{message}: {answer.Text}"
            );
            Assert.Equal(tool, answer.Tools[0].GetProperty("name").GetString());
            Assert.All(answer.Tools, call =>
                Assert.Equal("lab2", call.GetProperty("args").GetProperty("cluster").GetString())
            );
        }
    }

    [Fact]
    public async Task A_lookup_that_names_some_clusters_answers_for_each_of_them()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site", "Annex");

        var answer = await rig.ChatAsync("how many vms are in home lab and annex?");

        Assert.Contains("In Home Lab: 5 VMs", answer.Text, StringComparison.Ordinal);
        Assert.Contains("In Annex: 5 VMs", answer.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Office Site", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_over_several_clusters_names_the_cluster_of_each_row()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        string[] messages =
        [
            "list the storage",
            "list the nodes",
            "list the vms",
            "list the guests",
            "list the isos",
            "which guests have no backup",
            "recent tasks",
            "which vm uses the most memory",
            "which containers start at boot",
            "can I fit a 16 GB VM anywhere",
            "kernel version of each node",
        ];

        foreach (var message in messages)
        {
            var text = (await rig.ChatAsync(message)).Text;

            Assert.Contains("Home Lab", text, StringComparison.Ordinal);
            Assert.Contains("Office Site", text, StringComparison.Ordinal);
        }

        await rig.RunAsync("start_vm", new { guest = 105, cluster = "lab2" }, confirmed: true);
        var events = await rig.ChatAsync("what happened in the last hour?");
        Assert.Contains(events.Text.Split('\n'), line =>
            line.Contains("admin started spare (105)", StringComparison.Ordinal)
            && line.Contains("Office Site", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_lookup_that_cannot_be_limited_to_a_cluster_says_so()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");

        var answer = await rig.ChatAsync("how much have I spent on language models this month in lab2");

        Assert.Equal("get_spend", Assert.Single(answer.Tools).GetProperty("name").GetString());
        Assert.Contains("The result is not limited to Office Site.", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_single_cluster_is_not_named()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");

        var answer = await rig.ChatAsync("list the vms in home lab");

        Assert.StartsWith("5 VMs", answer.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Home Lab", answer.Text, StringComparison.Ordinal);
    }
}
