using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Marks a read's text parameter that names a resource, such as <c>guest/101</c>, as also taking <c>guest/*</c>.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class SelectsGuestsAttribute : Attribute;

/// <summary>A parameter with <see cref="SelectsGuestsAttribute"/>. Its value is text or a <see cref="ReadSelector"/>.</summary>
internal sealed class ResourceOrSelectorType(ParameterType text) : ParameterType
{
    public const string GuestPrefix = "guest/";

    public override string ExpectedFormat => text.ExpectedFormat;

    public override JsonObject Schema()
    {
        var schema = text.Schema();
        schema["description"] = "many guests: guest/*, guest/tag:x or guest/101,102";
        return schema;
    }

    // The prefix is optional, because a table's selector for its next page has none.
    public override object Read(ref Utf8JsonReader reader, string path)
    {
        var value = (string)text.Read(ref reader, path);
        var name = value.StartsWith(GuestPrefix, StringComparison.Ordinal) ? value[GuestPrefix.Length..] : value;
        return ReadSelector.Parse(name) ?? (object)value;
    }

    public override void Write(Utf8JsonWriter writer, object value) =>
        text.Write(writer, value is ReadSelector selector ? $"{GuestPrefix}{selector}" : value);
}
