using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Backups.Actions;

/// <summary>Backs up one guest to the request's storage, waits for the task and reads the backup back.</summary>
internal sealed class BackupCreator(ProxmoxTaskRunner taskRunner)
{
    public async Task<TaskReport> CreateAsync(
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
        await run.RequireBackupAsync(handle.Client, report, request.Storage!, handle.Guest);
        return report;
    }
}
