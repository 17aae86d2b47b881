using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the fields of one entry and keeps the first error.</summary>
internal sealed partial class EntryParser(JsonNode? item, string file, bool isCustom, Func<string, int> getLine)
{
    [Limit("Characters in the pattern, the cause or the next step of a known error")]
    private const int MaxTextLength = 1_000;
    private const int MaxSampleLength = 4_000;
    private const int MaxTitleLength = 100;
    private const int MaxIdLength = 80;

    [Limit("Checks of facts in a known error")]
    private const int MaxChecks = 10;
    private const int DefaultSpecificity = 50;
    private static readonly string[] Keys =
    [
        "id",
        "kind",
        "pattern",
        "appliesTo",
        "specificity",
        "requires",
        "title",
        "cause",
        "nextStep",
        "fix",
        "command",
        "category",
        "severity",
        "minCount",
        "coveredBy",
        "consequence",
        "checks",
        "sample",
    ];

    private readonly JsonObject _fields = item as JsonObject ?? [];

    public CatalogError? Error { get; private set; }

    /// <summary>The result is valid only if there is no <see cref="Error"/>.</summary>
    public CatalogEntry Parse()
    {
        if (_fields.Select(entry => entry.Key).Except(Keys).FirstOrDefault() is { } unknown)
        {
            Fail(
                unknown,
                $"'{PlainText.Shown(unknown, 40)}' is not a field. The fields are {string.Join(", ", Keys)}."
            );
        }

        var id = ReadText("id", isRequired: true, MaxIdLength);
        if (!Id().IsMatch(id))
        {
            Fail("id", "the id must be lower-case letters, digits and dashes.");
        }

        var kind = ReadChoice<EntryKind>("kind") ?? EntryKind.Error;
        var title = ReadText("title", isRequired: false, MaxTitleLength);
        var requires = ReadText("requires", isRequired: false);
        var entry = new CatalogEntry
        {
            Id = id,
            File = file,
            Line = getLine("pattern"),
            IsCustom = isCustom,
            Kind = kind,
            Pattern = new(ReadText("pattern", isRequired: true), PatternMatcher.MatchTimeout),
            Requires = requires.Length == 0 ? null : new(requires, PatternMatcher.MatchTimeout),
            AppliesTo = ReadScopes(),
            Specificity = ReadNumber("specificity", 100) ?? DefaultSpecificity,
            Title = title.Length == 0 ? id : title,
            Cause = ReadText("cause", isRequired: kind is EntryKind.Error).Trim(),
            NextStep = ReadText("nextStep", isRequired: kind is EntryKind.Error).Trim(),
            Fix = ReadFix(),
            Command = ReadText("command", isRequired: false).Trim(),
            Category = ReadChoice<ErrorCategory>("category"),
            Severity = ReadChoice<ErrorSeverity>("severity"),
            MinCount = ReadNumber("minCount", 10_000) ?? 1,
            CoveredBy = ReadList("coveredBy"),
            IsConsequence = ReadFlag("consequence"),
            Checks = ReadChecks(),
            Sample = ReadText("sample", isRequired: true, MaxSampleLength),
        };
        if (entry.Severity is not null && !entry.AppliesTo.Contains(LogScopes.Journal))
        {
            Fail("severity", "severity needs journal in appliesTo.");
        }

        return entry;
    }

    public void Fail(string key, string message)
    {
        var name = _fields["id"] is JsonValue id ? $"entry '{PlainText.Shown(id.ToString(), MaxIdLength)}': " : "";
        Error ??= new(file, getLine(key), name + message);
    }

    private string ReadText(string key, bool isRequired, int maxLength = MaxTextLength)
    {
        var text = _fields[key] is JsonValue value ? value.ToString().TrimEnd('\n') : "";
        if (_fields[key] is JsonObject or JsonArray)
        {
            Fail(key, $"{key} must be text. Put it in single quotes.");
        }
        else if (isRequired && string.IsNullOrWhiteSpace(text))
        {
            Fail(key, $"{key} is missing.");
        }
        else if (text.Length > maxLength)
        {
            Fail(key, $"{key} is longer than {maxLength} characters.");
            return "";
        }

        return text;
    }

