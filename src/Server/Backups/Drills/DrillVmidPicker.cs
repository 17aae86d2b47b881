using System.Security.Cryptography;
using Jarvis.Server.Clusters.Actions;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Backups.Drills;

/// <summary>Chooses a free VMID for the temporary guest of a restore drill.</summary>
internal sealed class DrillVmidPicker(IOptions<RestoreDrillsOptions> options)
{
    private const int MaxAttempts = 20;

    public string RangeText => $"{options.Value.MinVmid} to {options.Value.MaxVmid}";

    /// <summary>Returns a VMID that is already hidden from the cluster state, so that no other drill takes it.</summary>
    public async Task<int> ReserveAsync(GuestHandle source, CancellationToken cancellationToken)
    {
        var count = options.Value.MaxVmid - options.Value.MinVmid + 1;
        var start = RandomNumberGenerator.GetInt32(count);
        for (var attempt = 0; attempt < Math.Min(count, MaxAttempts); attempt++)
        {
            var vmid = options.Value.MinVmid + ((start + attempt) % count);
            if (
                await source.Client.IsVmidFreeAsync(vmid, cancellationToken)
                && source.Cluster.TemporaryGuests.TryHide(vmid)
            )
            {
                return vmid;
            }
        }

        throw new TaskFailedException(
            $"Cannot start a restore test: found no free VMID from {RangeText}. Try again later, or widen the range "
                + "with RestoreDrills:MinVmid and RestoreDrills:MaxVmid."
        );
    }
}
