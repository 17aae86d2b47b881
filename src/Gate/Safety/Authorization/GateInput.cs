namespace Jarvis.Safety;

/// <summary>All inputs of a gate decision.</summary>
internal sealed record GateInput
{
    public required Tool Tool { get; init; }

    /// <summary>The tool's tier, or the tier to which its arguments escalated it.</summary>
    public required Tier Tier { get; init; }

    /// <summary>The reason why the arguments escalated the tier.</summary>
    public string? EscalationReason { get; init; }
    public required Caller Caller { get; init; }

    /// <summary>The channel on which the call was requested.</summary>
    public string Channel { get; init; } = "";
    public required IReadOnlyList<Touched> Targets { get; init; }
    public required IReadOnlyList<Consequence> Consequences { get; init; }

    /// <summary>The reason why the target's current state does not allow the call.</summary>
    public string? StateError { get; init; }

    /// <summary>The argument that <see cref="StateError"/> is about, or null.</summary>
    public string? StateErrorArgument { get; init; }

    public CauseCode? StateErrorCause { get; init; }

    public string? StateErrorObstacle { get; init; }

    public IReadOnlyList<string>? StateErrorCommands { get; init; }

    /// <summary>The name of a secret argument that has a value, or null.</summary>
    public string? SecretArgument { get; init; }

    /// <summary>The secret that the call lacks, or null.</summary>
    public SecretRequest? AsksForSecret { get; init; }

    /// <inheritdoc cref="PreparedToolCall.WithoutFileConsent"/>
    public FileRecipient? WithoutFileConsent { get; init; }

    /// <summary>Whether an earlier request for that consent is still open.</summary>
    public bool AwaitsFileConsent { get; init; }
    public required bool Tainted { get; init; }

    /// <summary>Whether the user explicitly requested this tool on these targets.</summary>
    public required bool RequestedByUser { get; init; }
    public required bool IsQuestion { get; init; }

    /// <summary>Whether a user is present to confirm what a model does beyond the user's explicit request.</summary>
    public bool ConfirmsUnrequestedCalls { get; init; }

    /// <summary>The tool that the call schedules, or null.</summary>
    public Tool? ScheduledTool { get; init; }

    /// <summary>The tools of the steps of a job that the call runs or schedules.</summary>
    public IReadOnlyList<Tool> StepTools { get; init; } = [];

    /// <summary>The steps of that job, each as if it were sent alone.</summary>
    public IReadOnlyList<GateInput> Steps { get; init; } = [];

    /// <inheritdoc cref="PreparedStep.IsDeferred"/>
    public bool IsDeferred { get; init; }

    /// <summary>The number of targets of a job's largest step, or null.</summary>
    public int? LargestStep { get; init; }

    /// <inheritdoc cref="PreparedToolCall.ScheduleRefusal"/>
    public Verdict? ScheduleRefusal { get; init; } = ScheduleRules.NotVerified;

    /// <summary>The protected targets that the call includes explicitly.</summary>
    public IReadOnlyList<Target> IncludedTargets { get; init; } = [];

    /// <summary>Whether a two-person rule matches a target.</summary>
    public required bool RequiresTwoPersons { get; init; }
    public required bool KillSwitchOn { get; init; }

    /// <summary>
    /// The error that makes the kill switch unreadable, if that is the only reason why it counts as on.
    /// </summary>
    public string? StoreProblem { get; init; }
    public required bool KeywordSet { get; init; }

    /// <summary>Whether the call is ORANGE and <see cref="SimulationRules"/> covers it.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>The writes left in the caller's budget before this call.</summary>
    public required int BudgetLeft { get; init; }

    /// <summary>The approval requests that the caller has left in the current minute.</summary>
    public required int RequestsLeft { get; init; }

    /// <summary>When a call that a user denied can be requested again.</summary>
    public required DateTimeOffset? DeniedUntil { get; init; }
    public required DateTimeOffset Now { get; init; }

    /// <summary>Set by <see cref="RequestBudget"/> for a call that will wait for approval.</summary>
    public int MaxBudgetUnits { get; init; } = int.MaxValue;

    public int BudgetUnits => IsRead ? 0 : Math.Clamp(LargestStep ?? Targets.Count, 1, MaxBudgetUnits);

    /// <summary>Whether the call counts as a read. One whose arguments escalated its tier does not.</summary>
    public bool IsRead => Tier == Tool.Tier && Tool.OnlyReads;

    /// <summary>A schedule has no budget, because its approval covers how often it runs.</summary>
    public bool CountsAgainstBudget =>
        Tier > Tier.Green && Caller is not (Caller.Operator or Caller.Schedule or Caller.PowerPlan);
}
