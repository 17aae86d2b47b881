using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Creates a snapshot of one guest, waits for the task and reads the snapshot back.</summary>
internal sealed class SnapshotCreator(ProxmoxTaskRunner taskRunner)
{
    public async Task<TaskReport> CreateAsync(
        GuestHandle handle,
        string name,
        string? description,
        bool withMemory,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RunAsync(
            handle,
            $"Creating a snapshot of {handle.DisplayName}",
            token =>
                handle.Client.CreateSnapshotAsync(
                    handle.Guest.Node,
                    handle.Type,
                    handle.Vmid,
                    name,
                    description,
                    withMemory,
                    token
                ),
            run,
            cancellationToken
        );
        await run.RequireSnapshotAsync(handle, name, exists: true);
        return report;
    }
}
