using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class VmIdType : ParameterType
{
    public override string ExpectedFormat => VmId.Legal;

    protected override bool AcceptsNumbers => true;

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "integer",
            ["minimum"] = VmId.Least,
            ["maximum"] = VmId.Most,
        };

    public override object Read(ref Utf8JsonReader reader, string path) =>
        TryReadInteger(reader, out var number) && VmId.TryCreate(number, out var id)
            ? id
            : throw InvalidValue(path, DescribeToken(reader));

    public override void Write(Utf8JsonWriter writer, object value) => writer.WriteNumberValue(((VmId)value).Value);
}
