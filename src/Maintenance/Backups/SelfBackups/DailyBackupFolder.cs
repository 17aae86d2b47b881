using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>The folder of the daily backups of Jarvis, and the space that they may use.</summary>
internal sealed record DailyBackupFolder(string Path)
{
    [Limit("Daily backups of Jarvis that are never deleted to free up space")]
    private const int MinBackups = 2;

    /// <summary>A tenth of a smaller disk stays free.</summary>
    private const long MaxReserveBytes = 1L << 30;

    /// <summary>Returns the time of the newest backup. One in the future was named while the clock was wrong.</summary>
    public DateTimeOffset? FindNewest(DateTimeOffset now) =>
        OwnBackupRetention.List(Path).Select(OwnBackupRetention.GetTime).Where(time => time <= now).Max();

    /// <summary>Deletes the oldest backups until the next one fits, and returns them. Deletes none if that is not enough.</summary>
    /// <exception cref="BackupException">The next backup would fill the disk.</exception>
    public List<string> FreeUpSpace(long dataBytes, long freeBytes, long diskBytes)
    {
        // The uncompressed copy and the archive exist at the same time.
        var neededBytes = (2 * dataBytes) + Math.Min(diskBytes / 10, MaxReserveBytes);
        var missingBytes = neededBytes - freeBytes;
        List<string> oldest = [];
        foreach (var archive in OwnBackupRetention.List(Path).Skip(MinBackups).Reverse())
        {
            if (missingBytes > 0)
            {
                missingBytes -= new FileInfo(archive).Length;
                oldest.Add(archive);
            }
        }

        if (missingBytes > 0)
        {
            throw new BackupException(
                $"{Path} has {Sizes.Format(freeBytes)} free, but needs {Sizes.Format(neededBytes)}."
            );
        }

        oldest.ForEach(File.Delete);
        return oldest;
    }
}
