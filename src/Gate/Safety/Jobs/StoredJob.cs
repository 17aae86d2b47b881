using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>An approved job with its position. It is unfinished for as long as its run is.</summary>
internal sealed record StoredJob
{
    public required string Id { get; init; }
    public required string Arguments { get; init; }
    public required Caller Caller { get; init; }
    public required string Channel { get; init; }
    public required string Conversation { get; init; }

    /// <summary>The untrusted text that a model had read when it proposed the job.</summary>
    public required IReadOnlyList<UntrustedSource> Sources { get; init; }
    public required Consent Consent { get; init; }
    public required string ApprovedBy { get; init; }
    public required bool ApprovedBySecondPerson { get; init; }

    /// <summary>Whether the approval needed no passphrase only because <see cref="SimulationRules"/> covered the job.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Whether a step that does not succeed stops the job only if a later step needs its targets.</summary>
    public bool ContinuesAfterFailure { get; init; }
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>When the server was last seen working on the job.</summary>
    public required DateTimeOffset AliveAt { get; init; }
    public required IReadOnlyList<ApprovedStep> Steps { get; init; }

    /// <summary>One result for each step that has had its turn. Their number is the index of the next step.</summary>
    public required IReadOnlyList<StepResult> Results { get; init; }

    /// <summary>The state in which the approver saw the guests and nodes, or in which the job's own steps left them.</summary>
    public required IReadOnlyList<ExpectedState> Expected { get; init; }

    /// <summary>Why no further step may start, or null.</summary>
    public string? StopReason { get; init; }

    /// <summary>Whether the job stopped because its requester withdrew it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithdrawn { get; init; }

    /// <summary>Whether the last step that had its turn has no result yet.</summary>
    [JsonIgnore]
    public bool IsInStep => Results is [.., { State: JobStepState.Running }];

    [JsonIgnore]
    public bool HasNextStep => StopReason is null && !IsInStep && Results.Count < Steps.Count;

    /// <summary>The guests of the current step and of the later ones.</summary>
    [JsonIgnore]
    public IEnumerable<Target> Reserved =>
        Steps
            .Skip(Results.Count - (IsInStep ? 1 : 0))
            .SelectMany(step => step.Targets.Select(target => target.Target).Concat(step.NamedGuests))
            .Where(target => target.Kind is Kind.Guest);

    /// <summary>Whether a later step needs a guest or node that this step can change.</summary>
    public bool IsNeededLater(int index) =>
        Steps.Skip(index + 1).Any(later => later.Needs.Intersect(Steps[index].Changes).Any());

    /// <summary>Returns the job with the undo of each step.</summary>
    public Job ToJob(UndoTable undos)
    {
        var job = ToJob();
        return job with { Steps = [.. job.Steps.Select(AddUndo)] };

        JobStep AddUndo(JobStep step) =>
            step.AuditId is { } id
                ? step with
                {
                    Undo = undos.Find(id)?.Call,
                    UndoneBy = undos.FindUndoneBy(id),
                }
                : step;
    }

    public Job ToJob() =>
        new(Id, StartedAt, [.. Steps.Select((step, index) => ToStep(step, Results.ElementAtOrDefault(index)))])
        {
            Arguments = Arguments,
            IsFromModel = Caller is Caller.Model or Caller.McpClient,
            StopReason = StopReason,
        };

    private static JobStep ToStep(ApprovedStep step, StepResult? result) =>
        new(
            step.Tool,
            step.Arguments,
            step.Summary,
            [.. step.Targets.Select(target => target.Target)],
            result?.State ?? JobStepState.Pending
        )
        {
            AuditId = result?.AuditId,
            Detail = result?.Detail,
            WasInterrupted = result?.WasInterrupted is true,
            Verification = result?.Verification,
            Result = result?.Result,
        };
}

