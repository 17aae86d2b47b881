using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The guest of a run was deleted or replaced. It is no error of one command, so no loop may retry it, and the run ends.
/// </summary>
internal sealed class GuestGoneException(string message) : InvalidOperationException(message);

/// <summary>
/// Ties a <see cref="GuestHandle"/> and its copies to the guest that had the VMID when the handle was created. A run can
/// hold a handle for hours, in which the guest can move to another node, or Proxmox can give its VMID to a new guest.
/// </summary>
/// <param name="tracker">Identifies guests.</param>
/// <param name="vmid">The guest's VMID.</param>
/// <param name="known">The ledger's record when the handle was created. Null if its guest was not known.</param>
internal sealed class GuestPin(GuestTracker tracker, int vmid, VmidRecord? known)
{
    /// <summary>Null until the guest's configuration has been read.</summary>
    private volatile string? _identity = known?.Last.Identity;
    private volatile string? _goneMessage;
    private int _commands;

    public int Vmid => vmid;

    /// <summary>The gate's reading takes precedence, because the handle may have been created long after it.</summary>
    public void Adopt(string identity) => _identity = identity;

    /// <summary>Returns whether this is the first command, which follows directly on the lookup of the guest.</summary>
    public bool BeginCommand() => Interlocked.Increment(ref _commands) == 1;

    /// <summary>Whether anything that is known without a call to Proxmox points to another guest.</summary>
    public bool IsInDoubt(GuestLedger ledger) =>
        _goneMessage is not null
        || (ledger.Find(vmid) is { } record && (record.IsInDoubt || IsOtherGuest(record.Last.Identity, record)));

    /// <summary>Reads the guest's configuration from its current node, and returns a handle for that node.</summary>
    /// <exception cref="GuestGoneException">The guest was deleted or replaced.</exception>
    /// <exception cref="ProxmoxException">The guest could not be read.</exception>
    public async Task<(GuestHandle Handle, GuestConfig Config)> ReadAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        if (_goneMessage is { } message)
        {
            throw new GuestGoneException(message);
        }

        var current = MoveTo(handle, handle.Cluster.Unfiltered.Guest(vmid)?.Node ?? handle.Guest.Node);
        GuestConfig config;
        try
        {
            config = await current.ReadConfigAsync(cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.ServerError or ProxmoxFailure.Forbidden)
        {
            if (await FindNodeAsync(current, cancellationToken) is not { } node || node == current.Guest.Node)
            {
                throw;
            }

            current = MoveTo(current, node);
            config = await current.ReadConfigAsync(cancellationToken);
        }

        var identity = await tracker.IdentifyAsync(handle.Cluster, vmid, config, cancellationToken);
        if (IsOtherGuest(identity, handle.Cluster.Ledger.Find(vmid)))
        {
            throw MarkReplaced(handle);
        }

        _identity = identity;
        return (current, config);
    }

    private static GuestHandle MoveTo(GuestHandle handle, string node) =>
        node == handle.Guest.Node ? handle : handle with { Guest = handle.Guest with { Node = node } };

    private bool IsOtherGuest(string? identity, VmidRecord? record) =>
        _identity is not null && identity is not null
            ? identity != _identity
            : known is not null && record?.Succeeds(known) is true;

    /// <summary>The polled state lags behind a migration or a deletion. Returns null if the token cannot see the guest.</summary>
    private async Task<string?> FindNodeAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var row = await ReadBacks.LocateAsync(handle.Client, vmid, cancellationToken);
        if (row is null)
        {
            return await handle.Client.IsVmidFreeAsync(vmid, cancellationToken)
                ? throw MarkGone($"{handle.Guest.DisplayName} was deleted.")
                : null;
        }

        var type = row.Type is "lxc" ? ApiGuestType.Lxc : ApiGuestType.Qemu;
        return type == handle.Type ? row.Node : throw MarkReplaced(handle);
    }

    private GuestGoneException MarkReplaced(GuestHandle handle) =>
        MarkGone($"{handle.Guest.DisplayName} was deleted, and another guest has its ID.");

    private GuestGoneException MarkGone(string message)
    {
        _goneMessage = message;
        return new(message);
    }
}
