using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>A JSON object with a fixed set of properties. Its value is an array in declaration order.</summary>
internal sealed class ObjectType : ParameterType
{
    private readonly Parameter[] _members;
    private readonly int[] _writeOrder;

    public ObjectType(IReadOnlyList<Parameter> members)
    {
        _members = [.. members];
        _writeOrder = [.. Enumerable.Range(0, _members.Length).OrderBy(i => _members[i].Name, StringComparer.Ordinal)];
    }

    public IReadOnlyList<Parameter> Members => _members;

    public override string ExpectedFormat =>
        _members.Length == 0
            ? "an empty object"
            : $"an object with {string.Join(", ", _members.Select(m => m.Required ? m.Name : m.Name + " (optional)"))}";

    public override JsonObject Schema() =>
        new()
        {
            ["type"] = "object",
            ["properties"] = new JsonObject(_members.Select(m => KeyValuePair.Create(m.Name, (JsonNode?)m.Schema()))),
            ["required"] = new JsonArray([.. _members.Where(m => m.Required).Select(m => (JsonNode)m.Name)]),
            ["additionalProperties"] = false,
        };

    public override object Read(ref Utf8JsonReader reader, string path)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            throw InvalidValue(path, DescribeToken(reader));
        }

        var values = new object?[_members.Length];
        var present = new bool[_members.Length];
        while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
        {
            var index = IndexOf(ref reader, path);
            if (present[index])
            {
                throw new InvalidArgumentsException($"{MemberPath(path, index)} is specified twice.");
            }

            present[index] = true;
            reader.Read();
            values[index] = ReadMember(ref reader, _members[index], MemberPath(path, index));
        }

        for (var i = 0; i < _members.Length; i++)
        {
            if (present[i])
            {
                continue;
            }

            if (_members[i].Required)
            {
                throw new InvalidArgumentsException(
                    $"{MemberPath(path, i)} is missing; it must be {_members[i].ParameterType.ExpectedFormat}."
                )
                {
                    Argument = _members[i].Name,
                };
            }

            values[i] = _members[i].Default;
        }

        return values;
    }

    public override void Write(Utf8JsonWriter writer, object value)
    {
        var values = (object?[])value;
        writer.WriteStartObject();
        foreach (var i in _writeOrder)
        {
            if (values[i] is not { } member)
            {
                continue;
            }

            writer.WritePropertyName(_members[i].Name);
            _members[i].ParameterType.Write(writer, member);
        }

        writer.WriteEndObject();
    }

    private static object? ReadMember(ref Utf8JsonReader reader, Parameter member, string path)
    {
        try
        {
            if (reader.TokenType != JsonTokenType.Null)
            {
                return member.ParameterType.Read(ref reader, path);
            }

            return member.AllowsNull
                ? null
                : throw new InvalidArgumentsException(
                    $"{path} must be {member.ParameterType.ExpectedFormat}; it is null."
                );
        }
        catch (InvalidArgumentsException e)
        {
            // The outermost object sets this last, which leaves the name of the top-level argument.
            e.Argument = member.Name;
            throw;
        }
    }

    private int IndexOf(ref Utf8JsonReader reader, string path)
    {
        for (var i = 0; i < _members.Length; i++)
        {
            if (reader.ValueTextEquals(_members[i].Name))
            {
                return i;
            }
        }

        var name = PlainText.Shown(
            reader.ValueSpan.Length > 400 ? "with a very long name" : ReadText(ref reader, "An argument name"),
            60
        );
        var subject = path.Length == 0 ? "This tool" : path;
        throw new InvalidArgumentsException(
            $"{subject} has no parameter {name}; expected {ExpectedFormat}. Names must match exactly."
        );
    }

    private string MemberPath(string path, int index) =>
        path.Length == 0 ? _members[index].Name : $"{path}.{_members[index].Name}";
}
