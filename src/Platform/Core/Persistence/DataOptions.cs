using System.ComponentModel.DataAnnotations;

namespace Jarvis.Platform.Core;

/// <summary>Where the server stores its data.</summary>
public sealed class DataOptions
{
    /// <summary>
    /// Folder for databases, keys and secrets. If it does not exist, it is created with access for the owner only. A
    /// relative path is resolved from the server's working directory.
    /// </summary>
    [Required(
        AllowEmptyStrings = false,
        ErrorMessage = "specify a folder that the server can write to, or remove the setting to use ./data."
    )]
    public string Folder { get; set; } = "data";

    /// <summary>Whether the data folder is backed up before a database is migrated. If the backup fails, the database is not migrated.</summary>
    public bool BackupBeforeMigration { get; set; } = true;

    /// <summary>
    /// Folder for pre-upgrade backups. By default, <c>backups</c> beside a data folder named <c>data</c>, otherwise
    /// <c>upgrade-backups</c> inside the data folder.
    /// </summary>
    public string? BackupFolder { get; set; }

    /// <summary>Number of pre-upgrade backups to keep. Other files in the backup folder are never deleted.</summary>
    [Range(1, 100, ErrorMessage = "Data:KeepUpgradeBackups must be 1 to 100.")]
    public int KeepUpgradeBackups { get; set; } = 3;

    /// <summary>Folder for the daily backups of Jarvis. By default, <c>daily</c> in the folder for pre-upgrade backups.</summary>
    public string? DailyBackupFolder { get; set; }

    /// <summary>Number of daily backups to keep, or fewer if the disk is short of space. 0 turns the daily backup off.</summary>
    [Range(0, 1000, ErrorMessage = "Data:KeepDailyBackups must be 0 to 1000.")]
    public int KeepDailyBackups { get; set; } = 14;
}
