using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// The single entry point for running tools, used by models, MCP clients, runbooks, scripts and users alike.
/// </summary>
public sealed class ToolInvoker
{
    private readonly KernelContext _context;
    private readonly CallAuthorizer _authorizer;
    private readonly ApprovalExecutor _approvalExecutor;

    internal ToolInvoker(KernelContext context, CallAuthorizer authorizer, ApprovalExecutor approvalExecutor)
    {
        _context = context;
        _authorizer = authorizer;
        _approvalExecutor = approvalExecutor;
    }

    public ToolCatalogue Catalogue => _context.Catalogue;

    /// <summary>
    /// Evaluates the call and runs it if it is allowed. The arguments must be the raw bytes that the client sent.
    /// </summary>
    public async Task<ToolOutcome> InvokeAsync(
        string tool,
        ReadOnlyMemory<byte> argumentsJson,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        using var scope = AmbientScope.Enter(caller.Access);
        var id = _context.AuditEntries.NewId();
        if (_context.Catalogue.Find(tool) is not { } definition)
        {
            return Refuse(id, tool, null, caller, turn, RefuseUnknownTool(tool));
        }

        var (call, refusal) = await PrepareAsync(definition, argumentsJson, caller, turn, cancellationToken);
        if (call is null)
        {
            return Refuse(id, tool, definition, caller, turn, refusal!);
        }

        turn.ResolveExactCall(definition.Name, argumentsJson.Span, call.Targets);
        call = await _context.FileConsents.PlanForApproverAsync(call, cancellationToken);
        var activeRun = _context.Executor.Register(id, caller, writes: call.Tier > Tier.Green);
        var started = false;
        try
        {
            var (authorization, recorded) = Authorize(call, caller, turn, id);
            if (authorization.DuplicateOf is { } original)
            {
                var joined = await JoinAsync(id, original, cancellationToken);
                if (definition.Outside && joined.MayContainUntrustedText())
                {
                    turn.Mark(definition.Name);
                }

                return joined;
            }

            if (authorization.Verdict.Waits)
            {
                return NotifyApprovalRequested(id, authorization, call);
            }

            if (!authorization.Verdict.Allows)
            {
                _context.RequestLimit.ReportIfReached(caller, authorization.Verdict);
                return new ToolOutcome.Refused { AuditId = id, Verdict = authorization.Verdict };
            }

            started = true;
            return await _context.Executor.RunAsync(
                call,
                caller,
                turn,
                authorization.Verdict,
                activeRun,
                recorded,
                cancellationToken
            );
        }
        finally
        {
            if (!started)
            {
                _context.Executor.Unregister(activeRun);
            }
        }
    }

    /// <summary>Refuses and audits a call that was too malformed for its channel to pass on.</summary>
    public ToolOutcome Malformed(
        string tool,
        string why,
        Caller caller,
        Turn turn,
        VerdictCode code = VerdictCode.DenyArgs
    ) =>
        Refuse(
            _context.AuditEntries.NewId(),
            tool,
            _context.Catalogue.Find(tool),
            caller,
            turn,
            new Verdict(code, why)
        );

    /// <summary>
    /// Returns the verdict and plan of a call without running it, requesting approval or using any budget.
    /// </summary>
    public async Task<Preview> PreviewAsync(
        string tool,
        ReadOnlyMemory<byte> argumentsJson,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        using var scope = AmbientScope.Enter(caller.Access);
        if (_context.Catalogue.Find(tool) is not { } definition)
        {
            return new(RefuseUnknownTool(tool), null);
        }

        var (call, refusal) = await PrepareAsync(definition, argumentsJson, caller, turn, cancellationToken);
        if (call is null)
        {
            return new(refusal!, null);
        }

        turn.ResolveExactCall(definition.Name, argumentsJson.Span, call.Targets);
        call = PreviewConflicts(call, caller);
        var verdict = _authorizer.EvaluateWithoutLimits(
            call,
            caller,
            turn,
            _context.KillSwitch.Read(),
            keywordSet: true
        );
        return new(verdict, _context.Rules.PlanRenderer.Render(call, caller, turn), _context.Previews.Add(call, caller))
        {
            Targets = call.Targets,
            TwoPersons = verdict.Waits && _authorizer.RequiresTwoPersons(call),
        };
    }

