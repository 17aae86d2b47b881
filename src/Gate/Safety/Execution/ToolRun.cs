using System.Collections.Concurrent;

namespace Jarvis.Safety;

/// <summary>
/// The context of a running tool, also used to report progress. An apply function receives it, and a read can declare
/// it as a parameter.
/// </summary>
public sealed class ToolRun
{
    private readonly Action<string> _onTaskStarted;
    private readonly Action<RunProgress> _onProgress;
    private readonly ConcurrentQueue<string> _fixCommands = new();

    private readonly Func<bool> _isCancelled;
    private readonly RunVerifier _verifier;

    internal ToolRun(
        string auditId,
        Caller caller,
        Turn turn,
        IReadOnlyList<Touched> targets,
        Action<string> upid,
        Action<RunProgress> progress,
        Func<bool> cancelled,
        RunVerifier verifier
    )
    {
        AuditId = auditId;
        Caller = caller;
        Turn = turn;
        Targets = targets;
        _onTaskStarted = upid;
        _onProgress = progress;
        _isCancelled = cancelled;
        _verifier = verifier;
    }

    /// <summary>
    /// Whether cancellation was requested, in which case the tool should also stop the tasks it started. False for a
    /// server shutdown or a timeout.
    /// </summary>
    public bool Cancelled => _isCancelled();

    public string AuditId { get; }

    public Caller Caller { get; }

    public Turn Turn { get; }

    /// <summary>The targets that the gate evaluated, in parameter order.</summary>
    public IReadOnlyList<Touched> Targets { get; }

    /// <summary>The plan that was authorized.</summary>
    public Plan? Plan { get; internal init; }

    /// <summary>The secret that the approver has entered for <see cref="Jarvis.Safety.Plan.AsksForSecret"/>, or null.</summary>
    public SecretText? EnteredSecret { get; internal init; }

    /// <summary>The standing approval for the call in <see cref="Jarvis.Safety.Plan.Schedules"/>, or null.</summary>
    public ScheduleApproval? ScheduleApproval { get; internal init; }

    /// <summary>The approved job of a tool that takes a list of <see cref="JobStepCall"/>, or null.</summary>
    public JobRun? Job { get; internal set; }

    /// <summary>Whether a user saw this call's plan and approved it.</summary>
    public bool IsApprovedByUser { get; internal init; }

    /// <summary>The user who approved the call or its job. Null if no user decided on a request.</summary>
    public string? ApprovedBy { get; internal init; }

    /// <summary>The protected targets that the gate lets this run interrupt.</summary>
    public IReadOnlyList<Target> IncludedTargets { get; internal init; } = [];

    /// <summary>
    /// The state that was passed to <see cref="SurviveRestartAsync"/>, if the run continues after a restart. Of
    /// <see cref="Plan"/>, only the binds are left then.
    /// </summary>
    public string? Checkpoint { get; private set; }

    internal RunCheckpoints? Checkpoints { private get; init; }

    /// <summary>The hosted model or API key that receives the result and may not read file content, or null.</summary>
    public FileRecipient? WithholdsFilesFrom => FileConsents?.FindMissing(Caller, Turn);

    internal FileConsents? FileConsents { private get; init; }

    internal RunRechecker? Rechecker { private get; init; }

    internal TargetRecorder? Recorder { private get; init; }

    internal SafetyRules? Rules { private get; init; }

    /// <summary>Also true while its state cannot be read, and before it has cancelled the run's token.</summary>
    public bool IsKillSwitchOn => Rechecker!.IsKillSwitchOn;

    /// <summary>The name of the snapshot taken before the run, if any.</summary>
    public string? Snapshot { get; internal set; }

    /// <summary>
    /// Reports the task that Proxmox has accepted. It is stored immediately, so that its outcome can be read after a
    /// crash.
    /// </summary>
    public void Started(string upid) => _onTaskStarted(upid);

    /// <summary>
    /// Reads a change back, directly after it was made. <paramref name="read"/> must bypass caches. It gets a timeout,
    /// and is repeated briefly while it throws or contradicts the change. A contradiction fails the run.
    /// </summary>
    public Task<Verification> VerifyAsync(Func<CancellationToken, Task<Verification>> read) => VerifyAsync(null, read);

    /// <summary>Reads back something that the run can change again, so that only its final state is reported.</summary>
    /// <param name="subject">What is read, such as "node of 100". It replaces an earlier read-back of this subject.</param>
    /// <param name="read">The read-back.</param>
    public Task<Verification> VerifyAsync(string? subject, Func<CancellationToken, Task<Verification>> read) =>
        _verifier.VerifyAsync(new(subject, Recorder!.Current), read);

    /// <summary>Declares targets before the work begins. One that gets no result counts as skipped.</summary>
    /// <param name="verb">The start of the headline, in the past tense: "Migrated".</param>
    /// <param name="noun">The kind of target, in the singular: "guest".</param>
    /// <param name="targets">The label of each target.</param>
    public void Expect(string verb, string noun, IEnumerable<string> targets) => Recorder!.Expect(verb, noun, targets);

    /// <summary>
    /// Marks a target as being changed, until its result is recorded. The read-backs of the calling flow belong to it,
    /// and if the run ends meanwhile, the target has failed or is unknown.
    /// </summary>
    public void Begin(string target) => Recorder!.Begin(target);

    /// <summary>Records the result of a target, and replaces its earlier one. The gate derives the run's outcome from these.</summary>
    public void Record(TargetResult result) => Recorder!.Record(result);

    /// <summary>
    /// Checks the protected targets, the kill switch and the caller's account again, and returns the reason why the run
    /// must not continue, or null. Call it before a step that cannot be undone and that starts long after the approval.
    /// </summary>
    public Task<string?> FindRefusalAsync(CancellationToken cancellationToken) =>
        Rechecker!.FindRefusalAsync(cancellationToken);

