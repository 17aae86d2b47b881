using System.Reflection;

namespace Jarvis.Platform.Core;

/// <summary>A key of an options class. In the pattern, <c>*</c> stands for the index of an entry such as a cluster.</summary>
internal sealed record KnownSetting(string Pattern, PropertyInfo Property, bool IsList)
{
    public string[] Segments { get; } = Pattern.Split(':');

    /// <summary>Whether the pattern and a key agree in all segments that both have.</summary>
    public bool SharesPrefix(string[] keySegments) =>
        Segments
            .Zip(keySegments)
            .All(p => p.First == "*" || p.First.Equals(p.Second, StringComparison.OrdinalIgnoreCase));
}

/// <summary>Looks up configuration keys in the options classes, and suggests a key for a misspelt one.</summary>
internal sealed class SettingsCatalog
{
    private const int MaxTypos = 3;
    private const int MaxSuggestedKeyLength = 200;

    private readonly List<KnownSetting> _settings;
    private readonly ILookup<string, KnownSetting> _bySection;

    public SettingsCatalog(IEnumerable<SettingsClass> classes)
    {
        _settings = [.. classes.SelectMany(c => Describe(c.Many ? $"{c.Section}:*" : c.Section, c.Type))];
        _bySection = _settings.ToLookup(s => s.Segments[0], StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Whether a key, known or not, is one that protects guests, nodes or files.</summary>
    public static bool IsProtection(string key) =>
        key.StartsWith("Safety:", StringComparison.OrdinalIgnoreCase)
        || key.Equals("Files:Closed", StringComparison.OrdinalIgnoreCase);

    public bool HasSection(string name) => _bySection.Contains(name);

    /// <summary>Finds the setting of a key. A list is found by its own key and by the keys of its items.</summary>
    public KnownSetting? Find(string key)
    {
        var segments = key.Split(':');
        return _bySection[segments[0]]
            .FirstOrDefault(s =>
                (segments.Length == s.Segments.Length || (s.IsList && segments.Length == s.Segments.Length + 1))
                && s.SharesPrefix(segments)
            );
    }

    /// <summary>Whether the key has settings below it, as <c>Clusters</c> does.</summary>
    public bool IsParent(string key)
    {
        var segments = key.Split(':');
        return _bySection[segments[0]].Any(s => segments.Length < s.Segments.Length && s.SharesPrefix(segments));
    }

    /// <summary>Returns the pattern of the setting that a misspelt, misplaced or wrapped key most likely means.</summary>
    public string? Suggest(string key)
    {
        if (key.Length > MaxSuggestedKeyLength)
        {
            return null;
        }

        var letters = Letters(key);
        if (letters.StartsWith("jarvis", StringComparison.Ordinal))
        {
            letters = letters["jarvis".Length..];
        }

        var sameName = _settings.Find(s =>
            !s.Pattern.Contains('*', StringComparison.Ordinal) && Letters(s.Property.Name) == letters
        );
        if (sameName is not null)
        {
            return sameName.Pattern;
        }

        // A short name is within a few edits of many keys.
        var allowedTypos = Math.Min(MaxTypos, letters.Length / 4);
        var nearest = _settings.MinBy(s => EditDistance.IgnoringCase(Letters(s.Pattern), letters));
        return nearest is not null && EditDistance.IgnoringCase(Letters(nearest.Pattern), letters) <= allowedTypos
            ? nearest.Pattern
            : null;
    }

    private static string Letters(string key) => string.Concat(key.Where(char.IsLetter).Select(char.ToLowerInvariant));

    private static IEnumerable<KnownSetting> Describe(string path, Type type)
    {
        foreach (var property in SettingsClass.GetSettings(type))
        {
            var key = $"{path}:{property.Name}";
            var element = SettingTypes.GetElementType(property.PropertyType);
            if (!SettingTypes.IsNested(element ?? property.PropertyType))
            {
                yield return new(key, property, element is not null);
                continue;
            }

            foreach (var nested in Describe(element is null ? key : $"{key}:*", element ?? property.PropertyType))
            {
                yield return nested;
            }
        }
    }
}
