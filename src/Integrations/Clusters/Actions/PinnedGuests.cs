using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Keeps a run to its guest; see <see cref="GuestPin"/>. Commands in a guest and tasks are checked where they are sent. A
/// loop that only waits, or that reads by VMID, calls <see cref="RequireNotGoneAsync"/>.
/// </summary>
internal static class PinnedGuests
{
    /// <summary>Ties the handle to the guest that the gate evaluated for the run, if that is one of its targets.</summary>
    public static GuestHandle PinTo(this GuestHandle handle, ToolRun run)
    {
        var target = new Target(handle.Cluster.Key, Kind.Guest, handle.Vmid.ToString(CultureInfo.InvariantCulture));
        var states = run.Targets.Select(touched => touched.State).Where(state => state.Target == target);
        if (states.Select(state => state.Identity).FirstOrDefault(identity => identity is not null) is { } approved)
        {
            GetPin(handle)?.Adopt(approved);
        }

        return handle;
    }

    /// <inheritdoc cref="GuestPin.ReadAsync"/>
    public static async Task<(GuestHandle Handle, GuestConfig Config)> LocateAsync(
        this GuestHandle handle,
        CancellationToken cancellationToken
    ) =>
        GetPin(handle) is { } pin
            ? await pin.ReadAsync(handle, cancellationToken)
            : (handle, await handle.ReadConfigAsync(cancellationToken));

    /// <summary>Returns the handle to send a command to. A handle that is used only once costs no call.</summary>
    /// <exception cref="GuestGoneException">The guest was deleted or replaced.</exception>
    /// <exception cref="ProxmoxException">It is unknown which guest has the VMID.</exception>
    public static async Task<GuestHandle> LocateForCommandAsync(
        this GuestHandle handle,
        CancellationToken cancellationToken
    ) =>
        GetPin(handle) is { } pin && (!pin.BeginCommand() || pin.IsInDoubt(handle.Cluster.Ledger))
            ? (await pin.ReadAsync(handle, cancellationToken)).Handle
            : handle;

    /// <summary>Calls Proxmox only if the ledger points to another guest. Every task refreshes the ledger when it ends.</summary>
    /// <exception cref="GuestGoneException">The guest was deleted or replaced.</exception>
    public static async Task RequireNotReplacedAsync(this GuestHandle handle, CancellationToken cancellationToken)
    {
        if (GetPin(handle) is { } pin && pin.IsInDoubt(handle.Cluster.Ledger))
        {
            await pin.ReadAsync(handle, cancellationToken);
        }
    }

    /// <summary>Asks Proxmox. A guest that cannot be read is left to the caller's own handling of errors.</summary>
    /// <exception cref="GuestGoneException">The guest was deleted or replaced.</exception>
    public static async Task RequireNotGoneAsync(this GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            await handle.LocateAsync(cancellationToken);
        }
        catch (ProxmoxException) when (GetPin(handle)?.IsInDoubt(handle.Cluster.Ledger) is not true)
        {
            // Nothing points to another guest.
        }
    }

    /// <summary>A copy of a handle can be given another guest, such as the temporary one of a restore test.</summary>
    private static GuestPin? GetPin(GuestHandle handle) => handle.Pin?.Vmid == handle.Vmid ? handle.Pin : null;
}
