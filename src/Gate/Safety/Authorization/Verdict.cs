namespace Jarvis.Safety;

/// <summary>The gate's decision on a call. The wire names are stable.</summary>
public enum VerdictCode
{
    Allow,
    AllowLogged,
    NeedsFactor,
    NeedsHuman,
    DenyBlack,
    DenyArgs,
    DenyRole,
    DenyProtected,
    DenyQuestion,
    DenyBudget,
    DenyKill,
    DenyTaint,
    DenyReplay,
    DenyExpired,
    DenyState,
    DenyPath,
    DenySsrf,
}

/// <summary>The source of the approval that allows a call above YELLOW to run.</summary>
public enum Consent
{
    None,
    Approval,
    Own,
    Grant,
    Standing,
    BreakGlass,

    /// <summary>No approval: the gate would allow each step of the job alone. See <see cref="RequestedJobRules"/>.</summary>
    Request,
}

/// <summary>The gate's decision and its reason (<c>Why</c>), which is safe to show to the caller.</summary>
public sealed record Verdict(VerdictCode Code, string Why, Consent Consent = Consent.None)
{
    /// <summary>The top-level argument that caused a refusal, in snake_case, or the field of a policy. Null if no single one did.</summary>
    public string? Argument { get; init; }

    /// <summary>The reason for a refusal, if programs can do more with it than with its <see cref="Code"/>.</summary>
    public CauseCode? Cause { get; init; }

    /// <inheritdoc cref="ToolRun.ApprovedBy"/>
    internal string? ApprovedBy { get; init; }

    /// <inheritdoc cref="WrongStateException.Obstacle"/>
    public string? Obstacle { get; init; }

    /// <summary>The shell commands that <see cref="Why"/> tells the user to run on a node. Null if there are none.</summary>
    public IReadOnlyList<string>? FixCommands
    {
        get => field.IfQuotedIn(Why);
        init;
    }

    /// <summary>
    /// The reason for a page on which the need for approval is evident. Empty if the call's tier is the only reason.
    /// </summary>
    public string BareReason
    {
        get => field ?? Why;
        init;
    }

    public bool Allows => Code is VerdictCode.Allow or VerdictCode.AllowLogged;

    public bool Waits => Code is VerdictCode.NeedsFactor or VerdictCode.NeedsHuman;

    /// <summary>
    /// Maps a path or URL refusal, thrown during planning or execution, to its verdict code. Returns null for other
    /// exceptions.
    /// </summary>
    internal static VerdictCode? FromException(Exception exception) =>
        exception switch
        {
            PathRefusedException => VerdictCode.DenyPath,
            UrlRefusedException => VerdictCode.DenySsrf,
            _ => null,
        };

    /// <summary>Returns a refusal of the step with this index as that of its job.</summary>
    internal Verdict ForStep(int index) => this with { Why = $"Step {index + 1}: {Why}" };

    /// <summary>The wire name, such as <c>DENY_ARGS</c>.</summary>
    public string Name => NameOf(Code);

    public static string NameOf(VerdictCode code) =>
        code switch
        {
            VerdictCode.Allow => "ALLOW",
            VerdictCode.AllowLogged => "ALLOW_LOGGED",
            VerdictCode.NeedsFactor => "NEEDS_FACTOR",
            VerdictCode.NeedsHuman => "NEEDS_HUMAN",
            VerdictCode.DenyBlack => "DENY_BLACK",
            VerdictCode.DenyArgs => "DENY_ARGS",
            VerdictCode.DenyRole => "DENY_ROLE",
            VerdictCode.DenyProtected => "DENY_PROTECTED",
            VerdictCode.DenyQuestion => "DENY_QUESTION",
            VerdictCode.DenyBudget => "DENY_BUDGET",
            VerdictCode.DenyKill => "DENY_KILL",
            VerdictCode.DenyTaint => "DENY_TAINT",
            VerdictCode.DenyReplay => "DENY_REPLAY",
            VerdictCode.DenyExpired => "DENY_EXPIRED",
            VerdictCode.DenyPath => "DENY_PATH",
            VerdictCode.DenySsrf => "DENY_SSRF",
            _ => "DENY_STATE",
        };
}
