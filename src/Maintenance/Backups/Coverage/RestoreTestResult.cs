namespace Jarvis.Maintenance.Backups;

/// <summary>A finished test of the backup from <c>BackupAt</c>. <c>Error</c> is null if the restored guest came up.</summary>
internal sealed record RestoreTestResult(
    int Vmid,
    DateTimeOffset FinishedAt,
    string? Error,
    DateTimeOffset? BackupAt = null
);
