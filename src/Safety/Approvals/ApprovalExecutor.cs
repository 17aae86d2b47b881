using System.Text;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Runs an approved call. An approval is used once, only for the call it was given for, and only if nothing has changed
/// since.
/// </summary>
internal sealed class ApprovalExecutor(KernelContext context, CallAuthorizer authorizer)
{
    /// <summary>
    /// Handles a caller repeating a call that needed approval. The stored, approved arguments are the ones that run.
    /// </summary>
    public async Task<ToolOutcome> RepeatAsync(
        string approvalId,
        string tool,
        ReadOnlyMemory<byte> json,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        var id = context.AuditEntries.NewId();
        Approval? approval;
        try
        {
            approval = context.Store.Write(transaction => transaction.Approvals.Find(approvalId));
            if (
                approval is null
                || approval.Actor != caller.Actor
                || approval.Conversation != turn.Conversation
                || !await IsSameCallAsync(approval, tool, json, cancellationToken)
            )
            {
                return Refuse(
                    id,
                    tool,
                    caller,
                    turn,
                    new Verdict(VerdictCode.DenyReplay, "This call has not been approved.")
                );
            }
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            return Refuse(id, tool, caller, turn, ToolCallPreparer.TargetsUnreadable(e, context.Rules.Output));
        }

        return approval.State == ApprovalState.Requested && approval.ExpiresAt > context.Clock.Now
            ? new ToolOutcome.Waiting(approval)
            {
                AuditId = approval.AuditId,
                Verdict = new Verdict(approval.Verdict, approval.Why),
            }
            : await ExecuteAsync(approval, turn.AnswerAtOnce, turn);
    }

