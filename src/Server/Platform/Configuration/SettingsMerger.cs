using System.Globalization;

namespace Jarvis.Server.Platform.Configuration;

/// <summary>Merges configuration sources, later ones over earlier ones, and normalizes their values.</summary>
internal sealed class SettingsMerger(SettingsCatalog catalog)
{
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    // List key => item key => the text of one or more items.
    private readonly Dictionary<string, SortedDictionary<string, string>> _lists = new(
        StringComparer.OrdinalIgnoreCase
    );
    private readonly List<Setting> _protections = [];

    public void Add(IEnumerable<Setting> source)
    {
        // A whole list replaces the earlier items, so it has to come before the indexed items of the same source.
        foreach (var setting in source.OrderBy(s => s.Key.Length))
        {
            // A section has no value of its own. Unrelated variables such as TERMINAL share these names.
            if (catalog.HasSection(setting.Key))
            {
                continue;
            }

            var known = catalog.Find(setting.Key);
            if (known is { IsList: true })
            {
                AddToList(string.Join(':', setting.Key.Split(':').Take(known.Segments.Length)), setting);
                continue;
            }

            var text = SettingValues.Clean(setting.Value);
            RefuseAbandonedDataFolder(setting, text);
            if ((known is null ? text : SettingValues.Normalize(known.Property, text)) is { } value)
            {
                _values[setting.Key] = value;
            }
            else
            {
                _values.Remove(setting.Key);
            }
        }
    }

    public Dictionary<string, string?> Build()
    {
        var merged = _values.ToDictionary(p => p.Key, p => (string?)p.Value, StringComparer.OrdinalIgnoreCase);
        foreach (var key in _lists.Keys)
        {
            foreach (var (index, item) in Items(key).Index())
            {
                merged[string.Create(CultureInfo.InvariantCulture, $"{key}:{index}")] = item;
            }
        }

        return merged;
    }

    /// <summary>Returns a warning for each protection that a later source replaced.</summary>
    public IReadOnlyList<string> FindReplacedProtections() =>
        [
            .. from list in _protections.GroupBy(p => p.Key, StringComparer.OrdinalIgnoreCase)
            let effective = Items(list.Key).ToHashSet(StringComparer.Ordinal)
            from protection in list
            where !effective.Contains(protection.Value)
            select $"{protection.Key} '{protection.Value}' has no effect, because a source with higher precedence replaces it. ({protection.Origin})",
        ];

    // Earlier releases used the value with its quotes or carriage return as the folder's name.
    private static void RefuseAbandonedDataFolder(Setting setting, string? cleaned)
    {
        if (
            setting.Key.Equals("Data:Folder", StringComparison.OrdinalIgnoreCase)
            && setting.Value is { } raw
            && raw != cleaned
            && File.Exists(Path.Combine(raw, "jarvis.db"))
        )
        {
            throw new ConfigurationException(
                $"Data:Folder is read as '{cleaned}', but the existing data is in a folder whose name "
                    + $"includes the value's quotes or white space. Rename that folder to '{cleaned}'. ({setting.Origin})"
            );
        }
    }

    private IEnumerable<string> Items(string key) => _lists[key].Values.SelectMany(SettingValues.SplitList);

    private void AddToList(string key, Setting setting)
    {
        var items = SettingValues.SplitList(setting.Value).ToList();
        var isWholeList = key.Length == setting.Key.Length;
        if (isWholeList && items.Count == 0)
        {
            // An empty variable, as templates leave them, must not lift the protections of a file.
            return;
        }

        if (isWholeList || !_lists.TryGetValue(key, out var list))
        {
            list = new(ConfigurationKeyComparer.Instance);
            _lists[key] = list;
        }

        list[setting.Key] = setting.Value;
        if (
            key.StartsWith("Safety:", StringComparison.OrdinalIgnoreCase)
            || key.Equals("Files:Closed", StringComparison.OrdinalIgnoreCase)
        )
        {
            _protections.AddRange(items.Select(item => new Setting(key, item, setting.Origin)));
        }
    }
}
