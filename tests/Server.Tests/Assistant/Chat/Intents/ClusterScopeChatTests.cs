namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class ClusterScopeChatTests
{
    [Fact]
    public async Task A_lookup_that_names_a_cluster_reads_only_that_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        (string Message, string Tool, string Fact)[] cases =
        [
            ("list the storage in Office Site", "get_storage", "- nfs: available, used "),
            ("list the nodes of the office site cluster", "get_cluster_resources", "3 nodes: 3 online."),
            ("list the vms in lab2", "get_vms", "5 VMs: 3 running"),
            ("how many guests are in office site", "get_cluster_resources", "guests: 5 running"),
            ("which guests have no backup in office site", "get_backups", "4 guests have no backup."),
            ("recent tasks in office site", "get_recent_tasks", "The last "),
            ("what happened today in office site", "get_events", "Events, newest first:"),
            ("any problems in office site", "get_problems", "Problems"),
            ("any alerts in cluster lab2", "get_alerts", "No alert is active."),
            (
                "which vm uses the most memory in office site",
                "get_cluster_resources",
                "db (102) has the highest memory usage"
            ),
            ("does office site have quorum", "get_cluster_status", "- Quorum: yes"),
            ("list the isos in office site", "get_storage_content", "local:iso/debian"),
            ("what is on nfs in office site", "get_storage_content", "nfs has "),
            ("can I fit a 16 GB VM in office site", "find_guest_placement", "The guest fits on pve1"),
            ("which containers start at boot in office site", "get_guest_config", "- dns (101): start at boot: yes"),
            ("list the vms >> and in office site?", "get_vms", "5 VMs: 3 running"),
            ("list the vms on pve1 in office site >> and pve2?", "get_vms", "1 VM on pve2: 1 running."),
        ];

        foreach (var (message, tool, fact) in cases)
        {
            var answer = await rig.ChatAsync(message);

            Assert.True(
                answer.Text.Contains(fact, StringComparison.Ordinal)
                    && answer.Text.Contains("cluster: Office Site", StringComparison.Ordinal)
                    && !answer.Text.Contains("Home Lab", StringComparison.Ordinal),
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

        Assert.Contains("In Home Lab: 5 VMs: 3 running", answer.Text, StringComparison.Ordinal);
        Assert.Contains("In Annex: 5 VMs: 3 running", answer.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Office Site", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_over_several_clusters_names_the_cluster_of_each_row()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        (string Message, string Row)[] cases =
        [
            ("list the storage", "tank: node pve1"),
            ("list the nodes", "pve3: online"),
            ("list the vms", "spare (105): stopped"),
            ("list the guests", "cache (103)"),
            ("list the isos", "local:iso/debian"),
            ("which guests have no backup", "files (106)"),
            ("recent tasks", "node pve"),
            ("which vm uses the most memory", "db (102): running"),
            ("which containers start at boot", "dns (101)"),
            ("can I fit a 16 GB VM anywhere", "pve1: fits"),
            ("kernel version of each node", "kernel "),
        ];

        foreach (var (message, row) in cases)
        {
            var text = (await rig.ChatAsync(message)).Text;

            var lines = text.Split('\n').Where(line => line.Contains(row, StringComparison.Ordinal)).ToList();
            foreach (var cluster in (string[])["Home Lab", "Office Site"])
            {
                Assert.True(
                    lines.Exists(line => line.Contains(cluster, StringComparison.Ordinal)),
                    $"{message}: {text}"
                );
            }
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

        Assert.StartsWith("5 VMs: 3 running, 1 stopped and 1 template.", answer.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Home Lab", answer.Text, StringComparison.Ordinal);
    }
}
