using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A change that the root program on a node makes, instead of the API.</summary>
internal sealed record RootChange(NodeShell Shell, ContainerAccessRequest Request);

/// <summary>Works out changes to a container's bind mounts, devices and features, and has the node check them.</summary>
internal sealed class ContainerAccessPlanner(NodeShellService shells, ContainerAccessProgram program)
{
    private const int SlotCount = 256;
    private static readonly Version FirstVersionWithDevices = new(8, 1);

    /// <exception cref="WrongStateException">The container cannot have the folder or device.</exception>
    public async Task<DeviceChange> AddAsync(
        EditedGuest guest,
        HostResource resource,
        CancellationToken cancellationToken
    )
    {
        RequireAddable(guest, resource);
        var slot = await FindSlotAsync(guest, resource, cancellationToken);
        var (rootChange, folder) = await CheckAsync(guest, slot, resource.Value, cancellationToken);
        var plan = new Plan
        {
            Summary = resource.IsFolder
                ? $"Mount {resource.Path} of {guest.Node} at {resource.MountPath} in {guest.Name}."
                : $"Pass {resource.Path} of {guest.Node} through to {guest.Name}.",
            Changes =
            [
                new(slot, null, resource.Describe()),
                .. folder?.ListRows(guest.Node, resource.IsReadOnly) ?? [],
            ],
            WarningDetails =
            [
                .. folder?.ListWarnings(guest.Node, resource.Path, resource.IsReadOnly) ?? [],
                .. HostResource.ListEffects(resource.IsFolder),
                // Proxmox mounts a folder at once.
                .. resource.IsFolder ? [] : guest.WarnOfNextStart(),
            ],
            Undo = guest.IsRunning ? $"remove {slot}, and restart the container" : $"remove {slot}",
            Binds = [$"{slot}: {resource.Value}"],
            BindsOnlyState = true,
        };
        return new(slot, new Dictionary<string, string> { [slot] = resource.Value }, plan)
        {
            Undo = UndoCall.Create("remove_device", guest.Handle, new() { ["device"] = slot }),
            AsRoot = rootChange,
        };
    }

    /// <exception cref="WrongStateException">The folder or device cannot be removed.</exception>
    public async Task<DeviceChange> RemoveAsync(
        EditedGuest guest,
        string slot,
        HostResource resource,
        CancellationToken cancellationToken
    )
    {
        if (resource.IsFolder)
        {
            guest.RequireUnprotected($"remove {slot}");
        }

        var value = guest.Config.Settings[slot];
        var headline = $"Remove {resource.Path} from {guest.Name}";
        var plan = new Plan
        {
            Summary = resource.IsFolder ? $"{headline}. Its files stay on the node." : $"{headline}.",
            Headline = headline,
            Changes = [new(slot, resource.Describe(), "removed")],
            WarningDetails = [$"Programs in the container lose access to {resource.Path}.", .. guest.WarnOfNextStart()],
            Undo = $"add it again ({value})",
            Binds = [$"{slot}: {value}"],
            BindsOnlyState = true,
        };

        // Adding it again takes the first free slot, and sets only Jarvis's own options.
        var isRestorable =
            guest.IsUnprivileged
            && value == resource.Value
            && ListSlots(resource).First(key => key == slot || guest.Config[key] is null) == slot;
        var change = new DeviceChange(slot, new Dictionary<string, string> { ["delete"] = slot }, plan)
        {
            Undo = isRestorable ? UndoCall.Create("add_device", guest.Handle, resource.ToArguments()) : null,
            Previous = resource.Describe(),
        };
        return await RouteAsync(guest, change, cancellationToken);
    }

    /// <summary>Hands a change of one setting to the root program, if an API token may not make it.</summary>
    /// <exception cref="WrongStateException">The program is missing, or refuses the change.</exception>
    public async Task<DeviceChange> RouteAsync(
        EditedGuest guest,
        DeviceChange change,
        CancellationToken cancellationToken
    )
    {
        var (rootChange, _) = await CheckAsync(
            guest,
            change.Device,
            change.Settings.GetValueOrDefault(change.Device),
            cancellationToken
        );
        return change with { AsRoot = rootChange };
    }

    private static IEnumerable<string> ListSlots(HostResource resource) =>
        Enumerable.Range(0, SlotCount).Select(index => resource.Kind + PlanText.FormatNumber(index));

    /// <summary>A slot whose removal is pending is taken only for the same value, which cancels that removal.</summary>
    private static async Task<string> FindSlotAsync(
        EditedGuest guest,
        HostResource resource,
        CancellationToken cancellationToken
    )
    {
        var rows = await PendingChanges.GetRowsAsync(guest.Handle, cancellationToken);
        return rows.FirstOrDefault(row => row.Delete is > 0 && $"{row.Value}" == resource.Value)?.Key
            ?? ListSlots(resource).Except(rows.Select(row => row.Key)).FirstOrDefault()
            ?? throw new WrongStateException($"{guest.Name} has no free {resource.Kind} slot.");
    }

    private static void RequireAddable(EditedGuest guest, HostResource resource)
    {
        if (guest.Config.Settings.Any(setting => HostResource.Parse(setting.Key, setting.Value) == resource))
        {
            throw StateErrors.AlreadyDone($"{guest.Name} already has {resource.Describe()}.", "host");
        }

        if (resource.IsFolder)
        {
            DeviceChanges.ValidateMountPath(guest.Config, resource.MountPath, isVm: false);
            guest.RequireUnprotected("change the mount points");
        }
        else if (
            VersionText.Parse(guest.Handle.Cluster.Current.Node(guest.Node)?.Version) is { } version
            && version < FirstVersionWithDevices
        )
        {
            throw StateErrors.Permanent($"A container's devices need Proxmox VE {FirstVersionWithDevices} or later.");
        }
    }

    /// <summary>Returns no change if the API can make it, or if the program cannot. The plan then refuses the latter.</summary>
    private async Task<(RootChange? Change, FolderAccess? Folder)> CheckAsync(
        EditedGuest guest,
        string key,
        string? value,
        CancellationToken cancellationToken
    )
    {
        if (
            RootOnly.FindRestrictedChange(guest.IsVm, guest.Config.Settings, key, value) is null
            || !RootOnly.HasRootProgram(guest.Config.Settings, key, value)
            || shells.FindShell(guest.Handle.Cluster, guest.Node) is not { } shell
        )
        {
            return (null, null);
        }

        var request = new ContainerAccessRequest(guest.Handle.Vmid, key, value) { Digest = guest.Config.Digest };
        var answer = await program.CheckAsync(shell, request, cancellationToken);
        return (new(shell, request), answer.Folder);
    }
}
