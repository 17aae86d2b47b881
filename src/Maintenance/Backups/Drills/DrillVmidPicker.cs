using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Options;

namespace Jarvis.Maintenance.Backups;

/// <summary>Chooses a free VMID for the temporary guest of a restore drill.</summary>
internal sealed class DrillVmidPicker(IOptions<RestoreDrillsOptions> options)
{
    private const int MaxAttempts = 20;

    /// <summary>How much of the top of an enforced range is used. Proxmox suggests IDs from its bottom.</summary>
    [Limit("IDs at the top of a range that the datacenter enforces, from which the temporary guest's is chosen")]
    private const int FallbackCount = 10_000;

    public async Task<string> DescribeRangeAsync(GuestHandle source, CancellationToken cancellationToken)
    {
        var (min, max) = await GetRangeAsync(source, cancellationToken);
        return $"{min} to {max}";
    }

    /// <summary>Returns a VMID that is already hidden from the cluster state, so that no other drill takes it.</summary>
    public async Task<int> ReserveAsync(GuestHandle source, CancellationToken cancellationToken)
    {
        var (min, max) = await GetRangeAsync(source, cancellationToken);
        var count = max - min + 1;
        var start = RandomNumberGenerator.GetInt32(count);
        for (var attempt = 0; attempt < Math.Min(count, MaxAttempts); attempt++)
        {
            var vmid = min + ((start + attempt) % count);
            if (
                await source.Client.FindVmidObstacleAsync(vmid, cancellationToken) is null
                && source.Cluster.TemporaryGuests.TryHide(vmid)
            )
            {
                return vmid;
            }
        }

        throw new TaskFailedException(
            $"Cannot start a restore test: found no free VMID from {min} to {max}. Try again later, or widen the range "
                + "with RestoreDrills:MinVmid and RestoreDrills:MaxVmid."
        );
    }

    /// <summary>Returns the part of the configured range that the datacenter allows, or else the top of the allowed range.</summary>
    private async Task<(int Min, int Max)> GetRangeAsync(GuestHandle source, CancellationToken cancellationToken)
    {
        var (min, max) = (options.Value.MinVmid, options.Value.MaxVmid);
        if (
            await GuestIds.FindEnforcedRangeAsync(source.Client, cancellationToken) is not { } allowed
            || allowed.Min > allowed.Max
        )
        {
            return (min, max);
        }

        return min <= allowed.Max && max >= allowed.Min
            ? (Math.Max(min, allowed.Min), Math.Min(max, allowed.Max))
            : (Math.Max(allowed.Min + ((allowed.Max - allowed.Min) / 2), allowed.Max - FallbackCount + 1), allowed.Max);
    }
}
