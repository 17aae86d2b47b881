using System.Text.Json;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>A file system fills up, and a user runs the button of its problem.</summary>
internal static class DiskSpaceSteps
{
    private const string Target = "guest/102";

    public static async Task<string?> FillAsync(ConsistencyWorld world)
    {
        var step = await ConsistencySteps.InjectAsync(world, "guest-load", "102", [Target], ("root", "96"));
        await world.Rig.WaitUntilAsync(() => IsFull(world), "the full file system", 10);
        return step;
    }

    public static async Task<string?> AddSpaceAsync(ConsistencyWorld world)
    {
        var problem = Assert.Single(await world.ListAsync($"/api/problems?target={Target}"));
        var offer = Assert.Single(problem.GetProperty("fix").GetProperty("offers").EnumerateArray());
        Assert.True(await world.TryRunAsync(offer.GetText("tool")!, JsonElement.Parse(offer.GetText("arguments")!)));
        await world.Rig.WaitUntilAsync(() => !IsFull(world), "the end of the problem", 10);
        return "a user adds space to db (102)";
    }

    private static bool IsFull(ConsistencyWorld world) =>
        world.Rig.Alerts.Active.Any(alert => alert is { Kind: "disk", Target: Target });
}
