using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The name of a guest snapshot.</summary>
[JsonConverter(typeof(TextValueConverter<SnapshotName>))]
public readonly partial record struct SnapshotName : ITextValue<SnapshotName>
{
    private SnapshotName(string value) => Value = value;

    public string Value { get; }

    public static string Legal =>
        "a snapshot name: a letter, then letters, digits, dashes and underscores, 2 to 40 characters, not 'current'";

    public static bool TryParse(string text, out SnapshotName value)
    {
        var isValid = Pattern().IsMatch(text) && text != "current";
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_\-]{1,39}\z")]
    private static partial Regex Pattern();
}
