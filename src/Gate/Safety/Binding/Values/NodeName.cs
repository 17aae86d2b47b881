using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A Proxmox node name.</summary>
[JsonConverter(typeof(TextValueConverter<NodeName>))]
public readonly partial record struct NodeName : ITextValue<NodeName>
{
    private NodeName(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a node name: letters, digits and dashes, at most 63 characters";

    public static bool TryParse(string text, out NodeName value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z0-9](?:[a-zA-Z0-9\-]{0,61}[a-zA-Z0-9])?\z")]
    private static partial Regex Pattern();
}
