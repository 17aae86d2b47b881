using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>A list with a maximum length. Its value is an array of the element type.</summary>
internal sealed class ArrayType(Type arrayClrType, ParameterType elementType, int minItems, int maxItems)
    : ParameterType
{
    public ParameterType Element => elementType;

    public override string ExpectedFormat =>
        minItems == 0
            ? $"a list of at most {maxItems} items, each {elementType.ExpectedFormat}"
            : $"a list of {minItems} to {maxItems} items, each {elementType.ExpectedFormat}";

    public override JsonObject Schema()
    {
        var schema = new JsonObject
        {
            ["type"] = "array",
            ["items"] = elementType.Schema(),
            ["maxItems"] = maxItems,
        };
        if (minItems > 0)
        {
            schema["minItems"] = minItems;
        }

        return schema;
    }

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        var items = new List<object>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            if (items.Count == maxItems)
            {
                throw InvalidValue(path, "longer");
            }

            items.Add(elementType.Read(ref reader, $"{path}[{items.Count}]"));
        }

        return items.Count >= minItems ? ToArray(items) : throw InvalidValue(path, "shorter");
    }

    public override void Write(Utf8JsonWriter writer, object value)
    {
        writer.WriteStartArray();
        foreach (var item in (Array)value)
        {
            elementType.Write(writer, item!);
        }

        writer.WriteEndArray();
    }

    public Array ToArray(List<object> items)
    {
        var array = Array.CreateInstanceFromArrayType(arrayClrType, items.Count);
        for (var i = 0; i < items.Count; i++)
        {
            array.SetValue(items[i], i);
        }

        return array;
    }
}
