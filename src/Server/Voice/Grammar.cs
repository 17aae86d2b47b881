using System.Text.RegularExpressions;

namespace Jarvis.Server.Voice;

/// <summary>The sentences that can be heard: the phrases, and in their places the names of what there is.</summary>
/// <param name="places">What may stand in each place.</param>
internal sealed partial class Grammar(IReadOnlyDictionary<string, IReadOnlyList<string>> places)
{
    private const string Nothing = "∅";
    private static readonly Lazy<HashSet<string>> Sentences = new(() => new(Phrases.All, StringComparer.Ordinal));
    private readonly ILookup<string, string> _places = places
        .SelectMany(p => p.Value.Select(name => (name, p.Key)))
        .ToLookup(p => p.name, p => p.Key, StringComparer.Ordinal);

    public IEnumerable<string> Words =>
        Sentences
            .Value.SelectMany(s => s.Split(' '))
            .Where(w => !places.ContainsKey(w))
            .Concat(places.Values.SelectMany(p => p))
            .Distinct(StringComparer.Ordinal);

    /// <summary>Whether a sentence may end as this one does.</summary>
    public bool IsWhole(string sentence) =>
        sentence
            .Split(' ')
            .Aggregate((IEnumerable<string>)[""], (made, word) =>
                made.SelectMany(m => _places[word].Append(word).Select(w => m.Length == 0 ? w : $"{m} {w}"))
            )
            .Any(Sentences.Value.Contains);

    /// <summary>In the JSpeech Grammar Format.</summary>
    /// <param name="known">The words whose sounds are known; others cannot be heard.</param>
    /// <param name="codes">The words of a screen alone, or all else.</param>
    public string Write(IReadOnlySet<string> known, bool codes)
    {
        var spoken = places
            .Select(p => (Place: p.Key, Names: p.Value.Where(known.Contains).ToList()))
            .ToLookup(p => p.Names.Count > 0);
        var rules = spoken[true].Select(p => $"<{p.Place.Trim('{', '}')}> = {string.Join(" | ", p.Names)};");
        var templates = Phrases
            .Templates.Where(t => t.Contains(Phrases.Code, StringComparison.Ordinal) == codes)
            .Select(t => Without(t, spoken[false].Select(p => p.Place)))
            .Where(t => !t.Contains(Nothing, StringComparison.Ordinal));
        return $"#JSGF V1.0;\ngrammar phrases;\n{string.Join('\n', rules)}\npublic <said> = {Phrases.Wake} | [{Phrases.Wake}] ({string.Join(" | ", templates)});\n"
            .Replace('{', '<')
            .Replace('}', '>');
    }

    /// <summary>Without the choices that need a name of what there is none of; where there is no other choice, <see cref="Nothing"/> is left.</summary>
    private static string Without(string template, IEnumerable<string> missing)
    {
        var left = missing.Aggregate(template, (text, place) => text.Replace(place, Nothing, StringComparison.Ordinal));
        for (var before = ""; before != left; )
        {
            (before, left) = (left, Impossible.Replace(left, ""));
        }

        return left;
    }

    [GeneratedRegex(@"\|[^|()\[\]]*∅[^|()\[\]]*|[^|()\[\]]*∅[^|()\[\]]*\||\[[^|()\[\]]*∅[^|()\[\]]*\]")]
    private static partial Regex Impossible { get; }
}
