using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>A JSON object that is bound to a record through its primary constructor.</summary>
internal sealed class RecordType(ConstructorInfo constructor, ObjectType objectType) : ParameterType
{
    private readonly PropertyInfo[] _properties =
    [
        .. objectType.Members.Select(m => constructor.DeclaringType!.GetProperty(m.Member)!),
    ];

    public ObjectType Fields => objectType;

    public override string ExpectedFormat => objectType.ExpectedFormat;

    public override JsonObject Schema() => objectType.Schema();

    public override object Read(ref Utf8JsonReader reader, string path) =>
        Create((object?[])objectType.Read(ref reader, path));

    public override void Write(Utf8JsonWriter writer, object value) => objectType.Write(writer, GetValues(value));

    public object Create(object?[] values) => constructor.Invoke(values);

    public object?[] GetValues(object value) => [.. _properties.Select(p => p.GetValue(value))];
}
