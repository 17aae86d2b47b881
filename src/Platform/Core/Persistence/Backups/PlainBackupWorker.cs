namespace Jarvis.Platform.Core;

/// <summary>Once after each start, encrypts the plain archives in the backup folders.</summary>
internal sealed partial class PlainBackupWorker(
    DataFolder folder,
    UpgradeBackup upgradeBackup,
    ILogger<PlainBackupWorker> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "encryption of earlier backups")
{
    protected override TimeSpan Period => TimeSpan.FromMinutes(1);

    protected override bool IsIdle => true;

    public void OnKeyConfirmed() => Wake();

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var converter = new PlainBackupConverter(folder);
        foreach (var directory in upgradeBackup.ListFolders().Where(Directory.Exists))
        {
            foreach (var (archive, error) in await converter.ConvertAsync(directory, cancellationToken))
            {
                if (error is null)
                {
                    LogConverted(archive);
                }
                else
                {
                    LogFailed(archive, error);
                }
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Encrypted the secrets in {Archive} with the recovery key")]
    private partial void LogConverted(string archive);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot encrypt the secrets in {Archive}, so delete it once you no longer need it. Cause: {Reason}"
    )]
    private partial void LogFailed(string archive, string reason);
}
