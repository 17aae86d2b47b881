using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Consumes an approval and runs the approved call, if <see cref="ApprovalValidator"/> accepts the approval.
/// </summary>
internal sealed class ApprovalExecutor(KernelContext context, CallAuthorizer authorizer, ApprovalValidator validator)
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
        using var scope = AmbientScope.Enter(caller.Access);
        var id = context.AuditEntries.NewId();
        Approval? approval;
        try
        {
            approval = context.Store.Write(transaction => transaction.Approvals.Find(approvalId));
            if (
                approval is null
                || !await validator.MatchesCallAsync(approval, tool, json, caller, turn, cancellationToken)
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
    public async Task<ToolOutcome> ExecuteAsync(
        Approval approval,
        bool answerAtOnce,
        Turn? repeatingTurn = null,
        Result<PreparedToolCall, Verdict>? prepared = null,
        string? secret = null
    )
    {
        var cancellationToken = CancellationToken.None;
        var id = context.AuditEntries.NewId();
        var turn = new Turn(approval.Channel, approval.Conversation)
        {
            AnswerAtOnce = answerAtOnce,
            UsesApproval = true,
        };
        var caller = JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)!;
        using var scope = AmbientScope.Enter(caller.Access);
        var activeRun = context.Executor.Register(id, caller, writes: true);
        var started = false;
        try
        {
            var (call, verdict) = await validator.RevalidateAsync(approval, caller, prepared, cancellationToken);
            if (call?.Plan?.AsksForSecret is { } request && secret is null)
            {
                verdict = SecretRules.RefuseWithoutSecret(request);
            }

            if (call is not null && verdict is null)
            {
                verdict = Consume(approval, call, caller, turn, id);
            }

            if (call is null || verdict is not { Allows: true })
            {
                return InvalidateAndRefuse(id, approval, caller, turn, verdict!);
            }

            // What a model's call stores, such as a memory, keeps the taint of the conversation.
            foreach (var source in caller is Caller.Model ? approval.Plan.UntrustedSources : [])
            {
                turn.Mark(source);
            }

            call = SecretRules.AddSecret(call, secret);
            started = true;
            var outcome = await context.Executor.RunAsync(
                call.ApprovedBy(approval.DecidedBy!, approval.TwoPersons || approval.DecidedBy != approval.Person),
                caller,
                turn,
                verdict,
                activeRun,
                recorded: true,
                cancellationToken
            );
            // The caller that repeated the call receives its output, and therefore its taint.
            foreach (var source in turn.Sources)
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

    private Verdict Consume(Approval original, PreparedToolCall call, Caller caller, Turn turn, string id)
    {
        try
        {
            return context.Store.Write(transaction =>
            {
                context.InjectFault(FaultPoint.Judge);
                var approval = transaction.Approvals.Find(original.Id);
                if (approval is null)
                {
                    return ApprovalValidator.AlreadyUsed;
                }

                if (validator.CheckBeforeUse(transaction, approval, call, caller, turn) is { } refusal)
                {
                    return refusal;
                }

                context.InjectFault(FaultPoint.Record);
                if (!transaction.Approvals.Consume(approval.Id, id))
                {
                    return ApprovalValidator.AlreadyUsed;
                }

                var allowed = new Verdict(
                    VerdictCode.AllowLogged,
                    $"Approved by {approval.DecidedBy}.",
                    Consent.Approval
                )
                {
                    ApprovedBy = approval.DecidedBy,
                };
                transaction.Runs.Insert(
                    authorizer.CreateRun(call, caller, turn, id, allowed, approval.Id, context.Time.GetUtcNow())
                );
                context.JobStarter.Start(transaction, call, caller, approval, id);
                var payload = context.AuditEntries.CreatePayload(call, allowed, caller);
                payload["approvedBy"] = PlainText.Shown(approval.DecidedBy ?? "", 100);
                if (original.ApprovedVia is { } service)
                {
                    payload["approvedVia"] = PlainText.Shown(service, 60);
                }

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
                        Approval.GateName,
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
}
