using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>One method of one path in a node's schema.</summary>
internal sealed partial class ApiOperation
{
    private readonly Dictionary<string, ApiParameter> _parameters = [];
    private readonly List<string> _required = [];
    private readonly bool _acceptsUnknownParameters;

    public ApiOperation(string method, string template, JsonElement definition, Func<JsonElement, ApiParameter> parse)
    {
        Method = method;
        Template = template;
        Description = definition.GetMemberText("description");
        var parameters = definition.GetMember("parameters");
        _acceptsUnknownParameters = parameters.GetMemberText("additionalProperties") is not "0";
        Add(parameters, parse, isVariant: false);
    }

    public string Method { get; }

    public string Template { get; }

    public string? Description { get; }

    /// <summary>The parameters that are not part of the path.</summary>
    public IEnumerable<KeyValuePair<string, ApiParameter>> Parameters =>
        _parameters.Where(parameter => !IsInPath(parameter.Key));

    [GeneratedRegex(@"(?<=\A[a-z]+)(?:0|[1-9][0-9]*)\z")]
    private static partial Regex Index { get; }

    /// <summary>Finds a parameter by its name in a request: <c>virtiofs0</c> finds the schema's <c>virtiofs[n]</c>.</summary>
    public ApiParameter? FindParameter(string name) =>
        name.Contains('[', StringComparison.Ordinal)
            ? null
            : _parameters.GetValueOrDefault(name) ?? _parameters.GetValueOrDefault(Index.Replace(name, "[n]"));

    public bool IsRequired(string name) => _required.Contains(name);

    /// <summary>Returns a sentence about the first problem, or null. It never quotes a value, which may be a secret.</summary>
    public string? FindError(RequestParameters parameters)
    {
        foreach (var (name, values) in parameters)
        {
            var parameter = FindParameter(name);
            if (parameter is null && !_acceptsUnknownParameters)
            {
                return $"This version of Proxmox has no parameter “{PlainText.Shown(name, 60)}” for {Method} {Template}.";
            }

            if (parameter?.FindProblem(values) is { } problem)
            {
                return $"The parameter “{name}” {problem}.";
            }
        }

        var given = parameters.Keys.Select(name => FindParameter(name)?.Alias ?? name);
        return _required.Except(given).FirstOrDefault() is { } missing
            ? $"The parameter “{missing}” is required."
            : null;
    }

    private bool IsInPath(string name) => Template.Contains($"{{{name}}}", StringComparison.Ordinal);

    private void Add(JsonElement definition, Func<JsonElement, ApiParameter> parse, bool isVariant)
    {
        foreach (var property in definition.GetMember("properties").GetMembers())
        {
            var parameter = parse(property.Value);
            _parameters[property.Name] =
                _parameters.TryGetValue(property.Name, out var other) && other != parameter
                    ? new([other, parameter])
                    : parameter;
            var isIndexed = property.Name.EndsWith("[n]", StringComparison.Ordinal);
            if (parameter.IsRequired && !isVariant && !isIndexed && !IsInPath(property.Name))
            {
                _required.Add(property.Name);
            }
        }

        foreach (var part in definition.GetMember("allOf").GetItems())
        {
            Add(part, parse, isVariant);
        }

        foreach (var variant in definition.GetMember("oneOf").GetItems())
        {
            Add(variant, parse, isVariant: true);
        }
    }
}
