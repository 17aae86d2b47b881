using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Builds a value of any stored type. The samples of two variants differ in every field that allows it.</summary>
internal sealed class DocumentSamples(int variant)
{
    private readonly Stack<Type> _parents = new();

    public string Text => $"sample{variant}";

    public int Number => 100 + variant;

    public T Create<T>(JsonTypeInfo<T> type) => CreateNode(type).Deserialize(type)!;

    private static bool IsAccepted(JsonNode? node, JsonTypeInfo type)
    {
        try
        {
            JsonSerializer.Serialize(JsonSerializer.Deserialize(node, type), type);
            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return false;
        }
    }

    private JsonNode? CreateNode(JsonTypeInfo type)
    {
        if (_parents.Contains(type.Type))
        {
            return null;
        }

        _parents.Push(type.Type);
        var node = ListCandidates(type).FirstOrDefault(candidate => IsAccepted(candidate, type));
        _parents.Pop();
        return node;
    }

    /// <summary>The fullest form comes first.</summary>
    private IEnumerable<JsonNode?> ListCandidates(JsonTypeInfo type)
    {
        var options = type.Options;
        if (Nullable.GetUnderlyingType(type.Type) is { } underlying)
        {
            return [CreateNode(options.GetTypeInfo(underlying))];
        }

        if (type.Kind is JsonTypeInfoKind.Object)
        {
            return ListObjects(type);
        }

        if (type.Kind is JsonTypeInfoKind.None)
        {
            return ListScalars(type);
        }

        var item = CreateNode(options.GetTypeInfo(type.ElementType!));
        if (type.Kind is JsonTypeInfoKind.Enumerable)
        {
            return item is null ? [new JsonArray()] : [new JsonArray(item), new JsonArray()];
        }

        return item is null ? [new JsonObject()] : [new JsonObject { ["1"] = item }, new JsonObject()];
    }

    private IEnumerable<JsonNode?> ListObjects(JsonTypeInfo type)
    {
        JsonObject full = [];
        if (type.PolymorphismOptions is { DerivedTypes: [var derived, ..] } polymorphism)
        {
            full[polymorphism.TypeDiscriminatorPropertyName] = JsonSerializer.SerializeToNode(
                derived.TypeDiscriminator
            );
            type = type.Options.GetTypeInfo(derived.DerivedType);
        }

        foreach (var property in type.Properties.Where(p => p.Set is not null || p.AssociatedParameter is not null))
        {
            full[property.Name] = CreateNode(type.Options.GetTypeInfo(property.PropertyType));
        }

        yield return full;

        // A property can have a converter or a format of its own.
        foreach (var (name, _) in full)
        {
            var partial = full.DeepClone().AsObject();
            partial.Remove(name);
            yield return partial;
        }
    }

    private JsonNode?[] ListScalars(JsonTypeInfo type)
    {
        if (type.Type.IsEnum)
        {
            var values = Enum.GetValues(type.Type);
            return [JsonSerializer.SerializeToNode(values.GetValue(variant % values.Length), type)];
        }

        if (type.Type == typeof(Uri))
        {
            return [$"https://{Text}.example/"];
        }

        return
        [
            Text,
            Number,
            variant % 2 == 0,
            $"00000000-0000-0000-0000-00000000000{variant}",
            $"2026-06-0{variant}",
            $"0{variant}:00:00",
            new JsonObject(),
            new JsonArray(),
        ];
    }
}
