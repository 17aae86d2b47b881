namespace Jarvis.Safety;

/// <summary>
/// The pause after a denial. It keeps a model or a script from asking again, and does not bind the user who denied.
/// </summary>
internal static class DenialRules
{
    public static Verdict Refuse(DateTimeOffset until) =>
        new(
            VerdictCode.DenyReplay,
            $"A user denied this, so it cannot be requested again until {TimeText.Format(until)}. "
                + "That user can still request it with a command in their own chat, and any operator in the dashboard."
        );

    /// <summary>Returns the key that a denial is stored under. A denied consent covers all files.</summary>
    public static string GetKey(Approval approval) =>
        CallAuthorizer.DenialKey(
            approval.Person,
            approval.Actor,
            approval.IsOnlyFileConsent
                ? GetConsentDigest(approval.Plan.AsksForFileConsent!.Recipient, approval.Conversation)
                : approval.Digest
        );

    /// <summary>Returns the end of the pause that binds the call, or null.</summary>
    public static DateTimeOffset? FindEnd(
        SafetyTransaction transaction,
        PreparedToolCall call,
        Caller caller,
        Turn turn
    )
    {
        // A denied call cannot be requested again as a step of a job either.
        var parts = call.Steps.Select(step => step.Call).Append(call);
        var ends = parts.Select(part => Find(part.Digest, IsRequested(part)));
        return call.WithoutFileConsent is { } recipient
            ? ends.Append(Find(GetConsentDigest(recipient, turn.Conversation), turn.Said is not null)).Max()
            : ends.Max();

        bool IsRequested(PreparedToolCall part) =>
            turn.WasRequested(part.Tool.Name, part.Targets)
            || (part.Steps.Count > 0 && part.Steps.All(step => IsRequested(step.Call)));

        DateTimeOffset? Find(string digest, bool isRequested)
        {
            var key = CallAuthorizer.DenialKey(caller.Person, caller.Actor, digest);
            if (transaction.Limits.FindDenial(key) is not { } denial)
            {
                return null;
            }

            // The message that led to the denied request is older than the denial.
            var isNewMessage = caller is Caller.Model && !turn.HasRequestedApproval(denial.Approval);
            var isOwnDenial = transaction.Approvals.Find(denial.Approval)?.DecidedBy == caller.Person;
            return isRequested && isNewMessage && isOwnDenial ? null : denial.Until;
        }
    }

    private static string GetConsentDigest(FileRecipient recipient, string conversation) =>
        recipient.IsKey ? recipient.Id : $"{recipient.Id}|{conversation}";
}
