using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Gives the change of a guest's configuration a title, such as "Disk added".</summary>
internal static class ConfigChangeTitles
{
    private const int MaxTitles = 4;

    public static string Create(IReadOnlyList<ChangedSetting> changes)
    {
        if (changes.Any(change => change is { Key: "template", After: "1" }))
        {
            return "Converted to a template";
        }

        // Detaching or moving a disk leaves an unused one behind.
        var own = changes.Where(change => !change.Key.StartsWith("unused", StringComparison.Ordinal)).ToList();
        var titles = (own.Count > 0 ? own : changes).Select(Describe).Distinct(StringComparer.Ordinal).ToList();
        return NameList.Format(titles, MaxTitles);
    }

    private static string Describe(ChangedSetting change)
    {
        var option = change.Key.TrimEnd("0123456789".ToCharArray());
        var isVolume = GuestVolume.IsSlot(change.Key);
        var before = isVolume ? ParseVolume(change.Key, change.Before) : null;
        var after = isVolume ? ParseVolume(change.Key, change.After) : null;
        var isDrive = (after ?? before)?.IsCdrom is true;
        var name = GuestSettingText.GetName(change.Key, change.After ?? change.Before) ?? $"Option {change.Key}";
        var isDevice = option != change.Key;
        return (before, after) switch
        {
            _ when isDevice && change.Before is null => $"{name} added",
            _ when isDevice && change.After is null => $"{name} removed",
            ({ } old, { } now) when isDrive && old.Source != now.Source => now.Source is "none"
                ? "ISO image ejected"
                : "ISO image inserted",
            ({ } old, { } now) when old.Storage != now.Storage => $"{name} moved",
            ({ } old, { } now) when old.Size != now.Size => $"{name} resized",
            _ => $"{name} changed",
        };
    }

    private static GuestVolume? ParseVolume(string key, string? value) =>
        value is not null && GuestVolume.From([KeyValuePair.Create(key, value)]) is [var volume] ? volume : null;
}
