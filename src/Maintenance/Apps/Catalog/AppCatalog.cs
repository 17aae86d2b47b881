using System.Collections.Frozen;
using System.Globalization;

namespace Jarvis.Maintenance.Apps;

/// <summary>A row of <c>known-apps.tsv</c>.</summary>
/// <param name="Title">The product name.</param>
/// <param name="Icon">A Simple Icons slug.</param>
/// <param name="Port">The default port, inside the container.</param>
/// <param name="Scheme">http, https or tcp.</param>
/// <param name="Path">The path of the web UI, or null if the app has none.</param>
/// <param name="HealthPath">A path that answers without a sign-in, or null if none is known.</param>
/// <param name="Purposes">What users call such an app, such as "ad blocker".</param>
internal sealed record KnownApp(
    string Title,
    string? Icon,
    int? Port,
    string? Scheme,
    string? Path,
    string? HealthPath,
    IReadOnlyList<string> Purposes
);

/// <summary>Recognizes well-known apps by the name of their image, service or community script.</summary>
internal static class AppCatalog
{
    private static readonly FrozenDictionary<string, KnownApp> ByName = Load();

    public static KnownApp? Find(GuestApp app)
    {
        if (app.Container is not { } container)
        {
            return FindByName(app.Name);
        }

        var path = ImageReference.Parse(container.Image).Repository.Split('/');
        return FindByName(string.Join('/', path.TakeLast(2))) ?? FindByName(path[^1]);
    }

    public static KnownApp? FindByName(string name) => ByName.GetValueOrDefault(Normalize(name));

    /// <summary>Drops case, separators, a unit's instance, and the prefix of the community scripts for Alpine.</summary>
    public static string Normalize(string name)
    {
        var plain = name.StartsWith("alpine-", StringComparison.Ordinal) ? name["alpine-".Length..] : name;
        return string.Concat(plain.Split('@')[0].ToLowerInvariant().Where(c => c is not ('-' or '_' or '.')));
    }

    private static FrozenDictionary<string, KnownApp> Load()
    {
        Dictionary<string, KnownApp> apps = new(StringComparer.Ordinal);
        foreach (
            var line in AppText
                .ReadResource("known-apps.tsv")
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Skip(1)
        )
        {
            var row = Array.ConvertAll(line.Split('\t'), cell => cell == "-" ? null : cell);
            var port = row[3] is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : (int?)null;
            var app = new KnownApp(row[0]!, row[1], port, row[4], row[5], row[6], row[7]?.Split(',') ?? []);
            foreach (var name in row[2]!.Split(' '))
            {
                apps.Add(Normalize(name), app);
            }
        }

        return apps.ToFrozenDictionary(StringComparer.Ordinal);
    }
}
