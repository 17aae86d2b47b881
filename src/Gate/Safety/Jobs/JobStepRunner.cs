namespace Jarvis.Safety;

/// <summary>
/// Runs the next step of a stored job. The position advances in the transaction that records the step's intent, so a step
/// is never sent twice.
/// </summary>
internal sealed class JobStepRunner
{
    private const int MaxDetailLength = 1500;
    private static readonly TimeSpan ReconcileInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StoreRetryInterval = TimeSpan.FromSeconds(5);

    private readonly KernelContext _context;
    private readonly CallAuthorizer _authorizer;
    private readonly JobStateReader _states;
    private readonly JobStepValidator _validator;
    private volatile bool _isSuspended;

    public JobStepRunner(KernelContext context)
    {
        _context = context;
        _authorizer = new(context);
        _states = new(context);
        _validator = new(context, _authorizer, _states);
    }

    /// <inheritdoc cref="Jobs.Suspend"/>
    public void Suspend() => _isSuspended = true;

    /// <summary>Never completes once the server is stopping, so that the job stays unfinished for the next start.</summary>
    public Task WaitWhileSuspendedAsync() => _isSuspended ? new TaskCompletionSource().Task : Task.CompletedTask;

    /// <param name="job">A job that has a next step.</param>
    /// <param name="jobRun">The job's own run. Stopping it stops the step.</param>
    /// <param name="onProgress">Receives the progress of the step.</param>
    /// <param name="cancellationToken">Ends the wait for a store that cannot be written.</param>
    public Task<StoredJob> RunNextAsync(
        StoredJob job,
        ActiveRun jobRun,
        Action<string, double?> onProgress,
        CancellationToken cancellationToken
    ) =>
        RetryWhileUnwritableAsync(
            job.Id,
            stopReason =>
                stopReason is null
                    ? TryRunNextAsync(job, jobRun, onProgress)
                    : UpdateAsync(job.Id, stored => stored with { StopReason = stored.StopReason ?? stopReason }),
            cancellationToken
        );

    /// <exception cref="StoreUnavailableException">The step has not started.</exception>
    private async Task<StoredJob> TryRunNextAsync(StoredJob job, ActiveRun jobRun, Action<string, double?> onProgress)
    {
        var index = job.Results.Count;
        var caller = ScheduleRules.ForStep(job.Caller, index);
        var turn = new Turn(job.Channel, job.Conversation)
        {
            AnswerAtOnce = true,
            IsJobStep = true,
            Progress = onProgress,
        };
        HashSet<Target> reconfigured = [];
        var (call, refusal) = await _validator.PrepareAsync(job, caller, reconfigured, jobRun.Token);
        await WaitWhileSuspendedAsync();
        if (refusal is not null && _context.Store.Error is not null)
        {
            // An unreadable kill switch counts as on, so the step is checked again once the store works.
            return Update(job.Id, stored => stored with { AliveAt = _context.Clock.Now });
        }

        if (call is { StateErrorKind: StateErrorKind.AlreadyDone } && refusal is null)
        {
            if (call.Undo is { } undo)
            {
                _context.Store.Write(transaction => transaction.Undos.MarkUsed(undo.Run, job.Id));
            }

            return await FinishAsync(
                job.Id,
                index,
                new(JobStepState.Skipped, null, Sanitize(call.StateError!), null),
                job.Expected
            );
        }

        var id = _context.AuditEntries.NewId();
        var stepRun = _context.Executor.Register(id, caller, writes: call?.Tier > Tier.Green);
        var verdict = refusal;
        try
        {
            verdict ??= _context.Store.Write(transaction => Start(transaction, job, call!, caller, turn, id));
        }
        finally
        {
            if (verdict is not { Allows: true })
            {
                _context.Executor.Unregister(stepRun);
            }
        }

        if (!verdict.Allows)
        {
            return await RefuseAsync(job, call, caller, turn, id, verdict);
        }

        foreach (var source in job.Sources)
        {
            turn.Mark(source);
        }

        using var link = jobRun.Token.Register(() => stepRun.StopLike(jobRun));
        await _context.Executor.RunAsync(call!, caller, turn, verdict, stepRun, recorded: true, CancellationToken.None);
        var result = ToResult(await stepRun.Completion.Task);
        await WaitWhileSuspendedAsync();
        var expected = result.Succeeded ? await _states.ReadAfterAsync(job, index, reconfigured) : job.Expected;
        await _context.Undos.RefreshAsync(job, index);
        await WaitWhileSuspendedAsync();
        return await FinishAsync(job.Id, index, result, expected);
    }

