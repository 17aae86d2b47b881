using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The JSON in an approval's <c>plan</c> column: the plan, and the facts that have no column of their own.</summary>
internal sealed record StoredPlan(ShownPlan Plan, string? BareReason, bool IsWithdrawn)
{
    public const string WithdrawnField = "withdrawn";

    /// <summary>Rows of earlier releases lack this field.</summary>
    private const string BareReasonField = "bareReason";

    public static string Serialize(Approval approval)
    {
        var json = JsonSerializer.SerializeToNode(approval.Plan, SafetyJson.Default.ShownPlan)!;
        json[BareReasonField] = approval.BareReason;
        return json.ToJsonString();
    }

    /// <param name="text">The <c>plan</c> column.</param>
    /// <param name="why">The <c>why</c> column.</param>
    /// <param name="reason">The <c>reason</c> column.</param>
    public static StoredPlan Read(string text, string why, string? reason)
    {
        var json = JsonNode.Parse(text)!;
        var stored = new StoredPlan(
            json.Deserialize(SafetyJson.Default.ShownPlan)!,
            (string?)json[BareReasonField],
            (bool?)json[WithdrawnField] is true
        );
        return stored.BareReason is null ? OldApprovalReader.Complete(stored, why, reason) : stored;
    }
}
