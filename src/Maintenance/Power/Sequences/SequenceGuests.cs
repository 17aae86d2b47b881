using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Power;

/// <summary>Finds the guests of a sequence in the current state of the cluster.</summary>
internal static class SequenceGuests
{
    /// <summary>Returns null if the guest no longer exists, or if its node is off.</summary>
    public static GuestHandle? Find(PowerSession session, SequenceGuest guest)
    {
        var snapshot = session.Cluster.Current;
        if (snapshot.Guest(guest.Vmid) is not { Missing: false } view || view.Type != guest.Type)
        {
            return null;
        }

        var isOff =
            snapshot.Node(view.Node)?.Status is NodeStatus.Offline
            || session.Sequence.Nodes.Any(node => node.Name == view.Node && node.IsMissing);
        return isOff ? null : new(session.Cluster, view, session.Client);
    }

    /// <summary>Runs an action for the guests that can be reached: all nodes at once, and a few guests on each.</summary>
    public static Task ForEachAsync(
        PowerSession session,
        IEnumerable<SequenceGuest> guests,
        Func<SequenceGuest, GuestHandle, Task> action,
        CancellationToken cancellationToken
    ) =>
        Task.WhenAll(
            guests
                .GroupBy(guest => guest.Node)
                .Select(onNode =>
                    Parallel.ForEachAsync(
                        onNode,
                        new ParallelOptions
                        {
                            MaxDegreeOfParallelism = ShutdownOrder.MaxParallelPerNode,
                            CancellationToken = cancellationToken,
                        },
                        async (guest, _) =>
                        {
                            if (Find(session, guest) is { } handle)
                            {
                                await action(guest, handle);
                            }
                        }
                    )
                )
        );

    public static Task<LiveGuestStatus> ReadStatusAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Client.GetGuestStatusNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);

    /// <summary>Whether another guest has taken the VMID since the shutdown.</summary>
    public static async Task<bool> IsReplacedAsync(
        SequenceGuest guest,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        return guest.Identity is not null && guest.Identity != handle.GetIdentity(config);
    }
}