    /// <summary>
    /// Runs the approved call. It takes no cancellation token, because aborting the HTTP request does not withdraw the
    /// approval.
    /// </summary>
    public async Task<ToolOutcome> ExecuteAsync(Approval approval, bool answerAtOnce, Turn? repeatingTurn = null)
    {
        var cancellationToken = CancellationToken.None;
        var id = context.AuditEntries.NewId();
        var turn = new Turn(approval.Channel, approval.Conversation) { AnswerAtOnce = answerAtOnce };
        var caller = JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)!;
        var activeRun = context.Executor.Register(id, caller, writes: true);
        var started = false;
        try
        {
            var (call, verdict) = await RevalidateAsync(approval, caller, cancellationToken);
            if (call is not null && verdict is null)
            {
                verdict = Consume(approval, call, caller, turn, id);
            }

            if (call is null || verdict is not { Allows: true })
            {
                return InvalidateAndRefuse(id, approval, caller, turn, verdict!);
            }

            started = true;
            var outcome = await context.Executor.RunAsync(
                call,
                caller,
                turn,
                verdict,
                activeRun,
                recorded: true,
                cancellationToken
            );
            // The caller that repeated the call receives its output, and therefore its taint.
            foreach (var source in turn.Taints)
            {
                repeatingTurn?.Mark(source);
            }

            return outcome;
        }
        finally
        {
            if (!started)
            {
                context.Executor.Unregister(activeRun);
            }
        }
    }

    private async Task<bool> IsSameCallAsync(
        Approval approval,
        string tool,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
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

    /// <summary>Prepares the call again, or returns the reason why it no longer matches the approved call.</summary>
    private async Task<(PreparedToolCall? Call, Verdict? Refusal)> RevalidateAsync(
        Approval approval,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (CheckUsable(approval) is { } refusal)
        {
            return (null, refusal);
        }

        if (approval.Policy != context.Rules.Version || context.Catalogue.Find(approval.Tool) is not { } tool)
        {
            return (null, Outdated("the safety rules have changed"));
        }

        try
        {
            context.InjectFault(FaultPoint.Redeem);
            var call = await context.Preparer.PrepareAsync(
                tool,
                Encoding.UTF8.GetBytes(approval.Arguments),
                cancellationToken
            );
            if (call.Digest != approval.Digest || call.Fingerprint != approval.Fingerprint)
            {
                return (null, Outdated("the targets have changed since the plan was shown"));
            }

            if (await GetRoleAsync(approval.DecidedBy, cancellationToken) < Role.Operator)
            {
                return (null, new(VerdictCode.DenyRole, "The approver no longer has permission to approve calls."));
            }

            if (caller.Person is not null && await GetRoleAsync(caller.Person, cancellationToken) < Role.Operator)
            {
                return (
                    null,
                    new(VerdictCode.DenyRole, "The requesting user no longer has permission to make changes.")
                );
            }

            return (call, null);
        }
        catch (InvalidArgumentsException e)
        {
            return (null, Outdated(e.Message));
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            return (null, ToolCallPreparer.TargetsUnreadable(e, context.Rules.Output));
        }
    }

    private Verdict Consume(Approval original, PreparedToolCall call, Caller caller, Turn turn, string id)
    {
        try
        {
            return context.Store.Write(transaction =>
            {
                context.InjectFault(FaultPoint.Judge);
                var approval = transaction.Approvals.Find(original.Id);
                if (approval is null || CheckUsable(approval) is not null)
                {
                    return approval is null ? AlreadyUsed : CheckUsable(approval)!;
                }

                if (approval.Digest != call.Digest)
                {
                    return AlreadyUsed;
                }

                var verdict = authorizer.EvaluateWithoutLimits(
                    call,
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
                    return Outdated("the call now requires the approval keyword");
                }

                context.InjectFault(FaultPoint.Record);
                if (!transaction.Approvals.Consume(approval.Id, id))
                {
                    return AlreadyUsed;
                }

                var allowed = new Verdict(
                    VerdictCode.AllowLogged,
                    $"Approved by {approval.DecidedBy}.",
                    Consent.Approval
                );
                transaction.Runs.Insert(
                    authorizer.CreateRun(call, caller, turn, id, allowed, approval.Id, context.Time.GetUtcNow())
                );
                var payload = context.AuditEntries.CreatePayload(call, allowed, caller);
                payload["approvedBy"] = PlainText.Shown(approval.DecidedBy ?? "", 100);
                transaction.Audit.Append(
                    AuditEntryFactory.Create(
                        id,
                        AuditPart.Intent,
                        caller,
                        turn,
                        call.Tool.Name,
                        call.Tier,
                        allowed.Name,
                        payload,
                        approval.Id,
                        call.Digest
                    )
                );
                return allowed;
            });
        }
        catch (Exception e)
        {
            return new Verdict(VerdictCode.DenyState, $"The approval could not be used ({e.GetType().Name}).");
        }
    }

    private ToolOutcome.Refused InvalidateAndRefuse(
        string id,
        Approval approval,
        Caller caller,
        Turn turn,
        Verdict verdict
    )
    {
        try
        {
            context.Store.Write(transaction =>
            {
                if (
                    verdict.Code is VerdictCode.DenyRole or VerdictCode.DenyProtected or VerdictCode.DenyState
                    && transaction.Approvals.Find(approval.Id)?.State == ApprovalState.Approved
                )
                {
                    transaction.Approvals.Decide(
                        approval.Id,
                        ApprovalState.Denied,
                        "gate",
                        verdict.Why,
                        context.Clock.Now
                    );
                }
            });
        }
        catch (StoreUnavailableException)
        {
            // The approval stays unused. That is safe, because every use is evaluated again.
        }

        return Refuse(id, approval.Tool, caller, turn, verdict, approval.Id);
    }

    private ToolOutcome.Refused Refuse(
        string id,
        string tool,
        Caller caller,
        Turn turn,
        Verdict verdict,
        string approval = ""
    )
    {
        var tier = context.Catalogue.Find(tool)?.Tier ?? Tier.Black;
        context.Store.Enqueue(
            AuditEntryFactory.Create(
                id,
                AuditPart.Whole,
                caller,
                turn,
                tool,
                tier,
                verdict.Name,
                context.AuditEntries.CreatePayload(null, verdict, caller),
                approval
            )
        );
        return new ToolOutcome.Refused { AuditId = id, Verdict = verdict };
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

    private static Verdict Outdated(string reason) =>
        new(VerdictCode.DenyState, $"The approval is no longer valid: {reason}.");

    private static Verdict Expired { get; } =
        new(VerdictCode.DenyExpired, "The approval has expired. Request it again.");

    private static Verdict AlreadyUsed { get; } = new(VerdictCode.DenyReplay, "The approval has already been used.");
}
