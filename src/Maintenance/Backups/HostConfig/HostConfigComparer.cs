using System.Globalization;
using System.Text;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Compares two sets of configuration files by content, mode and owner. Modification times are ignored.</summary>
internal static class HostConfigComparer
{
    [Limit("Files in a comparison of two host configurations")]
    private const int MaxFiles = 200;

    public static bool HasChanges(IReadOnlyList<HostConfigFile> before, IReadOnlyList<HostConfigFile> after) =>
        FindChanges(before, after).Count > 0;

    public static HostConfigChanges Compare(IReadOnlyList<HostConfigFile> before, HostConfigSnapshot after)
    {
        var changes = FindChanges(before, after.Files);
        return new([.. changes.Take(MaxFiles).Select(Describe)], changes.Count, after.ExcludedPaths);
    }

    private static List<FilePair> FindChanges(IReadOnlyList<HostConfigFile> before, IReadOnlyList<HostConfigFile> after)
    {
        var oldFiles = before.ToDictionary(file => file.Path, StringComparer.Ordinal);
        var newFiles = after.ToDictionary(file => file.Path, StringComparer.Ordinal);
        return
        [
            .. oldFiles
                .Keys.Union(newFiles.Keys, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
                .Select(path => new FilePair(path, oldFiles.GetValueOrDefault(path), newFiles.GetValueOrDefault(path)))
                .Where(IsChanged),
        ];
    }

    private static bool IsChanged(FilePair pair) =>
        pair is not { Before: { } before, After: { } after }
        || before.LinkTarget != after.LinkTarget
        || FormatPermissions(before) != FormatPermissions(after)
        || !before.Content.Span.SequenceEqual(after.Content.Span);

    private static HostConfigFileChange Describe(FilePair pair)
    {
        var kind = pair switch
        {
            { Before: null } => HostConfigChangeKind.Added,
            { After: null } => HostConfigChangeKind.Removed,
            _ => HostConfigChangeKind.Modified,
        };
        var permissions =
            pair is { Before: { } before, After: { } after } && FormatPermissions(before) != FormatPermissions(after)
                ? $"{FormatPermissions(before)} → {FormatPermissions(after)}"
                : null;
        var isBinary = IsBinary(pair.Before) || IsBinary(pair.After);
        return new(
            pair.Path,
            kind,
            permissions,
            isBinary ? null : TextDiff.Create(GetText(pair.Before), GetText(pair.After))
        );
    }

    private static bool IsBinary(HostConfigFile? file) => file is not null && file.Content.Span.Contains((byte)0);

    private static string? GetText(HostConfigFile? file) =>
        file switch
        {
            null => null,
            { LinkTarget: { } target } => $"Symbolic link to {target}",
            _ => Encoding.UTF8.GetString(file.Content.Span),
        };

    private static string FormatPermissions(HostConfigFile file) =>
        string.Create(CultureInfo.InvariantCulture, $"{Convert.ToString((int)file.Mode, 8)} {file.Uid}:{file.Gid}");

    private sealed record FilePair(string Path, HostConfigFile? Before, HostConfigFile? After);
}
