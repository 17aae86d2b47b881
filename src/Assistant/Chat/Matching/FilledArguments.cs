using System.Text.Json.Nodes;

namespace Jarvis.Assistant.Chat;

/// <summary>A value that a message gives for a parameter, and the resource that it stands for, if any.</summary>
internal sealed record ArgumentBinding(string Parameter, JsonNode Value, Mention? Resource);

internal static class ArgumentExtensions
{
    /// <summary>Returns a copy of the arguments with this value.</summary>
    public static JsonObject With(this JsonObject arguments, string name, JsonNode? value)
    {
        var copy = (JsonObject)arguments.DeepClone();
        copy[name] = value?.DeepClone();
        return copy;
    }
}

/// <summary>The arguments that a message gives for a tool.</summary>
/// <param name="Values">The arguments, which may be incomplete.</param>
/// <param name="Missing">The required parameters without a value.</param>
/// <param name="Targets">The names that became arguments.</param>
/// <param name="UsedTokens">The indexes of the other tokens that became arguments.</param>
internal sealed record FilledArguments(
    JsonObject Values,
    IReadOnlyList<ToolParameter> Missing,
    IReadOnlyList<Mention> Targets,
    IReadOnlySet<int> UsedTokens
)
{
    /// <summary>A read runs once for each binding of a parameter, as in "status of web and db".</summary>
    public IReadOnlyList<ArgumentBinding> Bindings { get; init; } = [];

    /// <summary>Whether a past time or period of the message became an argument.</summary>
    public bool UsesPeriod { get; init; }

    /// <summary>Whether the guest argument selects many guests.</summary>
    public bool UsesSelector { get; init; }

    /// <summary>Adds the arguments of the previous call that a follow-up does not replace.</summary>
    public FilledArguments Inherit(FilledArguments previous, IEnumerable<ToolParameter> parameters)
    {
        var inherited = parameters
            .Where(p => !Values.ContainsKey(p.Name) && previous.Values.ContainsKey(p.Name) && !IsReplaced(p))
            .Select(p => p.Name)
            .ToList();
        var values = inherited.Aggregate(Values, (arguments, name) => arguments.With(name, previous.Values[name]));
        return this with
        {
            Values = values,
            Missing = [.. Missing.Where(p => !values.ContainsKey(p.Name))],
            Targets = Targets.Count > 0 ? Targets : previous.Targets,
            Bindings = [.. Bindings, .. previous.Bindings.Where(binding => inherited.Contains(binding.Parameter))],
        };
    }

    private bool IsReplaced(ToolParameter parameter) =>
        (UsesPeriod && (parameter.IsPeriod || parameter.Name is "to"))
        || (Targets.Count > 0 && parameter.Kind is ParameterKind.Guest or ParameterKind.Resource)
        || (parameter.Kind is ParameterKind.Node && Targets.Any(name => name.Guest is not null));
}
