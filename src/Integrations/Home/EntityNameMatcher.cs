using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Home;

/// <summary>Resolves a phrase such as "the front door" to exposed entities.</summary>
internal static class EntityNameMatcher
{
    /// <summary>The words that name a device type. The first domain with a matching word wins.</summary>
    private static readonly (string Domain, string[] Words)[] DomainWords =
    [
        ("lock", ["door", "lock"]),
        ("climate", ["thermostat", "heating", "heater", "radiator", "temperature"]),
    ];
    private static readonly string[] StopWords = ["the", "a", "my", "our", "in", "of", "at", "on"];

    /// <summary>
    /// Matches by entity ID or exact name. Otherwise returns all entities whose names contain the words that remain
    /// after removing stop words and the device type.
    /// </summary>
    public static IReadOnlyList<ExposedEntity> Find(IReadOnlyList<ExposedEntity> entities, string text)
    {
        var words = SearchWords.Split(text);
        if (words.Count == 0)
        {
            return [];
        }

        if (entities.FirstOrDefault(e => e.Id.Equals(text.Trim(), StringComparison.OrdinalIgnoreCase)) is { } exact)
        {
            return [exact];
        }

        List<string> nameWords = words is ["the" or "my" or "our", _, ..] ? words[1..] : words;
        if (
            entities.Where(e => SearchWords.Split(e.Name).SequenceEqual(nameWords)).ToList() is
            { Count: > 0 } nameMatches
        )
        {
            return nameMatches;
        }

        var domain = DomainWords.Where(d => words.Intersect(d.Words).Any()).Select(d => d.Domain).FirstOrDefault();
        var keywords = words.Except(StopWords).Except(DomainWords.SelectMany(d => d.Words)).ToList();
        return keywords.Count == 0 && domain is null
            ? []
            :
            [
                .. entities.Where(e =>
                    (domain is null || e.Domain == domain) && keywords.TrueForAll(SearchWords.Split(e.Name).Contains)
                ),
            ];
    }
}
