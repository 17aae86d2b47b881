using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Lists approval requests and records users' decisions on them.</summary>
/// <remarks>The checks are in <see cref="ApprovalValidator"/>.</remarks>
public sealed class Approvals
{
    /// <summary>The <see cref="Approval.Reason"/> of a request that <see cref="WithdrawOwn"/> closed.</summary>
    public const string WithdrawnReason = "the request was withdrawn";

    private const int MaxListed = 500;
    private readonly KernelContext _context;
    private readonly ApprovalReplanner _replanner;
    private readonly ApprovalValidator _validator;
    private readonly ApprovalExecutor _approvalExecutor;

    internal Approvals(
        KernelContext context,
        CallAuthorizer authorizer,
        ApprovalValidator validator,
        ApprovalExecutor approvalExecutor
    )
    {
        _context = context;
        _replanner = new(context, authorizer, validator);
        _validator = validator;
        _approvalExecutor = approvalExecutor;
    }

    /// <summary>Lists the open requests, or all requests, in the <see cref="AmbientScope"/>, newest first.</summary>
    public IReadOnlyList<Approval> List(bool openOnly = true, int limit = 100)
    {
        var scope = AmbientScope.Current;
        var count = Math.Clamp(limit, 1, MaxListed);
        var approvals = _context.Store.Write(transaction =>
        {
            transaction.Approvals.Expire(_context.Clock.Now);
            return transaction.Approvals.List(openOnly, scope is null ? count : MaxListed);
        });
        return [.. approvals.Where(approval => ScopeRules.CanAccess(approval, scope)).Take(count)];
    }

    /// <summary>Returns null if the request does not exist or is outside the <see cref="AmbientScope"/>.</summary>
    public Approval? Find(string id)
    {
        var approval = _context.Store.Write(transaction =>
        {
            transaction.Approvals.Expire(_context.Clock.Now);
            return transaction.Approvals.Find(id);
        });
        return approval is not null && ScopeRules.CanAccess(approval, AmbientScope.Current) ? approval : null;
    }

    public async Task<ToolOutcome> DecideAsync(
        string id,
        Decision decision,
        Caller by,
        CancellationToken cancellationToken
    )
    {
        var auditId = _context.AuditEntries.NewId();
        var refusal = by is Caller.Messenger messenger
            ? await MessengerRules.AuthorizeAsync(messenger, decision, _context.Host, cancellationToken)
            : await _validator.AuthorizeApproverAsync(by, cancellationToken);
        if (refusal is not null)
        {
            return Refuse(auditId, by, "", refusal);
        }

        try
        {
            _context.InjectFault(FaultPoint.Decide);
            if (_validator.CheckAccess(id, by) is { } outOfScope)
            {
                return Refuse(auditId, by, "", outOfScope);
            }

            if (decision is Decision.Edit edit)
            {
                return await EditAsync(id, edit, by, auditId, cancellationToken);
            }

            var prepared = decision is Decision.Approve ? await PreparePendingAsync(id) : null;
            var (verdict, approval) = Decide(id, decision, by, auditId, prepared?.Value);
            if (approval is null)
            {
                return new ToolOutcome.Refused { AuditId = auditId, Verdict = verdict };
            }

            approval = approval with { ApprovedVia = (by as Caller.Messenger)?.Service };
            _context.Host.Tell(
                new Notice(
                    NoticeKind.ApprovalDecided,
                    id,
                    $"The {approval.Tool} request was {(decision is Decision.Approve ? "approved" : "denied")} "
                        + $"by {approval.DecidedBy}."
                )
                {
                    Approval = approval,
                }
            );
            return decision switch
            {
                Decision.Approve { Run: true } approve => await _approvalExecutor.ExecuteAsync(
                    approval,
                    approve.AnswerAtOnce,
                    prepared: prepared,
                    secret: approve.Secret
                ),
                Decision.Approve => ToWaitingOutcome(approval),
                _ => new ToolOutcome.Refused
                {
                    AuditId = auditId,
                    Verdict = verdict,
                    Denied = true,
                },
            };
        }
        catch (StoreUnavailableException e)
        {
            return new ToolOutcome.Refused
            {
                AuditId = auditId,
                Verdict = new Verdict(VerdictCode.DenyState, e.Message),
            };
        }
    }

