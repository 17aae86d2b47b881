namespace Jarvis.Server.SmartHome;

/// <summary>Finds what people mean by "the front door" among what is exposed.</summary>
internal static class Naming
{
    private static readonly string[] Fillers =
    [
        "the",
        "a",
        "my",
        "our",
        "in",
        "of",
        "at",
        "on",
        "door",
        "lock",
        "thermostat",
        "heating",
        "heater",
        "radiator",
        "temperature",
    ];

    /// <summary>One by its id or its name; else all whose names hold the words that are left when it is said what kind of thing it is.</summary>
    public static IReadOnlyList<ExposedEntity> Find(IReadOnlyList<ExposedEntity> all, string text)
    {
        var words = Words(text);
        if (words.Count == 0)
        {
            return [];
        }

        if (all.FirstOrDefault(e => e.Id.Equals(text.Trim(), StringComparison.OrdinalIgnoreCase)) is { } exact)
        {
            return [exact];
        }

        List<string> called = words is ["the" or "my" or "our", _, ..] ? words[1..] : words;
        if (all.Where(e => Words(e.Name).SequenceEqual(called)).ToList() is { Count: > 0 } named)
        {
            return named;
        }

        var domain =
            words.Exists(w => w is "lock" or "door") ? "lock"
            : words.Exists(w => w is "thermostat" or "heating" or "heater" or "radiator" or "temperature") ? "climate"
            : null;
        var rest = words.Except(Fillers).ToList();
        return rest.Count == 0 && domain is null
            ? []
            : [.. all.Where(e => (domain is null || e.Domain == domain) && rest.TrueForAll(Words(e.Name).Contains))];
    }

    /// <summary>The words of a name, in small letters.</summary>
    public static List<string> Words(string text) =>
        [
            .. new string([.. text.ToLowerInvariant().Select(c => char.IsLetterOrDigit(c) ? c : ' ')]).Split(
                ' ',
                StringSplitOptions.RemoveEmptyEntries
            ),
        ];
}
