using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Replaces the placeholders of one change. A name gets the same password in all of its files and its script.</summary>
internal sealed partial class GeneratedPasswords
{
    /// <summary>The redactor hides every word of this form.</summary>
    private const string Prefix = "jvp_";
    private const int RandomLength = 28;

    /// <summary>No shell, URL or configuration format needs to escape these.</summary>
    private const string Alphabet = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789";

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, string> Values => _values;

    [GeneratedRegex(@"\{\{generate:(?<name>[A-Za-z][A-Za-z0-9_]{0,39})\}\}")]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"(?i)\{\{\s*generate\s*[:}]")]
    private static partial Regex PlaceholderStart { get; }

    public static bool HasPlaceholder(string text) => Placeholder.IsMatch(text);

    /// <summary>Whether the text has a misspelled placeholder, which would itself become the password.</summary>
    public static bool HasMalformedPlaceholder(string text) => PlaceholderStart.Count(text) != Placeholder.Count(text);

    public static IEnumerable<string> ListNames(string text) =>
        Placeholder.Matches(text).Select(match => match.Groups["name"].Value);

    public string Fill(string text) => Placeholder.Replace(text, match => GetOrCreate(match.Groups["name"].Value));

    private string GetOrCreate(string name)
    {
        _values.TryAdd(name, Prefix + RandomNumberGenerator.GetString(Alphabet, RandomLength));
        return _values[name];
    }
}
