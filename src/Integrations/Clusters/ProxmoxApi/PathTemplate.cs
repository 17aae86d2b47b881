using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A path of the Proxmox API with placeholders, such as <c>/nodes/{node}/dns</c>. A path is never decoded or normalized,
/// and the request is built from the template, so that Proxmox cannot read it differently.
/// </summary>
internal sealed partial class PathTemplate(string text)
{
    public const int MaxPathLength = 400;
    public const string Wildcard = "*";

    /// <summary>The placeholders whose value can contain slashes. Each is the last part of its template.</summary>
    private static readonly string[] PlaceholdersWithSlashes = ["{cidr}", "{volume}"];

    private readonly string[] _parts = text.Split('/');

    public string Text => text;

    /// <summary>The number of fixed parts. Of two matching templates, Proxmox uses the one with more.</summary>
    public int FixedParts => _parts.Count(part => !IsPlaceholder(part));

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.:@!+=\-]*\z")]
    private static partial Regex Name { get; }

    /// <summary>Matches a network or a volume. No part starts with a dot.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9_:][A-Za-z0-9_.:+=\-]*(?:/[A-Za-z0-9_][A-Za-z0-9_.:+=\-]*)*\z")]
    private static partial Regex NameWithSlashes { get; }

    /// <summary>Matches a number in its only spelling, because Perl would also read "0100" or "+100" as 100.</summary>
    [GeneratedRegex(@"\A(?:0|[1-9][0-9]{0,8})\z")]
    private static partial Regex Number { get; }

    /// <summary>Returns the values of the placeholders, or null if the path does not match.</summary>
    /// <param name="path">A path below <c>/api2/json</c>.</param>
    /// <param name="allowWildcards">Whether <c>*</c> can stand for a node or a VMID.</param>
    public PathMatch? Match(string path, bool allowWildcards = false)
    {
        var endsWithSlashes = PlaceholdersWithSlashes.Contains(_parts[^1]);
        var parts = endsWithSlashes ? path.Split('/', _parts.Length) : path.Split('/');
        if (parts.Length != _parts.Length)
        {
            return null;
        }

        OrderedDictionary<string, string> values = [];
        foreach (var (expected, actual) in _parts.Zip(parts))
        {
            if (!Accepts(expected, actual, allowWildcards))
            {
                return null;
            }

            if (IsPlaceholder(expected))
            {
                values[expected[1..^1]] = actual;
            }
        }

        return new(this, values);
    }

    /// <summary>Returns the path with these values for its placeholders.</summary>
    public PathMatch Fill(Func<string, string> getValue) =>
        new(
            this,
            new(_parts.Where(IsPlaceholder).Select(part => KeyValuePair.Create(part[1..^1], getValue(part[1..^1]))))
        );

    public override string ToString() => text;

    private static bool IsPlaceholder(string part) => part.StartsWith('{');

    private static bool Accepts(string expected, string actual, bool allowWildcards) =>
        expected switch
        {
            _ when !IsPlaceholder(expected) => expected == actual,
            "{node}" or "{vmid}" when actual is Wildcard => allowWildcards,
            "{vmid}" or "{pos}" => Number.IsMatch(actual),
            _ when PlaceholdersWithSlashes.Contains(expected) => NameWithSlashes.IsMatch(actual),
            _ => Name.IsMatch(actual),
        };
}

/// <summary>A template with the values of its placeholders, in their order and by their names without braces.</summary>
internal sealed record PathMatch(PathTemplate Template, OrderedDictionary<string, string> Values)
{
    public IReadOnlyList<string> Segments => [.. Values.Values];

    public string? this[string placeholder] => Values.GetValueOrDefault(placeholder);

    public override string ToString() =>
        string.Join('/', Template.Text.Split('/').Select(part => part.StartsWith('{') ? Values[part[1..^1]] : part));
}
