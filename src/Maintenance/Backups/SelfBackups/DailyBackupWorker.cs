using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Maintenance.Backups;

/// <summary>Backs up the data folder when the newest daily backup is a day old.</summary>
internal sealed partial class DailyBackupWorker(
    DataFolder data,
    UpgradeBackup upgradeBackup,
    AccountStore accounts,
    LiveClusters clusters,
    AdminPasswordFile passwordFile,
    ConfigurationCopies configurationCopies,
    IOptions<DataOptions> options,
    TimeProvider time,
    ILogger<DailyBackupWorker> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "daily backup of Jarvis")
{
    private static readonly TimeSpan Interval = TimeSpan.FromDays(1);
    private volatile DailyBackupStatus _status = new();

    public bool IsEnabled => options.Value.KeepDailyBackups > 0;

    public DailyBackupStatus Status => _status;

    protected override TimeSpan FirstDelay => TimeSpan.FromMinutes(10);

    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override bool IsIdle => !IsEnabled;

    private bool IsDemo => clusters.All.Any() && clusters.All.All(cluster => cluster.Entry.IsDemo);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        string? failure = null;
        _status = _status with { RunningSince = time.GetTimestamp() };
        try
        {
            // The backups of an installation that is not set up would replace those that it is about to be restored from.
            if (IsEnabled && !IsDemo && await accounts.HasAccountsAsync(cancellationToken))
            {
                await BackUpIfDueAsync(cancellationToken);
            }
        }
        catch (Exception e) when (e is BackupException or DbException or IOException or UnauthorizedAccessException)
        {
            failure = e.Message;
            LogFailed(failure);
        }
        finally
        {
            _status = _status with { RunningSince = null };
        }

        _status = _status with { IsChecked = true, Failure = failure };
    }

    private async Task BackUpIfDueAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var folder = new DailyBackupFolder(upgradeBackup.CreateDailyFolder());
        _status = _status with { LastBackupAt = folder.FindNewest(now) };

        // Without the margin, each backup would come one period later than the one before.
        if (now - _status.LastBackupAt < Interval - (Period / 2))
        {
            return;
        }

        if (DataFiles.FindLosses(data) is [var lost, ..])
        {
            throw new BackupException($"{lost.Problem}. The earlier backups are kept.");
        }

        var backup = new DataFolderBackup(data, time)
        {
            SkipsDamagedHistory = true,
            ConfigurationFiles = configurationCopies.Find(passwordFile.File, data).Included,
        };
        backup.DeleteLeftovers(folder.Path);
        var drive = new DriveInfo(folder.Path);
        foreach (var archive in folder.FreeUpSpace(backup.GetDataSize(), drive.AvailableFreeSpace, drive.TotalSize))
        {
            LogDeletedForSpace(archive);
        }

        var (file, manifest, _) = await backup.CreateAsync(folder.Path, ProductVersion.Text, cancellationToken);
        _status = _status with { LastBackupAt = manifest.CreatedAt };
        LogCreated(file);
        foreach (var expired in OwnBackupRetention.FindExpired(file, options.Value.KeepDailyBackups))
        {
            File.Delete(expired);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Created the daily backup {Archive}")]
    private partial void LogCreated(string archive);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Deleted the daily backup {Archive} early to free up space")]
    private partial void LogDeletedForSpace(string archive);

    [LoggerMessage(Level = LogLevel.Error, Message = "The daily backup of Jarvis failed: {Reason}")]
    private partial void LogFailed(string reason);
}

/// <summary>The state of the daily backup since the server started.</summary>
internal sealed record DailyBackupStatus
{
    /// <summary>Whether a check for a due backup has ended.</summary>
    public bool IsChecked { get; init; }

    /// <summary>The timestamp at which the current attempt began, or null between attempts.</summary>
    public long? RunningSince { get; init; }

    /// <summary>Why the last attempt failed, or null if it did not.</summary>
    public string? Failure { get; init; }

    public DateTimeOffset? LastBackupAt { get; init; }
}
