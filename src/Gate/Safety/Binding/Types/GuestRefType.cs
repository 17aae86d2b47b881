using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

internal sealed class GuestRefType : ParameterType
{
    private const int MaxBytes = 4096;

    public override string ExpectedFormat => GuestRef.Legal;

    protected override bool AcceptsNumbers => true;

    public override JsonObject Schema() =>
        new()
        {
            ["description"] = "VMID or exact guest name",
            ["anyOf"] = new JsonArray(
                new JsonObject
                {
                    ["type"] = "integer",
                    ["minimum"] = VmId.Least,
                    ["maximum"] = VmId.Most,
                },
                new JsonObject { ["type"] = "string", ["maxLength"] = 253 }
            ),
        };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (TryReadInteger(reader, out var number) && VmId.TryCreate(number, out var id))
        {
            return GuestRef.Of(id);
        }

        if (reader.TokenType != JsonTokenType.String || reader.ValueSpan.Length > MaxBytes)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        return GuestRef.TryParse(ReadText(ref reader, path), out var guest) ? guest : throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value)
    {
        var guest = (GuestRef)value;
        if (guest.Resolved)
        {
            writer.WriteNumberValue(guest.Id.Value);
        }
        else
        {
            writer.WriteStringValue(guest.Name);
        }
    }
}
