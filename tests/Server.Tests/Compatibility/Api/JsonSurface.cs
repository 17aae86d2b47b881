using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Api;

internal enum Direction
{
    Input,
    Output,
}

/// <summary>Flattens JSON schemas and sample documents to one entry per field, without type names or descriptions.</summary>
internal static class JsonSurface
{
    public static IReadOnlyList<SurfaceEntry> FromSchema(
        string path,
        JsonNode? schema,
        Direction direction,
        bool required = false
    )
    {
        var entries = new List<SurfaceEntry>();
        Visit(path, schema, required, []);
        return entries;

        void Visit(string at, JsonNode? node, bool isRequired, IReadOnlyList<JsonObject> ancestors)
        {
            var alternatives = Alternatives(node, schema).ToList();
            entries.Add(Describe(at, alternatives, direction).RequiredIf(isRequired && direction == Direction.Input));
            foreach (var alternative in alternatives.Except(ancestors))
            {
                var owner = at;
                var properties = alternative["properties"]?.AsObject() ?? [];
                if (alternatives.Count > 1 && properties["$type"]?["const"] is { } discriminator)
                {
                    owner = SurfaceEntry.Join(at, $"({discriminator})");
                    entries.Add(new(owner));
                }

                JsonObject[] chain = [.. ancestors, alternative];
                var requiredNames = Strings(alternative["required"]).ToHashSet();
                foreach (var (name, property) in properties)
                {
                    Visit(SurfaceEntry.Join(owner, name), property, requiredNames.Contains(name), chain);
                }

                if (alternative["items"] is { } items)
                {
                    Visit(SurfaceEntry.Join(owner, "[]"), items, false, chain);
                }

                if (alternative["additionalProperties"] is JsonObject values)
                {
                    Visit(SurfaceEntry.Join(owner, "{}"), values, false, chain);
                }
            }
        }
    }

    /// <summary>For responses without a declared type. A field that is null throughout is recorded by name only.</summary>
    public static IEnumerable<SurfaceEntry> FromSample(string path, JsonNode? sample) =>
        from field in Flatten(path, sample)
        group field.Value by field.Path into values
        select new SurfaceEntry(values.Key).With(Trait.Seen, values.OfType<JsonNode>().Select(TypeOf));

    private static IEnumerable<(string Path, JsonNode? Value)> Flatten(string path, JsonNode? value)
    {
        var children = value switch
        {
            JsonObject fields => fields.SelectMany(f => Flatten(SurfaceEntry.Join(path, f.Key), f.Value)),
            JsonArray items => items.SelectMany(item => Flatten(SurfaceEntry.Join(path, "[]"), item)),
            _ => [],
        };
        return children.Prepend((path, value));
    }

    /// <summary>Resolves references and unions. A branch of a union inherits the union's type.</summary>
    private static IEnumerable<JsonObject> Alternatives(JsonNode? node, JsonNode? root)
    {
        if (node is not JsonObject schema)
        {
            return
            [
                [],
            ];
        }

        if (schema["$ref"] is { } reference)
        {
            var target = root;
            foreach (var segment in reference.ToString().Split('/').Skip(1))
            {
                target = target is JsonArray array ? array[int.Parse(segment, provider: null)] : target?[segment];
            }

            return Alternatives(target ?? throw new FormatException($"Cannot resolve {reference}."), root);
        }

        return (schema["anyOf"] ?? schema["oneOf"]) is JsonArray branches
            ? branches.SelectMany(branch => Alternatives(branch, root))
            : [schema];
    }

    private static SurfaceEntry Describe(string path, List<JsonObject> alternatives, Direction direction)
    {
        var types = alternatives.Select(TypesOf).ToList();
        var allTypes = types.Exists(t => t.Count == 0) ? [] : types.SelectMany(t => t).ToList();
        var values = alternatives.SelectMany(a => Strings(a["enum"]).Concat(Strings(a["const"])));
        var entry = new SurfaceEntry(path).With(Trait.Is, Keyword("format"));
        if (direction == Direction.Output)
        {
            // The exporter lists "string" for numbers because the serializer also reads them from strings.
            if (alternatives.Exists(a => a.ContainsKey("pattern")) && allTypes.Exists(t => t is "integer" or "number"))
            {
                allTypes.Remove("string");
            }

            return entry.With(Trait.Returns, allTypes).With(Trait.Has, values);
        }

        return entry
            .With(Trait.Accepts, allTypes.Contains("number") ? allTypes.Append("integer") : allTypes)
            .With(Trait.OneOf, values)
            .With(Trait.Min, Keyword("minimum", "minLength", "minItems"))
            .With(Trait.Max, Keyword("maximum", "maxLength", "maxItems"));

        string? Keyword(params string[] names) =>
            names.SelectMany(name => alternatives.Select(a => a[name]?.ToString())).FirstOrDefault(v => v is not null);
    }

    private static List<string> TypesOf(JsonObject schema)
    {
        if ((schema["type"] ?? (schema.Parent as JsonArray)?.Parent?["type"]) is { } type)
        {
            return [.. Strings(type)];
        }

        if (schema["const"] is { } constant)
        {
            return [TypeOf(constant)];
        }

        return [.. (schema["enum"]?.AsArray() ?? []).Select(TypeOf)];
    }

    private static string TypeOf(JsonNode? value) =>
        value?.GetValueKind() switch
        {
            null => "null",
            JsonValueKind.True or JsonValueKind.False => "boolean",
            var kind => kind.Value.ToString().ToLowerInvariant(),
        };

    private static IEnumerable<string> Strings(JsonNode? node) =>
        node switch
        {
            JsonArray items => items.OfType<JsonNode>().Select(item => item.ToString()),
            JsonValue value => [value.ToString()],
            _ => [],
        };
}
