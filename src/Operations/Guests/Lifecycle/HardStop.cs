using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Operations.Guests;

/// <summary>Stops a guest without a shutdown. A running shutdown or reboot task holds the lock that the stop needs.</summary>
internal static class HardStop
{
    private static readonly Version OverruleSince = new(8, 2);

    public static Task<Upid> StartAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        IsHaManaged(handle)
            ? handle.Client.StopGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken)
            : handle.Client.StopGuestOverrulingShutdownAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                cancellationToken
            );

    /// <summary>Returns a plan warning if a shutdown or reboot task of the guest is running, otherwise null.</summary>
    public static async Task<string?> DescribeRunningTaskAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var id = handle.Vmid.ToString(CultureInfo.InvariantCulture);
        var running = handle.Cluster.Current.View.Tasks.FirstOrDefault(t =>
            t is { State: TaskState.Running, Type: "qmshutdown" or "vzshutdown" or "qmreboot" or "vzreboot" }
            && t.Target == id
        );
        if (running is null)
        {
            return null;
        }

        return
            running.Type is "qmshutdown" or "vzshutdown"
            && !IsHaManaged(handle)
            && await NodeRelease.GetAsync(handle.Client, handle.Guest.Node, cancellationToken) >= OverruleSince
            ? $"The running shutdown task of {handle.Guest.Name} will be aborted."
            : $"A {running.Type} task of {handle.Guest.Name} is running, and the stop cannot abort it. "
                + $"The stop may be delayed or fail until that task ends; you can stop the task in Proxmox.";
    }

    private static bool IsHaManaged(GuestHandle handle) => handle.Guest.HaState is not (null or "ignored");
}
