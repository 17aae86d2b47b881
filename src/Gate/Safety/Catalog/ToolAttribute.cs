namespace Jarvis.Safety;

/// <summary>
/// Declares a public method as a tool. The tier deliberately has no default. A derived attribute can set what a family
/// of tools shares.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public class ToolAttribute(Tier tier) : Attribute
{
    public Tier Tier { get; } = tier;

    /// <summary>
    /// Whether the result can contain untrusted text, which taints the turn that reads it. Defaults to true, so a
    /// trusted result must be declared explicitly.
    /// </summary>
    public bool Outside { get; set; } = true;

    /// <summary>
    /// Whether the tool sends data out, such as a message or web request. This is refused in a turn that has read
    /// untrusted text.
    /// </summary>
    public bool Sends { get; set; }

    /// <summary>Whether to take a snapshot of the target guest first, if its storage supports snapshots.</summary>
    public bool SnapshotFirst { get; set; }

    /// <summary>
    /// Whether a signed-in user can run the tool even while the audit log cannot be written. Used for starting and
    /// stopping guests.
    /// </summary>
    public bool Unrecorded { get; set; }

    /// <summary>The lowest role that can call the tool. Tools above GREEN need the operator role in any case.</summary>
    public Role MinRole { get; set; }

    /// <summary>
    /// Whether only an administrator can approve the tool, although operators, API keys and MCP clients can request it.
    /// The tier must be RED or ORANGE.
    /// </summary>
    public bool AdminApproves { get; set; }

    /// <summary>
    /// Whether only a signed-in user can request and approve the tool, on <see cref="Turn.RestChannel"/> and outside
    /// break-glass mode. It cannot be scheduled. The tier must be ORANGE, which no grant or voice command can approve.
    /// </summary>
    public bool UserOnly { get; set; }

    /// <summary>
    /// Whether the tool can interrupt the protected targets that its argument <c>include_protected</c> lists, as
    /// <c>guest/VMID</c> or <c>node/NAME</c>. Only a signed-in administrator, or a power plan that one has set up, can
    /// list any. A power plan's shutdown needs no list. The tier must be ORANGE.
    /// </summary>
    public bool CanIncludeProtected { get; set; }

    /// <summary>Which callers with a scope can use the tool. By default, none can.</summary>
    public ScopeAccess Scope { get; set; }

    public int TimeoutSeconds { get; set; } = 60;

    /// <summary>Whether the plan can query hundreds of guests, and therefore gets more time.</summary>
    public bool PlansManyGuests { get; set; }

    /// <summary>
    /// The name of the static method that can escalate the tier. It takes the tool's parameters, or a subset, and
    /// returns a <see cref="Raised"/> or null.
    /// </summary>
    public string? Raise { get; set; }

    /// <summary>
    /// The name of the static method that describes a step of a job that cannot be planned before its turn. It takes the
    /// tool's parameters, or a subset, and returns a <see cref="StepOutline"/>. Without it, such a step stops its job if
    /// its plan then warns about data loss.
    /// </summary>
    public string? Outline { get; set; }

    /// <summary>
    /// Refuses a job in which this step cannot be planned before its turn, because the plan holds consent that the
    /// arguments cannot give, such as a list of packages.
    /// </summary>
    public bool NeedsPlan { get; set; }

    /// <summary>How to undo a step of a job that cannot be planned before its turn, unless its <see cref="Outline"/> says so.</summary>
    public string? StepUndo { get; set; }

    /// <summary>What a GREEN tool waits for.</summary>
    public WaitKind Waits { get; set; }

    /// <summary>The effect on a target that declares none.</summary>
    internal Effect DefaultEffect => Tier is Tier.Green && Raise is null ? Effect.Reads : Effect.Removes;
}

/// <summary>Declares that the parameter identifies a target of the call.</summary>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Property)]
public sealed class TargetAttribute(Kind kind) : Attribute
{
    private Effect? _effect;

    public Kind Kind { get; } = kind;

    /// <summary>
    /// The effect on the target. A GREEN tool that cannot be raised reads it by default. For any other tool the default
    /// is the most severe effect, so a milder one must be declared explicitly.
    /// </summary>
    public Effect Effect
    {
        get => _effect ?? Effect.Removes;
        set => _effect = value;
    }

    /// <summary>The tool's <c>node</c> argument is a destination, so the target may be on another node.</summary>
    public bool OnAnyNode { get; set; }

    /// <summary>The read is too costly to run for many guests, so it takes no selector in place of this guest.</summary>
    public bool NoSelector { get; set; }

    internal void ApplyDefault(Effect effect) => _effect ??= effect;
}

/// <summary>Declares that a tool above GREEN has no specific target.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ClusterWideAttribute : Attribute;

/// <summary>An escalation of the tier caused by the arguments, with its reason (<c>Why</c>).</summary>
public sealed record Raised(Tier Tier, string Why);
