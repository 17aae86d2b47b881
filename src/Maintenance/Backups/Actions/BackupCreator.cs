using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backup task, and the volume ID of the new backup if it was found.</summary>
public sealed record NewBackupReport(
    string? Upid,
    string Outcome,
    string ExitStatus,
    [Unit(UnitKind.Seconds)] double DurationSeconds,
    IReadOnlyList<string> LastLogLines,
    string? Volume
) : TaskReport(Upid, Outcome, ExitStatus, DurationSeconds, LastLogLines);

/// <summary>Backs up one guest to the request's storage, waits for the task and reads the backup back.</summary>
internal sealed class BackupCreator(ProxmoxTaskRunner taskRunner)
{
    public async Task<NewBackupReport> CreateAsync(
        GuestHandle handle,
        BackupRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RunAsync(
            handle,
            $"Backing up {handle.DisplayName}",
            async token =>
                await handle.Client.BackUpAsync(handle.Guest.Node, handle.Vmid, request, token)
                ?? throw new TaskFailedException(
                    $"Cannot back up {handle.DisplayName}: it has moved to another node. Try again."
                ),
            run,
            cancellationToken
        );
        var volume = await run.RequireBackupAsync(handle.Client, report, request.Storage!, handle.Guest);
        return new(report.Upid, report.Outcome, report.ExitStatus, report.DurationSeconds, report.LastLogLines, volume);
    }
}
