using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// The safety kernel of a server: the only way to run tools, together with approvals, the kill switch, the policy and
/// the audit log.
/// </summary>
public sealed class SafetyKernel : IDisposable
{
    /// <summary>
    /// The text of an interrupted run until it is reconciled. It is stored and compared, so it must not change.
    /// </summary>
    private const string InterruptedMessage = "The server ended while it ran.";

    private readonly KernelContext _context;

    /// <summary>The <c>user_version</c> of the <c>safety.db</c> that this program writes; a higher one is refused.</summary>
    public const int StoreVersion = SafetySchema.Version;

    private ImmutableList<BreakGlass> _breakGlassSessions = [];

    /// <summary>Opens or creates <c>safety.db</c> and <c>safety.key</c> in the folder.</summary>
    public SafetyKernel(
        ToolCatalogue catalogue,
        HostDelegates host,
        SafetyOptions options,
        string folder,
        TimeProvider time
    )
    {
        _context = new KernelContext(catalogue, host, options, folder, time);
        var authorizer = new CallAuthorizer(_context);
        var approvalValidator = new ApprovalValidator(_context, authorizer);
        var approvalExecutor = new ApprovalExecutor(_context, authorizer, approvalValidator);
        Invoker = new ToolInvoker(_context, authorizer, approvalExecutor);
        Approvals = new Approvals(_context, authorizer, approvalValidator, approvalExecutor);
        DeletedAccounts = new DeletedAccounts(_context, Approvals);
        KillSwitch = new KillSwitch(_context);
        Keyword = new ApprovalKeyword(_context);
        Audit = new AuditTrail(_context);
        Policy = new PolicyDesk(_context);
        KeyTurns = new KeyTurns(_context);
        Jobs = new Jobs(_context);
        MarkInterruptedRuns();
    }

    public ToolInvoker Invoker { get; }
    public Approvals Approvals { get; }
    public DeletedAccounts DeletedAccounts { get; }
    public KillSwitch KillSwitch { get; }
    public ApprovalKeyword Keyword { get; }
    public AuditTrail Audit { get; }
    public Jobs Jobs { get; }
    public FileConsents FileConsents => _context.FileConsents;

    /// <summary>The active break-glass sessions, in which RED and ORANGE calls run without approval.</summary>
    public IReadOnlyList<BreakGlass> BreakGlasses => _breakGlassSessions.RemoveAll(g => g.Until <= _context.Clock.Now);

    public PolicyDesk Policy { get; }

    /// <summary>The taint of API keys, stored in <c>safety.db</c>.</summary>
    public KeyTurns KeyTurns { get; }

    /// <summary>
    /// The configured rules, which the policy extends. A new value applies from the next evaluation, including to calls
    /// that were already approved.
    /// </summary>
    public SafetyOptions Options
    {
        get => _context.Rules.Configured;
        set => _context.Rules.Configured = value;
    }

    /// <summary>
    /// The nodes or guests on which this server runs, as detected by the host. They are protected like configured
    /// targets.
    /// </summary>
    public IReadOnlyList<TargetRule> Own
    {
        get => _context.Rules.SelfProtection;
        set => _context.Rules.SelfProtection = value;
    }

    /// <summary>
    /// Returns why the target itself is protected under the rules in force, as a clause such as "it has the tag
    /// jarvis-protected", or null. Lets a plan leave out what the gate would refuse.
    /// </summary>
    public string? FindProtection(TargetState state) =>
        new ProtectedTargets(_context.Rules.Options.Protected).GetProtectionReason(state);

    /// <summary>Returns the text with known and suspected secrets redacted.</summary>
    public string Redacted(string text) => _context.Rules.Output.Redact(text);

    /// <inheritdoc cref="SecretRedactor.RedactFile"/>
    public string RedactFile(string path, string text) => _context.Rules.Output.RedactFile(path, text);

    internal Action<FaultPoint> InjectFault
    {
        set => _context.InjectFault = value;
    }

