using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class RepositoryToolsTests
{
    private const string Tool = "switch_repository";

    [Fact]
    [CoversTools(Tool)]
    public async Task The_switch_can_be_undone_and_repeated_without_a_duplicate_entry()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("stock-repositories", "pve1");
        string[] switched = ["enterprise off", "pve-enterprise off", "pve-no-subscription on"];

        var result = (await rig.RunAsync(Tool, new { node = "pve1" }, confirmed: true)).GetProperty("result");
        Assert.Equal(switched, await ListEntriesAsync(rig));
        await rig.AssertRefusedAsync(Tool, new { node = "pve1" }, "already uses these repositories");

        await rig.RunAsync(Tool, result.GetProperty("undo").GetProperty("args"), confirmed: true);
        Assert.Equal(["enterprise on", "pve-enterprise on", "pve-no-subscription off"], await ListEntriesAsync(rig));

        await rig.RunAsync(Tool, new { node = "pve1" }, confirmed: true);
        Assert.Equal(switched, await ListEntriesAsync(rig));
    }

    [Fact]
    public async Task A_plan_warns_if_no_repository_would_be_left()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("stock-repositories", "pve1");
        string[] disable = ["enterprise"];

        Assert.Contains(
            "gets no updates",
            await rig.PlanTextAsync(Tool, new { node = "pve1", disable }),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "gets no updates",
            await rig.PlanTextAsync(Tool, new { node = "pve1" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_impossible_change_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        string[] test = ["test"];
        string[] unknown = ["backports"];

        await rig.AssertRefusedAsync(
            Tool,
            new { node = "pve1", enable = unknown },
            "has no repository backports. Available: "
        );
        await rig.AssertRefusedAsync(
            Tool,
            new
            {
                node = "pve1",
                enable = test,
                disable = test,
            },
            "Cannot both enable and disable test"
        );
    }

    private static async Task<IEnumerable<string>> ListEntriesAsync(ToolRig rig) =>
        (
            from file in (await rig.GetFromProxmoxAsync("/nodes/pve1/apt/repositories"))
                .GetProperty("files")
                .EnumerateArray()
            from entry in file.GetProperty("repositories").EnumerateArray()
            where entry.GetProperty("URIs")[0].GetString()!.Contains("proxmox.com", StringComparison.Ordinal)
            select $"{entry.GetProperty("Components")[0]} {(entry.GetProperty("Enabled").GetRawText() is "1" or "true" ? "on" : "off")}"
        ).Order(StringComparer.Ordinal);
}
