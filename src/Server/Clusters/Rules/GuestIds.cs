using System.Globalization;
using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Server.Clusters.Rules;

/// <summary>The VMIDs that the datacenter's <c>next-id</c> option allows. Proxmox VE 9.3 can enforce a range and forbid reuse.</summary>
internal static class GuestIds
{
    private const int DefaultLower = 100;
    private const int DefaultUpper = 1_000_000;
    private const int MaxSearched = 500;

    /// <summary>Returns the requested VMID, or else the one that Proxmox suggests.</summary>
    /// <exception cref="WrongStateException">The option forbids the requested VMID.</exception>
    public static async Task<int> ChooseAsync(ProxmoxClient client, int? requested, CancellationToken cancellationToken)
    {
        if (requested is not { } vmid)
        {
            return await client.GetNextIdAsync(cancellationToken);
        }

        return
            await client.FindVmidObstacleAsync(vmid, cancellationToken) is { } obstacle
            && ProxmoxClient.IsIdPolicyError(obstacle)
            ? throw new WrongStateException(
                $"The datacenter's options forbid this VMID: {obstacle}. Choose another one, or leave it empty."
            )
            : vmid;
    }

    /// <summary>Returns the first VMID from Proxmox's suggestion on that is free, allowed and not reserved.</summary>
    /// <exception cref="WrongStateException">There is none nearby.</exception>
    public static async Task<int> FindFreeAsync(
        ProxmoxClient client,
        IReadOnlySet<int> reserved,
        CancellationToken cancellationToken
    )
    {
        var suggested = await client.GetNextIdAsync(cancellationToken);
        foreach (var vmid in Enumerable.Range(suggested, MaxSearched).Except(reserved))
        {
            if (vmid == suggested || await client.FindVmidObstacleAsync(vmid, cancellationToken) is null)
            {
                return vmid;
            }
        }

        throw new WrongStateException("Cannot find a free VMID for each new guest. Specify their VMIDs.");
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
