using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Operations.Guests;

/// <summary>Creates a snapshot before a guest is changed, so that the change can be rolled back.</summary>
internal sealed partial class SafetySnapshotService(
    LiveStateReader stateReader,
    ManagedSnapshotStore records,
    ILogger<SafetySnapshotService> log
)
{
    private const string NotSupportedMessage = "snapshot feature is not available";

    /// <summary>Returns false if the guest's storage does not support snapshots.</summary>
    /// <exception cref="ProxmoxException">Proxmox rejected the request for another reason.</exception>
    /// <exception cref="InvalidOperationException">The snapshot task failed.</exception>
    public async Task<bool> TryCreateAsync(
        LiveCluster cluster,
        GuestView guest,
        string name,
        string description,
        CancellationToken cancellationToken
    )
    {
        if (guest.Template)
        {
            return false;
        }

        var client = stateReader.GetClient(cluster);
        try
        {
            var upid = await client.CreateSnapshotAsync(
                guest.Node,
                guest.GetApiType(),
                guest.Vmid,
                name,
                description,
                withMemory: false,
                cancellationToken
            );
            var result = await client.WaitAsync(upid, null, cancellationToken);
            if (result.Outcome is TaskOutcome.Ok or TaskOutcome.Warnings)
            {
                await TryRecordAsync(client, cluster, guest, name, cancellationToken);
                return true;
            }

            return result.ExitStatus.Contains(NotSupportedMessage, StringComparison.Ordinal)
                ? false
                : throw new InvalidOperationException(
                    $"Nothing was changed, because the safety snapshot failed: {result.ExitStatus}"
                );
        }
        catch (ProxmoxException e) when (e.Reason?.Contains(NotSupportedMessage, StringComparison.Ordinal) is true)
        {
            return false;
        }
    }

    // A snapshot without a record never expires, which is no reason to fail the change.
    private async Task TryRecordAsync(
        ProxmoxClient client,
        LiveCluster cluster,
        GuestView guest,
        string name,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await records.RecordAsync(client, cluster.Key, guest, name, scheduleId: null, cancellationToken);
        }
        catch (Exception e) when (e is ProxmoxException or DbException)
        {
            LogNotRecorded(name, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Safety snapshot {Name} will not expire: {Reason}")]
    private partial void LogNotRecorded(string name, string reason);
}
