using System.Text.Json;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Changes of a guest's hardware.</summary>
internal static class HardwareSteps
{
    private static readonly string[] FixTools = ["update_guest", "update_disk", "attach_disk", "eject_iso"];

    /// <summary>The source stays as an unused disk, which the health check then reports.</summary>
    public static async Task<string?> MoveDiskAsync(ConsistencyWorld world)
    {
        var storage = world.Pick("nfs", "local-lvm");
        return await world.TryRunAsync(
            "move_disk",
            new
            {
                guest = 105,
                disk = "scsi0",
                storage,
            }
        )
            ? $"a user moves the disk of spare (105) to {storage}"
            : null;
    }

    public static async Task<string?> ApplyRecommendationAsync(ConsistencyWorld world)
    {
        var fixes = (await world.ListAsync("/api/findings"))
            .SelectMany(recommendation =>
                recommendation.GetProperty("proposals").EnumerateArray().Append(recommendation.GetProperty("proposal"))
            )
            .Where(fix => fix.ValueKind is JsonValueKind.Object && FixTools.Contains(fix.GetText("tool")))
            .ToList();
        if (fixes.Count == 0)
        {
            return null;
        }

        var chosen = world.Pick(fixes);
        return await world.TryRunAsync(chosen.GetText("tool")!, JsonElement.Parse(chosen.GetText("arguments")!))
            ? $"a user applies a recommendation: {chosen.GetText("description")}"
            : null;
    }
}
