using System.Text.Json;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Reads a plan as the API returns it.</summary>
internal static class PlanExtensions
{
    public static JsonElement GetWarning(this JsonElement plan, string text) =>
        Assert.Single(plan.GetProperty("warningDetails").EnumerateArray(), warning =>
            warning.GetProperty("text").GetString()!.Contains(text, StringComparison.Ordinal)
        );

    public static string? GetSeverity(this JsonElement plan, string text) =>
        plan.GetWarning(text).GetProperty("severity").GetString();
}