    /// <summary>
    /// Starts break-glass mode for an administrator. The host must have re-authenticated the user first.
    /// </summary>
    public async Task<(Verdict Verdict, BreakGlass? Glass)> BreakGlassAsync(
        Caller.Operator by,
        string reason,
        CancellationToken cancellationToken
    )
    {
        if (by.Role != Role.Admin || await _context.Host.RoleOf(by.User, cancellationToken) != Role.Admin)
        {
            return (new(VerdictCode.DenyRole, "Only an administrator can start break-glass mode."), null);
        }

        if (reason.Trim().Length is < 5 or > 500)
        {
            return (new(VerdictCode.DenyArgs, "The reason must be 5 to 500 characters long."), null);
        }

        var breakGlass = new BreakGlass
        {
            User = by.User,
            Session = by.Session,
            Reason = reason.Trim(),
            Until = _context.Clock.Now + _context.Rules.Options.BreakGlassLives,
        };
        try
        {
            _context.Store.Write(transaction =>
                transaction.Audit.Append(
                    AuditEntryFactory.Create(
                        _context.AuditEntries.NewId(),
                        AuditPart.Decision,
                        by,
                        new Turn("break-glass", ""),
                        "",
                        Tier.Black,
                        "BREAK_GLASS",
                        new JsonObject
                        {
                            ["reason"] = PlainText.Shown(_context.Rules.Output.Redact(breakGlass.Reason), 500),
                        }
                    )
                )
            );
        }
        catch (StoreUnavailableException e)
        {
            return (new(VerdictCode.DenyState, e.Message), null);
        }

        ImmutableInterlocked.Update(
            ref _breakGlassSessions,
            (sessions, added) =>
                sessions.RemoveAll(g => g.Until <= _context.Clock.Now || g.Session == added.Session).Add(added),
            breakGlass
        );
        var until = TimeText.Format(breakGlass.Until);
        _context.Host.Tell(
            new Notice(NoticeKind.BreakGlass, null, $"{by.User} started break-glass mode until {until}.")
        );
        return (new(VerdictCode.AllowLogged, $"Break-glass mode is active in this session until {until}."), breakGlass);
    }

    /// <summary>
    /// Ends break-glass mode for all users. Any operator can do this. Returns false if it was not active.
    /// </summary>
    /// <exception cref="StoreUnavailableException">
    /// Break-glass mode was ended, but that could not be recorded.
    /// </exception>
    public bool EndBreakGlass(Caller.Operator by)
    {
        var ended = Interlocked.Exchange(ref _breakGlassSessions, []).RemoveAll(g => g.Until <= _context.Clock.Now);
        if (ended.Count == 0)
        {
            return false;
        }

        _context.Host.Tell(new Notice(NoticeKind.BreakGlass, null, $"{by.User} ended break-glass mode."));
        _context.Store.Write(transaction =>
            transaction.Audit.Append(
                AuditEntryFactory.Create(
                    _context.AuditEntries.NewId(),
                    AuditPart.Decision,
                    by,
                    new Turn("break-glass", ""),
                    "",
                    Tier.Black,
                    "BREAK_GLASS_ENDED",
                    new JsonObject { ["of"] = string.Join(", ", ended.Select(g => PlainText.Shown(g.User, 100))) }
                )
            )
        );
        return true;
    }

    /// <summary>Continues the jobs of an earlier process, and its runs that expected the restart.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void Resume()
    {
        Jobs.Resume();
        _context.Checkpoints.Continue();
    }

    /// <summary>
    /// Resumes unfinished jobs, and asks the host for the outcome of runs whose outcome is unknown, without ever retrying
    /// them. Returns the number of runs resolved. Call it at the start and then regularly.
    /// </summary>
    public async Task<int> ReconcileAsync(CancellationToken cancellationToken)
    {
        _context.Executor.RecordPending();
        Resume();
        MarkInterruptedRuns();
        var resolvedCount = 0;
        foreach (var run in _context.Store.Write(transaction => transaction.Runs.ListByState(RunState.Unknown)))
        {
            var targets = JsonSerializer.Deserialize(run.Targets, SafetyJson.Default.ListTarget)!;
            var wasInterrupted = run.Ending?.Cause is CauseCode.Interrupted;
            var result = await _context.Host.Reconcile(
                new UnfinishedRun(run.AuditId, run.Tool, run.Arguments, targets, run.Upid, run.At)
                {
                    Unseen = wasInterrupted,
                },
                cancellationToken
            );
            if (result.State is not (RunState.Completed or RunState.Failed))
            {
                continue;
            }

            // The task that the host has looked up says nothing about the targets that the run never reached.
            if (result.State is RunState.Completed && run.Summary?.Targets.Count > 1)
            {
                continue;
            }

            // Keep the reason why the outcome was unknown, such as a cancellation, as part of the failure message.
            var prefix =
                result.State is RunState.Failed && run.Text is { Length: > 0 } reason && !wasInterrupted
                    ? $"{reason} "
                    : "";
            var text = PlainText.Joined(prefix + _context.Rules.Output.Clean(result.Text), 2000);
            var verification = result.State is RunState.Completed ? GetReconciledVerification(run.Tool) : null;
            FinishRun(run, result.State, AuditPart.Reconciled, text, ApprovalState.Consumed, verification);
            var ending = new NoticeRun(result.State) { Verification = verification, Detail = text };
            _context.Host.Tell(
                new Notice(NoticeKind.RunEnded, run.AuditId, $"{ending.DescribeEnd(run.Tool)} {text}")
                {
                    Tool = run.Tool,
                    Run = ending,
                }
            );
            resolvedCount++;
        }

        return resolvedCount;
    }

