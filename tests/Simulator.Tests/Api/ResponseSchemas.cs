using System.Globalization;
using System.Text.Json;

namespace Jarvis.Simulator.Tests.Api;

/// <summary>The response schema of each endpoint: its fields, their types and whether they are required.</summary>
internal sealed class ResponseSchemas
{
    // Real clusters send null for these two although the schema says otherwise.
    private static readonly string[] NullableFields = ["osdid-list", "pg_num_min"];
    private readonly ILookup<string, Field> fields;

    private sealed record Field(string Path, string Type, bool Required);

    public ResponseSchemas()
    {
        using var stream = typeof(ResponseSchemas).Assembly.GetManifestResourceStream("returns.tsv")!;
        using var reader = new StreamReader(stream);
        fields = reader
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Skip(1)
            .Select(l => l.Split('\t'))
            .ToLookup(c => $"{c[0]} {c[1]}", c => new Field(c[2], c[3], c[4] == "yes"));
    }

    public bool Contains(string endpoint) => fields.Contains(endpoint);

    public IEnumerable<string> Validate(string endpoint, JsonElement data)
    {
        var all = fields[endpoint].ToArray();
        var root = all.First(f => f.Path == "-");
        if (!MatchesType(data, root.Type))
        {
            yield return $"data is {data.ValueKind}, not {root.Type}";
            yield break;
        }

        foreach (var field in all.Where(f => f.Path != "-" && !f.Path.Contains("[n]", StringComparison.Ordinal)))
        {
            foreach (var problem in ValidateField(data, field.Path.Split('.'), 0, field))
            {
                yield return problem;
            }
        }
    }

    private static IEnumerable<string> ValidateField(JsonElement element, string[] path, int depth, Field field)
    {
        var name = path[depth];
        var isArray = name.EndsWith("[]", StringComparison.Ordinal);
        name = isArray ? name[..^2] : name;
        var value = element;
        if (name.Length > 0)
        {
            if (element.ValueKind != JsonValueKind.Object || !element.TryGetProperty(name, out value))
            {
                return field.Required && depth == path.Length - 1 && element.ValueKind == JsonValueKind.Object
                    ? [$"{field.Path} is missing"]
                    : [];
            }
        }

        if (isArray)
        {
            return value.ValueKind == JsonValueKind.Array
                ? value.EnumerateArray().SelectMany(item => ValidateField(item, path, depth + 1, field))
                : [];
        }

        if (depth < path.Length - 1)
        {
            return ValidateField(value, path, depth + 1, field);
        }

        return
            MatchesType(value, field.Type) || (value.ValueKind == JsonValueKind.Null && NullableFields.Contains(name))
            ? []
            : [$"{field.Path} is {value.GetRawText()[..Math.Min(60, value.GetRawText().Length)]}, not {field.Type}"];
    }

    private static bool MatchesType(JsonElement value, string type) =>
        type switch
        {
            "any" => true,
            "null" => value.ValueKind == JsonValueKind.Null,
            "array" => value.ValueKind == JsonValueKind.Array,
            "object" => value.ValueKind == JsonValueKind.Object,
            "boolean" => value.ValueKind is JsonValueKind.True or JsonValueKind.False || value.ToString() is "0" or "1",
            "integer" => long.TryParse(value.ToString(), CultureInfo.InvariantCulture, out _),
            "number" => double.TryParse(value.ToString(), CultureInfo.InvariantCulture, out _),
            "text" => value.ValueKind == JsonValueKind.String,
            _ => value.ValueKind == JsonValueKind.String && type[5..].Split('|').Contains(value.GetString()),
        };
}
