using System.Globalization;
using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The VMIDs that the datacenter's <c>next-id</c> option allows. Proxmox VE 9.3 can enforce a range and forbid reuse.</summary>
internal static class GuestIds
{
    private const int DefaultLower = 100;
    private const int DefaultUpper = 1_000_000;
    private const int MaxSearched = 50;

    /// <summary>Says why a restored guest gets another VMID, given Proxmox's objection to its own.</summary>
    public static string DescribeChange(int vmid, string? obstacle, int newVmid)
    {
        var reason = obstacle switch
        {
            null => "goes to another guest of this restore",
            _ when ProxmoxClient.IsIdPolicyError(obstacle) => $"is forbidden by the datacenter's options ({obstacle})",
            _ => "is in use",
        };
        return FormattableString.Invariant($"The ID {vmid} {reason}, so the guest gets the ID {newVmid}.");
    }

    /// <summary>Returns the requested VMID, or else a free one without backups.</summary>
    /// <exception cref="WrongStateException">The option forbids the requested VMID.</exception>
    public static async Task<int> ChooseAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        int? requested,
        CancellationToken cancellationToken
    )
    {
        if (requested is not { } vmid)
        {
            return await SuggestAsync(cluster, client, cancellationToken);
        }

        return
            await client.FindVmidObstacleAsync(vmid, cancellationToken) is { } obstacle
            && ProxmoxClient.IsIdPolicyError(obstacle)
            ? throw new WrongStateException(
                $"The datacenter's options forbid this VMID: {obstacle}. Choose another one, or leave it empty."
            )
            : vmid;
    }

    /// <inheritdoc cref="FindFreeAsync"/>
    public static Task<int> SuggestAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    ) => FindFreeAsync(cluster, client, new HashSet<int>(), cancellationToken);

    /// <summary>
    /// Returns the first VMID from Proxmox's suggestion on that is free, allowed and not reserved. It skips those with
    /// backups, which the retention of the new guest's backups would prune.
    /// </summary>
    /// <exception cref="WrongStateException">There is none nearby.</exception>
    public static async Task<int> FindFreeAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        IReadOnlySet<int> reserved,
        CancellationToken cancellationToken
    )
    {
        var suggested = await client.GetNextIdAsync(cancellationToken);
        var unused = Enumerable
            .Range(suggested, int.MaxValue - suggested)
            .Where(vmid => !reserved.Contains(vmid) && !cluster.Ledger.MayHaveBackups(vmid))
            .Where(vmid => vmid == suggested || cluster.Unfiltered.Guest(vmid) is null);
        foreach (var vmid in unused.Take(MaxSearched))
        {
            if (vmid == suggested || await client.FindVmidObstacleAsync(vmid, cancellationToken) is null)
            {
                return vmid;
            }
        }

        throw new WrongStateException("Cannot find a free VMID that has no backups. Specify the VMID.");
    }

    /// <summary>Returns the first and the last allowed VMID, or null if no range is enforced or the options cannot be read.</summary>
    public static async Task<(int Min, int Max)?> FindEnforcedRangeAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var option = (await client.GetClusterOptionsAsync(cancellationToken)).GetValueOrDefault("next-id");
            return Read(option, "enforce") is 1
                ? (Read(option, "lower") ?? DefaultLower, (Read(option, "upper") ?? DefaultUpper) - 1)
                : null;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.Forbidden)
        {
            return null;
        }
    }

    private static int? Read(JsonElement option, string name)
    {
        if (option.ValueKind is not JsonValueKind.Object || !option.TryGetProperty(name, out var value))
        {
            return null;
        }

        var text = value.ValueKind is JsonValueKind.True ? "1" : value.ToString();
        return int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
