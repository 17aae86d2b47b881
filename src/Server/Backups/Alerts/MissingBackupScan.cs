using System.Globalization;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Monitoring.HealthChecks;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>Finds guests that have no backup, or only one old one.</summary>
internal sealed class MissingBackupScan(BackupDataReader backupData) : IHealthScanStep
{
    private const string Kind = "no-backup";

    private static readonly TimeSpan Week = TimeSpan.FromDays(7);

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        var backups = await scan.QueryWithRetryAsync(
            () => backupData.GetBackupsAsync(scan.Cluster, cancellationToken),
            cancellationToken
        );
        if (backups is null)
        {
            return;
        }

        foreach (var guest in scan.GetGuests())
        {
            var times = backups.GetRestorableTimes(guest);
            var summary = DescribeMissingBackups(guest.DisplayName, times, scan.StartedAt);
            if (summary is not null && backups.GetUnreadableStorages(guest).Count > 0)
            {
                continue;
            }

            scan.Checked.Add((Kind, guest.Ref));
            if (summary is not null)
            {
                scan.AddFinding(
                    Kind,
                    guest.Ref,
                    summary,
                    [new("backups", times.Count.ToString(CultureInfo.InvariantCulture))],
                    new("backup_guest", HealthScan.CreateGuestArguments(guest), $"Back up {guest.DisplayName}")
                );
            }
        }
    }

    /// <summary>
    /// Describes a guest's lack of backups, given its backup times newest first. Returns null if the backups are fine
    /// or the backup age alert covers them.
    /// </summary>
    internal static string? DescribeMissingBackups(
        string guestName,
        IReadOnlyList<DateTimeOffset> backups,
        DateTimeOffset now
    )
    {
        if (backups is not [var last, ..])
        {
            return $"{guestName} has no backup.";
        }

        if (BackupAgeCheck.GetBackupIntervalDays(backups) is not null || now - last <= Week)
        {
            return null;
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"{guestName} has not been backed up since {last:yyyy-MM-dd}."
        );
    }
}