    /// <summary>
    /// Repeats a call that needed approval. If a user has approved it, it runs with the approved arguments.
    /// </summary>
    public Task<ToolOutcome> RedeemAsync(
        string approvalId,
        string tool,
        ReadOnlyMemory<byte> argumentsJson,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    ) => _approvalExecutor.RepeatAsync(approvalId, tool, argumentsJson, caller, turn, cancellationToken);

    /// <summary>
    /// Returns the status or outcome of a run. Null if the ID is unknown, or belongs to a read-only call whose outcome
    /// was already returned.
    /// </summary>
    public ToolOutcome? Find(string auditId)
    {
        try
        {
            return _context.Store.Write(transaction => transaction.Runs.Find(auditId)) is { } run
                ? ToOutcome(run)
                : _context.Executor.FindRead(auditId)?.Outcome;
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Returns the status or outcome of a run, waiting up to the response timeout for it to finish.</summary>
    public async Task<ToolOutcome?> EndOfAsync(string auditId, CancellationToken cancellationToken) =>
        _context.Executor.Find(auditId) is { } activeRun
            ? await _context.Executor.WaitForOutcomeAsync(
                activeRun.Completion.Task,
                auditId,
                new Verdict(VerdictCode.AllowLogged, "The call is running."),
                cancellationToken
            )
            : Find(auditId);

    /// <summary>
    /// Returns the status or outcome of a run if the caller may see it. A run is visible to its own caller and to
    /// operators without a scope.
    /// </summary>
    public ToolOutcome? Find(string auditId, Caller by)
    {
        try
        {
            var found = _context.Store.Write(transaction => transaction.Runs.Find(auditId)) is { } run
                ? (run.Actor, ToOutcome(run))
                : _context.Executor.FindRead(auditId);
            return found is var (actor, outcome) && CanAccess(by, actor) ? outcome : null;
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Whether the run's output may contain untrusted text. True if its tool is no longer known.</summary>
    public bool MayHoldOutsideText(string auditId)
    {
        try
        {
            return _context.Store.Write(transaction => transaction.Runs.Find(auditId)) is not { } run
                || _context.Catalogue.Find(run.Tool) is not { Outside: false };
        }
        catch (StoreUnavailableException)
        {
            return true;
        }
    }

    /// <summary>Lists the running calls above GREEN that the caller may see, oldest first. A job is one call.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public IReadOnlyList<RunningCall> Running(Caller by) =>
        [
            .. _context
                .Store.Write(transaction => transaction.Runs.ListByState(RunState.Running))
                .Where(r => CanAccess(by, r.Actor) && (r.Job ?? r.AuditId) == r.AuditId)
                .Select(r => new RunningCall(
                    r.AuditId,
                    r.Tool,
                    FormatTargets(r.Targets),
                    r.Tier,
                    r.Actor,
                    r.At,
                    _context.Executor.Find(r.AuditId)?.Progress
                )),
        ];

    /// <summary>Lists the running calls above GREEN of all callers, for a host that coordinates its own work.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public IReadOnlyList<UnfinishedRun> ListRunning() =>
        [
            .. _context
                .Store.Write(transaction => transaction.Runs.ListByState(RunState.Running))
                .Select(r => new UnfinishedRun(
                    r.AuditId,
                    r.Tool,
                    r.Arguments,
                    JsonSerializer.Deserialize(r.Targets, SafetyJson.Default.ListTarget)!,
                    r.Upid,
                    r.At
                )
                {
                    IsJob = r.Job == r.AuditId,
                    Reserved =
                        r.Job == r.AuditId
                            ? [.. _context.Store.Write(transaction => transaction.Jobs.Find(r.AuditId))?.Reserved ?? []]
                            : [],
                }),
        ];

    /// <summary>
    /// Requests cancellation of a run. Returns false if it is not running or the caller may not cancel it. The run's
    /// outcome shows whether it stopped.
    /// </summary>
    public bool Cancel(string auditId, Caller by)
    {
        if (_context.Executor.Find(auditId) is not { } activeRun || !CanAccess(by, activeRun.Actor))
        {
            return false;
        }

        activeRun.Cancel(PlainText.Shown(by.Actor, 100));
        _context.JobSteps.RecordCancellation(activeRun);
        return true;
    }

    private static Verdict RefuseUnknownTool(string tool) =>
        new(VerdictCode.DenyBlack, $"There is no tool named {PlainText.Shown(tool, 60)}.")
        {
            Cause = CauseCode.UnknownTool,
        };

    private static string FormatTargets(string targets) =>
        string.Join(", ", JsonSerializer.Deserialize(targets, SafetyJson.Default.ListTarget)!);

    internal static bool CanAccess(Caller by, string actor) =>
        actor == by.Actor
        || by is Caller.Operator { Role: >= Role.Operator } user
            && (user.Access is null || actor == $"model:{user.User}");

    /// <summary>
    /// Returns another part of a truncated result, or null if it has expired or belongs to another caller.
    /// </summary>
    public string? More(string handle, Caller caller, int offset, int length) =>
        _context.OutputCache.Read(handle, caller.Actor, offset, length);

    private async Task<Result<PreparedToolCall, Verdict>> PrepareAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        // The gate checks this too. Refusing here keeps the plan, and hints about the arguments, from such callers.
        if (UserOnlyRules.CheckRequester(tool, caller, turn.Channel, _context.Clock.Now) is { } refusal)
        {
            return refusal;
        }

        // Such a plan reads as root. Even its errors would tell a viewer whether a file contains a text.
        if (caller.Role < Role.Operator && tool.CanPlanOrangeCall)
        {
            return SafetyGate.ViewerRefusal;
        }

        try
        {
            _context.InjectFault(FaultPoint.Prepare);
            // A queued step can start long after its request.
            if (
                tool.Tier is not Tier.Green
                && await DeletedAccounts.CheckAsync(caller, _context.Host, cancellationToken) is { } deleted
            )
            {
                return deleted;
            }

            var call = await _context.FileConsents.PrepareAsync(tool, json, caller, turn, cancellationToken);
            if (UserOnlyRules.CheckSteps(call, caller, turn.Channel, _context.Clock.Now) is { } stepRefusal)
            {
                return stepRefusal;
            }

            var scheduled = PowerPlanRules.AsSchedule(caller, call);
            return await ScheduleRules.VerifyAsync(call, scheduled, _context.Host, cancellationToken);
        }
        catch (InvalidArgumentsException e)
        {
            return new Verdict(e.Code, e.Message) { Argument = e.Argument, Cause = e.Cause };
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            throw;
        }
        catch (Exception e)
        {
            return ToolCallPreparer.TargetsUnreadable(e, _context.Rules.Output);
        }
    }

    private PreparedToolCall PreviewConflicts(PreparedToolCall call, Caller caller)
    {
        try
        {
            return call.Tier is Tier.Green
                ? call
                : _context.Store.Write(transaction => CallAuthorizer.CheckConflicts(transaction, call, caller));
        }
        catch (StoreUnavailableException)
        {
            // No job and no undo can continue either.
            return call;
        }
    }

    private (AuthorizationResult Authorization, bool Recorded) Authorize(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        string id
    )
    {
        try
        {
            if (call.Tier == Tier.Green && call.WithoutFileConsent is null)
            {
                return (new AuthorizationResult(_authorizer.AuthorizeRead(call, caller, turn, id)), true);
            }

            return (_authorizer.AuthorizeWrite(call, caller, turn, id), true);
        }
        catch (StoreUnavailableException e)
        {
            return (new AuthorizationResult(AuthorizeWithoutStore(call, caller, turn, e)), false);
        }
        catch (Exception e)
        {
            return (
                new AuthorizationResult(
                    new Verdict(VerdictCode.DenyState, $"The call could not be evaluated ({e.GetType().Name}).")
                ),
                false
            );
        }
    }

    /// <summary>
    /// While the store cannot be written, signed-in users can still start and stop guests. All other changes are
    /// refused.
    /// </summary>
    private Verdict AuthorizeWithoutStore(PreparedToolCall call, Caller caller, Turn turn, StoreUnavailableException e)
    {
        var refusal = new Verdict(
            VerdictCode.DenyState,
            $"Changes are blocked while they cannot be recorded. {PlainText.Shown(e.Message, 300)}"
        )
        {
            Cause = CauseCode.StoreUnavailable,
        };
        if (caller is not Caller.Operator || !call.Tool.Unrecorded)
        {
            return refusal;
        }

        var verdict = _authorizer.EvaluateWithoutLimits(
            call,
            caller,
            turn,
            _context.KillSwitch.Read(),
            keywordSet: false
        );
        if (verdict.Waits)
        {
            return refusal;
        }

        if (verdict.Allows)
        {
            _context.Host.Tell(
                new Notice(
                    NoticeKind.Unrecorded,
                    null,
                    $"{call.Tool.Name} on {call.TargetsText} by {caller.Actor} is running without an audit record."
                )
                {
                    Tool = call.Tool.Name,
                    Actor = caller.Actor,
                    Person = caller.Person,
                    Run = new(RunState.Running) { Targets = call.TargetsText },
                }
            );
        }

        return verdict;
    }

    private ToolOutcome.Waiting NotifyApprovalRequested(
        string id,
        AuthorizationResult authorization,
        PreparedToolCall call
    )
    {
        _context.Host.Tell(
            new Notice(
                NoticeKind.ApprovalAsked,
                authorization.Approval!.Id,
                $"{authorization.Approval.Tool} is waiting for approval."
            )
            {
                Approval = authorization.Approval,
                Targets = [.. call.Targets.Select(touched => touched.State)],
            }
        );
        return new ToolOutcome.Waiting(authorization.Approval) { AuditId = id, Verdict = authorization.Verdict };
    }

    private async Task<ToolOutcome> JoinAsync(
        string id,
        IdempotencyRecord original,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await JoinAsync(original, cancellationToken);
        }
        catch (StoreUnavailableException e)
        {
            return new ToolOutcome.Refused { AuditId = id, Verdict = new Verdict(VerdictCode.DenyState, e.Message) };
        }
    }

    private async Task<ToolOutcome> JoinAsync(IdempotencyRecord original, CancellationToken cancellationToken)
    {
        if (_context.Executor.Find(original.AuditId) is { } activeRun)
        {
            return await _context.Executor.WaitForOutcomeAsync(
                activeRun.Completion.Task,
                original.AuditId,
                new Verdict(VerdictCode.AllowLogged, "The call was already sent and is still running."),
                cancellationToken
            );
        }

        var (run, approval) = _context.Store.Write(transaction =>
            (
                transaction.Runs.Find(original.AuditId),
                original.Approval is { } id ? transaction.Approvals.Find(id) : null
            )
        );
        if (run is null && approval?.Run is { } runId)
        {
            run = _context.Store.Write(transaction => transaction.Runs.Find(runId));
        }

        if (run is not null)
        {
            return ToOutcome(run);
        }

        if (approval is { State: ApprovalState.Requested or ApprovalState.Approved })
        {
            return new ToolOutcome.Waiting(approval)
            {
                AuditId = original.AuditId,
                Verdict = new Verdict(approval.Verdict, approval.Why),
            };
        }

        return new ToolOutcome.Refused
        {
            AuditId = original.AuditId,
            Verdict = new Verdict(VerdictCode.DenyReplay, "The same call was sent earlier and was not approved."),
        };
    }

    private ToolOutcome ToOutcome(StoredRun run) =>
        _context.Executor.FindPending(run.AuditId) ?? run.ToOutcome(_context.Executor.Find(run.AuditId)?.Progress);

    private ToolOutcome.Refused Refuse(string id, string name, Tool? tool, Caller caller, Turn turn, Verdict verdict)
    {
        _context.Store.Enqueue(
            AuditEntryFactory.Create(
                id,
                AuditPart.Whole,
                caller,
                turn,
                name,
                tool?.Tier ?? Tier.Black,
                verdict.Name,
                _context.AuditEntries.CreatePayload(null, verdict, caller)
            )
        );
        return new ToolOutcome.Refused { AuditId = id, Verdict = verdict };
    }
}

/// <summary>A running call, with its targets formatted as text.</summary>
public sealed record RunningCall(
    string AuditId,
    string Tool,
    string Targets,
    Tier Tier,
    string Actor,
    DateTimeOffset At,
    RunProgress? Progress
);

/// <summary>
/// The result of a dry run. Pass <c>Seen</c> as <see cref="Turn.Seen"/> to bind the real call to this preview.
/// </summary>
public sealed record Preview(Verdict Verdict, ShownPlan? Plan, string? Seen = null)
{
    /// <summary>The targets that the call would touch.</summary>
    public IReadOnlyList<Touched> Targets { get; init; } = [];

    /// <summary>Whether the call would wait for an approval that its requester cannot give.</summary>
    public bool TwoPersons { get; init; }
}
