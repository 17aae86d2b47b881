using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class UnreadableClusterChatTests
{
    [Fact]
    public async Task An_unreachable_cluster_is_reported_with_its_name_and_a_plain_cause()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab", "Office Site");
        await rig.Cluster.Simulators[1].AddFaultAsync("errors", "*", null, ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[1], v => v.Header.UnreachableSince is not null);
        const string Cause = " is unreachable: Proxmox reported: got timeout";

        Assert.Contains(
            $"Could not read Office Site: The cluster{Cause}.",
            await AskAsync("are my backups ok"),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            $"The lookup failed: Office Site{Cause}.",
            await AskAsync("list the backups in office site"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Could not read pve1 in Office Site, pve2 in Office Site and pve3 in Office Site: Proxmox reported: got timeout.",
            await AskAsync("did the backups fail?"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            $"Office Site{Cause}",
            await AskAsync("which disks are excluded from backup"),
            StringComparison.Ordinal
        );

        async Task<string> AskAsync(string message)
        {
            var text = (await rig.ChatAsync(message)).Text;
            Assert.DoesNotMatch(@"lab[12]|GET /|127\.0\.0|\b500\b", text);
            return text;
        }
    }

    [Fact]
    public async Task An_unreadable_storage_is_reported_with_a_plain_cause()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");
        var path = new Dictionary<string, string> { ["path"] = "/nodes/pve2/storage/local/content" };
        await rig.Cluster.Simulators[0].AddFaultAsync("errors", "*", path, ToolRig.Cancellation);

        var answer = await rig.ChatAsync("are my backups ok");
        var page = (await rig.Cluster.RequestAsync("/api/backups/coverage")).GetRawText();

        Assert.Contains("\"Proxmox reported: got timeout.\"", page, StringComparison.Ordinal);
        Assert.Contains(
            "Could not read pve2/local in Home Lab: Proxmox reported: got timeout.",
            answer.Text,
            StringComparison.Ordinal
        );
    }
}