    /// <summary>Determines the result of the step that was running when the server stopped. It is never sent again.</summary>
    public async Task<StoredJob> RecoverAsync(StoredJob job, CancellationToken cancellationToken)
    {
        var index = job.Results.Count - 1;
        var (step, id) = (job.Steps[index], job.Results[index].AuditId!);
        if (step.Waits is not WaitKind.None || step.Tier is Tier.Green)
        {
            // A wait or a read changes nothing, so it starts again.
            return await UpdateAsync(job.Id, stored => stored with { Results = [.. stored.Results.Take(index)] });
        }

        var run = FindRun(id);
        var reverse = _context.Host.FindReverse(step.Tool, step.Arguments);
        var endsWithTask = reverse is not null || _context.Host.EndsWithTask(step.Tool);
        var deadline = _context.Clock.Now + (_context.Catalogue.Find(step.Tool)?.Timeout ?? TimeSpan.Zero);
        while (endsWithTask && run is { State: RunState.Unknown, Upid: not null } && _context.Clock.Now < deadline)
        {
            await Task.Delay(ReconcileInterval, _context.Time, cancellationToken);
            run = FindRun(id);
        }

        var isKnown =
            run.State is RunState.Failed || (run.State is RunState.Completed && (endsWithTask || !run.IsReconciled));
        var result = isKnown ? ToResult(run.ToOutcome()) : new(JobStepState.Unknown, id, "It is not repeated.", null);
        if (result.State is not JobStepState.Completed)
        {
            result = result with
            {
                Detail = $"Jarvis restarted during this step. {result.Detail}",
                WasInterrupted = true,
            };
        }
        else if (reverse is not null && await _states.HasSameGuestsAsync(job, step, cancellationToken))
        {
            await _context.Undos.RecoverAsync(id, reverse);
        }

        // No read-back follows a task whose end was seen only later.
        var canContinue = result.Succeeded || (result.State is JobStepState.Completed && run.IsReconciled);
        var finished = await FinishAsync(job.Id, index, result, JobStateReader.Forget(job, step), canContinue);
        var isNeededLater = job.IsNeededLater(index);
        var reason =
            $"Jarvis restarted during step {index + 1}, and cannot tell whether anyone else changed its target meanwhile.";
        return finished.HasNextStep && isNeededLater
            ? await UpdateAsync(job.Id, stored => stored with { StopReason = stored.StopReason ?? reason })
            : finished;
    }

    /// <summary>Stores that a job was cancelled, so that it stays so after a crash. Does nothing for another run.</summary>
    public void RecordCancellation(ActiveRun run)
    {
        try
        {
            _context.Store.Write(transaction => transaction.Jobs.StopWhere(job => job.Id == run.Id, DescribeStop(run)));
        }
        catch (StoreUnavailableException)
        {
            // The job's own run reports that it cannot record its end.
        }
    }

    public static string DescribeStop(ActiveRun run) => StopText.DescribeJob(run.StopReason ?? "it timed out");

    public StoredJob Update(string id, Func<StoredJob, StoredJob> change) =>
        _context.Store.Write(transaction => transaction.Jobs.Update(id, change));

    /// <summary>Stores what has already happened, and waits for as long as the store cannot be written.</summary>
    public Task<StoredJob> UpdateAsync(string id, Func<StoredJob, StoredJob> change) =>
        RetryWhileUnwritableAsync(
            id,
            stopReason =>
                Task.FromResult(
                    Update(id, stored => change(stored with { StopReason = stored.StopReason ?? stopReason }))
                ),
            CancellationToken.None
        );

    /// <summary>Holds a job while its disk is full. An attempt gets a reason to stop the job once that has lasted too long.</summary>
    private async Task<StoredJob> RetryWhileUnwritableAsync(
        string id,
        Func<string?, Task<StoredJob>> attempt,
        CancellationToken cancellationToken
    )
    {
        string? stopReason = null;
        long? failingSince = null;
        while (true)
        {
            try
            {
                _context.Executor.RecordPending();
                return await attempt(stopReason);
            }
            catch (StoreUnavailableException e)
            {
                failingSince ??= _context.Time.GetTimestamp();
                _context.Executor.Find(id)?.Progress = new(Sanitize($"Waiting to continue. {e.Message}"), null);
                await Task.Delay(StoreRetryInterval, _context.Time, cancellationToken);
                await WaitWhileSuspendedAsync();
                if (_context.Time.GetElapsedTime(failingSince.Value) > JobLimits.MaxDowntime)
                {
                    stopReason = Sanitize($"Jarvis could not record the job for more than an hour. {e.Message}");
                }
            }
        }
    }

    private StoredRun FindRun(string id) => _context.Store.Write(transaction => transaction.Runs.Find(id))!;

