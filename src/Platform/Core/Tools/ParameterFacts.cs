using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>What a tool's parameter declares by its type and attributes, in addition to the published schema.</summary>
internal sealed class ParameterFacts
{
    private static readonly FrozenDictionary<Type, ValueFormat> FormatsByType = new Dictionary<Type, ValueFormat>
    {
        [typeof(NodeName)] = ValueFormat.Node,
        [typeof(StorageId)] = ValueFormat.Storage,
        [typeof(PublicUrl)] = ValueFormat.Url,
        [typeof(RemotePath)] = ValueFormat.Path,
        [typeof(VolumeId)] = ValueFormat.Volume,
        [typeof(TaskId)] = ValueFormat.TaskId,
        [typeof(Moment)] = ValueFormat.Time,
        [typeof(ServiceUnit)] = ValueFormat.Service,
    }.ToFrozenDictionary();

    public static ParameterFacts Undeclared { get; } = new();

    /// <summary>The form of the value, or of each item of a list.</summary>
    public ValueFormat Format { get; private init; }

    /// <summary>The read whose rows have the values, or null.</summary>
    public string? SourceTool { get; private init; }

    public IReadOnlyList<string> Examples { get; private init; } = [];

    public bool AddsIfOmitted { get; private init; }

    /// <summary>The properties of an object, by their JSON names.</summary>
    public IReadOnlyDictionary<string, ParameterFacts> Members =>
        field ??= Read(ValueType?.GetConstructors() is [var constructor] ? constructor.GetParameters() : []);

    private Type? ValueType { get; init; }

    /// <summary>Returns the declarations by the JSON names of the parameters.</summary>
    public static IReadOnlyDictionary<string, ParameterFacts> Read(IEnumerable<ParameterInfo> parameters) =>
        parameters.ToDictionary(
            parameter => JsonNamingPolicy.SnakeCaseLower.ConvertName(parameter.Name!),
            Create,
            StringComparer.Ordinal
        );

    private static ParameterFacts Create(ParameterInfo parameter)
    {
        // Unwraps a nullable value, a list and an array.
        var declared = parameter.ParameterType;
        var type = declared.GenericTypeArguments is [var item] ? item : declared.GetElementType() ?? declared;
        return new()
        {
            ValueType = type,
            Format = parameter.GetCustomAttribute<FormatAttribute>()?.Format ?? FormatsByType.GetValueOrDefault(type),
            SourceTool = parameter.GetCustomAttribute<ValuesFromAttribute>()?.Tool,
            Examples = parameter.GetCustomAttribute<ExampleValuesAttribute>()?.Values ?? [],
            AddsIfOmitted = parameter.IsDefined(typeof(AddsIfOmittedAttribute), false),
        };
    }
}
