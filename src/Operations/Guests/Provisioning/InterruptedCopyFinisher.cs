using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Separates a clone or a restored guest from its original, if its run has ended before its task.</summary>
internal sealed class InterruptedCopyFinisher(
    CopySeparator separator,
    TargetResolver resolver,
    Func<SafetyKernel> getKernel,
    TimeProvider time
)
{
    /// <summary>Later, a user has probably put the copy to use.</summary>
    [Limit("Time after its request within which Jarvis separates an interrupted copy from its original")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    /// <summary>Call it once the run's task has succeeded. Returns null if the run has left no copy to separate.</summary>
    /// <exception cref="ProxmoxException">The copy cannot be read or changed now.</exception>
    public async Task<Reconciled?> FinishAsync(
        LiveCluster cluster,
        UnfinishedRun run,
        CancellationToken cancellationToken
    )
    {
        if (await separator.FindPendingAsync(run.AuditId, cancellationToken) is not { } copy)
        {
            return null;
        }

        var client = resolver.GetClient(cluster);
        var filter = new TaskFilter { VmId = copy.Vmid, Since = run.At };
        // A guest with the VMID on another node can be a new one, so only the copy's own node counts.
        var tasks = await client.GetNodeTasksNowAsync(copy.Node, filter, cancellationToken);
        var laterTypes = tasks.Where(task => IsAfterTask(task.Upid, run)).Select(task => task.Type).ToList();
        if (laterTypes.Exists(type => type is "qmdestroy" or "vzdestroy"))
        {
            return null;
        }

        if (time.GetUtcNow() - run.At > MaxAge || laterTypes.Exists(ShowsUse))
        {
            return new(
                RunState.Failed,
                $"Created guest {copy.Vmid}, but it may still have the address, tags and Start at boot of its original."
            );
        }

        if (getKernel().KillSwitch.State.Active)
        {
            return new(RunState.Unknown, "The kill switch is on, so the copy is not separated from its original yet.");
        }

        var guest = new NewGuest(cluster, client, copy.Node, copy.Type, copy.Vmid);
        var config = await client.GetGuestConfigNowAsync(copy.Node, copy.Type, copy.Vmid, cancellationToken);
        var isRestored = Upid.TryParse(run.Upid, out var own) && own.Type is not ("qmclone" or "vzclone");
        var edits = GuestCopies.KeepUserChanges(copy.Edits, config, isRestored);
        foreach (var request in GuestCopies.ListRequests(edits))
        {
            if (!await TryApplyAsync(guest, request, cancellationToken))
            {
                return new(RunState.Unknown, "The copy is not separated from its original yet.");
            }
        }

        await separator.CloseAsync(copy, run.AuditId);
        var text = $"Created {guest.DisplayName}, and separated it from its original.";
        return new(RunState.Completed, $"{text} {GuestCopies.DescribeNextStep(edits)}".TrimEnd());
    }

    /// <summary>The plan did not cover cutting off a guest that has been started, migrated or overwritten since.</summary>
    private static bool ShowsUse(string? taskType) =>
        taskType is "qmstart" or "vzstart" or "qmigrate" or "vzmigrate" or "qmrestore" or "vzrestore";

    /// <summary>Compares by Proxmox's clock, because an earlier guest with the VMID can have been deleted just before.</summary>
    private static bool IsAfterTask(string? upid, UnfinishedRun run) =>
        Upid.TryParse(upid, out var task) && Upid.TryParse(run.Upid, out var own) && task.StartTime > own.StartTime;

    private static async Task<bool> TryApplyAsync(
        NewGuest guest,
        Func<GuestConfig, IReadOnlyDictionary<string, string>> getSettings,
        CancellationToken cancellationToken
    )
    {
        var (_, client, node, type, vmid) = guest;
        var settings = getSettings(await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken));
        if (settings.Count == 0)
        {
            return true;
        }

        if (await client.ConfigureGuestAsync(node, type, vmid, settings, cancellationToken) is { } task)
        {
            await client.WaitAsync(task, onLine: null, cancellationToken);
        }

        return getSettings(await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken)).Count == 0;
    }
}
