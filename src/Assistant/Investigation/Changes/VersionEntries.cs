using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Converts stored configuration versions to timeline entries.</summary>
internal static class VersionEntries
{
    private const int MaxNamesInSummary = 5;

    /// <summary>Returns one entry, or one for each storage that changed.</summary>
    public static IEnumerable<ChangeEntry> Create(ConfigVersionRow version)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"version/{version.Id}");
        if (version.Kind is ConfigKind.Setting)
        {
            return [CreateForSetting(id, version)];
        }

        var before = ConfigSettings.Parse(version.PreviousSettings ?? "{}");
        var after = ConfigSettings.Parse(version.Settings);
        var changes = after.GetChangesSince(before);
        var keys = changes.Select(change => change.Key).ToList();
        var sections = keys.Select(ConfigSettings.GetSectionName).Distinct(StringComparer.Ordinal).ToList();
        var (kind, summary) = version.Kind switch
        {
            ConfigKind.Guest => (ChangeEntryKind.GuestConfig, ConfigChangeTitles.Create(changes)),
            ConfigKind.Network => (
                ChangeEntryKind.NetworkConfig,
                $"Network configuration of {version.Name} changed: {NameList.Format(sections, MaxNamesInSummary)}"
            ),
            ConfigKind.Packages => (
                ChangeEntryKind.PackageUpgrade,
                $"{Plural.Format(keys.Count, "package")} changed on {version.Name}: {NameList.Format(keys, MaxNamesInSummary)}"
            ),
            ConfigKind.Boot => (
                ChangeEntryKind.Reboot,
                $"Node {after.Values.GetValueOrDefault(RebootRecorder.SummaryKey)?.TrimEnd('.') ?? $"{version.Name} booted"}"
            ),
            _ => (ChangeEntryKind.StorageConfig, ""),
        };
        var entry = new ChangeEntry(id, kind, version.At, summary)
        {
            NotBefore = version.NotBefore,
            Node = version.Node,
            Vmid = new ConfigSubject(version.Kind, version.Name).Vmid,
            User = version.User,
        };
        return version.Kind switch
        {
            ConfigKind.Boot => [entry],
            ConfigKind.Storage => sections.Select(name =>
                CreateForStorage(entry, name, before.GetSection(name), after.GetSection(name))
            ),
            _ => [entry with { Settings = changes, Diff = after.GetDiffSince(before) }],
        };
    }

    private static ChangeEntry CreateForSetting(string id, ConfigVersionRow version)
    {
        var change = JsonSerializer.Deserialize(version.Settings, ChangesJson.Default.StoredSettingChange)!;
        return new(id, ChangeEntryKind.Setting, version.At, change.Summary.TrimEnd('.'))
        {
            Node = version.Node,
            Vmid = change.Vmid,
            NamesGuest = true,
            Storage = change.Storage,
            User = version.User,
            Settings = change.Settings,
            Diff = change.Settings.Count == 0 ? null : TextDiff.Create(Join(s => s.Before), Join(s => s.After)),
        };

        string Join(Func<ChangedSetting, string?> getValue) =>
            string.Join(
                '\n',
                change.Settings.Where(s => getValue(s) is not null).Select(s => $"{s.Key}: {getValue(s)}")
            );
    }

    private static ChangeEntry CreateForStorage(
        ChangeEntry entry,
        string name,
        ConfigSettings before,
        ConfigSettings after
    )
    {
        var changes = after.GetChangesSince(before);
        return entry with
        {
            Id = $"{entry.Id}/{name}",
            Summary = (before.Values.Count, after.Values.Count) switch
            {
                (0, _) => $"Storage {name} was added",
                (_, 0) => $"Storage {name} was removed",
                _ =>
                    $"Configuration of storage {name} changed: {NameList.Format([.. changes.Select(change => change.Key)], MaxNamesInSummary)}",
            },
            Storage = name,
            Settings = changes,
            Diff = after.GetDiffSince(before),
        };
    }
}
