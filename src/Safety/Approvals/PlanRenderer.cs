using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Builds the plan that a user approves from the prepared call, never from a model's description of it.
/// </summary>
internal sealed class PlanRenderer(OutputPolicy output)
{
    public const int MaxTextLength = 2000;
    private const string SnapshotNotice =
        "A safety snapshot (jarvis-…) is taken first, if the guest's storage supports snapshots. "
        + "It stays and uses space until you delete it.";

    public ShownPlan Render(PreparedToolCall call, Caller caller, Turn turn) =>
        new()
        {
            Tool = call.Tool.Name,
            Arguments = Sanitize(output.RedactArguments(call.CanonicalArguments), 20_000),
            Tier = call.Tier,
            RaisedBecause = Sanitize(call.EscalationReason),
            Summary = Sanitize(call.Plan?.Summary ?? $"{call.Tool.Name}: {call.Tool.Description}")!,
            Changes =
            [
                .. (call.Plan?.Changes ?? []).Select(c => new Change(
                    Sanitize(c.What)!,
                    Sanitize(c.Before),
                    Sanitize(c.After)
                )),
            ],
            Targets =
            [
                .. call.Targets.Select(t => new ShownTarget(
                    ProtectedTargets.Label(t.State),
                    t.Effect,
                    t.Effect >= Effect.Interrupts ? [.. t.State.Holds.Select(ProtectedTargets.Label)] : []
                )),
            ],
            Warnings =
            [
                .. call.Consequences.Select(c => Sanitize(c.Text)!),
                .. (call.Plan?.Warnings ?? []).Select(w => Sanitize(w)!),
                .. TakesSnapshot(call) ? (string[])[SnapshotNotice] : [],
            ],
            Duration = Sanitize(call.Plan?.Duration),
            Undo = Sanitize(call.Plan?.Undo),
            AskedAfterReading = caller is Caller.Operator ? [] : turn.Taints,
            ModelSays = Sanitize(turn.Reason),
        };

    /// <summary>Computes the digest that identifies the plan a user has reviewed.</summary>
    public static string ComputeDigest(ShownPlan plan) =>
        PreparedToolCall.Hash(JsonSerializer.Serialize(plan, SafetyJson.Default.ShownPlan))[..32];

    private static bool TakesSnapshot(PreparedToolCall call) =>
        call.Tool.SnapshotFirst && call.Tier > Tier.Green && call.Plan is not { WithoutSnapshot: true };

    private string? Sanitize(string? text) => text is null ? null : Sanitize(text, MaxTextLength);

    private string Sanitize(string text, int maxLength) => PlainText.Shown(output.Redact(text), maxLength);
}
