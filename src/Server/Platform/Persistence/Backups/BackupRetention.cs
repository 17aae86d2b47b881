using System.Text.RegularExpressions;

namespace Jarvis.Server.Platform.Persistence.Backups;

/// <summary>Selects the old backups that <see cref="DataFolderBackup"/> named with a timestamp.</summary>
internal static partial class BackupRetention
{
    /// <param name="newBackup">The backup that was just created. It is kept even if the clock was wrong.</param>
    /// <param name="keep">The number of backups that remain in its folder, including the new one.</param>
    /// <returns>The backups beyond that number.</returns>
    public static IReadOnlyList<string> FindExpired(string newBackup, int keep) =>
        [
            .. Directory
                .EnumerateFiles(Path.GetDirectoryName(newBackup)!)
                .Where(file => file != newBackup && TimestampedName.IsMatch(Path.GetFileName(file)))
                .OrderDescending(StringComparer.Ordinal)
                .Skip(keep - 1),
        ];

    [GeneratedRegex(@"^jarvis-[0-9]{8}-[0-9]{6}\.tar\.gz(\.enc)?\z")]
    private static partial Regex TimestampedName { get; }
}
