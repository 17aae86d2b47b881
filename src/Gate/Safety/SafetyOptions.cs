namespace Jarvis.Safety;

/// <summary>The configured limits and rules of the safety kernel.</summary>
public sealed record SafetyOptions
{
    public IReadOnlyList<TargetRule> Protected { get; init; } = [];

    /// <summary>Targets under the two-person rule: the user who requests a call cannot approve it.</summary>
    public IReadOnlyList<TargetRule> TwoPersons { get; init; } = [];

    /// <summary>
    /// Maximum writes per hour for each caller on one cluster. A user's direct calls are not counted.
    /// </summary>
    public int WritesPerHour { get; init; } = 30;

    /// <summary>Maximum writes per hour by all runbooks for one incident.</summary>
    public int WritesPerIncident { get; init; } = 3;

    /// <summary>Maximum approval requests per minute for each caller.</summary>
    public int RequestsPerMinute { get; init; } = 10;

    public TimeSpan ApprovalLives { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>How long a denied call is refused automatically if it is repeated.</summary>
    [Limit("Time for which a denied call cannot be requested again")]
    public TimeSpan DenialLives { get; init; } = TimeSpan.FromMinutes(15);

    [Limit("Duration of break-glass")]
    public TimeSpan BreakGlassLives { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The timeout for resolving a call's targets and building its plan. A call that exceeds it is refused.
    /// </summary>
    public TimeSpan PlanWithin { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a caller waits for an outcome. A longer run is reported as running and continues in the background.
    /// </summary>
    [Limit("Time after which a call responds and continues in the background")]
    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The number of PBKDF2 (SHA-512) iterations for the approval passphrase.</summary>
    public int KeywordRounds { get; init; } = 210_000;

    /// <summary>The maximum size of a tool result in bytes. Larger results are truncated.</summary>
    public int MostOutputBytes { get; init; } = 64 * 1024;

    /// <summary>Known secret values, which are redacted wherever they appear.</summary>
    public IReadOnlyList<string> Secrets { get; init; } = [];
}