    private int? ReadNumber(string key, int max)
    {
        if (_fields[key] is not { } value)
        {
            return null;
        }

        if (!int.TryParse(value.ToString(), CultureInfo.InvariantCulture, out var number) || number < 1 || number > max)
        {
            Fail(key, $"{key} must be a whole number from 1 to {max}.");
        }

        return number;
    }

    private T? ReadChoice<T>(string key)
        where T : struct, Enum
    {
        if (_fields[key] is not { } value)
        {
            return null;
        }

        var names = Enum.GetNames<T>();
        if (!names.Contains(value.ToString(), StringComparer.OrdinalIgnoreCase))
        {
            Fail(
                key,
                $"{key} must be one of: {string.Join(", ", names.Select(JsonNamingPolicy.CamelCase.ConvertName))}."
            );
            return null;
        }

        return Enum.Parse<T>(value.ToString(), ignoreCase: true);
    }

    private string[] ReadList(string key)
    {
        var text = _fields[key] is JsonArray list ? string.Join(',', list) : _fields[key]?.ToString() ?? "";
        return text.ToLowerInvariant()
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    private string[] ReadScopes()
    {
        const string Key = "appliesTo";
        var scopes = ReadList(Key);
        if (scopes.Length == 0 || !scopes.All(scope => scope.Length <= MaxIdLength && Id().IsMatch(scope)))
        {
            Fail(Key, "appliesTo must be a list such as [task], [backup, restore] or [journal].");
            return [];
        }

        foreach (var scope in scopes)
        {
            if (LogScopes.Suggest(scope) is { } suggestion)
            {
                Fail(Key, $"appliesTo has the unknown value '{scope}'. Did you mean {suggestion}?");
            }
        }

        return scopes;
    }

    private bool ReadFlag(string key)
    {
        var text = _fields[key]?.ToString();
        if (text is not (null or "true" or "false"))
        {
            Fail(key, $"{key} must be true or false.");
        }

        return text is "true";
    }

    private List<FactCheck> ReadChecks()
    {
        if (_fields["checks"] is not { } value)
        {
            return [];
        }

        var checks = (value as JsonArray)?.Select(ToCheck).ToList();
        if (checks is null or { Count: > MaxChecks } || checks.Contains(null))
        {
            Fail(
                "checks",
                $"checks must be a list of at most {MaxChecks} items, each with fact, cause, nextStep and sample."
            );
            return [];
        }

        return [.. checks.OfType<FactCheck>()];
    }

    private static FactCheck? ToCheck(JsonNode? check)
    {
        string[] keys = ["fact", "cause", "nextStep", "sample"];
        var texts = keys.Select(key => ((check as JsonObject)?[key] as JsonValue)?.ToString().Trim()).ToList();
        return
            check is JsonObject { Count: 4 } && texts.TrueForAll(text => text is { Length: > 0 and <= MaxTextLength })
            ? new(new(texts[0]!, PatternMatcher.MatchTimeout), texts[1]!, texts[2]!, texts[3]!)
            : null;
    }

    private ErrorFix? ReadFix()
    {
        if (_fields["fix"] is not { } value)
        {
            return null;
        }

        if (
            value is JsonObject fix
            && fix["tool"] is JsonValue tool
            && fix["arguments"] is null or JsonObject
            && fix.All(entry => entry.Key is "tool" or "arguments")
        )
        {
            return new(tool.ToString(), fix["arguments"]?.DeepClone().AsObject() ?? []);
        }

        Fail("fix", "fix must have the form { tool: NAME, arguments: { NAME: VALUE } }.");
        return null;
    }

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9_-]*\z")]
    private static partial Regex Id();
}
