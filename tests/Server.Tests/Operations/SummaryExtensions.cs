using System.Text.Json;

namespace Jarvis.Server.Tests.Operations;

internal static class SummaryExtensions
{
    /// <summary>Returns each target of a finished run with its outcome, such as "web (100) done".</summary>
    public static List<string> ListTargets(this JsonElement run) =>
        [
            .. run.GetProperty("summary")
                .GetProperty("targets")
                .EnumerateArray()
                .Select(target => $"{target.GetProperty("target")} {target.GetProperty("outcome")}"),
        ];
}
