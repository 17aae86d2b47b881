using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Merges configuration sources, later ones over earlier ones, and normalizes their values. Protections add up.</summary>
internal sealed class SettingsMerger(SettingsCatalog catalog)
{
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    // List key => item key => the text of one or more items.
    private readonly Dictionary<string, SortedDictionary<string, string>> _lists = new(
        StringComparer.OrdinalIgnoreCase
    );

    public void Add(IEnumerable<Setting> source)
    {
        // A whole list replaces the earlier items, so it has to come before the indexed items of the same source.
        foreach (var setting in source.OrderBy(s => s.Key.Length).ThenBy(s => s.Key, ConfigurationKeyComparer.Instance))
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
            foreach (
                var (index, item) in (SettingsCatalog.IsProtection(key) ? Items(key).Distinct() : Items(key)).Index()
            )
            {
                merged[string.Create(CultureInfo.InvariantCulture, $"{key}:{index}")] = item;
            }
        }

        return merged;
    }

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
        var isWholeList = key.Length == setting.Key.Length;
        if (isWholeList && !SettingValues.SplitList(setting.Value).Any())
        {
            // An empty variable, as templates leave them, changes nothing.
            return;
        }

        var addsUp = SettingsCatalog.IsProtection(key);
        if ((isWholeList && !addsUp) || !_lists.TryGetValue(key, out var list))
        {
            list = new(ConfigurationKeyComparer.Instance);
            _lists[key] = list;
        }

        list[addsUp ? list.Count.ToString(CultureInfo.InvariantCulture) : setting.Key] = setting.Value;
    }
}
