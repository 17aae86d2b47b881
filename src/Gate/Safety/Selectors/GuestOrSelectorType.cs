using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The guest parameter of a read. Its value is a <see cref="GuestRef"/> or a <see cref="ReadSelector"/>.</summary>
internal sealed class GuestOrSelectorType : ParameterType
{
    private const int MaxSelectorBytes = 1024;

    private readonly GuestRefType _guest = new();

    public override string ExpectedFormat => $"{GuestRef.Legal}, or {ReadSelector.Legal}";

    /// <summary>Gives this type to the guest parameter of a tool that does nothing but read that guest.</summary>
    public static ObjectType Apply(ObjectType parameters, MethodInfo method, ToolAttribute tool)
    {
        var changesNothing =
            tool.Tier is Tier.Green || (tool.Tier is Tier.Yellow && method.IsDefined(typeof(ChangesNothingAttribute)));
        var isPlainRead = changesNothing && !tool.Sends && tool.Raise is null && tool.Waits is WaitKind.None;
        var targets = parameters.Members.Where(member => member.Target is not null).ToList();
        if (!isPlainRead || targets is not [var guest] || guest.Type != typeof(GuestRef))
        {
            return parameters;
        }

        if (guest.Target!.Effect is not Effect.Reads || guest.Target.NoSelector)
        {
            return parameters;
        }

        var replacement = guest with { ParameterType = new GuestOrSelectorType() };
        return new([.. parameters.Members.Select(member => member == guest ? replacement : member)]);
    }

    public override JsonObject Schema()
    {
        var schema = _guest.Schema();
        schema["description"] = "VMID or exact name; for many guests: *, tag:x, node:x, pool:x or 101,102";
        return schema;
    }

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.String || reader.ValueSpan.Length > MaxSelectorBytes)
        {
            return _guest.Read(ref reader, path);
        }

        var text = ReadText(ref reader, path);
        if (GuestRef.TryParse(text, out var guest))
        {
            return guest;
        }

        return ReadSelector.Parse(text) ?? throw InvalidValue(path);
    }

    public override void Write(Utf8JsonWriter writer, object value)
    {
        if (value is ReadSelector selector)
        {
            writer.WriteStringValue(selector.ToString());
        }
        else
        {
            _guest.Write(writer, value);
        }
    }
}
