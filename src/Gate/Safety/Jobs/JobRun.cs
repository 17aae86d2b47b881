namespace Jarvis.Safety;

/// <summary>
/// The job of a running tool. The tool can only have the gate run the approved steps: it passes no tool and no arguments,
/// so it cannot change, add, reorder or repeat one.
/// </summary>
public sealed class JobRun
{
    private const int MaxSummaryLength = 300;
    private const int MaxReasonLength = 1000;

    private readonly KernelContext _context;
    private readonly ActiveRun _activeRun;
    private readonly ToolRun _run;
    private int _started;

    internal JobRun(KernelContext context, ActiveRun activeRun, ToolRun run)
    {
        _context = context;
        _activeRun = activeRun;
        _run = run;
    }

    /// <summary>Whether the job needed no approval, and has completed without a step that would taint a turn alone.</summary>
    internal bool IsTrusted { get; private set; }

    /// <summary>Runs the remaining steps in order, and reports their results and read-backs as those of the job.</summary>
    /// <param name="beforeStep">Called with the index of each step before the gate checks it.</param>
    /// <param name="cancellationToken">The run's token. No step starts after it is cancelled.</param>
    /// <exception cref="JobStoppedException">A step did not succeed, or the job was stopped.</exception>
    public async Task<Job> RunAsync(
        Func<Job, int, CancellationToken, Task> beforeStep,
        CancellationToken cancellationToken
    )
    {
        if (Interlocked.Exchange(ref _started, 1) == 1)
        {
            throw new InvalidOperationException("The job has already been run.");
        }

        StoredJob job;
        try
        {
            job = await RunStepsAsync(beforeStep, cancellationToken);
        }
        catch (Exception e)
        {
            await _context.JobSteps.WaitWhileSuspendedAsync();
            var reason = cancellationToken.IsCancellationRequested ? JobStepRunner.DescribeStop(_activeRun) : e.Message;
            job = await StopAsync(reason);
        }

        RecordSteps(job);
        var cause = _activeRun.CancelledBy is null && !job.IsWithdrawn ? (CauseCode?)null : CauseCode.Cancelled;
        if (job.ToJob().RanPastFailure)
        {
            throw new JobStoppedException(DescribeFailures(job), cause);
        }

        if (job.StopReason is not null && (job.Results.Count < job.Steps.Count || !job.Results[^1].Succeeded))
        {
            throw new JobStoppedException(DescribeStop(job), cause);
        }

        IsTrusted = job.Consent is Consent.Request && job.Results.All(HasTrustedOutput);
        return _context.Store.Write(transaction => job.ToJob(transaction.Undos));
    }

    /// <summary>Records each step as a target, from which the gate derives the job's result and headline.</summary>
    private void RecordSteps(StoredJob job)
    {
        var labels = job.Steps.Select((_, index) => $"Step {index + 1}").ToList();
        _run.Expect("Completed", "step", labels);
        foreach (var (index, result) in job.Results.Index())
        {
            _run.Begin(labels[index]);
            if (result is { State: JobStepState.Completed, Verification: { } verification } && !IsOutdated(job, index))
            {
                _run.Report(verification);
            }

            _run.Record(new(labels[index], GetOutcome(result), null));
        }
    }

    /// <summary>Whether a step was verified in a state that a later step has changed again.</summary>
    private static bool IsOutdated(StoredJob job, int index) =>
        job.Results[index].Verification?.State is VerificationState.Verified
        && job.Steps.Zip(job.Results)
            .Skip(index + 1)
            .Any(later =>
                later.Second.Verification is not null && later.First.Changes.Intersect(job.Steps[index].Changes).Any()
            );

    private static TargetOutcome GetOutcome(StepResult result) =>
        (result.State, result.Result) switch
        {
            (JobStepState.Skipped, _) or (_, RunResult.NothingToDo) => TargetOutcome.NothingToDo,
            (JobStepState.Completed, _) => TargetOutcome.Done,
            (JobStepState.Refused, _) => TargetOutcome.Skipped,
            (JobStepState.Failed, RunResult.PartlyDone) => TargetOutcome.PartlyDone,
            (JobStepState.Failed, RunResult.Undone) => TargetOutcome.Undone,
            (JobStepState.Failed, _) => TargetOutcome.Failed,
            _ => TargetOutcome.Unknown,
        };

