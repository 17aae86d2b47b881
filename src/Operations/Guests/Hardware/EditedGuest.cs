using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>An unlocked guest and its configuration, which includes the pending changes.</summary>
internal sealed record EditedGuest(GuestHandle Handle, GuestConfig Config, bool IsRunning)
{
    public bool IsVm => Handle.Type is ApiGuestType.Qemu;

    public bool IsUnprivileged => Config["unprivileged"] == "1";

    public string Name => Handle.Guest.DisplayName;

    public string Node => Handle.Guest.Node;

    public IReadOnlyList<GuestVolume> Volumes => GuestVolume.From(Config);

    public GuestNeeds Needs => new(IsVm, Config.Settings);

    public bool HasOtherNodes => Handle.Cluster.Current.View.Nodes.Count(node => !node.Missing) > 1;

    /// <exception cref="WrongStateException">The guest is locked.</exception>
    public static async Task<EditedGuest> ReadAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        return new(handle, await handle.ReadConfigAsync(cancellationToken), status.Status == "running");
    }

    /// <inheritdoc cref="GuestEditChecker.CheckAsync"/>
    public Task<IReadOnlyList<PlanWarning>> CheckEditAsync(
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => GuestEditChecker.CheckAsync(new(Handle.Cluster, Handle.Client), Node, Needs, changes, cancellationToken);

    /// <summary>Returns the warning for a change that a running guest cannot apply.</summary>
    public IReadOnlyList<PlanWarning> WarnOfNextStart() =>
        IsRunning ? [$"{Name} is running, so the change takes effect at its next start."] : [];

    /// <param name="feature">What only a VM has, in the plural.</param>
    /// <exception cref="WrongStateException">The guest is a container.</exception>
    public void RequireVm(string feature)
    {
        if (!IsVm)
        {
            throw new WrongStateException($"{Name} is a container, and only VMs have {feature}.");
        }
    }

    /// <summary>Proxmox's Protection option forbids removing any drive, and changing a container's mount points.</summary>
    /// <param name="action">Completes "Cannot".</param>
    /// <exception cref="WrongStateException">The guest is protected.</exception>
    public void RequireUnprotected(string action)
    {
        if (Config.Protection)
        {
            throw new WrongStateException(
                $"Cannot {action} of {Name}: its Protection option is on. Turn it off first."
            );
        }
    }

    /// <exception cref="WrongStateException">The guest has no such volume among those that fit.</exception>
    public GuestVolume GetVolume(string slot, Func<GuestVolume, bool> fits, string noun, string argument = "disk")
    {
        var candidates = Volumes.Where(fits).ToList();
        return candidates.Find(volume => volume.Slot == slot)
            ?? throw new WrongStateException(
                $"{Name} has no {noun} {slot}. Available: {PlanText.FormatList(candidates.Select(v => v.Slot))}.",
                argument
            );
    }
}
