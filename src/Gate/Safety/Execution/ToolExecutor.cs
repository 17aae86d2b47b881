using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Runs each authorized call once and records its outcome.</summary>
internal sealed class ToolExecutor(KernelContext context)
{
    internal const int MaxTextLength = 4000;

    [Limit("Finished read-only runs whose result a client can still fetch")]
    private const int MaxCompletedReads = 32;
    private readonly ConcurrentDictionary<string, ActiveRun> _active = new(StringComparer.Ordinal);

    /// <summary>The most recent read-only calls that finished after their callers had stopped waiting.</summary>
    private readonly ConcurrentQueue<(ActiveRun Run, ToolOutcome Outcome)> _completedReads = new();

    /// <summary>The outcomes that the store could not take, with the writes that record them.</summary>
    private readonly ConcurrentDictionary<string, (ToolOutcome Outcome, Action Record)> _pending = new(
        StringComparer.Ordinal
    );

    private readonly Lock _pendingLock = new();
    private readonly SelectionReader _selections = new(context);

    public ActiveRun Register(string id, Caller caller, bool writes) =>
        _active[id] = new ActiveRun(id, caller.Actor, writes);

    public void Unregister(ActiveRun activeRun) => _active.TryRemove(activeRun.Id, out _);

    public ActiveRun? Find(string id) => _active.GetValueOrDefault(id);

    /// <summary>
    /// Finds a read-only call that was reported as still running. Such calls are not stored in the database.
    /// </summary>
    public (string Actor, ToolOutcome Outcome)? FindRead(string id)
    {
        if (Find(id) is { Writes: false, Verdict: { } verdict } activeRun)
        {
            return (activeRun.Actor, new ToolOutcome.Running(activeRun.Progress) { AuditId = id, Verdict = verdict });
        }

        return _completedReads.FirstOrDefault(r => r.Outcome.AuditId == id) is { Outcome: not null } read
            ? (read.Run.Actor, read.Outcome)
            : null;
    }

    /// <summary>Returns the outcome of a run that has ended, but is still stored as running. Otherwise null.</summary>
    public ToolOutcome? FindPending(string id) => _pending.GetValueOrDefault(id).Outcome;

    /// <summary>Records the outcomes of the runs that ended while the store could not be written.</summary>
    /// <exception cref="StoreUnavailableException">It still cannot.</exception>
    public void RecordPending()
    {
        lock (_pendingLock)
        {
            foreach (var (id, (_, record)) in _pending)
            {
                record();
                _pending.TryRemove(id, out _);
            }
        }
    }

    public void RenameActor(string actor, string newName)
    {
        foreach (var run in _active.Values.Concat(_completedReads.Select(r => r.Run)).Where(r => r.Actor == actor))
        {
            run.Actor = newName;
        }
    }

    public void StopWrites(string reason)
    {
        foreach (var activeRun in _active.Values.Where(a => a.Writes))
        {
            activeRun.Stop(reason);
        }
    }

    public void StopAll(string reason)
    {
        foreach (var activeRun in _active.Values)
        {
            activeRun.Stop(reason, cancels: false);
        }
    }

    /// <summary>
    /// Runs the call. Returns its outcome, or a running status if it does not finish within the response timeout.
    /// </summary>
    public async Task<ToolOutcome> RunAsync(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        Verdict verdict,
        ActiveRun activeRun,
        bool recorded,
        CancellationToken cancellationToken
    )
    {
        activeRun.Verdict = verdict;
        var run = ExecuteAsync(
            call,
            caller,
            turn,
            verdict,
            activeRun,
            recorded,
            call.Tier == Tier.Green ? cancellationToken : CancellationToken.None
        );
        if (run.IsCompleted)
        {
            return await run;
        }

        if (turn.AnswerAtOnce && call.Tier > Tier.Green)
        {
            return new ToolOutcome.Running(activeRun.Progress) { AuditId = activeRun.Id, Verdict = verdict };
        }

        return await WaitForOutcomeAsync(run, activeRun.Id, verdict, cancellationToken);
    }