    private bool HasTrustedOutput(StepResult result) =>
        result.AuditId is not { } id
        || _context.Store.Write(transaction => transaction.Runs.Find(id)) is { } run
            && (_context.Catalogue.Find(run.Tool) is { Outside: false } || !run.ToOutcome().MayContainUntrustedText());

    private async Task<StoredJob> RunStepsAsync(
        Func<Job, int, CancellationToken, Task> beforeStep,
        CancellationToken cancellationToken
    )
    {
        var job = _context.Store.Write(transaction => transaction.Jobs.Find(_activeRun.Id))!;
        if (job.IsInStep)
        {
            await beforeStep(job.ToJob(), job.Results.Count - 1, cancellationToken);
            job = await _context.JobSteps.RecoverAsync(job, cancellationToken);
        }

        while (job.HasNextStep)
        {
            var (index, count) = (job.Results.Count, job.Steps.Count);
            await beforeStep(job.ToJob(), index, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            job = await _context.JobSteps.RunNextAsync(
                job,
                _activeRun,
                (text, share) => _run.Progress(text, (index + (share ?? 0)) / count),
                cancellationToken
            );
        }

        return job;
    }

    private Task<StoredJob> StopAsync(string reason)
    {
        var text = PlainText.Joined(_context.Rules.Output.Clean(reason), MaxReasonLength);
        return _context.JobSteps.UpdateAsync(_activeRun.Id, job =>
            job with
            {
                StopReason = job.StopReason ?? text,
                Results = [.. job.Results.Select(Abandon)],
            }
        );
    }

    private static StepResult Abandon(StepResult result) =>
        result.State is JobStepState.Running ? result with { State = JobStepState.Unknown } : result;

    private static string DescribeStop(StoredJob job)
    {
        // A job that is stopped from outside ends between two steps.
        var isAtStep = job.Results is [.., { Succeeded: false }];
        var index = isAtStep ? job.Results.Count - 1 : job.Results.Count;
        var summary = PlainText.Shown(job.Steps[index].Summary.TrimEnd('.'), MaxSummaryLength);
        var firstNotRun = isAtStep && job.Results[index].State is not JobStepState.Refused ? index + 2 : index + 1;
        string[] sentences =
        [
            $"The job stopped {(isAtStep ? "at" : "before")} step {index + 1} of {job.Steps.Count} ({summary}).",
            job.StopReason!,
            .. DescribeRange(1, index, "completed"),
            .. DescribeRange(firstNotRun, job.Steps.Count, "did not run"),
        ];
        return string.Join(' ', sentences);
    }

    private static string DescribeFailures(StoredJob job)
    {
        var failures =
            from entry in job.Results.Index()
            where entry.Item.HasFailed
            let summary = PlainText.Shown(job.Steps[entry.Index].Summary.TrimEnd('.'), MaxSummaryLength)
            select $"Step {entry.Index + 1} ({summary}) did not succeed. {entry.Item.Detail}".TrimEnd();
        string?[] sentences =
        [
            job.StopReason,
            .. failures,
            .. DescribeRange(job.Results.Count + 1, job.Steps.Count, "did not run"),
        ];
        return string.Join(' ', sentences);
    }

    private static string[] DescribeRange(int first, int last, string result) =>
        (last - first) switch
        {
            < 0 => [],
            0 => [$"Step {first} {result}."],
            1 => [$"Steps {first} and {last} {result}."],
            _ => [$"Steps {first} to {last} {result}."],
        };
}

/// <summary>A job ended before its last step had succeeded. The message says which steps ran.</summary>
public sealed class JobStoppedException(string message, CauseCode? cause) : Exception(message), IHasCause
{
    public CauseCode? Cause => cause;
}
