using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// The gate's rule for file content: a call that can return it to a hosted model or an API key waits for a user, unless
/// one has agreed before. It is an ordinary approval request, so every channel knows how to wait for it.
/// </summary>
internal static class FileConsentRules
{
    private const int MaxPathLength = 300;

    /// <summary>Whether the call, or a step of its job, cannot run for a recipient without consent.</summary>
    public static bool NeedsConsent(PreparedToolCall call) =>
        call
            .Steps.Select(step => step.Call)
            .Prepend(call)
            .Any(part =>
                part.Tool.FileContent is { IsOptional: false } or null
                && MayReturnFiles(part.Tool, JsonElement.Parse(part.CanonicalArguments))
            );

    public static bool MayReturnFiles(Tool tool, JsonElement arguments)
    {
        if (tool.FileContent is { } declared)
        {
            return declared.OnlyWith is null
                || GetArgument(arguments, declared.OnlyWith).ValueKind
                    is not (JsonValueKind.Undefined or JsonValueKind.Null);
        }

        return tool.Parameters.Members.Any(member =>
            member.Type == typeof(ReadCommand)
            && ReadCommand.PrintsFiles(GetArgument(arguments, member.Name).ToString())
        );
    }

    /// <summary>Returns an undefined value if the argument is missing.</summary>
    public static JsonElement GetArgument(JsonElement arguments, string name) =>
        arguments.ValueKind is JsonValueKind.Object && arguments.TryGetProperty(name, out var value) ? value : default;

    /// <summary>Evaluates a call that lacks consent. Returns null for other calls.</summary>
    /// <param name="call">The call, which no other rule refuses.</param>
    /// <param name="evaluate">The gate's decision on a call.</param>
    public static Verdict? Evaluate(GateInput call, Func<GateInput, Verdict> evaluate)
    {
        if (call.WithoutFileConsent is not { } recipient)
        {
            return null;
        }

        var verdict = evaluate(call with { WithoutFileConsent = null });
        if (!verdict.Allows)
        {
            return verdict;
        }

        var reason = $"A user must agree before {recipient.Name} reads the content of files.";
        if (call.IsQuestion)
        {
            var page = recipient.IsKey ? "API keys or Connected apps" : "Models";
            return Refuse(
                VerdictCode.DenyRole,
                $"{reason} No user is present to ask. An administrator can allow it under Settings → {page}."
            );
        }

        if (call.DeniedUntil is { } until && until > call.Now)
        {
            return DenialRules.Refuse(until);
        }

        if (call.AwaitsFileConsent)
        {
            return Refuse(
                VerdictCode.DenyState,
                $"{reason} An earlier request for that is waiting in Jarvis. Repeat this call after it is approved."
            );
        }

        return call.RequestsLeft < 1
            ? SafetyGate.TooManyRequests
            : new(VerdictCode.NeedsHuman, reason) { BareReason = "", Cause = CauseCode.FileConsent };
    }

    /// <summary>Whether a user has yet to decide on an earlier read of the same recipient. One request is enough.</summary>
    public static bool IsAwaited(SafetyTransaction transaction, PreparedToolCall call, Turn turn) =>
        call.WithoutFileConsent is { } recipient
        && transaction
            .Approvals.List(openOnly: true, int.MaxValue)
            .Exists(approval =>
                approval is { State: ApprovalState.Requested, IsOnlyFileConsent: true }
                && approval.Plan.AsksForFileConsent!.Recipient == recipient
                && (recipient.IsKey || approval.Conversation == turn.Conversation)
            );

    /// <summary>Returns the plan with the consent that its approval gives, which the approver must see.</summary>
    public static ShownPlan AddRequest(ShownPlan plan, PreparedToolCall call, Verdict verdict, OutputPolicy output)
    {
        if (call.WithoutFileConsent is not { } recipient)
        {
            return plan;
        }

        if (verdict.Cause is CauseCode.FileConsent && call.Tool.OnlyReads)
        {
            var path = call.Values.SelectMany(ListPaths).FirstOrDefault();
            var start = path is null
                ? ""
                : $", starting with {PlainText.Shown(output.RedactWords(path), MaxPathLength)}";
            return plan with
            {
                Summary = $"Let {recipient.Name} read the content of files{start}.",
                Headline = null,
                HasOwnSummary = true,
                AsksForFileConsent = new(recipient, IsOnlyReason: true),
            };
        }

        var extent = recipient.IsKey ? "for one hour" : "in this conversation";
        var warning = $"The output can quote files, so approving also lets {recipient.Name} read files {extent}.";
        return plan with
        {
            WarningDetails =
            [
                .. plan
                    .WarningDetails.Append(new(warning, WarningSeverity.Warning, CauseCode.FileConsent))
                    .OrderByDescending(entry => entry.Severity),
            ],
            AsksForFileConsent = new(recipient, IsOnlyReason: false),
        };
    }

    /// <summary>Only a user who manages the model or key can agree for always, and only in the dashboard.</summary>
    public static Verdict? CheckDecision(Approval approval, Decision.Approve approve, Caller by)
    {
        if (!approve.AllowsFilesAlways)
        {
            return null;
        }

        if (approval.Plan.AsksForFileConsent?.Recipient is not { } recipient)
        {
            return new(VerdictCode.DenyArgs, "This request does not ask to read files.");
        }

        var isManager = by is { Role: Role.Admin, Access: null } || (recipient.IsKey && by.Person == approval.Person);
        return by is Caller.Operator && isManager
            ? null
            : new(
                VerdictCode.DenyRole,
                "Only an administrator or the key's owner can allow this always, in the dashboard."
            );
    }

    private static IEnumerable<string> ListPaths(object? value) =>
        value switch
        {
            RemotePath path => [path.Value],
            ReadCommand command => command.Paths,
            _ => [],
        };

    private static Verdict Refuse(VerdictCode code, string reason) =>
        new(code, reason) { Cause = CauseCode.FileConsent };
}
