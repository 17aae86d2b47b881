using System.Text.Json;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Maintenance.Updates;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class PendingUpdateToolsTests
{
    [Fact]
    [CoversTools("get_pending_updates", "get_guest_updates")]
    public async Task The_updates_of_a_guest_are_unknown_until_they_are_listed()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.ReadAsync("get_pending_updates");
        var node = await rig.ReadAsync("get_updates", new { node = "pve1" });
        Assert.Equal(["pve1", "pve2", "pve3"], GetRows(before).Keys.Order(StringComparer.Ordinal));
        Assert.Equal(node.GetProperty("total").GetInt32(), GetRows(before)["pve1"].GetProperty("total").GetInt32());
        Assert.Equal(
            [
                "lab1: packages in web (100), dns (101), db (102), cache (103), ci (104)",
                "lab1: app images in web (100), dns (101), db (102), cache (103), ci (104)",
            ],
            GetUnknown(before)
        );
        Assert.Equal(
            [105, 106],
            before.GetProperty("notRunning").EnumerateArray().Select(guest => guest.GetProperty("vmid").GetInt32())
        );
        await rig.AssertRefusedAsync("get_guest_updates", new { guest = 105 }, "not running");

        var startedAt = rig.Cluster.Server.Time.GetUtcNow();
        var listed = await rig.ReadAsync("get_guest_updates", new { guest = 104 });
        await rig.RunAsync("refresh_updates", new { node = "pve1" });
        await rig.AdvanceOneMinuteAsync();

        var after = await rig.ReadAsync("get_pending_updates");
        var rows = GetRows(after);
        Assert.NotEmpty(listed.GetProperty("packages").EnumerateArray());
        Assert.Equal(listed.GetProperty("packages").GetArrayLength(), rows["ci"].GetProperty("total").GetInt32());
        Assert.All([rows["ci"], rows["pve1"]], row =>
            Assert.InRange(
                row.GetProperty("checkedAt").GetDateTimeOffset(),
                startedAt.AddSeconds(-1),
                rig.Cluster.Server.Time.GetUtcNow().AddSeconds(-30)
            )
        );
        Assert.Equal("lab1: packages in web (100), dns (101), db (102), cache (103)", GetUnknown(after)[0]);
    }

    [Fact]
    public async Task A_guest_without_updates_is_up_to_date_only_if_its_package_lists_are_recent()
    {
        await using var rig = await ToolRig.StartAsync();
        var simulator = rig.Cluster.Simulators[0];
        using (simulator.Cluster.Enter())
        {
            simulator.Cluster.Guests[104].Packages = PackageState.Upgraded;
        }

        var fault = await simulator.AddFaultAsync("guest-dead-repository", "104", null, ToolRig.Cancellation);
        var (_, answer) = await rig.CallAsync("get_guest_updates", new { guest = 104 }, confirmed: true);
        Assert.Contains("more than 3 days old", answer.ToString(), StringComparison.Ordinal);
        var report = await rig.ReadAsync("get_pending_updates");
        Assert.DoesNotContain("ci", GetRows(report).Keys);
        Assert.Contains("lab1: ci (104)", GetUnknown(report));

        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);
        await rig.ReadAsync("get_guest_updates", new { guest = 104 });
        Assert.Equal(0, GetRows(await rig.ReadAsync("get_pending_updates"))["ci"].GetProperty("total").GetInt32());
    }

    [Fact]
    public async Task A_node_without_a_repository_is_not_up_to_date()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Simulators[0].Cluster;
        using (cluster.Enter())
        {
            cluster.GetNode("pve1").Updates.Clear();
            cluster.GetNode("pve2").Updates.Clear();
            cluster.GetNode("pve2").Repositories.Clear();
        }

        var report = await rig.ReadAsync("get_pending_updates");

        Assert.Equal(["pve1", "pve3"], GetRows(report).Keys.Order(StringComparer.Ordinal));
        Assert.Contains("lab1: pve2", GetUnknown(report));
        Assert.StartsWith("pve1 is up to date.", await AskAsync("updates on pve1"), StringComparison.Ordinal);
        Assert.StartsWith(
            "It is unknown whether pve2 is up to date. No Proxmox VE repository is enabled. "
                + "Enable one, and refresh the package lists.",
            await AskAsync("updates on pve2"),
            StringComparison.Ordinal
        );

        await rig.FaultAsync("errors", "*", ("status", "403"), ("path", "/nodes/pve1/apt/repositories"));
        await rig.AdvanceOneMinuteAsync();
        Assert.Contains("repositories cannot be read", await AskAsync("updates on pve1"), StringComparison.Ordinal);

        async Task<string?> AskAsync(string message) =>
            (await ChatTests.AskAsync(rig, message)).GetProperty("text").GetString();
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("E: stop VM 104", true)]
    public void Only_the_error_of_a_check_is_untrusted(string? error, bool expected)
    {
        var view = Build(Reading(0, Node("pve1"), Guest(100), Guest(101)));
        var builder = new PendingUpdateReportBuilder();
        builder.AddGuests(view, [new PendingGuestUpdates(100, Start, error is null ? 3 : null, null, error)]);

        var report = builder.Build();

        Assert.Equal(expected, report.QuotesUntrustedText());
        Assert.Equal(expected ? (0, 2) : (1, 1), (report.Items.Count, report.Unread.Count));
    }

    private static Dictionary<string, JsonElement> GetRows(JsonElement report) =>
        report.GetProperty("items").EnumerateArray().ToDictionary(row => row.GetProperty("name").GetString()!);

    private static List<string> GetUnknown(JsonElement report) =>
        [.. report.GetProperty("unread").EnumerateArray().Select(source => source.GetProperty("source").GetString()!)];
}