    /// <summary>Returns why a chat service cannot approve a request of this kind, or null if it can.</summary>
    public static Verdict? GetMessengerRefusal(Approval approval, Caller.Messenger by) =>
        MessengerRules.CheckApproval(approval, by);

    /// <summary>Restarts the expiry period of a pending request.</summary>
    public async Task<Verdict> ExtendAsync(string id, Caller by, CancellationToken cancellationToken) =>
        await _validator.AuthorizeApproverAsync(by, cancellationToken)
        ?? _validator.CheckAccess(id, by)
        ?? _context.Store.Write(transaction =>
        {
            if (_validator.CheckPending(transaction, id) is { } refusal)
            {
                return refusal;
            }

            transaction.Approvals.Extend(id, _context.Clock.Now + _context.Rules.Options.ApprovalLives);
            return Success("The approval request was extended.");
        });

    /// <summary>Lifts a denial, so that the same call can be requested again.</summary>
    public async Task<Verdict> UndoDenialAsync(string id, Caller by, CancellationToken cancellationToken) =>
        await _validator.AuthorizeApproverAsync(by, cancellationToken)
        ?? _validator.CheckAccess(id, by)
        ?? _context.Store.Write(transaction =>
        {
            if (!transaction.Limits.RemoveDenial(id))
            {
                return new Verdict(
                    VerdictCode.DenyState,
                    "Cannot undo the denial: the request was not denied, or the denial no longer applies."
                );
            }

            AppendAudit(transaction, _context.AuditEntries.NewId(), by, id, "", "UNDENIED", null);
            return Success("The call can be requested again.");
        });

    /// <summary>
    /// Denies all open requests of a caller whose API key was revoked, and stops its jobs. Returns the number of
    /// requests denied.
    /// </summary>
    public int Withdraw(string actor, Caller.Operator by)
    {
        var withdrawn = _context.Store.Write(transaction =>
        {
            transaction.Jobs.StopWhere(job => job.Caller.Actor == actor, "The API key was revoked.");
            var ids = transaction.Approvals.DenyAll(by.User, "the API key was revoked", _context.Clock.Now, actor);
            foreach (var id in ids)
            {
                AppendAudit(
                    transaction,
                    _context.AuditEntries.NewId(),
                    by,
                    id,
                    transaction.Approvals.Find(id)!.Tool,
                    "DENIED",
                    "the API key was revoked"
                );
            }

            return ids;
        });
        foreach (var id in withdrawn)
        {
            _context.Host.Tell(
                new Notice(
                    NoticeKind.ApprovalDecided,
                    id,
                    $"Approval request withdrawn: the API key of {actor} was revoked"
                )
                {
                    Actor = actor,
                    IsKeyRevoked = true,
                }
            );
        }

        return withdrawn.Count;
    }

    /// <summary>Withdraws a waiting request on behalf of the caller that made it. Unlike a denial, this does not block
    /// the same call afterwards. Returns false if the request is not waiting or belongs to another caller.</summary>
    public bool WithdrawOwn(string id, Caller requester) =>
        WithdrawPending(requester, approval => approval.Id == id, isReplaced: false).Count > 0;

    /// <summary>
    /// Withdraws the waiting requests that a model has made in the turn's conversation, so that it can make others. A later
    /// call is evaluated like any other, and gets a request of its own. Returns the withdrawn requests, newest first.
    /// </summary>
    public IReadOnlyList<Approval> WithdrawForReplacement(Caller requester, Turn turn)
    {
        // A turn that only answers a question cannot request a replacement.
        if (requester is not Caller.Model || turn.IsQuestion || turn.Conversation.Length == 0)
        {
            return [];
        }

        return WithdrawPending(requester, approval => approval.Conversation == turn.Conversation, isReplaced: true);
    }

