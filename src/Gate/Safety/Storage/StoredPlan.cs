using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The JSON in an approval's <c>plan</c> column: the plan, and the facts that have no column of their own.</summary>
internal sealed record StoredPlan(ShownPlan Plan, string BareReason, bool IsWithdrawn = false, bool IsReplaced = false)
{
    public const string WithdrawnField = "withdrawn";
    public const string ReplacedField = "replaced";
    private const string BareReasonField = "bareReason";

    public static StoredPlan Read(string text)
    {
        var json = JsonNode.Parse(text)!;
        return new(
            json.Deserialize(SafetyJson.Default.ShownPlan)!,
            (string)json[BareReasonField]!,
            (bool?)json[WithdrawnField] is true,
            (bool?)json[ReplacedField] is true
        );
    }

    public string Serialize()
    {
        var json = JsonSerializer.SerializeToNode(Plan, SafetyJson.Default.ShownPlan)!;
        json[BareReasonField] = BareReason;
        json[WithdrawnField] = IsWithdrawn;
        json[ReplacedField] = IsReplaced;
        return json.ToJsonString();
    }
}
