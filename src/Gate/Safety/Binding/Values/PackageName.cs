using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A Debian package name.</summary>
[JsonConverter(typeof(TextValueConverter<PackageName>))]
public readonly partial record struct PackageName : ITextValue<PackageName>
{
    private PackageName(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a Debian package: lowercase letters, digits and + - ., 2 to 128 characters";

    public static bool TryParse(string text, out PackageName value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9+.\-]{1,127}\z")]
    private static partial Regex Pattern();
}
