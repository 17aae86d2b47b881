using System.Globalization;
using Jarvis.Server.Agent.Understanding;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Voice;

/// <summary>What the embedded speech recognition listens for: sentences with places for the names of what there is.</summary>
internal static class Phrases
{
    /// <summary>Of more, those that run are heard by their names, and all by their numbers.</summary>
    private const int MostNames = 300;

    /// <summary>What is said first to a microphone that is always open.</summary>
    public const string Wake = "hey jarvis";

    /// <summary>Where a word of a challenge stands.</summary>
    public const string Code = "{code}";

    private static readonly Lazy<IReadOnlyList<string>> Lines = new(() =>
    {
        using var stream = typeof(Phrases).Assembly.GetManifestResourceStream("phrases.txt")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(l => l[0] != '#'),
        ];
    });

    /// <summary>As the file has them, with choices.</summary>
    public static IReadOnlyList<string> Templates => Lines.Value;

    /// <summary>Every sentence, a place in it as one word: <c>{guest}</c>.</summary>
    public static IEnumerable<string> All =>
        Templates
            .SelectMany(Variants)
            .SelectMany(p => (string[])[p, $"{Wake} {p}"])
            .Append(Wake)
            .Distinct(StringComparer.Ordinal);

    /// <summary>What may stand in each place, in lower case.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> Names(
        IEnumerable<ClusterView> clusters,
        HouseNames house
    )
    {
        var views = clusters.ToList();
        var guests = views
            .SelectMany(v => v.Guests)
            .Where(g => !g.Missing && !g.Template)
            .OrderBy(g => g.Status is not GuestStatus.Running)
            .ThenBy(g => g.Vmid)
            .Take(MostNames)
            .ToList();
        return new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal)
        {
            ["{guest}"] = Of(guests.Select(g => g.Name)),
            ["{id}"] = Of(guests.Select(g => g.Vmid.ToString(CultureInfo.InvariantCulture))),
            ["{node}"] = Of(views.SelectMany(v => v.Nodes).Select(n => n.Name)),
            [Code] = Challenges.Words,
            ["{storage}"] = Of(views.SelectMany(v => v.Storages).Where(s => !s.Missing).Select(s => s.Name)),
            ["{camera}"] = Of(house.Cameras.Select(c => c.Name)),
            ["{device}"] = Things("light", "switch", "fan", "media_player", "input_boolean", "siren", "humidifier"),
            ["{cover}"] = Things("cover"),
            ["{scene}"] = Things("scene"),
            ["{lock}"] = Things("lock"),
            ["{degrees}"] = [.. Enumerable.Range(10, 21).Select(d => d.ToString(CultureInfo.InvariantCulture))],
        };

        IReadOnlyList<string> Things(params string[] domains) =>
            Of(house.Things.Where(t => domains.Contains(t.Domain)).Select(t => t.Name));
    }

    /// <summary>A name of several words is one to the recognition, held together by spaces that do not break. Their order says nothing of what runs, which
    /// would make the recognition anew each time that something starts or stops.</summary>
    private static IReadOnlyList<string> Of(IEnumerable<string?> names) =>
        [
            .. names
                .OfType<string>()
                .Select(n =>
                    string.Join(
                        '\u00a0',
                        n.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                    )
                )
                .Where(n =>
                    n.Length > 0 && n.All(c => char.IsLetterOrDigit(c) || c is '-' or '.' or '_' or '\'' or '\u00a0')
                )
                .Distinct(StringComparer.Ordinal)
                .Take(MostNames)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>All that a template stands for; the innermost choice first.</summary>
    private static IEnumerable<string> Variants(string template)
    {
        var end = template.AsSpan().IndexOfAny(')', ']');
        if (end < 0)
        {
            return [string.Join(' ', template.Split(' ', StringSplitOptions.RemoveEmptyEntries))];
        }

        var start = template.AsSpan(0, end).LastIndexOfAny('(', '[');
        var choices = template[(start + 1)..end].Split('|').ToList();
        if (template[end] == ']')
        {
            choices.Add("");
        }

        return choices.SelectMany(choice => Variants(template[..start] + choice + template[(end + 1)..]));
    }
}
