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

    /// <summary>Returns the call with the approver's secret, which its run receives.</summary>
    public static PreparedToolCall AddSecret(PreparedToolCall call, string? text) =>
        call.Plan?.AsksForSecret is { } secret && text is not null
            ? call with
            {
                EnteredSecret = Bind(call.Tool, secret, text),
            }
            : call;

    private static SecretText Bind(Tool tool, SecretRequest secret, string text)
    {
        var parameter = tool.Parameters.Members.Single(member =>
            member.Name == secret.Argument && member.Type == typeof(SecretText)
        );
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(JsonValue.Create(text).ToJsonString()));
        reader.Read();
        return (SecretText)parameter.ParameterType.Read(ref reader, secret.Argument)!;
    }
}
