using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Finds the backups that <see cref="DataFolderBackup"/> named with a timestamp.</summary>
internal static partial class OwnBackupRetention
{
    /// <summary>Lists the backups in a folder, newest first.</summary>
    public static IEnumerable<string> List(string folder) =>
        Directory
            .EnumerateFiles(folder)
            .Where(file => TimestampedName.IsMatch(Path.GetFileName(file)))
            .OrderDescending(StringComparer.Ordinal);

    /// <summary>Returns the time in the name of a backup, or null if it has none.</summary>
    public static DateTimeOffset? GetTime(string file) =>
        DateTimeOffset.TryParseExact(
            TimestampedName.Match(Path.GetFileName(file)).Groups["time"].Value,
            "yyyyMMdd-HHmmss",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : null;

    /// <param name="newBackup">The backup that was just created. It is kept even if the clock was wrong.</param>
    /// <param name="keep">The number of backups that remain in its folder, including the new one.</param>
    /// <returns>The backups beyond that number.</returns>
    public static IReadOnlyList<string> FindExpired(string newBackup, int keep) =>
        [.. List(Path.GetDirectoryName(newBackup)!).Where(file => file != newBackup).Skip(keep - 1)];

    [GeneratedRegex(@"^jarvis-(?<time>[0-9]{8}-[0-9]{6})\.tar\.gz(\.enc)?\z")]
    private static partial Regex TimestampedName { get; }
}
