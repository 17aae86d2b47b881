using System.Globalization;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>
/// The sentences that the embedded recognizer listens for, with slots for the names of guests, nodes and devices.
/// </summary>
internal static class PhraseTemplates
{
    /// <summary>With more guests than this, running guests take priority.</summary>
    [Limit("Guests beyond which the built-in recognizer knows only the running ones by name")]
    private const int MaxNames = 300;

    /// <summary>The wake phrase for an always-on microphone.</summary>
    public const string WakePhrase = "hey jarvis";

    /// <summary>The slot for a challenge word.</summary>
    public const string ChallengeSlot = "{code}";

    /// <summary>Starts each line of the template file that requests an action.</summary>
    private const char ActionMarker = '!';

    /// <summary>Starts each line of the template file that replies to the assistant.</summary>
    private const char ReplyMarker = '>';

    private static readonly Lazy<IReadOnlyList<string>> Lines = new(() =>
        [
            .. EmbeddedText
                .Read(typeof(PhraseTemplates), "phrases.txt")
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(l => l[0] != '#'),
        ]
    );

    /// <summary>The templates as written in the file, with their alternatives.</summary>
    public static IReadOnlyList<string> Templates => [.. Lines.Value.Select(RemoveMarker)];

    /// <summary>All expanded sentences. Each slot remains as one word, such as <c>{guest}</c>.</summary>
    public static IEnumerable<string> AllSentences =>
        ToSentences(Templates).Append(WakePhrase).Distinct(StringComparer.Ordinal);

    /// <summary>The sentences that request an action, such as starting a guest or unlocking a door.</summary>
    public static IEnumerable<string> ActionSentences => GetMarkedSentences(ActionMarker);

    /// <summary>The sentences that reply to the assistant, such as "yes" or "undo that".</summary>
    public static IEnumerable<string> ReplySentences => GetMarkedSentences(ReplyMarker);

    /// <summary>Returns the possible values of each slot, in lower case.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> GetSlotValues(
        IEnumerable<ClusterView> clusters,
        HomeEntityNames homeNames
    )
    {
        var views = clusters.ToList();
        var guests = views
            .SelectMany(v => v.Guests)
            .Where(g => !g.Missing && !g.Template)
            .OrderBy(g => g.Status is not GuestStatus.Running)
            .ThenBy(g => g.Vmid)
            .Take(MaxNames)
            .ToList();
        return new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal)
        {
            ["{guest}"] = Normalize(guests.Select(g => g.Name)),
            ["{id}"] = Normalize(guests.Select(g => g.Vmid.ToString(CultureInfo.InvariantCulture))),
            ["{node}"] = Normalize(views.SelectMany(v => v.Nodes).Select(n => n.Name)),
            [ChallengeSlot] = VoiceChallengeService.Words,
            ["{storage}"] = Normalize(views.SelectMany(v => v.Storages).Where(s => !s.Missing).Select(s => s.Name)),
            ["{camera}"] = Normalize(homeNames.Cameras.Select(c => c.Name)),
            ["{device}"] = EntityNames(
                "light",
                "switch",
                "fan",
                "media_player",
                "input_boolean",
                "siren",
                "humidifier"
            ),
            ["{cover}"] = EntityNames("cover"),
            ["{scene}"] = EntityNames("scene"),
            ["{lock}"] = EntityNames("lock"),
            ["{degrees}"] = [.. Enumerable.Range(10, 21).Select(d => d.ToString(CultureInfo.InvariantCulture))],
        };

        IReadOnlyList<string> EntityNames(params string[] domains) =>
            Normalize(homeNames.Entities.Where(t => domains.Contains(t.Domain)).Select(t => t.Name));
    }

    /// <summary>
    /// Joins multi-word names with no-break spaces, so that the recognizer treats each as one word. The names are
    /// sorted, so that starting or stopping a guest does not rebuild the recognizer.
    /// </summary>
    private static IReadOnlyList<string> Normalize(IEnumerable<string?> names) =>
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
                .Take(MaxNames)
                .Order(StringComparer.Ordinal),
        ];

    private static string RemoveMarker(string line) => line.TrimStart(ActionMarker, ReplyMarker, ' ');

    private static IEnumerable<string> GetMarkedSentences(char marker) =>
        ToSentences(Lines.Value.Where(line => line[0] == marker).Select(RemoveMarker));

    private static IEnumerable<string> ToSentences(IEnumerable<string> templates) =>
        templates.SelectMany(Expand).SelectMany(sentence => (string[])[sentence, $"{WakePhrase} {sentence}"]);

    /// <summary>Expands all alternatives of a template, innermost first.</summary>
    private static IEnumerable<string> Expand(string template)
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

        return choices.SelectMany(choice => Expand(template[..start] + choice + template[(end + 1)..]));
    }
}
