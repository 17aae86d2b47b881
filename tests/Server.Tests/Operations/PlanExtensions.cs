using System.Text.Json;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Reads a plan as the API returns it.</summary>
internal static class PlanExtensions
{
    public static async Task<JsonElement> PreviewPlanAsync(this ToolRig rig, string tool, object args)
    {
        var (_, answer) = await rig.PreviewAsync(tool, args);
        Assert.True(answer.TryGetProperty("plan", out var plan), answer.ToString());
        return plan;
    }

    public static JsonElement GetWarningTexts(this JsonElement plan) =>
        JsonSerializer.SerializeToElement(
            plan.GetProperty("warningDetails").EnumerateArray().Select(warning => warning.GetProperty("text"))
        );

    public static JsonElement GetWarning(this JsonElement plan, string text) =>
        Assert.Single(plan.GetProperty("warningDetails").EnumerateArray(), warning =>
            warning.GetProperty("text").GetString()!.Contains(text, StringComparison.Ordinal)
        );

    public static string? GetSeverity(this JsonElement plan, string text) =>
        plan.GetWarning(text).GetProperty("severity").GetString();
}