/// <summary>What the approver saw of a step.</summary>
internal sealed record ApprovedStep
{
    public required string Tool { get; init; }
    public required string Arguments { get; init; }
    public required string Digest { get; init; }
    public required Tier Tier { get; init; }
    public required string Summary { get; init; }
    public required IReadOnlyList<ApprovedTarget> Targets { get; init; }

    /// <inheritdoc cref="PreparedStep.NamedGuests"/>
    public required IReadOnlyList<Target> NamedGuests { get; init; }

    /// <inheritdoc cref="PreparedStep.NewGuest"/>
    public required Target? NewGuest { get; init; }

    /// <summary>The hashes of the values in <see cref="Plan.Binds"/>.</summary>
    public required IReadOnlyList<string> Binds { get; init; }

    /// <summary>The hashes of the keys of <see cref="PreparedStep.ListRisks"/>.</summary>
    public required IReadOnlyList<string> Risks { get; init; }

    /// <summary>The hashes of <see cref="ApprovalBasis.ListLines"/>. Null in a job of an earlier release.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Lines { get; init; }
    public required WaitKind Waits { get; init; }

    /// <inheritdoc cref="PreparedStep.IsDeferred"/>
    public required bool IsDeferred { get; init; }

    /// <inheritdoc cref="PreparedStep.HasChangedBinds"/>
    public required bool HasChangedBinds { get; init; }

    /// <summary>Whether every change of the step's guests matters, because it removes something or has no lines to compare.</summary>
    [JsonIgnore]
    public bool BindsEverything => Lines is null || Targets.Any(target => target.Effect is Effect.Removes);

    /// <summary>The guests and nodes that must be in their expected state when the step starts.</summary>
    [JsonIgnore]
    public IEnumerable<Target> Needs =>
        Targets.Select(target => target.Target).Union(NamedGuests).Where(t => ExpectedState.Tracks(t) && t != NewGuest);

    /// <summary>The targets and dependents whose state the step can change.</summary>
    [JsonIgnore]
    public IEnumerable<Target> Changes =>
        Targets
            .Where(target => target.Effect > Effect.Reads || Waits is WaitKind.Task)
            .SelectMany(target => target.Dependents.Prepend(target.Target));
}

/// <param name="Target">The target.</param>
/// <param name="Effect">The strongest effect that the step may have on it.</param>
/// <param name="Fingerprint">Its state when the job was approved.</param>
/// <param name="Dependents">The dependents that the step may interrupt.</param>
internal sealed record ApprovedTarget(
    Target Target,
    Effect Effect,
    string Fingerprint,
    IReadOnlyList<Target> Dependents
);

internal sealed record StepResult(JobStepState State, string? AuditId, string? Detail, Verification? Verification)
{
    /// <summary>The result in the summary of the step's run, if it has one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunResult? Result { get; init; }

    /// <inheritdoc cref="JobStep.WasInterrupted"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasInterrupted { get; init; }

    [JsonIgnore]
    public bool HasFailed => State is JobStepState.Refused or JobStepState.Failed or JobStepState.Unknown;

    /// <summary>Whether the step did what it should, as far as that can be known.</summary>
    [JsonIgnore]
    public bool Succeeded =>
        State is JobStepState.Completed or JobStepState.Skipped
        && Verification?.State is not VerificationState.NotConfirmed;
}

/// <param name="Target">A guest or node.</param>
/// <param name="Fingerprint">Null if a step has changed the target, and its state could not be read afterwards.</param>
/// <param name="Identity">The guest's identity. Only a step that creates the guest can set it.</param>
internal sealed record ExpectedState(Target Target, string? Fingerprint, string? Identity)
{
    /// <summary>The target's <see cref="TargetState.Condition"/>. Null in a job of an earlier release.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<TargetFact>? Condition { get; init; }

    /// <summary>Whether <c>Fingerprint</c> includes an outside change, so that the plans of later steps must be compared.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReconfigured { get; init; }

    /// <summary>Only guests and nodes can be read again by their ID alone.</summary>
    public static bool Tracks(Target target) => target.Kind is Kind.Guest or Kind.Node;
}