    public void Dispose()
    {
        Jobs.Suspend();
        _context.Executor.StopAll("the server is shutting down");
        _context.Store.Dispose();
    }

    /// <summary>
    /// Marks runs that are stored as running but are not active in this process as having an unknown outcome.
    /// </summary>
    private void MarkInterruptedRuns()
    {
        try
        {
            foreach (var run in _context.Store.Write(transaction => transaction.Runs.ListByState(RunState.Running)))
            {
                if (_context.Checkpoints.WillContinue(run.AuditId))
                {
                    continue;
                }

                if (Jobs.WillResume(run.AuditId) || _context.Executor.Find(run.AuditId) is not null)
                {
                    continue;
                }

                if (_context.Executor.FindPending(run.AuditId) is not null)
                {
                    continue;
                }

                var isMarked = FinishRun(
                    run,
                    RunState.Unknown,
                    AuditPart.Outcome,
                    InterruptedMessage,
                    ApprovalState.Unknown
                );
                // No reconciliation follows for a job.
                if (isMarked && run.Job == run.AuditId)
                {
                    _context.Executor.ReportEnd(run.AuditId, run.Tool, new(RunState.Unknown));
                }
            }
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure. Changes are blocked until it recovers.
        }
    }

    /// <summary>The host knows only how the task ended, which is not a read-back.</summary>
    private Verification? GetReconciledVerification(string tool) =>
        _context.Catalogue.Find(tool)?.ReadBack switch
        {
            { Kind: ReadBackKind.ChangesNothing } => null,
            { Kind: ReadBackKind.NoReadBack } declaration => Verification.Unverifiable(declaration.Description),
            _ => Verification.NotConfirmed("the action was interrupted, so its change was not read back"),
        };

    private bool FinishRun(
        StoredRun run,
        RunState state,
        AuditPart part,
        string text,
        ApprovalState approval,
        Verification? verification = null
    ) =>
        _context.Store.Write(transaction =>
        {
            // The run may have finished since it was read.
            if (transaction.Runs.Find(run.AuditId)?.State != run.State)
            {
                return false;
            }

            transaction.Runs.End(
                run.AuditId,
                state,
                run.Verdict,
                text,
                _context.Time.GetUtcNow(),
                verification: verification
            );
            transaction.Approvals.Finish(run.AuditId, approval, run.Arguments);
            var payload = new JsonObject { ["outcome"] = state.ToString(), ["text"] = text };
            if (part is AuditPart.Outcome)
            {
                new RunEnding(CauseCode.Interrupted, null).Write(payload);
            }

            if (state is RunState.Failed)
            {
                run.Summary?.AsFailure().Write(payload);
            }

            AuditEntryFactory.AddVerification(payload, verification);
            if (run.Upid is not null)
            {
                payload["upid"] = run.Upid;
            }

            transaction.Audit.Append(
                new AuditEntry
                {
                    Id = run.AuditId,
                    Part = part,
                    Kind = run.Kind,
                    Actor = run.Actor,
                    Channel = run.Channel,
                    Tool = run.Tool,
                    Tier = run.Tier,
                    Verdict = run.Verdict.Name,
                    Approval = run.Approval ?? "",
                    Digest = run.Digest,
                    Payload = payload.ToJsonString(),
                }
            );
            return true;
        });
}
