using Jarvis.Server.Platform.Configuration;

namespace Jarvis.Server.Backups.SelfBackups;

/// <summary>The state of the package's <c>jarvis-backup.timer</c>, read from two files.</summary>
/// <param name="Link">The link that enables the timer. Null if this is not the package.</param>
/// <param name="Stamp">The file that <c>jarvis-backup.service</c> touches after a successful run.</param>
internal sealed record BackupTimer(string? Link, string Stamp)
{
    public DateTimeOffset? EnabledAt => GetWriteTime(Link);

    public DateTimeOffset? SucceededAt => GetWriteTime(Stamp);

    public static BackupTimer ForThisProcess() =>
        new(
            ConfigurationLoader.ForThisProcess().IsPackage
                ? "/etc/systemd/system/timers.target.wants/jarvis-backup.timer"
                : null,
            "/var/lib/jarvis/backup-succeeded"
        );

    // For a symbolic link, this is the time of the link and not that of its target.
    private static DateTimeOffset? GetWriteTime(string? file) =>
        File.Exists(file) ? new DateTimeOffset(File.GetLastWriteTimeUtc(file)) : null;
}
