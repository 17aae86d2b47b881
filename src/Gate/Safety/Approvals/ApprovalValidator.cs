using System.Text;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Checks approvals, both when a user approves a request and when the approved call runs. An approval can be used once,
/// only for the call it was given for, and only if its basis, the rules and the users' roles have not changed.
/// Each check that returns a verdict returns the refusal, or null if the check passes.
/// </summary>
/// <remarks>
/// <see cref="SafetyGate"/> decides whether a call needs approval, <see cref="Approvals"/> records the user's decision,
/// and <see cref="ApprovalExecutor"/> consumes the approval and runs the call.
/// </remarks>
internal sealed class ApprovalValidator(KernelContext context, CallAuthorizer authorizer)
{
    private const string RulesChanged = "The safety rules have changed.";

    /// <summary>
    /// Only a signed-in user who still has the operator role can decide. Returns the refusal, or null.
    /// </summary>
    public async Task<Verdict?> AuthorizeApproverAsync(Caller by, CancellationToken cancellationToken)
    {
        if (by is not Caller.Operator { Role: >= Role.Operator } user)
        {
            return new(
                VerdictCode.DenyRole,
                "Only a signed-in user with the operator role can approve or deny requests."
            );
        }

        return await context.Host.RoleOf(user.User, cancellationToken) is >= Role.Operator
            ? null
            : new(VerdictCode.DenyRole, "This account can no longer approve or deny requests.");
    }

    /// <summary>Checks that a request still awaits a decision.</summary>
    public Verdict? CheckPending(SafetyTransaction transaction, string id) =>
        transaction.Approvals.Find(id) switch
        {
            null => new(VerdictCode.DenyReplay, "The approval request was not found."),
            { State: ApprovalState.Expired } => new(VerdictCode.DenyExpired, "The approval request has expired."),
            { State: ApprovalState.Requested } approval => approval.ExpiresAt > context.Clock.Now
                ? null
                : new(VerdictCode.DenyExpired, "The approval request has expired."),
            { State: ApprovalState.Approved } => new(VerdictCode.DenyReplay, "The request has already been approved."),
            { IsWithdrawn: true } => new(VerdictCode.DenyReplay, "The request was withdrawn."),
            { State: ApprovalState.Denied } => new(VerdictCode.DenyReplay, "The request was denied."),
            _ => new(VerdictCode.DenyReplay, "The approval has already been used."),
        };

    /// <summary>Checks the kill switch, the two-person rule, the reviewed plan, and the keyword or passkey.</summary>
    public Verdict? CheckCanApprove(
        SafetyTransaction transaction,
        Approval approval,
        Decision.Approve approve,
        Caller by,
        DateTimeOffset now
    )
    {
        if (context.KillSwitch.Read(transaction).Active && approval.Tier > Tier.Green)
        {
            return new(VerdictCode.DenyKill, "The kill switch is on.");
        }

        if (approval.TwoPersons && (approval.DecidedBy ?? approval.Person) == by.Person)
        {
            return new(VerdictCode.DenyRole, "You cannot approve your own request. Another user must approve it.");
        }

        if (approve.Seen is { } seen && seen != approval.Seen)
        {
            return new(VerdictCode.DenyState, "The plan has changed since you viewed it. Review it again.")
            {
                Cause = CauseCode.TargetsChanged,
            };
        }

        if (approve.Seen is null && approval.Plan.WhatChanged is not null)
        {
            return new(VerdictCode.DenyState, "The request has a new plan. Review it, and send its seen value.");
        }

        if (MessengerRules.CheckApproval(approval, by) is { } notInMessenger)
        {
            return notInMessenger;
        }

        if (UserOnlyRules.CheckUser(context.Catalogue.Find(approval.Tool), by, now) is { } refusal)
        {
            return refusal;
        }

        if (CheckStepApprover(approval, by, now) is { } stepRefusal)
        {
            return stepRefusal;
        }

        var toolNames = (approval.Plan.Steps ?? []).Select(step => step.Tool).Append(approval.Tool);
        if (by.Role < Role.Admin && toolNames.Any(name => context.Catalogue.Find(name) is { AdminApproves: true }))
        {
            return new(VerdictCode.DenyRole, "Only an administrator can approve this action.");
        }

        if (FileConsentRules.CheckDecision(approval, approve, by) is { } consentRefusal)
        {
            return consentRefusal;
        }

        var tool = context.Catalogue.Find(approval.Tool);
        if (SecretRules.CheckDecision(tool, approval.Plan.AsksForSecret, approve) is { } secretRefusal)
        {
            return secretRefusal;
        }

        if (!approval.KeywordRequired)
        {
            return null;
        }

        // Clearing the keyword turns ORANGE calls off, also for passkeys.
        if (approve.Passkey is { } passkey && transaction.Settings.IsKeywordSet)
        {
            return passkey == new PasskeyProof(by.Person!, approval.Id, approval.Seen)
                ? null
                : new(VerdictCode.NeedsFactor, "The passkey was verified for another user, request or plan.");
        }

        return transaction.Settings.CheckKeyword(approve.Keyword, now) switch
        {
            KeywordCheckResult.Correct => null,
            KeywordCheckResult.Incorrect => new(VerdictCode.NeedsFactor, "The approval passphrase is incorrect."),
            KeywordCheckResult.Locked => new(
                VerdictCode.NeedsFactor,
                "The approval passphrase is locked for 15 minutes after five failed attempts."
            ),
            _ => new(VerdictCode.DenyState, "No approval passphrase is set. An administrator can set one in Settings."),
        };
    }