    private Verdict Start(
        SafetyTransaction transaction,
        StoredJob prepared,
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        string id
    )
    {
        _context.InjectFault(FaultPoint.Judge);
        var job = transaction.Jobs.Find(prepared.Id)!;
        if (!job.HasNextStep || job.Results.Count != prepared.Results.Count)
        {
            return new(VerdictCode.DenyReplay, job.StopReason ?? "The step has already had its turn.");
        }

        if (_validator.CheckBeforeStart(transaction, job, call, caller, turn) is { } refusal)
        {
            return refusal;
        }

        _context.InjectFault(FaultPoint.Record);
        var approver = PlainText.Shown(job.ApprovedBy, 100);
        var action = job.Consent is Consent.Request ? "Requested" : "Approved";
        var allowed = new Verdict(VerdictCode.AllowLogged, $"{action} by {approver}, as a step of a job.", job.Consent);
        transaction.Jobs.Save(job with { Results = [.. job.Results, new(JobStepState.Running, id, null, null)] });
        if (ToolExecutor.StoresRun(call, turn))
        {
            var run = _authorizer.CreateRun(call, caller, turn, id, allowed, null, _context.Time.GetUtcNow());
            transaction.Runs.Insert(run with { Job = job.Id });
        }

        transaction.Audit.Append(CreateAuditEntry(job, call, caller, turn, id, allowed));
        return allowed with { ApprovedBy = job.ApprovedBy };
    }

    private Task<StoredJob> RefuseAsync(
        StoredJob job,
        PreparedToolCall? call,
        Caller caller,
        Turn turn,
        string id,
        Verdict verdict
    )
    {
        _context.Store.Enqueue(CreateAuditEntry(job, call, caller, turn, id, verdict));
        var result = new StepResult(JobStepState.Refused, null, Sanitize(verdict.Why), null);
        return FinishAsync(job.Id, job.Results.Count, result, job.Expected);
    }

    private AuditEntry CreateAuditEntry(
        StoredJob job,
        PreparedToolCall? call,
        Caller caller,
        Turn turn,
        string id,
        Verdict verdict
    )
    {
        var step = job.Steps[job.Results.Count];
        var payload = _context.AuditEntries.CreatePayload(call, verdict, caller);
        payload["job"] = job.Id;
        payload["jobStep"] = job.Results.Count + 1;
        if (verdict.Consent is Consent.Approval)
        {
            payload["approvedBy"] = PlainText.Shown(job.ApprovedBy, 100);
        }

        var part = verdict.Allows ? AuditPart.Intent : AuditPart.Whole;
        return AuditEntryFactory.Create(
            id,
            part,
            caller,
            turn,
            step.Tool,
            call?.Tier ?? step.Tier,
            verdict.Name,
            payload,
            digest: step.Digest
        );
    }

    private StepResult ToResult(ToolOutcome outcome)
    {
        var (state, text) = ToolExecutor.Summarize(outcome);
        if (outcome is ToolOutcome.Completed completed)
        {
            var failure = _context.Host.FindFailure(completed.Output);
            return failure is null
                ? new(JobStepState.Completed, outcome.AuditId, null, outcome.Verification)
                {
                    Result = outcome.Summary?.Result,
                }
                : new(JobStepState.Failed, outcome.AuditId, Sanitize(failure), null);
        }

        var failed = state is RunState.Failed ? JobStepState.Failed : JobStepState.Unknown;
        return new(failed, outcome.AuditId, Sanitize(text), outcome.Verification) { Result = outcome.Summary?.Result };
    }

    private Task<StoredJob> FinishAsync(
        string id,
        int index,
        StepResult result,
        IReadOnlyList<ExpectedState> expected,
        bool? canContinue = null
    ) => UpdateAsync(id, job =>
        {
            var hasEnded = result.State is JobStepState.Completed && index == job.Steps.Count - 1;
            var stops = !(canContinue ?? result.Succeeded) && !hasEnded;
            return job with
            {
                Results = [.. job.Results.Take(index), result],
                Expected = expected,
                AliveAt = _context.Clock.Now,
                StopReason = job.StopReason ?? FindStopReason(job, index, result, stops),
            };
        });

    /// <summary>A job that has run past a failure still ends as stopped, so that nothing takes it for a success.</summary>
    private static string? FindStopReason(StoredJob job, int index, StepResult result, bool stops)
    {
        var isLast = index == job.Steps.Count - 1;
        if (isLast && job.Results.Take(index).Any(earlier => earlier.HasFailed))
        {
            return "Not every step succeeded.";
        }

        var isIndependent = job.ContinuesAfterFailure && !isLast && !job.IsNeededLater(index);
        return stops && !isIndependent ? result.Detail ?? result.Verification!.Describe() : null;
    }

    private string Sanitize(string text) => PlainText.Joined(_context.Rules.Output.Clean(text), MaxDetailLength);
}
