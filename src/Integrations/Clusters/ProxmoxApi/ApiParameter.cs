using System.Collections.ObjectModel;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A parameter, or a key of a property string, with the checks of Proxmox's <c>JSONSchema.pm</c>. A format that the schema
/// only names, such as <c>pve-configid</c>, is left to Proxmox.
/// </summary>
internal sealed partial class ApiParameter
{
    private static readonly string[] BooleanWords = ["on", "yes", "true", "off", "no", "false"];

    private readonly ApiParameter[] _variants = [];
    private readonly string? _keyAlias;
    private readonly string? _pattern;
    private readonly double? _minimum;
    private readonly double? _maximum;
    private readonly double? _minLength;
    private readonly double? _maxLength;
    private readonly bool _isList;

    public ApiParameter(JsonElement definition, Func<JsonElement, ApiParameter> parse)
    {
        _variants = [.. definition.GetMember("oneOf").GetItems().Select(parse)];
        Type = definition.GetMemberText("type") ?? _variants.FirstOrDefault()?.Type ?? "string";
        Default = definition.GetMemberText("default");
        Description = definition.GetMemberText("description");
        Alias = definition.GetMemberText("alias");
        IsRequired =
            !definition.GetFlag("optional")
            && !definition.GetFlag("group")
            && !definition.GetFlag("type-property")
            && _variants.Length == 0
            && Alias is null;
        Choices = [.. definition.GetMember("enum").GetItems().Select(RequestParameters.ToText).OfType<string>()];
        _keyAlias = definition.GetMemberText("keyAlias");
        _pattern = definition.GetMemberText("pattern");
        _minimum = definition.GetNumber("minimum");
        _maximum = definition.GetNumber("maximum");
        _minLength = definition.GetNumber("minLength");
        _maxLength = definition.GetNumber("maxLength");
        _isList = definition.GetMemberText("format")?.EndsWith("list", StringComparison.Ordinal) is true;

        var items = definition.GetMember("items");
        Item = items.ValueKind is JsonValueKind.Object ? parse(items) : null;
        var keys = definition.GetMember("format").GetMembers().ToList();
        if (keys.Count > 0)
        {
            Keys = keys.DistinctBy(key => key.Name).ToDictionary(key => key.Name, key => parse(key.Value));
        }

        DefaultKey = keys.Where(key => key.Value.GetFlag("default_key")).Select(key => key.Name).FirstOrDefault()
            ?? Item?.DefaultKey;
    }

    /// <summary>Creates a parameter that accepts the values of each variant.</summary>
    public ApiParameter(ApiParameter[] variants)
    {
        _variants = variants;
        Type = variants[0].Type;
        Description = variants[0].Description;
    }

    public string Type { get; }

    public string? Default { get; }

    public string? Description { get; }

    /// <summary>The key of a property string whose value can be written without it.</summary>
    public string? DefaultKey { get; }

    /// <summary>The name for which this one is another spelling.</summary>
    public string? Alias { get; }

    public bool IsRequired { get; }

    public IReadOnlyList<string> Choices { get; } = [];

    /// <summary>The keys of a property string.</summary>
    public IReadOnlyDictionary<string, ApiParameter> Keys { get; } = ReadOnlyDictionary<string, ApiParameter>.Empty;

    /// <summary>The definition of an array's values.</summary>
    public ApiParameter? Item { get; }

    [GeneratedRegex(@"^[+-]?[0-9]+$")]
    private static partial Regex Integer { get; }

    [GeneratedRegex(@"^[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]+)?$")]
    private static partial Regex Number { get; }

    /// <summary>Returns the first problem as the predicate of a sentence, such as "must be an integer", or null.</summary>
    public string? FindProblem(IReadOnlyList<string> values)
    {
        if (_variants.Length > 0)
        {
            var problems = _variants.Select(variant => variant.FindProblem(values)).ToList();
            return problems.Contains(null) ? null : problems[0];
        }

        if (Type is "array")
        {
            return values.Select(value => Item?.FindProblem([value])).FirstOrDefault(problem => problem is not null);
        }

        return values.Count == 1 || (_isList && values.Count > 1)
            ? FindValueProblem(string.Join(',', values))
            : "takes exactly one value";
    }

    private string? FindValueProblem(string value)
    {
        double? number = Number.IsMatch(value) ? double.Parse(value, CultureInfo.InvariantCulture) : null;
        var length = value.EnumerateRunes().Count();
        return Type switch
        {
            "boolean" when value is not ("0" or "1") => "must be true or false",
            "integer" when !Integer.IsMatch(value) => "must be an integer",
            "number" when number is null => "must be a number",
            _ when Choices.Count > 0 && !Choices.Contains(value) => $"must be one of: {string.Join(", ", Choices)}",
            _ when number < _minimum => FormattableString.Invariant($"must be at least {_minimum}"),
            _ when number > _maximum => FormattableString.Invariant($"must be at most {_maximum}"),
            _ when length < _minLength => $"must have at least {_minLength} characters",
            _ when length > _maxLength => $"must have at most {_maxLength} characters",
            _ when _pattern is not null && PerlPattern.Rejects(_pattern, value) =>
                $"must match the pattern {PlainText.Shown(_pattern, 200)}",
            _ when Keys.Count > 0 => FindPropertyProblem(value),
            _ => null,
        };
    }

    private string? FindPropertyProblem(string text)
    {
        Dictionary<string, string> values = [];
        foreach (var part in text.Split(',').Where(part => !string.IsNullOrWhiteSpace(part)))
        {
            var pair = part.Split('=', 2);
            var key = pair.Length == 2 ? pair[0] : DefaultKey;
            if (key is null || pair.Contains("") || part.Contains('\n', StringComparison.Ordinal))
            {
                return "must be a list of key=value pairs, separated by commas";
            }

            if (!Keys.TryGetValue(key, out var definition))
            {
                var known = Keys.Where(other => other.Value.Alias is null).Select(other => other.Key);
                return $"has no key “{PlainText.Shown(key, 60)}” in this version of Proxmox. Its keys are: {string.Join(", ", known)}";
            }

            var isNew = definition._keyAlias is null || values.TryAdd(definition._keyAlias, key);
            if (!isNew || !values.TryAdd(definition.Alias ?? key, pair[^1]))
            {
                return $"has the key “{key}” twice";
            }
        }

        foreach (var (key, definition) in Keys)
        {
            if (!values.TryGetValue(key, out var value))
            {
                if (definition.IsRequired)
                {
                    return $"needs the key “{key}”";
                }

                continue;
            }

            var isBooleanWord =
                definition.Type is "boolean" && BooleanWords.Contains(value, StringComparer.OrdinalIgnoreCase);
            if (!isBooleanWord && definition.FindProblem([value]) is { } problem)
            {
                return $"has the key “{key}”, which {problem}";
            }
        }

        return null;
    }
}
