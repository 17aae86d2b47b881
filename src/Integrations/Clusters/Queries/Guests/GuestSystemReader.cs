using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads addresses and file systems from inside a guest. A failure is returned as a reason.</summary>
internal sealed class GuestSystemReader(GuestFileSystems monitored, TimeProvider clock)
{
    private const string NoAgent = "The QEMU guest agent is not enabled for this VM.";
    private const int MaxItems = 40;
    private const int TimeoutSeconds = 6;

    public async Task<GuestSystemInfo> ReadAsync(LiveCluster cluster, ProxmoxClient client, GuestView guest)
    {
        var (addresses, addressesReason) = await ReadAddressesAsync(cluster, client, guest);
        if (guest is { Type: GuestType.Container, Status: GuestStatus.Running })
        {
            // Proxmox reports only a container's root file system.
            var usage = monitored.GetUsage(cluster, guest.Vmid);
            var mounts = usage is { IsStale: false } ? usage.Mounts : [];
            var rootBytes = guest is { Disk: { } used, MaxDisk: { } total }
                ? MountUsage.ForContainerRoot(used, total, usage?.RootVolume).TotalBytes
                : guest.MaxDisk;
            var mountPoints = mounts.Select(m => new GuestFileSystemUsage(
                m.MountPoint,
                null,
                m.UsedBytes,
                m.TotalBytes
            ));
            return new(addresses ?? [], addressesReason, [new("/", null, guest.Disk, rootBytes), .. mountPoints], null);
        }

        var (fileSystems, fileSystemsReason) = await QueryAsync(cluster, guest, async token =>
            (await client.GetGuestFileSystemsAsync(guest.Node, guest.Vmid, token))
                .Where(GuestFileSystems.CanFillUp)
                .Select(f => new GuestFileSystemUsage(f.MountPoint, f.Type, f.UsedBytes, f.TotalBytes))
        );
        return new(addresses ?? [], addressesReason, fileSystems ?? [], fileSystemsReason);
    }

    public Task<Result<IReadOnlyList<GuestInterfaceAddress>, string>> ReadAddressesAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        GuestView guest
    ) => QueryAsync(cluster, guest, async token =>
        {
            var type = guest.GetApiType();
            return GuestAddressParser
                .ParseReachable(await client.GetGuestInterfacesAsync(guest.Node, type, guest.Vmid, token))
                .Select(row => new GuestInterfaceAddress(row.Interface, row.Address.ToString(), row.Prefix));
        });

    /// <summary>Returns the guest's most likely LAN address.</summary>
    /// <exception cref="WrongStateException">It has none, or its addresses cannot be read.</exception>
    public async Task<string> RequireAddressAsync(GuestHandle handle)
    {
        var (addresses, reason) = await ReadAddressesAsync(handle.Cluster, handle.Client, handle.Guest);
        return addresses?.FirstOrDefault(item => !GuestAddressParser.IsInternal(item.Interface))?.Address
            ?? throw new WrongStateException($"{handle.Guest.DisplayName} reports no IP address. {reason}".TrimEnd());
    }

    private static string Describe(ProxmoxException failure, GuestView guest) =>
        failure switch
        {
            { Kind: ProxmoxFailure.NotSupported } when guest.Type is GuestType.Container =>
                "This Proxmox VE version does not report the addresses of containers.",
            { Reason: { } reason } when reason.Contains("guest agent configured", StringComparison.OrdinalIgnoreCase) =>
                NoAgent,
            { Reason: { } reason } when reason.Contains("agent is not running", StringComparison.OrdinalIgnoreCase) =>
                "The QEMU guest agent is not running in this VM.",
            _ => failure.Message,
        };

    private async Task<Result<IReadOnlyList<T>, string>> QueryAsync<T>(
        LiveCluster cluster,
        GuestView guest,
        Func<CancellationToken, Task<IEnumerable<T>>> query
    )
    {
        if (guest.Status is not GuestStatus.Running)
        {
            var isUnknown = guest.Status is GuestStatus.Unknown;
            return isUnknown ? "The guest's state is unknown." : "The guest is not running.";
        }

        if (guest.Type is GuestType.Vm && cluster.Configs.FindOptions(guest.Vmid) is { HasAgent: false })
        {
            return NoAgent;
        }

        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(TimeoutSeconds), clock);
        try
        {
            return new(value: [.. (await query(timeout.Token)).Take(MaxItems)]);
        }
        catch (ProxmoxException failure)
        {
            return Describe(failure, guest);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            return $"The guest did not respond within {TimeoutSeconds} s.";
        }
    }
}
