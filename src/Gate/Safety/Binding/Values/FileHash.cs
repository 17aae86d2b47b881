using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The expected SHA-256 hash of a file.</summary>
[JsonConverter(typeof(TextValueConverter<FileHash>))]
public readonly partial record struct FileHash : ITextValue<FileHash>
{
    private FileHash(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a SHA-256 hash (64 hex digits)";

    public static bool TryParse(string text, out FileHash value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text.ToLowerInvariant()) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[0-9a-fA-F]{64}\z")]
    private static partial Regex Pattern();
}
