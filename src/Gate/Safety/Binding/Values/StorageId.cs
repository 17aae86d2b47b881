using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A Proxmox storage ID.</summary>
[JsonConverter(typeof(TextValueConverter<StorageId>))]
public readonly partial record struct StorageId : ITextValue<StorageId>
{
    private StorageId(string value) => Value = value;

    public string Value { get; }

    public static string Legal =>
        "a storage ID: a letter, then letters, digits, dots, dashes and underscores, 2 to 100 characters";

    public static bool TryParse(string text, out StorageId value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_.\-]{0,98}[a-zA-Z0-9]\z")]
    private static partial Regex Pattern();
}
