using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Requests without a model that describe their target, or that no dedicated tool takes as they are.</summary>
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Automation | WorkerGroups.Apps)]
public sealed class DescribedRequestTests
{
    [Fact]
    public async Task A_purpose_finds_its_guest_or_app_and_a_change_is_only_proposed()
    {
        await using var rig = await StartAsync();
        rig.Cluster.Simulators[0]
            .Cluster.Read(cluster =>
                cluster.Guests[102].Apps = [
                    new() { Name = "pihole", Image = "pihole/pihole:1" },
                    new() { Name = "edge", Image = "traefik:3" },
                ]
            );
        await rig.EnableDiscoveryAsync(new { names = (int[])[100, 102, 104] });
        rig.Cluster.Simulators[0]
            .Cluster.Read(cluster => cluster.Guests[104].Apps = [new() { Name = "caddy", Image = "caddy:2" }]);
        foreach (var vmid in (int[])[100, 102, 104])
        {
            await rig.RefreshAppsAsync(vmid);
        }

        object[] purposes = [new { guest = 103, purpose = "Recipe collection and its backups" }];
        await rig.RunAsync("set_guest_purposes", new { purposes }, confirmed: true);

        var proposal = await AskAsync(rig, "restart the ad blocker");
        Assert.Matches(@"“ad blocker” means Pi-hole in db \(102\).*Say yes", GetText(proposal));
        Assert.Empty(ListTools(proposal));
        Assert.Equal(["restart_app"], ListTools(await AskAsync(rig, "yes", proposal)));

        Assert.Equal(["get_apps"], ListTools(await AskAsync(rig, "is my adblocker running?")));

        Assert.Contains("diagnose", ListTools(await AskAsync(rig, "why is the ad blocker slow?")));

        var status = await AskAsync(rig, "how is the recipe collection doing?");
        Assert.Matches(@"“recipe collection” means \S+ \(103\)", GetText(status));
        Assert.Equal(["get_guest_status"], ListTools(status));
        Assert.Empty(ListTools(await AskAsync(rig, "snapshot the recipe collection")));
        Assert.Contains(
            "Which one do you mean?",
            GetText(await AskAsync(rig, "restart the reverse proxy")),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "I assume",
            GetText(await AskAsync(rig, "how are the backups doing?")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_restart_of_a_service_is_scheduled()
    {
        await using var rig = await StartAsync();
        await rig.SetKeywordAsync();

        foreach (
            var message in (string[])
                [
                    "restart pveproxy on pve1 every sunday at 3",
                    "tonight at 11 restart the cron service on pve2",
                    "tomorrow at 4 restart the cron service on pve2",
                ]
        )
        {
            var answer = await AskAsync(rig, message);

            Assert.True(ListTools(answer) is ["create_schedule"], $"{message}: {GetText(answer)}");
            var id = Assert.Single(answer.GetProperty("approvals").EnumerateArray());
            Assert.Contains(
                "restart_service",
                $"{await rig.Cluster.RequestAsync($"/api/approvals/{id}")}",
                StringComparison.Ordinal
            );
        }

        Assert.Empty(ListTools(await AskAsync(rig, "restart the vm on pve1 at 3")));
    }

    [Fact]
    public async Task The_list_of_failed_backups_names_the_guests()
    {
        await using var rig = await StartAsync();
        var fault = new Dictionary<string, string> { ["error"] = "widget jammed" };
        await rig.Cluster.Simulators[0].AddFaultAsync("backup-fail", "101", fault, ToolRig.Cancellation);
        await rig.PostToProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "100,101"), ("storage", "nfs"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Tasks.Any(task => task.ExitStatus is "job errors")
        );

        Assert.Contains(
            "Backup, failed for dns (101):",
            GetText(await AskAsync(rig, "which backups failed")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_removal_of_a_backup_job_is_offered()
    {
        await using var rig = await StartAsync();

        var answer = await AskAsync(rig, "remove the nightly backup job");

        var offer = Assert.Single(answer.GetProperty("proposals").EnumerateArray());
        Assert.Matches("proxmox_change.*DELETE.*/cluster/backup/backup-3f6c1a70-41d2", $"{offer}");
        Assert.Contains("Datacenter → Backup", GetText(answer), StringComparison.Ordinal);
        Assert.Empty(answer.GetProperty("approvals").EnumerateArray());
    }

    [Theory]
    [InlineData("add an NFS storage", true)]
    [InlineData("put 101 in pool x", true)]
    [InlineData("create a pool called lab", true)]
    [InlineData("open port 443 on gitea", true)]
    [InlineData("set a CPU limit for gitea", true)]
    [InlineData("remove gitea from the backup job", false)]
    [InlineData("add more storage to gitea", false)]
    [InlineData("how do I add an NFS storage?", false)]
    public async Task A_setting_without_a_tool_of_its_own_needs_a_model(string message, bool needsModel)
    {
        var reply = await MatchLab.ResolveAsync(message) as Intent.DirectReply;

        Assert.Equal(needsModel, reply?.Text == SettingRequests.NeedsModel.Text);
    }

    private static async Task<ToolRig> StartAsync() => new() { Cluster = await ClusterRig.StartAsync(1) };

    private static async Task<JsonElement> AskAsync(ToolRig rig, string message, JsonElement? after = null)
    {
        var body = JsonSerializer.Serialize(new { message, sessionId = after?.GetProperty("sessionId") });
        return (await rig.SendAsync(body, path: "/api/chat")).Answer;
    }

    private static string GetText(JsonElement answer) => answer.GetProperty("text").GetString()!;

    private static List<string> ListTools(JsonElement answer) =>
        [.. answer.GetProperty("tools").EnumerateArray().Select(call => $"{call.GetProperty("name")}")];
}