    /// <summary>
    /// Closes the open requests that have a target in a removed cluster, so that none runs on a later cluster with its key.
    /// </summary>
    public void WithdrawForCluster(string cluster) =>
        WithdrawWhere(
            approval =>
                JsonSerializer
                    .Deserialize(approval.Targets, SafetyJson.Default.ListTarget)!
                    .Any(target => target.Cluster == cluster),
            "the cluster was removed"
        );

    /// <summary>Closes the open requests and stops the jobs of API keys and MCP clients that Jarvis itself has revoked.</summary>
    public void WithdrawForRevoked(Func<Caller, bool> isRevoked)
    {
        _context.Store.Write(transaction =>
            transaction.Jobs.StopWhere(job => isRevoked(job.Caller), "The API key was revoked.")
        );
        WithdrawWhere(
            approval => isRevoked(JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)!),
            "the API key was revoked"
        );
    }

    /// <summary>Closes the open requests and the unused approvals of a user who has lost rights.</summary>
    /// <param name="user">The name of the account.</param>
    /// <param name="stopJobs">Whether the user can no longer make any change. Otherwise each step of a job is checked.</param>
    public void WithdrawForLowered(string user, bool stopJobs)
    {
        if (stopJobs)
        {
            _context.Store.Write(transaction =>
                transaction.Jobs.StopWhere(
                    job => job.Caller.Person == user || job.ApprovedBy == user,
                    $"{PlainText.Shown(user, 100)} may no longer make changes."
                )
            );
        }

        WithdrawWhere(
            approval => DependsOn(approval, user),
            "the user's role or scope was changed",
            isListedAsWithdrawn: true
        );
    }

    /// <summary>Closes the open requests and the unused approvals of the runbooks of an incident that has ended.</summary>
    public void WithdrawForIncident(string incident) =>
        WithdrawWhere(
            approval =>
                JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller) is Caller.Runbook runbook
                && runbook.Incident == incident,
            "the fix is no longer needed",
            isListedAsWithdrawn: true
        );

    internal void WithdrawForUser(string user, string reason) =>
        WithdrawWhere(approval => DependsOn(approval, user), reason);

    private static bool DependsOn(Approval approval, string user) =>
        approval.Person == user || (approval.State is ApprovalState.Approved && approval.DecidedBy == user);

    private void WithdrawWhere(Func<Approval, bool> predicate, string reason, bool isListedAsWithdrawn = false)
    {
        var withdrawn = _context.Store.Write(transaction =>
        {
            transaction.Approvals.Expire(_context.Clock.Now);
            var approvals = transaction.Approvals.List(openOnly: true, int.MaxValue).Where(predicate).ToList();
            foreach (var approval in approvals)
            {
                var requester = JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)!;
                transaction.Approvals.Decide(approval.Id, ApprovalState.Denied, "Jarvis", reason, _context.Clock.Now);
                transaction.Approvals.MarkWithdrawn(approval.Id, isReplaced: false);
                AppendAudit(
                    transaction,
                    _context.AuditEntries.NewId(),
                    requester,
                    approval.Id,
                    approval.Tool,
                    "DENIED",
                    reason,
                    isWithdrawn: isListedAsWithdrawn
                );
            }

            return approvals;
        });
        foreach (var approval in withdrawn)
        {
            _context.Host.Tell(
                new Notice(NoticeKind.ApprovalDecided, approval.Id, $"Approval request withdrawn: {reason}")
            );
        }
    }

    private List<Approval> WithdrawPending(Caller requester, Func<Approval, bool> isSelected, bool isReplaced)
    {
        var reason = isReplaced ? "the assistant withdrew its request" : WithdrawnReason;
        var withdrawn = _context.Store.Write(transaction =>
        {
            var approvals = transaction
                .Approvals.List(openOnly: true, int.MaxValue)
                .Where(isSelected)
                .Where(approval => approval.Actor == requester.Actor)
                .Where(approval => _validator.CheckPending(transaction, approval.Id) is null)
                .ToList();
            foreach (var approval in approvals)
            {
                transaction.Approvals.Decide(
                    approval.Id,
                    ApprovalState.Denied,
                    requester.Person ?? requester.Actor,
                    reason,
                    _context.Clock.Now
                );
                transaction.Approvals.MarkWithdrawn(approval.Id, isReplaced);
                AppendAudit(
                    transaction,
                    _context.AuditEntries.NewId(),
                    requester,
                    approval.Id,
                    approval.Tool,
                    "DENIED",
                    reason,
                    isWithdrawn: true
                );
            }

            return approvals;
        });
        foreach (var approval in withdrawn)
        {
            _context.Host.Tell(
                new Notice(NoticeKind.ApprovalDecided, approval.Id, $"Approval request withdrawn by {requester.Actor}")
                {
                    Actor = requester.Actor,
                    Person = requester.Person,
                }
            );
        }

        return withdrawn;
    }

    private Approval? FindPending(string id) =>
        _context.Store.Write(transaction =>
            _validator.CheckPending(transaction, id) is null ? transaction.Approvals.Find(id) : null
        );

    /// <summary>Plans the call before the decision is stored, so that a request with an outdated plan stays pending.</summary>
    private async Task<Result<PreparedToolCall, Verdict>?> PreparePendingAsync(string id) =>
        FindPending(id) is { } pending ? await _validator.PrepareAgainAsync(pending) : null;

    private (Verdict Verdict, Approval? Decided) Decide(
        string id,
        Decision decision,
        Caller by,
        string auditId,
        PreparedToolCall? current
    ) =>
        _context.Store.Write(transaction =>
        {
            var now = _context.Clock.Now;
            var approval = transaction.Approvals.Find(id);
            var verdict = _validator.CheckPending(transaction, id)
                ?? (
                    decision is Decision.Approve approve
                        ? _validator.CheckCanApprove(transaction, approval!, approve, by, now)
                        : null
                );
            if (verdict is not null)
            {
                AppendAudit(
                    transaction,
                    auditId,
                    by,
                    id,
                    approval?.Tool ?? "",
                    verdict.Name,
                    null,
                    cause: verdict.Cause
                );
                return (verdict, (Approval?)null);
            }

            if (_replanner.Renew(transaction, approval!, current) is { } lapse)
            {
                AppendAudit(transaction, auditId, by, id, approval!.Tool, lapse.Name, lapse.Why, cause: lapse.Cause);
                return (lapse, null);
            }

            var reason = (decision as Decision.Deny)?.Reason is { } text
                ? PlainText.Shown(_context.Rules.Output.Redact(text), 500)
                : null;
            var approved = decision is Decision.Approve;
            transaction.Approvals.Decide(
                id,
                approved ? ApprovalState.Approved : ApprovalState.Denied,
                by.Person!,
                reason,
                now
            );
            if (!approved)
            {
                transaction.Limits.AddDenial(
                    DenialRules.GetKey(approval!),
                    now + _context.Rules.Options.DenialLives,
                    id
                );
            }

            if (decision is Decision.Approve consent)
            {
                _context.FileConsents.Record(transaction, approval!, consent, by);
            }

            var auditReason = decision is Decision.Approve { Passkey: not null } ? "confirmed with a passkey" : reason;
            AppendAudit(transaction, auditId, by, id, approval!.Tool, approved ? "APPROVED" : "DENIED", auditReason);
            var reasonSuffix = reason is null ? "" : $": {reason}";
            var result = approved
                ? Success("Approved.")
                : new Verdict(VerdictCode.DenyReplay, $"Denied by {by.Person}{reasonSuffix}.");
            return (result, transaction.Approvals.Find(id));
        });

    private async Task<ToolOutcome> EditAsync(
        string id,
        Decision.Edit edit,
        Caller by,
        string auditId,
        CancellationToken cancellationToken
    )
    {
        var original = FindPending(id);
        if (original is null || _context.Catalogue.Find(original.Tool) is not { } tool)
        {
            return Refuse(
                auditId,
                by,
                id,
                new Verdict(VerdictCode.DenyReplay, "The approval request is no longer open.")
            );
        }

        var caller = JsonSerializer.Deserialize(original.Caller, SafetyJson.Default.Caller)!;
        using var scope = AmbientScope.Enter(caller.Access);
        PreparedToolCall call;
        try
        {
            call = await _context.Preparer.PrepareAsync(tool, edit.ArgumentsJson, cancellationToken);
        }
        catch (InvalidArgumentsException e)
        {
            return Refuse(auditId, by, id, new Verdict(e.Code, e.Message));
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            return Refuse(auditId, by, id, ToolCallPreparer.TargetsUnreadable(e, _context.Rules.Output));
        }

        return _context.Store.Write<ToolOutcome>(transaction =>
        {
            var verdict = _validator.CheckPending(transaction, id)
                ?? _replanner.Edit(transaction, original, call, by.Person!);
            if (verdict is not null)
            {
                AppendAudit(transaction, auditId, by, id, original.Tool, verdict.Name, verdict.Why);
                return new ToolOutcome.Refused { AuditId = auditId, Verdict = verdict };
            }

            AppendAudit(transaction, auditId, by, id, original.Tool, "EDITED", null, call);
            return ToWaitingOutcome(transaction.Approvals.Find(id)!);
        });
    }

    private void AppendAudit(
        SafetyTransaction transaction,
        string auditId,
        Caller by,
        string approval,
        string tool,
        string action,
        string? reason,
        PreparedToolCall? call = null,
        CauseCode? cause = null,
        bool isWithdrawn = false
    )
    {
        var payload = call is null ? [] : _context.AuditEntries.CreatePayload(call, Success("Edited."), by);
        AuditEntryFactory.AddCause(payload, cause);
        if (reason is not null)
        {
            payload["reason"] = reason;
        }

        if (action is "DENIED")
        {
            payload[AuditActionReader.WithdrawnField] = isWithdrawn;
        }

        transaction.Audit.Append(
            AuditEntryFactory.Create(
                auditId,
                AuditPart.Decision,
                by,
                CreateDecisionTurn(by),
                tool,
                _context.Catalogue.Find(tool)?.Tier ?? Tier.Black,
                action,
                payload,
                PlainText.Shown(approval, 60),
                call?.Digest ?? ""
            )
        );
    }

    private ToolOutcome.Refused Refuse(string auditId, Caller by, string approval, Verdict verdict)
    {
        var payload = new JsonObject { ["why"] = _context.Rules.Output.Redact(PlainText.Shown(verdict.Why, 1000)) };
        _context.Store.Enqueue(
            AuditEntryFactory.Create(
                auditId,
                AuditPart.Decision,
                by,
                CreateDecisionTurn(by),
                "",
                Tier.Black,
                verdict.Name,
                payload,
                approval
            )
        );
        return new ToolOutcome.Refused { AuditId = auditId, Verdict = verdict };
    }

    private static ToolOutcome.Waiting ToWaitingOutcome(Approval approval) =>
        new(approval)
        {
            AuditId = approval.AuditId,
            Verdict = new Verdict(approval.Verdict, approval.Why) { BareReason = approval.BareReason },
        };

    private static Verdict Success(string message) => new(VerdictCode.AllowLogged, message);

    private static Turn CreateDecisionTurn(Caller by) => new((by as Caller.Messenger)?.Service ?? "approvals", "");
}
