using System.Collections.Immutable;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>
/// One element of the public surface, such as a route, a field or a method. In a recording it is one line: the path,
/// then tab-separated <c>name=value</c> traits. <see cref="SurfaceComparer"/> gives the traits their meaning.
/// </summary>
internal sealed record SurfaceEntry(string Path, ImmutableSortedDictionary<string, string> Traits)
{
    public const string Separator = " > ";

    public SurfaceEntry(string path)
        : this(path, ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)) { }

    public string? ParentPath
    {
        get
        {
            var index = Path.LastIndexOf(Separator, StringComparison.Ordinal);
            return index < 0 ? null : Path[..index];
        }
    }

    public static string Join(params string[] segments) => string.Join(Separator, segments);

    public static SurfaceEntry Parse(string line)
    {
        var columns = line.Split('\t');
        var entry = new SurfaceEntry(columns[0]);
        foreach (var column in columns.Skip(1))
        {
            var pair = column.Split('=', 2);
            entry = pair.Length == 2 ? entry.With(pair[0], pair[1]) : throw new FormatException($"Bad line: {line}");
        }

        return entry;
    }

    /// <summary>Adds a trait, unless the value is null or empty.</summary>
    public SurfaceEntry With(string trait, string? value) =>
        string.IsNullOrEmpty(value) ? this : this with { Traits = Traits.SetItem(trait, value) };

    public SurfaceEntry With(string trait, IEnumerable<string> values) =>
        With(trait, string.Join('|', values.Distinct().Order(StringComparer.Ordinal)));

    public SurfaceEntry RequiredIf(bool required) => With(Trait.Required, required ? "yes" : null);

    public override string ToString() => string.Join('\t', Traits.Select(t => $"{t.Key}={t.Value}").Prepend(Path));
}
