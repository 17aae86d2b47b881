using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Backups.Deletion;

/// <summary>Proxmox deletes a guest's own volumes with it, also one that is attached to another guest.</summary>
internal sealed class SharedVolumeCheck(TimeProvider time)
{
    private const int MaxGuestsRead = 200;
    private const int MaxParallelReads = 8;
    private const int MaxNames = 5;
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Reads the other guests that can reach the volumes, also those outside the caller's scope.</summary>
    /// <returns>A warning if some of them were not read, otherwise null.</returns>
    /// <exception cref="WrongStateException">Another guest uses a volume that would be deleted.</exception>
    public async Task<string?> RequireUnsharedAsync(
        GuestHandle handle,
        GuestConfig config,
        CancellationToken cancellationToken
    )
    {
        var cluster = handle.Cluster.Unfiltered;
        var owned = GuestVolume.From(config).Where(volume => volume.IsOwnedBy(handle.Vmid)).ToList();
        var shared = owned.FindAll(volume => cluster.View.Storages.Any(s => s.Shared && s.Name == volume.Storage));
        var others = cluster
            .View.Guests.Where(guest => guest.Vmid != handle.Vmid && !guest.Missing && GetReachable(guest).Count > 0)
            .OrderByDescending(guest => guest.Node == handle.Guest.Node)
            .ToList();
        var configs = await ReadConfigsAsync(handle, others, cancellationToken);
        var uses = (
            from entry in others.Zip(configs)
            where entry.Second is not null
            from volume in GetReachable(entry.First)
            where GuestVolume.From(entry.Second!).Any(other => RefersTo(other, volume))
            select $"{GetName(handle, entry.First) ?? "another guest"} uses its disk {volume.Source}"
        )
            .Distinct()
            .ToList();
        if (uses.Count > 0)
        {
            throw DeletableGuest.CreateRefusal(
                handle,
                $"{NameList.Format(uses, MaxNames)}, which Proxmox would "
                    + "delete too. Remove the disk from the other guest, or reassign it to that guest in Proxmox."
            );
        }

        var unread = others.Where((_, index) => configs[index] is null).ToList();
        return unread.Count == 0 ? null : DescribeUnread(handle, unread);

        // On another node, the ID of a local volume means another volume.
        List<GuestVolume> GetReachable(GuestView guest) => guest.Node == handle.Guest.Node ? owned : shared;
    }

    /// <summary>A volume can also be attached by its path, such as <c>/dev/zvol/tank/vm-100-disk-0</c>.</summary>
    private static bool RefersTo(GuestVolume other, GuestVolume volume) =>
        other.IsHostPath
            ? $"{other.Source}/".Contains($"/{volume.Source.Split(':', '/')[^1]}/", StringComparison.Ordinal)
            : other.Source == volume.Source;

    /// <summary>Returns null for a guest outside the caller's scope.</summary>
    private static string? GetName(GuestHandle handle, GuestView guest) =>
        handle.Cluster.Current.Guest(guest.Vmid)?.DisplayName;

    private static string DescribeUnread(GuestHandle handle, List<GuestView> guests)
    {
        var names = guests.ConvertAll(guest => GetName(handle, guest));
        var subject = names.Contains(null)
            ? "some other guests"
            : NameList.Format([.. names.OfType<string>()], MaxNames);
        return $"Could not read the configuration of {subject}. A guest that uses one of the deleted disks loses it.";
    }

    /// <summary>Returns the guests' configurations in their order, with null for each that was not read.</summary>
    private async Task<GuestConfig?[]> ReadConfigsAsync(
        GuestHandle handle,
        List<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        var configs = new GuestConfig?[guests.Count];
        var readable = guests
            .Index()
            .Where(entry => handle.Cluster.Unfiltered.Node(entry.Item.Node)?.Status is not NodeStatus.Offline)
            .Take(MaxGuestsRead);
        using var timeout = new CancellationTokenSource(ReadTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxParallelReads,
            CancellationToken = linked.Token,
        };
        try
        {
            await Parallel.ForEachAsync(readable, options, async (entry, token) =>
                configs[entry.Index] = await TryReadAsync(handle.Client, entry.Item, token)
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The remaining guests are reported as not read.
        }

        return configs;
    }

    private static async Task<GuestConfig?> TryReadAsync(
        ProxmoxClient client,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var type = guest.Type is GuestType.Container ? Jarvis.Proxmox.GuestType.Lxc : Jarvis.Proxmox.GuestType.Qemu;
        try
        {
            return await client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
