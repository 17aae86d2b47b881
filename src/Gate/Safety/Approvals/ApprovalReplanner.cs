using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Gives a pending request a new plan, after an edit or a change that matters. The request keeps its ID, so the chat,
/// client or runbook that waits for it continues with the new approval.
/// </summary>
internal sealed class ApprovalReplanner(KernelContext context, CallAuthorizer authorizer, ApprovalValidator validator)
{
    /// <summary>Replaces the call of a request. Returns the refusal if the gate does not permit the edited call.</summary>
    public Verdict? Edit(SafetyTransaction transaction, Approval original, PreparedToolCall call, string editor)
    {
        var reason = new Verdict(VerdictCode.NeedsHuman, "The call was edited and needs approval.");
        var (edited, refusal) = Replan(transaction, original, call, reason);
        if (edited is not null)
        {
            transaction.Approvals.Replace(edited, editor);
        }

        return refusal;
    }

    /// <summary>
    /// Replaces a plan that is no longer true, and returns the refusal of its approval. Returns null if the plan holds,
    /// or if the gate refuses the call, which using the approval then reports.
    /// </summary>
    public Verdict? Renew(SafetyTransaction transaction, Approval original, PreparedToolCall? call)
    {
        if (call is null || call.Digest != original.Digest)
        {
            return null;
        }

        var changes = validator.FindChanges(original, call);
        var reason = new Verdict(original.Verdict, original.Why) { BareReason = original.BareReason };
        if (changes.Count == 0 || Replan(transaction, original, call, reason).Value is not { } renewed)
        {
            return null;
        }

        // A user who edited the call still cannot approve it under the two-person rule.
        var plan = renewed.Plan with { WhatChanged = changes };
        transaction.Approvals.Replace(
            renewed with
            {
                Plan = plan,
                Seen = PlanRenderer.ComputeDigest(plan),
            },
            original.DecidedBy
        );
        return new(VerdictCode.DenyState, BasisComparer.Explain(changes)) { Cause = CauseCode.TargetsChanged };
    }

    /// <param name="transaction">The transaction that stores the request.</param>
    /// <param name="original">The pending request.</param>
    /// <param name="call">The call as it is now.</param>
    /// <param name="reason">Why the call waits if the gate would allow it at once.</param>
    private Result<Approval, Verdict> Replan(
        SafetyTransaction transaction,
        Approval original,
        PreparedToolCall call,
        Verdict reason
    )
    {
        var caller = JsonSerializer.Deserialize(original.Caller, SafetyJson.Default.Caller)!;

        // The call inherits the taint of the original call.
        var turn = new Turn(original.Channel, original.Conversation)
        {
            Reason = original.Plan.ModelSays,
            // In a conversation, a call that sends data out can have asked despite that taint.
            ConfirmsUnrequestedCalls = call.Tool.Sends || call.Steps.Any(step => step.Call.Tool.Sends),
        };
        foreach (var source in original.Plan.UntrustedSources)
        {
            turn.Mark(source);
        }

        if (FileConsentRules.NeedsConsent(call))
        {
            call = call with { WithoutFileConsent = original.Plan.AsksForFileConsent?.Recipient };
        }

        var kill = context.KillSwitch.Read(transaction);
        var verdict = authorizer.EvaluateWithoutLimits(call, caller, turn, kill, transaction.Settings.IsKeywordSet);
        if (!verdict.Allows && !verdict.Waits)
        {
            return verdict;
        }

        var pendingVerdict = verdict.Waits ? verdict : reason;
        var request = authorizer.CreateApproval(
            call,
            caller,
            turn,
            original.AuditId,
            pendingVerdict,
            context.Clock.Now
        );
        return request with { Id = original.Id };
    }
}
