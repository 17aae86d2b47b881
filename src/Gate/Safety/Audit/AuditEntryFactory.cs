using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Creates audit entries and their payloads, with secrets redacted and control characters escaped.</summary>
internal sealed class AuditEntryFactory(SafetyRules rules, TimeProvider time)
{
    public string NewId() => Guid.CreateVersion7(time.GetUtcNow()).ToString("N");

    public static AuditEntry Create(
        string id,
        AuditPart part,
        Caller caller,
        Turn turn,
        string tool,
        Tier tier,
        string verdict,
        JsonObject payload,
        string approval = "",
        string digest = ""
    ) =>
        new()
        {
            Id = id,
            Part = part,
            Kind = caller.Kind,
            Actor = PlainText.Shown(caller.Actor, 200),
            Channel = PlainText.Shown(turn.Channel, 60),
            Tool = PlainText.Shown(tool, 100),
            Tier = tier,
            Verdict = verdict,
            Approval = approval,
            Digest = digest,
            Payload = payload.ToJsonString(),
        };

    public static void AddVerification(JsonObject payload, Verification? verification)
    {
        if (verification is not null)
        {
            payload["verification"] = JsonSerializer.SerializeToNode(verification, SafetyJson.Default.Verification);
        }
    }

    /// <summary>Stores the causes that are not shown as a plain refusal.</summary>
    public static void AddCause(JsonObject payload, CauseCode? cause)
    {
        if (cause is CauseCode.NothingToDo or CauseCode.TargetsChanged)
        {
            payload["cause"] = cause.Value.ToString();
        }
    }

    public JsonObject CreatePayload(PreparedToolCall? call, Verdict verdict, Caller caller)
    {
        var payload = new JsonObject { ["why"] = PlainText.Shown(rules.Output.Redact(verdict.Why), 1000) };
        if (verdict.Consent != Consent.None)
        {
            payload["consent"] = verdict.Consent.ToString();
        }

        AddCause(payload, verdict.Cause);
        if (caller.Person is { } person)
        {
            payload["person"] = PlainText.Shown(person, 100);
        }

        if (caller is Caller.Operator { BreakGlass: { } breakGlass } && verdict.Consent == Consent.BreakGlass)
        {
            payload["breakGlass"] = PlainText.Shown(rules.Output.Redact(breakGlass.Reason), 500);
        }

        if (call is null)
        {
            return payload;
        }

        payload["arguments"] = JsonNode.Parse(rules.Output.RedactArguments(call.CanonicalArguments));
        AuditTargets.Write(payload, call.Targets);
        return payload;
    }
}
