using System.Reflection;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>A declared tool. Its metadata is public, but only this assembly can run it.</summary>
public sealed class Tool
{
    private readonly ToolMethod _body;
    private readonly ToolMethod? _escalate;
    private readonly ToolMethod? _outline;
    private readonly bool _needsPlan;
    private readonly string? _stepUndo;
    private readonly Lazy<JsonElement?> _resultSchema;
    private Func<object>? _getToolset;

    internal Tool(
        string name,
        string description,
        MethodInfo declaration,
        ToolAttribute attribute,
        bool clusterWide,
        ObjectType parameters,
        Type resultType,
        ToolMethod body,
        ToolMethod? escalate,
        ToolMethod? outline
    )
    {
        Name = name;
        Description = description;
        Declaration = declaration;
        ClusterWide = clusterWide;
        Parameters = parameters;
        Tier = attribute.Tier;
        Outside = attribute.Outside;
        Sends = attribute.Sends;
        Unrecorded = attribute.Unrecorded;
        SnapshotFirst = attribute.SnapshotFirst;
        MinRole = attribute.MinRole;
        AdminApproves = attribute.AdminApproves;
        UserOnly = attribute.UserOnly;
        CanIncludeProtected = attribute.CanIncludeProtected;
        Scope = attribute.Scope;
        Timeout = TimeSpan.FromSeconds(attribute.TimeoutSeconds);
        ReadBack = GetReadBackDeclarations(declaration).FirstOrDefault();
        MayChangeNothing = declaration.GetCustomAttribute<ReadBackAttribute>()?.MayChangeNothing is true;
        FileContent = declaration.GetCustomAttribute<ReturnsFileContentAttribute>();
        _body = body;
        _escalate = escalate;
        _outline = outline;
        _needsPlan = attribute.NeedsPlan;
        _stepUndo = attribute.StepUndo;
        Waits = attribute.Waits;
        PlansManyGuests = attribute.PlansManyGuests;
        RunsJob = parameters.Members.Any(m => m.Type == typeof(IReadOnlyList<JobStepCall>));
        TakesApiArguments = parameters.Members.Any(m => m.Type == typeof(ApiArguments));
        Schema = JsonSerializer.SerializeToElement(parameters.Schema(), SafetyJson.Default.JsonObject);
        HasPlan = resultType.IsAssignableTo(typeof(Planned));
        ResultType = HasPlan ? resultType.GetGenericArguments().FirstOrDefault(typeof(void)) : resultType;
        _resultSchema = new(() => OutputPolicy.GetResultSchema(ResultType));
    }

    public string Name { get; }
    public string Description { get; }
    public Tier Tier { get; }
    public Role MinRole { get; }
    public ScopeAccess Scope { get; }
    public bool Outside { get; }
    public bool Sends { get; }
    public bool ClusterWide { get; }
    public bool SnapshotFirst { get; }

    /// <inheritdoc cref="ToolAttribute.AdminApproves"/>
    public bool AdminApproves { get; }

    /// <inheritdoc cref="ToolAttribute.UserOnly"/>
    public bool UserOnly { get; }

    /// <inheritdoc cref="ToolAttribute.CanIncludeProtected"/>
    public bool CanIncludeProtected { get; }

    /// <summary>Whether only a <see cref="Caller.PowerPlan"/> can call the tool.</summary>
    public bool PowerPlanOnly => Name == PowerPlanRules.ToolName;

    /// <summary>Whether the tool only reads its targets, and is therefore called for its result.</summary>
    public bool Reads => Parameters.Members.All(m => m.Target is null or { Effect: Effect.Reads });

    /// <summary>
    /// Whether a call counts as a read: the tool is GREEN, or it is YELLOW only because it runs a read-only command in
    /// guests. The latter still needs the operator role and a YELLOW ceiling, and the kill switch blocks it.
    /// </summary>
    public bool OnlyReads => Tier is Tier.Green || Tier is Tier.Yellow && InspectsGuests;

    /// <inheritdoc cref="ToolAttribute.Waits"/>
    public WaitKind Waits { get; }

    /// <summary>Whether the tool takes a list of <see cref="JobStepCall"/>.</summary>
    public bool RunsJob { get; }

    /// <summary>
    /// Whether the tool changes something and takes <see cref="ApiArguments"/>. Its name then stands for many actions, so
    /// no grant, schedule or runbook covers it.
    /// </summary>
    public bool IsGeneral => TakesApiArguments && Tier > Tier.Green;

    public bool Unrecorded { get; }
    public TimeSpan Timeout { get; }

    /// <summary>The JSON schema of the tool's arguments.</summary>
    public JsonElement Schema { get; }

