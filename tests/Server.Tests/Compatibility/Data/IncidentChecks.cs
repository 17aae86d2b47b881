using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Up to format 4, an incident had its own acknowledgement and silence, and repeated its alert's evidence.</summary>
internal static class IncidentChecks
{
    /// <summary>Expects the silence of each incident on its alert. The list of incidents repeats their own reads.</summary>
    public static void UpdateReads(JsonArray reads)
    {
        var alerts = FindItems(reads, "/api/alerts").ToLookup(alert => $"{alert["id"]}");
        foreach (var incident in FindItems(reads, "/api/incidents?"))
        {
            Assert.Contains(reads, read => $"{read!["path"]}" == $"/api/incidents/{incident["id"]}");
            foreach (var alert in alerts[$"{incident["alerts"]![0]}"])
            {
                alert["silencedUntil"] ??= incident["silencedUntil"]?.DeepClone();
            }
        }

        reads.RemoveAll(read => HasPath(read, "/api/incidents?"));
    }

    /// <summary>Adds to the response for an incident what its problem now holds.</summary>
    public static async Task AddProblemAsync(JsonNode response, JsonClient user)
    {
        if (response is not JsonObject fields || fields["incident"] is not JsonObject incident)
        {
            return;
        }

        var problem = (await user.GetAsync($"/api/problems/{incident["id"]}"))["problem"]!;
        incident["acknowledgedBy"] = problem["acknowledgedBy"]?.DeepClone();
        incident["silencedUntil"] = problem["silencedUntil"]?.DeepClone();
        incident["quiet"] = problem["silencedUntil"] is not null && problem["silencedBy"] is null;

        var alerts = (await user.GetAsync("/api/alerts"))["items"]!.AsArray();
        var alert = alerts.Single(item => $"{item!["id"]}" == $"{incident["alerts"]![0]}")!;
        var evidence = alert["evidence"]!.AsArray().Concat(incident["evidence"]!.AsArray());
        incident["evidence"] = new JsonArray([.. evidence.Select(item => item!.DeepClone())]);
    }

    private static List<JsonNode> FindItems(JsonArray reads, string path) =>
        [
            .. reads
                .Where(read => HasPath(read, path))
                .SelectMany(read => read!["expected"]!["items"]!.AsArray())
                .OfType<JsonNode>(),
        ];

    private static bool HasPath(JsonNode? read, string prefix) =>
        $"{read!["path"]}".StartsWith(prefix, StringComparison.Ordinal);
}
