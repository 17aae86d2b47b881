using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>
/// The identity behind a tool call. The host creates it from verified credentials, never from the content of the call.
/// </summary>
[JsonPolymorphic]
[JsonDerivedType(typeof(Operator), "operator")]
[JsonDerivedType(typeof(Model), "model")]
[JsonDerivedType(typeof(McpClient), "mcp")]
[JsonDerivedType(typeof(ApiKey), "key")]
[JsonDerivedType(typeof(Runbook), "runbook")]
[JsonDerivedType(typeof(Schedule), "schedule")]
[JsonDerivedType(typeof(Messenger), "messenger")]
[JsonDerivedType(typeof(PowerPlan), "power-plan")]
public abstract record Caller
{
    private Caller() { }

    public required Role Role { get; init; }

    /// <summary>The tools that the caller may use, or null for all tools.</summary>
    public IReadOnlyList<string>? Scope { get; init; }

    /// <summary>The clusters, nodes and guests that the caller may access, or null for all.</summary>
    public AccessScope? Access { get; init; }

    /// <summary>
    /// The permanent ID of the account of <see cref="Person"/>, which a later account with that name does not share. Null
    /// if it is not known.
    /// </summary>
    public Guid? AccountId { get; init; }

    /// <summary>The name that identifies the caller in budgets, denials and the audit log.</summary>
    public abstract string Actor { get; }

    /// <summary>The user on whose behalf the caller acts, if any.</summary>
    public abstract string? Person { get; }

    /// <summary>
    /// The highest tier that the caller can run without approval. Internal so that other assemblies cannot add caller
    /// types, which the record's copy constructor would otherwise allow.
    /// </summary>
    internal abstract Tier Ceiling { get; }

    public abstract string Kind { get; }

    /// <summary>A signed-in user acting directly, in the web UI or through the API.</summary>
    public sealed record Operator : Caller
    {
        public required string User { get; init; }
        public required string Session { get; init; }

        /// <summary>
        /// Whether the user confirmed a RED call in the same request, which counts as their own approval.
        /// </summary>
        public bool Confirmed { get; init; }

        [JsonIgnore]
        public BreakGlass? BreakGlass { get; init; }
        public override string Actor => $"person:{User}";
        public override string Person => User;
        internal override Tier Ceiling => Tier.Yellow;
        public override string Kind => "operator";
    }

    /// <summary>A language model acting in a user's conversation.</summary>
    public sealed record Model : Caller
    {
        public required string User { get; init; }
        public override string Actor => $"model:{User}";
        public override string Person => User;
        internal override Tier Ceiling => Tier.Yellow;
        public override string Kind => "model";
    }

    /// <summary>An MCP client, authenticated with its owner's API key.</summary>
    public sealed record McpClient : Caller
    {
        public required string Key { get; init; }

        /// <summary>The permanent ID of the key, which a later key with that name does not share.</summary>
        public Guid? KeyId { get; init; }
        public required string Owner { get; init; }
        public required Tier Limit { get; init; }
        public IReadOnlyList<Grant> Grants { get; init; } = [];
        public override string Actor => $"mcp:{Key}";
        public override string Person => Owner;
        internal override Tier Ceiling => Limit > Tier.Yellow ? Tier.Yellow : Limit;
        public override string Kind => "mcp";
    }

    /// <summary>A script or home automation, authenticated with its owner's API key.</summary>
    public sealed record ApiKey : Caller
    {
        public required string Key { get; init; }

        /// <summary>The permanent ID of the key, which a later key with that name does not share.</summary>
        public Guid? KeyId { get; init; }
        public required string Owner { get; init; }
        public required Tier Limit { get; init; }
        public IReadOnlyList<Grant> Grants { get; init; } = [];
        public override string Actor => $"key:{Key}";
        public override string Person => Owner;
        internal override Tier Ceiling => Limit > Tier.Yellow ? Tier.Yellow : Limit;
        public override string Kind => "key";
    }

    /// <summary>A runbook that remediates an incident with the single tool it declares.</summary>
    public sealed record Runbook : Caller
    {
        public required string Name { get; init; }
        public required string Tool { get; init; }
        public required string Incident { get; init; }
        public required int Autonomy { get; init; }
        public IReadOnlyList<StandingApproval> Standing { get; init; } = [];
        public override string Actor => $"runbook:{Name}:{Incident}";
        public override string? Person => null;

        /// <summary>At autonomy level 3 and above, a runbook runs YELLOW tools without approval.</summary>
        internal override Tier Ceiling => Autonomy >= 3 ? Tier.Yellow : Tier.Green;
        public override string Kind => "runbook";
    }

    /// <summary>A schedule that runs the one call that was approved for it. No user is present to answer.</summary>
    public sealed record Schedule : Caller
    {
        public required string Id { get; init; }

        /// <summary>The user who created the schedule.</summary>
        public required string Owner { get; init; }
        public required ScheduleApproval Approval { get; init; }

        /// <summary>Differs for a power plan that is checked as a schedule.</summary>
        internal ScheduleTerms Terms { get; init; } = ScheduleTerms.Schedule;
        public override string Actor => $"schedule:{Id}";
        public override string Person => Owner;
        internal override Tier Ceiling => Tier.Green;
        public override string Kind => "schedule";
    }

    /// <summary>
    /// A user who presses a button in a linked chat service. The service can read and forge such input, so this caller
    /// only approves and denies requests, and never those that need the passphrase.
    /// </summary>
    public sealed record Messenger : Caller
    {
        public required string User { get; init; }

        /// <summary>The chat service, such as <c>telegram</c>. The audit log records it as the channel.</summary>
        public required string Service { get; init; }

        /// <summary>Whether an administrator allows the approval of RED calls in this service.</summary>
        public bool MayApproveRed { get; init; }
        public override string Actor => $"messenger:{User}";
        public override string Person => User;
        internal override Tier Ceiling => Tier.Green;
        public override string Kind => "messenger";
    }

    /// <summary>
    /// A power plan that runs the steps of its approved call during a power cut. No user is present to answer.
    /// </summary>
    public sealed record PowerPlan : Caller
    {
        public required string Id { get; init; }

        /// <summary>The administrator who set up the plan.</summary>
        public required string Owner { get; init; }
        public required ScheduleApproval Approval { get; init; }
        public override string Actor => $"power-plan:{Id}";
        public override string Person => Owner;
        internal override Tier Ceiling => Tier.Green;
        public override string Kind => "power-plan";
    }
}

/// <summary>Allows an API key to run a tool above its tier limit on specific targets.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record Grant(string Tool, IReadOnlyList<Target> Targets);

/// <summary>
/// A standing approval: the runbook may run the tool on targets of this kind at or above this autonomy level.
/// </summary>
public sealed record StandingApproval(string Id, string Runbook, string Tool, Kind Kind, int Autonomy);

/// <summary>
/// Break-glass mode: for ten minutes, an administrator's own RED and ORANGE calls in one session are approved
/// automatically.
/// </summary>
public sealed record BreakGlass
{
    internal BreakGlass() { }

    public required string User { get; init; }
    public required string Session { get; init; }
    public required string Reason { get; init; }
    public required DateTimeOffset Until { get; init; }
}
