using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The parameters of a request as Proxmox receives them: each has one text, or several if it is a list.</summary>
internal sealed class RequestParameters() : OrderedDictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal)
{
    public const string Argument = "params";

    [Limit("Parameters in one request to the Proxmox API")]
    private const int MaxCount = 50;

    /// <exception cref="WrongStateException">There are too many, or a value is no text, number, switch or list of them.</exception>
    public static RequestParameters Parse(string? json)
    {
        RequestParameters parameters = [];
        foreach (var property in JsonElement.Parse(json ?? "{}").EnumerateObject())
        {
            JsonElement[] values =
                property.Value.ValueKind is JsonValueKind.Array
                    ? [.. property.Value.EnumerateArray()]
                    : [property.Value];
            parameters[property.Name] = [.. values.Select(value => ToText(value) ?? throw Invalid(property.Name))];
        }

        return parameters.Count <= MaxCount
            ? parameters
            : throw new WrongStateException($"A request can have at most {MaxCount} parameters.", Argument);
    }

    /// <summary>Returns a single value in Proxmox's spelling, or null for anything else.</summary>
    public static string? ToText(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number => value.GetRawText(),
            JsonValueKind.True => "1",
            JsonValueKind.False => "0",
            _ => null,
        };

    /// <summary>Returns the values of a parameter, joined by commas, or null.</summary>
    public string? Find(string name) => TryGetValue(name, out var values) ? string.Join(',', values) : null;

    public IEnumerable<KeyValuePair<string, string>> ToForm() =>
        this.SelectMany(parameter => parameter.Value, (parameter, value) => KeyValuePair.Create(parameter.Key, value));

    private static WrongStateException Invalid(string name) =>
        new(
            $"The parameter “{PlainText.Shown(name, 60)}” must be a text, a number, true, false or a list of those.",
            Argument
        );
}