    /// <summary>
    /// Checks the kill switch, the caller's current role and scope, and the current protection of these targets and of
    /// their dependents. A run that works on its targets one after another calls it before each step, so that one
    /// protected target does not stop the work on the others.
    /// </summary>
    /// <exception cref="WrongStateException">The run must not change these targets.</exception>
    public async Task RequireAllowedAsync(IEnumerable<Target> targets, CancellationToken cancellationToken)
    {
        if (await Rechecker!.FindRefusalAsync(targets, cancellationToken) is { } refusal)
        {
            throw new WrongStateException(refusal);
        }
    }

    /// <summary>
    /// Runs work that can stop the server, such as the reboot of its node. If it does, the next process calls the tool
    /// with <see cref="CallOrigin.Restart"/>. Its function continues the same run, with <see cref="Checkpoint"/> set and the
    /// results of its targets restored, and must do only what is left. The state must hold no secret. A job has its own rules for a restart.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The state could not be stored, so the work has not started.</exception>
    public Task<T> SurviveRestartAsync<T>(string state, Func<Task<T>> work)
    {
        if (Turn.IsJobStep)
        {
            return work();
        }

        var checkpoint = new RunCheckpoint
        {
            State = state,
            Caller = Caller,
            Conversation = Turn.Conversation,
            Targets = Targets,
            Binds = Plan?.Binds ?? [],
            Results = Recorder!
                .ListRecorded()
                .ConvertAll(result => result with { Detail = result.Detail is null ? null : Redact(result.Detail) }),
            Doubts = _verifier.ListUnverified(),
        };
        return Checkpoints!.HoldAsync(AuditId, checkpoint, work);
    }

    internal void Restore(RunCheckpoint? checkpoint)
    {
        if (checkpoint is null)
        {
            return;
        }

        Checkpoint = checkpoint.State;
        checkpoint.Results.ToList().ForEach(Record);
        checkpoint.Doubts.ToList().ForEach(Report);
    }

    /// <summary>Redacts secrets in text that the tool stores itself. The gate redacts the result and the progress.</summary>
    public string Redact(string text) => Rules!.Output.Redact(text);

    /// <inheritdoc cref="SecretRedactor.RedactFile"/>
    public string RedactFile(string path, string text) => Rules!.Output.RedactFile(path, text);

    /// <summary>Records a read-back that the tool has made itself while it waited for the change.</summary>
    public void Report(Verification result) => Report(null, result);

    /// <summary>Records a read-back that replaces an earlier one of the same subject.</summary>
    public void Report(string? subject, Verification result) =>
        _verifier.Report(new(subject, Recorder!.Current), result);

    /// <summary>Records the state at the end of a run in place of the successful read-backs of its steps.</summary>
    public void Conclude(Verification result)
    {
        _verifier.RemoveVerified();
        Report(result);
    }

    /// <summary>
    /// Records the commands of a failed step, for a tool that catches the error and quotes it in a message of its own.
    /// See <see cref="FixCommandExtensions"/>.
    /// </summary>
    public void AddFixCommands(IEnumerable<string> commands)
    {
        foreach (var command in commands)
        {
            _fixCommands.Enqueue(command);
        }
    }

    internal IReadOnlyList<string> FixCommands => [.. _fixCommands.Distinct()];

    /// <summary>A label that counts the current step, such as "Reboot, step 2 of 3." It precedes every progress message.</summary>
    public string Step { private get; set; } = "";

    public void Progress(string what, double? share = null) => Progress(new RunProgress(what, share));

    public void Progress(RunProgress progress) =>
        _onProgress(
            progress with
            {
                Text = $"{Step} {progress.Text}".Trim(),
                HasAmount = progress.HasAmount || Step.Length > 0,
                UnlabeledText = Step.Length > 0 ? progress.Text.Trim() : null,
            }
        );
}

/// <summary>
/// Thrown by a tool when the target's current state does not allow the call. The call is refused.
/// </summary>
public sealed class WrongStateException(string message) : Exception(message), IHasCause
{
    /// <summary>Creates a refusal that one argument caused, so that a form can show it at that field.</summary>
    public WrongStateException(string message, string? argument)
        : this(message) => Argument = argument;

    /// <summary>The name of the argument in snake_case, or null.</summary>
    public string? Argument { get; }

    /// <summary>Set it if the state can end by itself, so that a schedule tries again, or if a client offers a fix.</summary>
    public CauseCode? Cause { get; init; }

    /// <summary>The part of the message that another message can quote, such as the cause without the advice.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The message for several guests that are refused for this reason, if it is worded differently.</summary>
    public string? Plural { get; init; }

    /// <summary>Tells a job whether to refuse, postpone or skip a step.</summary>
    public StateErrorKind Kind { get; init; }
}

public enum StateErrorKind
{
    /// <summary>An earlier step of a job may bring the target into the right state.</summary>
    Changeable,

    /// <summary>Only an earlier step with a general tool can create what is missing, such as a resource mapping.</summary>
    MissingSetting,

    /// <summary>The call's result already holds, such as a start of a running guest.</summary>
    AlreadyDone,

    /// <summary>No step can remove the cause, such as a tool for the other type of guest.</summary>
    Permanent,
}

/// <summary>Thrown by a tool that cannot determine whether its request took effect.</summary>
public sealed class OutcomeUnknownException(string message, Exception? inner = null)
    : Exception(message, inner),
        IHasStep
{
    public RunStep? Step { get; private init; }

    public static OutcomeUnknownException FromStep(string operation, string detail, Exception? inner = null)
    {
        var step = new RunStep(operation, detail);
        return new(step.ToString(), inner) { Step = step };
    }
}
