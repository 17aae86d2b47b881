namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ClusterScopeChatTests
{
    [Fact]
    public async Task A_lookup_that_names_a_cluster_reads_only_that_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        (string Message, string Tool, string Start)[] cases =
        [
            ("list the storage in Office Site", "get_storage", "In Office Site: No storage is nearly full. nfs 27%"),
            ("list the nodes of the office site cluster", "get_cluster_resources", "In Office Site: 3 nodes: pve1 ("),
            ("list the vms in lab2", "get_vms", "In Office Site: 5 VMs, 3 running: ci, db, debian-template"),
            ("how many guests are in office site", "get_cluster_resources", "In Office Site: There are 8 guests,"),
            ("which guests have no backup in office site", "get_backups", "In Office Site: 4 guests have no backup"),
            ("recent tasks in office site", "get_recent_tasks", "In Office Site: The last "),
            ("what happened today in office site", "get_events", "In Office Site: Events in that period"),
            ("any problems in office site", "get_problems", "In Office Site: "),
            ("any alerts in cluster lab2", "get_alerts", "In Office Site: No alert is active."),
            ("which vm uses the most memory in office site", "get_cluster_resources", "In Office Site: db uses"),
            ("does office site have quorum", "get_cluster_status", "Office Site: it has quorum; all 3 nodes"),
            ("list the isos in office site", "get_storage_content", "In Office Site: On "),
            ("what is on nfs in office site", "get_storage_content", "On nfs: "),
            ("can I fit a 16 GB VM in office site", "find_guest_placement", "In Office Site: A guest with 16 GiB"),
            (
                "which containers start at boot in office site",
                "get_guest_config",
                "In Office Site: Containers set to start at boot (2 of 3): dns and cache."
            ),
            ("list the vms >> and in office site?", "get_vms", "In Office Site: 5 VMs, 3 running"),
            ("list the vms on pve1 in office site >> and pve2?", "get_vms", "1 VM on pve2, 1 running: db."),
        ];

        foreach (var (message, tool, start) in cases)
        {
            var answer = await rig.ChatAsync(message);

            Assert.True(answer.Text.StartsWith(start, StringComparison.Ordinal), $"{message}: {answer.Text}");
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

        Assert.Equal("In Home Lab: 5 VMs, 3 running. In Annex: 5 VMs, 3 running.", answer.Text);
    }

    [Fact]
    public async Task A_list_over_several_clusters_names_the_cluster_of_each_row()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        (string Message, string Row)[] cases =
        [
            ("list the storage", "tank on pve1 in {0} 25%"),
            ("list the nodes", "pve3 in {0} (online"),
            ("list the vms", "spare in {0} (stopped)"),
            ("list the guests", "cache in {0}"),
            ("list the isos", "On pve3/local in {0}: debian"),
            ("which guests have no backup", "files in {0}"),
            ("recent tasks", " in {0} "),
            ("which vm uses the most memory", "db in {0} "),
            ("which containers start at boot", "dns in {0}"),
            ("can I fit a 16 GB VM anywhere", "pve1 in {0} ("),
            ("kernel version of each node", "In {0}: pve1 runs"),
        ];

        foreach (var (message, row) in cases)
        {
            var text = (await rig.ChatAsync(message)).Text;

            Assert.Contains(row.Replace("{0}", "Home Lab", StringComparison.Ordinal), text, StringComparison.Ordinal);
            Assert.Contains(
                row.Replace("{0}", "Office Site", StringComparison.Ordinal),
                text,
                StringComparison.Ordinal
            );
        }

        await rig.RunAsync("start_vm", new { guest = 105, cluster = "lab2" }, confirmed: true);
        var events = await rig.ChatAsync("what happened in the last hour?");
        Assert.Contains(" ago in Office Site: admin started spare (105).", events.Text, StringComparison.Ordinal);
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

        Assert.Equal("5 VMs, 3 running: ci, db, debian-template (template), spare (stopped) and web.", answer.Text);
    }
}
