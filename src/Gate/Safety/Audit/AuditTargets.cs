using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The targets of a call in the payload of its audit row.</summary>
public static class AuditTargets
{
    internal const string DetailsField = "targetDetails";
    private const string LabelsField = "targets";

    public static IReadOnlyList<NamedTarget> Read(JsonNode? payload) =>
        payload?[DetailsField]?.Deserialize(SafetyJson.Default.ListNamedTarget) ?? [];

    internal static List<string> ReadLabels(JsonNode? payload) =>
        [.. (payload?[LabelsField] as JsonArray ?? []).Select(label => $"{label}")];

    internal static void Write(JsonObject payload, IReadOnlyList<Touched> targets)
    {
        payload[LabelsField] = new JsonArray([.. targets.Select(t => (JsonNode)ProtectedTargets.Label(t.State))]);
        if (targets.Count > 0)
        {
            List<NamedTarget> details = [.. targets.Select(t => NamedTarget.FromState(t.State))];
            payload[DetailsField] = JsonSerializer.SerializeToNode(details, SafetyJson.Default.ListNamedTarget);
        }
    }
}
