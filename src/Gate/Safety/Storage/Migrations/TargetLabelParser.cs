using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Reads a target from a plan or an audit row of a release that stored only its label. The patterns must not follow
/// later changes of the labels.
/// </summary>
internal static partial class TargetLabelParser
{
    /// <summary>"node pve1 of lab", "guest 102 (db) in lab" or "guest 102 of lab (db)".</summary>
    [GeneratedRegex(
        @"^(?<kind>guest|node|service|storage|volume|path|entity) (?!\()(?<id>.+?)(?: \((?<name>.*)\))?"
            + @"(?: (?:in|of) (?<cluster>[a-z0-9-]+))?(?: \((?<name>.*)\))?$"
    )]
    private static partial Regex KindFirst { get; }

    /// <summary>"db (102) in lab".</summary>
    [GeneratedRegex(@"^(?<name>.+) \((?<id>[0-9]+)\) in (?<cluster>\S+)$")]
    private static partial Regex NamedGuest { get; }

    /// <summary>Returns null for a label of another form.</summary>
    public static NamedTarget? Parse(string label)
    {
        var match = KindFirst.Match(label);
        match = match.Success ? match : NamedGuest.Match(label);
        if (!match.Success)
        {
            return null;
        }

        var kind = Get("kind") is { } name ? Enum.Parse<Kind>(name, ignoreCase: true) : Kind.Guest;
        return new(Get("cluster"), kind, Get("id")!, Get("name"));

        string? Get(string group) => match.Groups[group].Success ? match.Groups[group].Value : null;
    }

    public static List<NamedTarget> ParseAll(IEnumerable<string> labels) =>
        [.. labels.Select(Parse).OfType<NamedTarget>()];
}