    /// <summary>Whether a repeated call has the approval's caller, conversation, tool and arguments.</summary>
    public async Task<bool> MatchesCallAsync(
        Approval approval,
        string tool,
        ReadOnlyMemory<byte> json,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        if (approval.Actor != caller.Actor || approval.Conversation != turn.Conversation)
        {
            return false;
        }

        if (tool != approval.Tool || context.Catalogue.Find(tool) is not { } definition)
        {
            return false;
        }

        try
        {
            return (await context.Preparer.PrepareAsync(definition, json, cancellationToken)).Digest == approval.Digest;
        }
        catch (InvalidArgumentsException)
        {
            return false;
        }
    }

    /// <summary>Plans the call of a request again, or returns the reason why that is impossible.</summary>
    public async Task<Result<PreparedToolCall, Verdict>> PrepareAgainAsync(Approval approval)
    {
        if (context.Catalogue.Find(approval.Tool) is not { } tool)
        {
            return Outdated(RulesChanged);
        }

        try
        {
            var caller = JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)!;
            using var scope = AmbientScope.Enter(caller.Access);
            var arguments = Encoding.UTF8.GetBytes(approval.Arguments);
            return await context.Preparer.PrepareAsync(tool, arguments, CancellationToken.None);
        }
        catch (InvalidArgumentsException e)
        {
            return Outdated(e.Message);
        }
        catch (Exception e)
        {
            return ToolCallPreparer.TargetsUnreadable(e, context.Rules.Output);
        }
    }

    /// <summary>Returns a sentence for each change since the request that matters to its approval.</summary>
    public IReadOnlyList<string> FindChanges(Approval approval, PreparedToolCall call)
    {
        if (ApprovalBasis.Read(approval.Basis) is not { } basis)
        {
            return ["Jarvis was updated."];
        }

        List<string> changes = [.. new BasisComparer(context.Rules.Output).Compare(basis, call)];
        if (approval.Policy != context.Rules.Version)
        {
            changes.Add(RulesChanged);
        }

        if (authorizer.RequiresTwoPersons(call) && !approval.TwoPersons && !approval.IsOnlyFileConsent)
        {
            changes.Add("The two-person rule now applies to a target.");
        }

        return changes;
    }

    /// <summary>Returns the call as it is now, or the reason why the approval no longer covers it.</summary>
    /// <param name="approval">The approval.</param>
    /// <param name="caller">The caller that requested it.</param>
    /// <param name="prepared">The result of <see cref="PrepareAgainAsync"/>, if it has just run.</param>
    /// <param name="cancellationToken">Cancels the checks.</param>
    public async Task<Result<PreparedToolCall, Verdict>> RevalidateAsync(
        Approval approval,
        Caller caller,
        Result<PreparedToolCall, Verdict>? prepared,
        CancellationToken cancellationToken
    )
    {
        if (CheckUsable(approval) is { } refusal)
        {
            return refusal;
        }

        try
        {
            context.InjectFault(FaultPoint.Redeem);
            if (await DeletedAccounts.CheckAsync(caller, context.Host, cancellationToken) is { } deleted)
            {
                return deleted;
            }

            var (call, unprepared) = prepared ?? await PrepareAgainAsync(approval);
            if (call is null)
            {
                return unprepared!;
            }

            if (call.Digest != approval.Digest)
            {
                return Outdated("The call differs from the one that was shown.");
            }

            if (FindChanges(approval, call).Count > 0)
            {
                return DescribeLapse(approval, call);
            }

            if (await GetRoleAsync(approval.DecidedBy, cancellationToken) < Role.Operator)
            {
                return new Verdict(VerdictCode.DenyRole, "The approver no longer has permission to approve calls.");
            }

            var minRole = call.Tier is Tier.Green ? call.Tool.MinRole : Role.Operator;
            if (caller.Person is not null && await GetRoleAsync(caller.Person, cancellationToken) < minRole)
            {
                return new Verdict(
                    VerdictCode.DenyRole,
                    "The requesting user no longer has permission to make changes."
                );
            }

            if (await CheckScopesAsync(approval, caller, cancellationToken) is { } narrowed)
            {
                return narrowed;
            }

            if (await InclusionRules.CheckApprovalAsync(call, approval, context.Host, cancellationToken) is { } refused)
            {
                return refused;
            }

            return call;
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            return ToolCallPreparer.TargetsUnreadable(e, context.Rules.Output);
        }
    }

    /// <summary>The final check. It must run in the transaction that consumes the approval.</summary>
    public Verdict? CheckBeforeUse(
        SafetyTransaction transaction,
        Approval approval,
        PreparedToolCall call,
        Caller caller,
        Turn turn
    )
    {
        if (CheckUsable(approval) is { } refusal)
        {
            return refusal;
        }

        if (approval.Digest != call.Digest)
        {
            return AlreadyUsed;
        }

        var verdict = authorizer.EvaluateWithoutLimits(
            CallAuthorizer.CheckConflicts(transaction, call, caller),
            caller,
            turn,
            context.KillSwitch.Read(transaction),
            keywordSet: true
        );
        if (verdict is { Allows: false, Waits: false })
        {
            return verdict;
        }

        if (verdict.Code == VerdictCode.NeedsFactor && approval.Verdict != VerdictCode.NeedsFactor)
        {
            return Outdated("The call now requires the approval passphrase.");
        }

        return JobStarter.CheckLimit(transaction, call, caller);
    }

    /// <summary>Checks that a user with a scope can access the request. Other requests do not exist for them.</summary>
    public Verdict? CheckAccess(string id, Caller by) =>
        by.Access is null
        || context.Store.Write(transaction => transaction.Approvals.Find(id)) is { } approval
            && ScopeRules.CanAccess(approval, by.Access)
            ? null
            : new(VerdictCode.DenyReplay, "The approval request was not found.");

    // An edit can add a step to another user's job, so the approver needs the role of each step too.
    private Verdict? CheckStepApprover(Approval approval, Caller by, DateTimeOffset now) =>
        (approval.Plan.Steps ?? [])
            .Select(step => context.Catalogue.Find(step.Tool))
            .Select(tool =>
                by.Role < tool?.MinRole
                    ? new(VerdictCode.DenyRole, $"A step of this job requires the {tool.MinRole} role.")
                    : UserOnlyRules.CheckUser(tool, by, now)
            )
            .FirstOrDefault(refusal => refusal is not null);

    // The call runs with the scope that its caller had when it was requested.
    private async Task<Verdict?> CheckScopesAsync(Approval approval, Caller caller, CancellationToken cancellationToken)
    {
        foreach (var user in new[] { caller.Person, approval.DecidedBy }.OfType<string>().Distinct())
        {
            if (await context.Host.ScopeOf(user, cancellationToken) is { } scope && !scope.Contains(caller.Access))
            {
                return new(VerdictCode.DenyRole, $"The scope of {user} has changed. Request the call again.");
            }
        }

        return null;
    }

    private async ValueTask<Role> GetRoleAsync(string? user, CancellationToken cancellationToken) =>
        user is not null && await context.Host.RoleOf(user, cancellationToken) is { } role ? role : (Role)(-1);

    /// <summary>Returns the reason why the approval's state prevents its use, or null.</summary>
    private Verdict? CheckUsable(Approval approval) =>
        approval.State switch
        {
            ApprovalState.Expired => Expired,
            ApprovalState.Requested or ApprovalState.Approved when approval.ExpiresAt <= context.Clock.Now => Expired,
            ApprovalState.Approved => null,
            ApprovalState.Requested => new(VerdictCode.DenyReplay, "The request has not been approved yet."),
            ApprovalState.Denied => new(VerdictCode.DenyReplay, "The request was denied."),
            _ => AlreadyUsed,
        };

    /// <summary>The reason reaches the requester, which can be a model, so it does not quote the new plan.</summary>
    private Verdict DescribeLapse(Approval approval, PreparedToolCall call)
    {
        if (call.StateError is { } error)
        {
            return Outdated(authorizer.Sanitize(error)) with { Cause = call.StateErrorCause };
        }

        var hasSameRules = approval.Policy == context.Rules.Version;
        return Outdated(hasSameRules ? "The targets have changed since the plan was shown." : RulesChanged);
    }

    private static Verdict Outdated(string reason) =>
        new(VerdictCode.DenyState, $"The approval is no longer valid: {reason.TrimEnd('.')}.");

    private static Verdict Expired { get; } =
        new(VerdictCode.DenyExpired, "The approval has expired. Request it again.");

    public static Verdict AlreadyUsed { get; } = new(VerdictCode.DenyReplay, "The approval has already been used.");
}