    /// <summary>The JSON schema of the tool's untruncated result, or null if it returns text or nothing.</summary>
    public JsonElement? ResultSchema => _resultSchema.Value;

    /// <summary>The type of the tool's result, without the task and the plan around it.</summary>
    public Type ResultType { get; }

    /// <summary>How users ask for the tool.</summary>
    public IReadOnlyList<string> Examples => Declaration.GetCustomAttribute<ExamplesAttribute>()?.Phrases ?? [];

    /// <summary>The class that declares the tool.</summary>
    public Type Toolset => Declaration.DeclaringType!;

    /// <summary>How the tool's effect is read back. Null if the tool declares nothing, as GREEN tools do.</summary>
    public ReadBackDeclaration? ReadBack { get; }

    /// <inheritdoc cref="ReadBackAttribute.MayChangeNothing"/>
    public bool MayChangeNothing { get; }

    /// <summary>Whether the guest argument can be a selector, for which the result is a <see cref="GuestTable"/>.</summary>
    public bool AcceptsSelector =>
        Parameters.Members.Any(m => m.ParameterType is GuestOrSelectorType or ResourceOrSelectorType);

    /// <inheritdoc cref="ToolAttribute.PlansManyGuests"/>
    public bool PlansManyGuests { get; }

    /// <summary>Whether the tool returns a <see cref="Planned"/>.</summary>
    public bool HasPlan { get; }

    public bool CanBeRaised => _escalate is not null;

    internal ObjectType Parameters { get; }

    internal ReturnsFileContentAttribute? FileContent { get; }

    internal bool TakesApiArguments { get; }

    internal bool ChangesNothing => ReadBack?.Kind is ReadBackKind.ChangesNothing;

    /// <summary>Whether the tool is ORANGE or general, or contains other calls, as a job or a schedule does.</summary>
    internal bool CanPlanOrangeCall =>
        Tier is Tier.Orange
        || IsGeneral
        || ToolCatalogue.FlattenParameters(Parameters).Any(m => m.Type == typeof(ToolArguments));

    private MethodInfo Declaration { get; }

    private bool InspectsGuests =>
        ChangesNothing && !Sends && Reads && Parameters.Members.Any(m => m.Target is not null) && !RunsCommandOnHost;

    /// <summary>Whether the caller chooses a command for something other than a guest, such as a node.</summary>
    private bool RunsCommandOnHost =>
        Parameters.Members.Any(m => m.Type == typeof(ReadCommand))
        && Parameters.Members.Any(m => m.Target is { Kind: not Kind.Guest });

    internal static IEnumerable<ReadBackDeclaration> GetReadBackDeclarations(MethodInfo method) =>
        method
            .GetCustomAttributes()
            .Select(attribute =>
                attribute switch
                {
                    ReadBackAttribute readBack => new ReadBackDeclaration(ReadBackKind.ReadBack, readBack.Description),
                    NoReadBackAttribute none => new(ReadBackKind.NoReadBack, none.Reason),
                    ChangesNothingAttribute => new(ReadBackKind.ChangesNothing, "the tool changes nothing"),
                    _ => null,
                }
            )
            .OfType<ReadBackDeclaration>();

    /// <summary>Returns a copy that runs on an instance of <see cref="Toolset"/>, and shares everything else.</summary>
    internal Tool BindTo(Func<object> getToolset)
    {
        var bound = (Tool)MemberwiseClone();
        bound._getToolset = getToolset;
        return bound;
    }

    /// <summary>Runs a call that has no checked plan. A tool with a plan makes one and applies it at once.</summary>
    internal async ValueTask<object?> InvokeAsync(
        object?[] values,
        CallOrigin origin,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        HasPlan && await PlanAsync(values, origin, cancellationToken) is { } planned
            ? await planned.ApplyAsync(run, cancellationToken)
            : await _body.InvokeAsync(_getToolset?.Invoke(), values, run, cancellationToken);

    /// <summary>Returns null if the tool has no plan.</summary>
    internal async ValueTask<Planned?> PlanAsync(
        object?[] values,
        CallOrigin origin,
        CancellationToken cancellationToken
    ) => HasPlan ? (Planned)(await _body.InvokeAsync(_getToolset?.Invoke(), values, origin, cancellationToken))! : null;

    internal Raised? GetEscalation(object?[] values) =>
        (Raised?)_escalate?.Invoke(null, values, null, CancellationToken.None);

    internal StepOutline GetOutline(object?[] values, CallOrigin origin = CallOrigin.Caller)
    {
        var outline = (StepOutline?)_outline?.Invoke(null, values, origin, CancellationToken.None) ?? new();
        return outline with { NeedsPlan = outline.NeedsPlan || _needsPlan, Undo = outline.Undo ?? _stepUndo };
    }
}