    public async Task<ToolOutcome> WaitForOutcomeAsync(
        Task<ToolOutcome> run,
        string id,
        Verdict verdict,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await run.WaitAsync(context.Rules.Options.AnswerWithin, context.Time, cancellationToken);
        }
        catch (TimeoutException)
        {
            var activeRun = Find(id);
            if (activeRun is not null)
            {
                activeRun.ReportedAsRunning = true;
            }

            // The run may have finished before the flag was set. Its outcome was then not cached, so it must be
            // returned here.
            if (run.IsCompleted)
            {
                return await run;
            }

            return new ToolOutcome.Running(activeRun?.Progress) { AuditId = id, Verdict = verdict };
        }
    }

    private async Task<ToolOutcome> ExecuteAsync(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        Verdict verdict,
        ActiveRun activeRun,
        bool recorded,
        CancellationToken cancellationToken
    )
    {
        var startedAt = context.Time.GetTimestamp();
        string? upid = null;
        var invoked = false;
        var verifier = new RunVerifier(call.Tool, context.Rules.Output, context.Time);
        var recorder = new TargetRecorder(call.Tool, context.Rules.Output);
        var run = new ToolRun(
            activeRun.Id,
            caller,
            turn,
            call.Targets,
            OnTaskStarted,
            progress => ReportProgress(activeRun, turn, progress),
            () => activeRun.Cancelled,
            verifier
        )
        {
            Plan = call.Plan,
            EnteredSecret = call.EnteredSecret,
            IsApprovedByUser = verdict.Consent is Consent.Approval,
            ApprovedBy = verdict.ApprovedBy,
            Rechecker = new(context, call, caller),
            Recorder = recorder,
            Checkpoints = context.Checkpoints,
            IncludedTargets = InclusionRules.Read(call),
            Rules = context.Rules,
            FileConsents = context.FileConsents,
            ScheduleApproval = (verdict.Consent is Consent.Own ? call.ApprovedBy(caller.Person!, false) : call)
                .Schedule
                ?.Approval,
        };
        run.Restore(call.Checkpoint);
        run.Job = call.Tool.RunsJob ? new(context, activeRun, run) : null;
        ToolOutcome outcome;
        RunStep? failedStep = null;
        StoredUndo? undo = null;
        using (var timeoutSource = new CancellationTokenSource(call.Timeout, context.Time))
        using (
            var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(
                timeoutSource.Token,
                activeRun.Token,
                cancellationToken
            )
        )
        {
            verifier.RunToken = linkedSource.Token;
            try
            {
                if (call.Tool.SnapshotFirst && call.Tier > Tier.Green)
                {
                    run.Snapshot = await TakeSnapshotAsync(call, linkedSource.Token);
                }

                context.InjectFault(FaultPoint.Run);
                activeRun.Token.ThrowIfCancellationRequested();
                linkedSource.Token.ThrowIfCancellationRequested();
                invoked = true;
                var result = await InvokeAsync(call, run, linkedSource.Token);
                (var output, undo) = await CreateOutputAsync(result, call, caller, activeRun.Id);
                outcome = new ToolOutcome.Completed(output, upid, run.Snapshot)
                {
                    AuditId = activeRun.Id,
                    Verdict = verdict,
                };
            }
            catch (OutcomeUnknownException e) when (call.Tier > Tier.Green)
            {
                outcome = new ToolOutcome.Unknown(Sanitize(e.Message), upid, run.Snapshot)
                {
                    AuditId = activeRun.Id,
                    Verdict = verdict,
                };
                failedStep = e.Step;
            }
            catch (OperationCanceledException)
                when (linkedSource.IsCancellationRequested || activeRun.Token.IsCancellationRequested)
            {
                var reason = activeRun.StopReason
                    ?? (
                        timeoutSource.IsCancellationRequested
                            ? $"it timed out after {call.Timeout.TotalSeconds.ToString(CultureInfo.InvariantCulture)} s"
                            : "it was cancelled"
                    );
                outcome =
                    invoked && call.Tier > Tier.Green
                        ? new ToolOutcome.Unknown(StopText.DescribeUnknownRun(reason), upid, run.Snapshot)
                        {
                            AuditId = activeRun.Id,
                            Verdict = verdict,
                        }
                        : new ToolOutcome.Failed(StopText.DescribeFailedRun(reason), upid, run.Snapshot)
                        {
                            AuditId = activeRun.Id,
                            Verdict = verdict,
                        };
                if (activeRun.CancelledBy is { } actor)
                {
                    outcome = outcome with { Ending = new(CauseCode.Cancelled, actor) };
                }
            }
            catch (Exception e)
            {
                // Host names and symbolic links are resolved only during the run. A refusal at that point is still
                // recorded as a denial.
                var refusal = Verdict.FromException(e) is { } code ? new Verdict(code, Sanitize(e.Message)) : null;
                outcome = new ToolOutcome.Failed(Sanitize(e.Message), upid, run.Snapshot)
                {
                    AuditId = activeRun.Id,
                    Verdict = refusal ?? verdict,
                    Ending = new((e as IHasCause)?.Cause, e is JobStoppedException ? activeRun.CancelledBy : null),
                };
                failedStep = (e as IHasStep)?.Step;
                run.AddFixCommands(e.GetFixCommands());
            }

            outcome = recorder.Apply(outcome, verifier);
            outcome = AddFixCommands(outcome, run);
            outcome = AddStep(outcome, failedStep);
            if (outcome.Result is RunResult.PartlyDone)
            {
                outcome = outcome with { PartialUndo = undo?.Call };
            }
        }

        if (invoked && call.Tool.Outside && outcome.MayContainUntrustedText() && run.Job is not { IsTrusted: true })
        {
            turn.Mark(UntrustedSource.FromCall(call));
        }

        RecordOutcome(call, caller, turn, outcome, upid, context.Time.GetElapsedTime(startedAt), recorded, undo);
        if (activeRun is { ReportedAsRunning: true, Writes: false })
        {
            _completedReads.Enqueue((activeRun, outcome));
            if (_completedReads.Count > MaxCompletedReads)
            {
                _completedReads.TryDequeue(out _);
            }
        }

        activeRun.Completion.TrySetResult(outcome);
        Unregister(activeRun);
        activeRun.Dispose();
        return outcome;

        void OnTaskStarted(string taskId)
        {
            upid = PlainText.Shown(taskId, 300);
            if (recorded && call.Tier > Tier.Green)
            {
                TryRecord(activeRun.Id, () =>
                    context.Store.Write(transaction => transaction.Runs.SetUpid(activeRun.Id, upid))
                );
            }
        }
    }

    private async Task<object?> InvokeAsync(PreparedToolCall call, ToolRun run, CancellationToken cancellationToken)
    {
        if (call.Planned is { } planned)
        {
            return await planned.ApplyAsync(run, cancellationToken);
        }

        if (call.Selection is not null)
        {
            return await _selections.ReadAsync(
                call,
                (values, token) => call.Tool.InvokeAsync(values, CallOrigin.Caller, run, token),
                cancellationToken
            );
        }

        if (call.Tool.HasPlan && call.Tier > Tier.Green && !call.IsResumed)
        {
            throw new InvalidOperationException("The call has no checked plan.");
        }

        var origin = call switch
        {
            { IsResumed: true } => CallOrigin.Restart,
            { Undo: not null } => CallOrigin.Undo,
            _ => CallOrigin.Caller,
        };
        return await call.Tool.InvokeAsync(call.Values, origin, run, cancellationToken);
    }

    private void RecordOutcome(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        ToolOutcome outcome,
        string? upid,
        TimeSpan elapsed,
        bool recorded,
        StoredUndo? undo
    )
    {
        var (state, text) = Summarize(outcome);
        var payload = new JsonObject
        {
            ["outcome"] = state.ToString(),
            ["milliseconds"] = Math.Round(elapsed.TotalMilliseconds, 1),
        };
        if (upid is not null)
        {
            payload["upid"] = upid;
        }

        var snapshot = GetSnapshotName(outcome);
        if (snapshot is not null)
        {
            payload["snapshot"] = snapshot;
        }

        AuditEntryFactory.AddVerification(payload, outcome.Verification);
        outcome.Summary?.Write(payload);
        if (state != RunState.Completed)
        {
            payload["text"] = PlainText.Shown(text, MaxTextLength);
            (outcome.Ending ?? new(null, null)).Write(payload);
        }

        var entry = AuditEntryFactory.Create(
            outcome.AuditId,
            AuditPart.Outcome,
            caller,
            turn,
            call.Tool.Name,
            call.Tier,
            outcome.Verdict.Name,
            payload,
            digest: call.Digest
        );
        var ending = new NoticeRun(state)
        {
            Verification = outcome.Verification,
            Result = outcome.Result,
            IsContinued = call.Checkpoint is not null,
        };
        var endedAt = context.Time.GetUtcNow();
        var isPending = false;
        TryRecord(outcome.AuditId, () =>
        {
            context.InjectFault(FaultPoint.Finish);
            if (!StoresRun(call, turn))
            {
                context.Store.Enqueue(entry);
                return;
            }

            if (recorded)
            {
                try
                {
                    context.Store.Write(Record);
                }
                catch (StoreUnavailableException)
                {
                    isPending = true;
                    _pending[outcome.AuditId] = (outcome, RecordLater);
                    throw;
                }
            }
            else
            {
                context.Host.Tell(
                    new Notice(
                        NoticeKind.Unrecorded,
                        outcome.AuditId,
                        $"{call.Tool.Name} on {call.TargetsText} by {caller.Actor} ended as {state}, but could not be recorded."
                    )
                    {
                        Tool = call.Tool.Name,
                        Actor = caller.Actor,
                        Person = caller.Person,
                        Run = new(state) { Targets = call.TargetsText },
                    }
                );
            }
        });
        if ((call.Tier > Tier.Green || turn.UsesApproval) && !isPending)
        {
            ReportEnd(outcome.AuditId, call.Tool.Name, ending);
        }

        void Record(SafetyTransaction transaction)
        {
            transaction.Runs.End(
                outcome.AuditId,
                state,
                outcome.Verdict,
                text,
                endedAt,
                snapshot,
                outcome is ToolOutcome.Completed { Output.IsJson: true },
                outcome is ToolOutcome.Completed { Output.IsTrusted: true },
                outcome.Verification
            );
            transaction.Approvals.Finish(
                outcome.AuditId,
                state == RunState.Unknown ? ApprovalState.Unknown : ApprovalState.Consumed,
                context.Rules.Output.RedactArguments(call.CanonicalArguments)
            );
            transaction.Audit.Append(entry);
            if (undo is not null && (state is RunState.Completed || outcome.PartialUndo is not null))
            {
                UndoRecorder.Save(transaction, outcome.AuditId, undo, call.Undo?.Run);
            }
        }

        void RecordLater()
        {
            context.Store.Write(Record);
            ReportEnd(outcome.AuditId, call.Tool.Name, ending);
        }
    }

    /// <summary>
    /// Whether the call has a stored run: every change, and a read whose answer is fetched later, after its approval or for
    /// a job's report.
    /// </summary>
    public static bool StoresRun(PreparedToolCall call, Turn turn) =>
        call.Tier > Tier.Green || turn.UsesApproval || (turn.IsJobStep && call.Tool.TakesApiArguments);

    public void ReportEnd(string id, string tool, NoticeRun run) =>
        context.Host.Tell(new Notice(NoticeKind.RunEnded, id, run.DescribeEnd(tool)) { Tool = tool, Run = run });

    public static (RunState State, string Text) Summarize(ToolOutcome outcome) =>
        outcome switch
        {
            ToolOutcome.Completed completed => (RunState.Completed, completed.Output.Text),
            ToolOutcome.Failed failed => (RunState.Failed, failed.Why),
            ToolOutcome.Unknown unknown => (RunState.Unknown, unknown.Why),
            _ => (RunState.Running, ""),
        };

    private static string? GetSnapshotName(ToolOutcome outcome) =>
        outcome switch
        {
            ToolOutcome.Completed completed => completed.Snapshot,
            ToolOutcome.Failed failed => failed.Snapshot,
            ToolOutcome.Unknown unknown => unknown.Snapshot,
            _ => null,
        };

    /// <summary>
    /// The tool has already run, so a failure to record the outcome must not hide the outcome from the caller.
    /// </summary>
    private void TryRecord(string id, Action record)
    {
        try
        {
            record();
        }
        catch (Exception e)
        {
            context.Host.Tell(
                new Notice(NoticeKind.Unrecorded, id, $"The outcome of this run could not be recorded: {e.Message}")
            );
        }
    }

    private async Task<(ToolOutput Output, StoredUndo? Undo)> CreateOutputAsync(
        object? result,
        PreparedToolCall call,
        Caller caller,
        string id
    )
    {
        try
        {
            var trusted = (result as IStructuredResult)?.WithoutUntrustedText();
            // Only a key receives a shortened result. Other callers get all of it, and are tainted by it.
            if (caller is not (Caller.ApiKey or Caller.McpClient) && !ReferenceEquals(trusted, result))
            {
                trusted = null;
            }

            var shown = trusted ?? result;
            StoredUndo? undo = null;
            // The undo of a job consists of those of its steps.
            if (call.Tier > Tier.Green && !call.Tool.RunsJob && shown is not string)
            {
                var json = OutputPolicy.Serialize(shown);
                undo = await context.Undos.OfferAsync(id, json);
                shown = json;
            }

            var output = context.Rules.Output.CreateOutput(shown, caller.Actor);
            return (output with { IsTrusted = trusted is not null }, undo);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            var text = $"The tool ran, but its result cannot be displayed ({e.GetType().Name}).";
            return (new(text, IsJson: false, 0, null), null);
        }
    }

    private async Task<string?> TakeSnapshotAsync(PreparedToolCall call, CancellationToken cancellationToken)
    {
        if (call.Plan is { WithoutSnapshot: true })
        {
            return null;
        }

        var guest = call.Targets.First(t => t.State.Target.Kind == Kind.Guest).State;
        var name = SafetySnapshotName.Create(context.Rules.Output.Redact(call.Plan?.SnapshotTitle ?? call.Tool.Name));
        return await context.Host.Snapshot(guest, name, cancellationToken) ? name : null;
    }

    private void ReportProgress(ActiveRun activeRun, Turn turn, RunProgress progress)
    {
        var text = Clean(progress.Text);
        activeRun.Progress = progress with
        {
            Text = text,
            UnlabeledText = progress.UnlabeledText is { } unlabeled ? Clean(unlabeled) : null,
            Step = progress.Step?.IfEqualTo(text),
        };
        turn.Progress?.Invoke(activeRun.Progress.Text, progress.Share);

        string Clean(string value) => PlainText.Joined(context.Rules.Output.Clean(value), 300);
    }

    private static ToolOutcome AddFixCommands(ToolOutcome outcome, ToolRun run)
    {
        if (outcome is ToolOutcome.Completed || run.FixCommands.IfQuotedIn(Summarize(outcome).Text) is not { } commands)
        {
            return outcome;
        }

        return outcome with
        {
            Ending = new(outcome.Cause, outcome.CancelledBy) { FixCommands = commands },
        };
    }

    private static ToolOutcome AddStep(ToolOutcome outcome, RunStep? step) =>
        step?.IfEqualTo(Summarize(outcome).Text) is null
            ? outcome
            : outcome with
            {
                Ending = (outcome.Ending ?? new(null, null)) with { Step = step },
            };

    private string Sanitize(string message) => PlainText.Joined(context.Rules.Output.Clean(message), MaxTextLength);
}
