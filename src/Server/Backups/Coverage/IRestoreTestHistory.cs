namespace Jarvis.Server.Backups.Coverage;

/// <summary>A finished test of the backup from <c>BackupAt</c>. <c>Error</c> is null if the restored guest came up.</summary>
internal sealed record RestoreTestResult(
    int Vmid,
    DateTimeOffset FinishedAt,
    string? Error,
    DateTimeOffset? BackupAt = null
);

/// <summary>Supplies the results of restore tests to the coverage report.</summary>
internal interface IRestoreTestHistory
{
    /// <summary>
    /// Returns at least each guest's latest passed and latest failed test, in any order. Tests that prove nothing about
    /// the backup, such as those that were interrupted or had no space, are left out.
    /// </summary>
    Task<IReadOnlyList<RestoreTestResult>> GetResultsAsync(string cluster, CancellationToken cancellationToken);
}
