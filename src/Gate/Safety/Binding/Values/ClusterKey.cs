using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The key that identifies a cluster in Jarvis.</summary>
[JsonConverter(typeof(TextValueConverter<ClusterKey>))]
public readonly partial record struct ClusterKey : ITextValue<ClusterKey>
{
    private ClusterKey(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a cluster key: lowercase letters, digits and dashes, at most 32 characters";

    public static bool TryParse(string text, out ClusterKey value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-z0-9](?:[a-z0-9\-]{0,30}[a-z0-9])?\z")]
    private static partial Regex Pattern();
}
