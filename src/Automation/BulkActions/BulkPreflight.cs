using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.BulkActions;

/// <summary>The result of checking one guest of a bulk action.</summary>
internal sealed record BulkCheck(GuestView Guest)
{
    /// <summary>Why Proxmox would refuse the action for this guest; null if it would not.</summary>
    public string? Refusal { get; set; }

    public CauseCode? RefusalCause { get; set; }

    /// <summary>Proxmox suspends the container during its backup.</summary>
    public bool IsSuspended { get; set; }

    public List<PlanWarning> Warnings { get; } = [];
}

/// <summary>Applies the checks of the single-guest tools to each guest of a bulk action.</summary>
internal static class BulkPreflight
{
    /// <summary>Returns one result for each guest, in order. A guest that cannot be checked in time gets a warning.</summary>
    public static async Task<IReadOnlyList<BulkCheck>> CheckAsync(
        BulkAction action,
        IReadOnlyList<GuestHandle> guests,
        CancellationToken cancellationToken
    )
    {
        if (guests.Count == 0)
        {
            return [];
        }

        var checks = guests.Select(handle => new BulkCheck(handle.Guest)).ToList();
        using var limit = new TimeoutSource(OptionalPlanRead.Timeout, guests[0].Client.TimeoutClock, cancellationToken);
        await ParallelReads.ForEachAsync(
            Enumerable.Range(0, guests.Count),
            async (i, token) =>
            {
                var handle = guests[i];
                var check = checks[i];
                try
                {
                    await CheckGuestAsync(action, handle, check, limit.Token, token);
                }
                catch (WrongStateException e)
                {
                    (check.Refusal, check.RefusalCause) = (e.Message, e.Cause);
                }
                catch (ProxmoxException e)
                {
                    check.Warnings.Add(
                        $"Could not check {handle.Guest.DisplayName} in advance: {e.Reason ?? e.Kind.ToString()}"
                    );
                }
                catch (OperationCanceledException) when (!token.IsCancellationRequested)
                {
                    check.Warnings.Add($"Could not check {handle.Guest.DisplayName} in time.");
                }
            },
            cancellationToken
        );
        return checks;
    }

    private static async Task CheckGuestAsync(
        BulkAction action,
        GuestHandle handle,
        BulkCheck check,
        CancellationToken optionalReads,
        CancellationToken cancellationToken
    )
    {
        switch (action)
        {
            case BulkAction.Stop:
                if (await HardStop.DescribeRunningTaskAsync(handle, optionalReads) is { } warning)
                {
                    check.Warnings.Add(warning);
                }

                break;
            case BulkAction.Snapshot:
                await SnapshotRules.CheckCreateAsync(handle, savesMemory: false, optionalReads);
                break;
            case BulkAction.Backup:
                var storage = BackupTools.SelectBackupStorage(handle, null);
                // Unlike backup_guest, a bulk action always needs approval, so it may announce an interruption.
                if (
                    handle.Guest.Status is GuestStatus.Running
                    && await BackupPreflight.FindSuspendReasonAsync(handle, cancellationToken) is { } reason
                )
                {
                    check.IsSuspended = true;
                    check.Warnings.Add(
                        PlanWarning.Downtime(
                            $"Proxmox will suspend {handle.Guest.DisplayName} during its backup: {reason}."
                        )
                    );
                }

                BackupPreflight.RequireRoomInRetention(
                    handle,
                    await BackupPreflight.ReadRetentionAsync(handle, storage.Name, optionalReads)
                );
                break;
        }
    }
}
