using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// The rules for a call whose plan has <see cref="Plan.AsksForSecret"/>. The secret goes from the approver's decision
/// directly to the run. It is never stored, so the approval stays bound to the call and the plan that were shown.
/// </summary>
internal static class SecretRules
{
    /// <summary>The refusal of a call that would run without an approver.</summary>
    public static Verdict RefuseUnattended(SecretRequest secret) =>
        new(
            VerdictCode.DenyArgs,
            $"This action needs the {secret.Argument}, and no approver would be asked for it. "
                + $"Run the action by itself, and enter the {secret.Argument}."
        )
        {
            Argument = secret.Argument,
        };

    /// <exception cref="InvalidArgumentsException">The call asks for a secret.</exception>
    public static void RequireNone(PreparedToolCall call, string container)
    {
        if (call.Plan?.AsksForSecret is { } secret)
        {
            throw new InvalidArgumentsException(
                $"This action needs the {secret.Argument}, which a {container} cannot store. Run the action by itself."
            );
        }
    }

    /// <summary>Checks that a decision has a valid secret if, and only if, the plan asks for one.</summary>
    public static Verdict? CheckDecision(Tool? tool, SecretRequest? secret, Decision.Approve approve)
    {
        if (secret is null || tool is null)
        {
            return approve.Secret is null ? null : new(VerdictCode.DenyArgs, "This request asks for no secret.");
        }

        if (approve.Secret is null || !approve.Run)
        {
            return RefuseWithoutSecret(secret);
        }

        try
        {
            Bind(tool, secret, approve.Secret);
            return null;
        }
        catch (InvalidArgumentsException e)
        {
            return new(VerdictCode.DenyArgs, e.Message) { Argument = secret.Argument };
        }
    }

    public static Verdict RefuseWithoutSecret(SecretRequest secret) =>
        new(
            VerdictCode.DenyArgs,
            $"This action needs the {secret.Argument}. Enter it in the dashboard when you approve."
        )
        {
            Argument = secret.Argument,
        };

    /// <summary>Returns the call with the approver's secret among the values that its tool receives.</summary>
    public static PreparedToolCall AddSecret(PreparedToolCall call, string? text)
    {
        if (call.Plan?.AsksForSecret is not { } secret || text is null)
        {
            return call;
        }

        var (index, value) = Bind(call.Tool, secret, text);
        object?[] values = [.. call.Values];
        values[index] = value;
        return call with { Values = values };
    }

    private static (int Index, object? Value) Bind(Tool tool, SecretRequest secret, string text)
    {
        var (index, parameter) = tool
            .Parameters.Members.Index()
            .Single(member => member.Item.Name == secret.Argument && member.Item.Type == typeof(SecretText));
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(JsonValue.Create(text).ToJsonString()));
        reader.Read();
        return (index, parameter.ParameterType.Read(ref reader, secret.Argument));
    }
}
