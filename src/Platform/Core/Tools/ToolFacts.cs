using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>What a tool declares for the server's features. The gate reads only <see cref="Tool"/>.</summary>
internal sealed record ToolFacts
{
    private const string AsyncSuffix = "Async";

    private static readonly ToolFacts Undeclared = new();

    /// <summary>The declarations of all tools, by name.</summary>
    public static FrozenDictionary<string, ToolFacts> All { get; } =
        ToolDiscovery
            .ToolClasses.SelectMany(type => type.GetMethods())
            .Where(method => method.IsDefined(typeof(ToolAttribute), false))
            .ToFrozenDictionary(GetToolName, Read, StringComparer.Ordinal);

    public string? Title { get; private init; }

    public IReadOnlyList<string> Phrases { get; private init; } = [];

    public HeadlineAttribute? Headline { get; private init; }

    /// <summary>The parts of a read's answer, below its headline.</summary>
    public IReadOnlyList<ResultSectionAttribute> Sections { get; private init; } = [];

    public IReadOnlyList<NeedsPrivilegesAttribute> Privileges { get; private init; } = [];

    public IReadOnlyList<string> CausedEvents { get; private init; } = [];

    /// <summary>The reason why a second call with the same arguments fails, or null.</summary>
    public string? SingleSuccessReason { get; private init; }

    public DestructiveAttribute? Destructive { get; private init; }

    public bool HasGuestParameter => Array.Exists(Signature, parameter => parameter.Name is "guest");

    /// <summary>Whether the tool is told who calls it, so that its answer can depend on the caller.</summary>
    public bool SeesCaller => Array.Exists(Signature, parameter => parameter.ParameterType == typeof(ToolRun));

    /// <summary>The declarations of the parameters, by their JSON names.</summary>
    public IReadOnlyDictionary<string, ParameterFacts> Parameters => field ??= ParameterFacts.Read(Signature);

    private ParameterInfo[] Signature { get; init; } = [];

    private ToolTraits Traits { get; init; }

    private Audiences Audiences { get; init; }

    /// <summary>A name that is not a tool of this release, as in a stored run, declares nothing.</summary>
    public static ToolFacts Get(string tool) => All.GetValueOrDefault(tool, Undeclared);

    public bool Has(ToolTraits trait) => Traits.HasFlag(trait);

    /// <summary>Whether the tool is offered to at least one of the audiences.</summary>
    public bool IsOfferedTo(Audiences audiences) => (Audiences & audiences) != 0;

    private static ToolFacts Read(MethodInfo method) =>
        new()
        {
            Title = method.GetCustomAttribute<TitleAttribute>()?.Text,
            Phrases = method.GetCustomAttribute<PhraseAttribute>()?.Templates ?? [],
            Headline = method.GetCustomAttribute<HeadlineAttribute>(),
            Sections = [.. method.GetCustomAttributes<ResultSectionAttribute>()],
            Privileges = [.. method.GetCustomAttributes<NeedsPrivilegesAttribute>()],
            CausedEvents = method.GetCustomAttribute<CausesEventsAttribute>()?.Types ?? [],
            SingleSuccessReason = method.GetCustomAttribute<SucceedsOnceAttribute>()?.Reason,
            Destructive = method.GetCustomAttribute<DestructiveAttribute>(),
            Signature = method.GetParameters(),
            Traits = method.GetCustomAttribute<TraitsAttribute>()?.Traits ?? ToolTraits.None,
            Audiences = method.GetCustomAttribute<OfferedToAttribute>()?.Audiences ?? Audiences.None,
        };

    private static string GetToolName(MethodInfo method) =>
        JsonNamingPolicy.SnakeCaseLower.ConvertName(
            method.Name.EndsWith(AsyncSuffix, StringComparison.Ordinal)
                ? method.Name[..^AsyncSuffix.Length]
                : method.Name
        );
}
