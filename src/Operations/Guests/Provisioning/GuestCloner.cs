using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The options of a clone. Null values select the next free VMID, and the source's node and storages.</summary>
internal sealed record CloneOptions(string Name, VmId? NewVmid, NodeName? TargetNode, bool? Full, StorageId? Storage)
{
    /// <summary>Whether the caller gives the clone its own IP address, or its own "Start at boot".</summary>
    public bool KeepsStartAtBoot { get; init; }

    /// <summary>The settings that the caller writes after cloning. Null for a plain clone.</summary>
    public IReadOnlyDictionary<string, string?>? Changes { get; init; }

    /// <summary>The address with its prefix length that the caller has chosen for the clone.</summary>
    public string? IpAddress { get; init; }

    /// <summary>Whether the caller starts the clone.</summary>
    public bool Starts { get; init; }

    public string? Pool { get; init; }
}

/// <summary>A clone that can be created, and the plan that describes it.</summary>
/// <param name="Source">The guest to clone.</param>
/// <param name="Request">The request, with the VMID that the plan shows.</param>
/// <param name="UsesNextFreeVmid">Whether the caller has left the VMID open.</param>
/// <param name="Copy">What is changed after cloning.</param>
/// <param name="Plan">The plan.</param>
internal sealed record PreparedClone(
    GuestHandle Source,
    CloneRequest Request,
    bool UsesNextFreeVmid,
    CopyPlan Copy,
    Plan Plan
)
{
    public string Node => Request.Target ?? Source.Guest.Node;
}

/// <summary>Plans and creates clones.</summary>
internal static class GuestCloner
{
    public const string UndoText = "delete the clone";

    public static async Task<CloneReport> CloneAsync(
        ProxmoxTaskRunner taskRunner,
        CopySeparator separator,
        PreparedClone clone,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = clone.Source;
        // Proxmox does not reserve a VMID, so it is chosen as late as possible.
        var vmid = clone.UsesNextFreeVmid
            ? await GuestIds.SuggestAsync(handle.Cluster, handle.Client, cancellationToken)
            : clone.Request.NewId;
        var request = clone.Request with { NewId = vmid };
        var guest = new NewGuest(handle.Cluster, handle.Client, clone.Node, handle.Type, vmid);
        await separator.BeginAsync(guest, clone.Copy.Edits, run);
        var report = await taskRunner.RunAsync(
            handle,
            $"Cloning {handle.DisplayName}",
            token => handle.Client.CloneGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, request, token),
            run,
            cancellationToken
        );
        var config = await run.RequireNewGuestAsync(handle.Client, clone.Node, vmid);
        // A clone request takes no settings.
        var nextStep = await separator.FinishAsync(guest, clone.Copy.Edits, run, cancellationToken);
        return new(vmid, report) { NextStep = nextStep, Undo = UndoCall.ForNewGuest(handle.Cluster, vmid, config) };
    }

    /// <exception cref="WrongStateException">Proxmox would refuse the clone.</exception>
    public static async Task<PreparedClone> PrepareAsync(
        AddressOwnerFinder owners,
        GuestHandle handle,
        CloneOptions options,
        CancellationToken cancellationToken
    )
    {
        var (name, newVmid, targetNode, full, _) = options;
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        GuestIdentityRules.ValidateName(name);
        GuestIdentityRules.RequireFreeVmid(handle.Cluster, newVmid);
        // A VM from a template is a new guest, which may be meant to replace one of that name.
        if (
            GuestIdentityRules.FindNamed(handle.Cluster, name) is { } namesake
            && (!handle.Guest.Template || namesake.Vmid == handle.Vmid)
        )
        {
            throw new WrongStateException(
                $"{namesake.DisplayName} already has this name. Choose another name for the clone.",
                "name"
            ).WithBlocker(new(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(namesake.Vmid)));
        }

        var isFullClone = IsFullClone(handle, full);
        if (!isFullClone && !handle.Guest.Template)
        {
            throw new WrongStateException(
                $"Cannot create a linked clone of {handle.DisplayName}: it is not a template. Create a full clone instead.",
                "full"
            );
        }

        if (isFullClone && handle.Type is ApiGuestType.Lxc && status.Status == "running")
        {
            throw new WrongStateException(
                $"Cannot create a full clone of {handle.DisplayName} while it is running. Stop the container first."
            );
        }

        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        if (GuestVolume.From(config).FirstOrDefault(v => v.IsHostPath) is { } path)
        {
            throw new WrongStateException(
                $"Cannot clone {handle.DisplayName}: {path.Slot} is the host path {path.Source}, which Proxmox cannot "
                    + $"clone. Detach it first."
            );
        }

        if (
            RootOnly.FindDeviceThatPreventsCopy(
                config.Settings,
                handle.Cluster.Current.Node(handle.Guest.Node)?.Version
            ) is
            { } device
        )
        {
            var cloneId = await GuestIds.ChooseAsync(handle.Cluster, handle.Client, newVmid?.Value, cancellationToken);
            string[] command =
            [
                "qm",
                "clone",
                PlanText.FormatNumber(handle.Vmid),
                PlanText.FormatNumber(cloneId),
                "--name",
                name,
                "--full",
                isFullClone ? "1" : "0",
            ];
            throw RootOnly.Refuse(
                $"Cannot clone {handle.DisplayName}: {device.Key} is a host device without a resource mapping, so",
                "clone it",
                handle.Guest.Node,
                command
            );
        }

        if (isFullClone && status.Status == "running" && config["tpmstate0"] is not null)
        {
            throw new WrongStateException(
                $"Cannot clone {handle.DisplayName}: Proxmox cannot copy the TPM state of a running VM. Shut it down first."
            );
        }

        var disks = GuestVolume
            .From(config)
            .Where(v => v.IsDisk)
            .Select(v => (Key: v.Slot, Storage: NodeStorages.Find(handle.Cluster, handle.Guest.Node, v.Storage ?? "")))
            .ToList();
        if (targetNode?.Value is { } otherNode && otherNode != handle.Guest.Node)
        {
            if (handle.Cluster.Current.Node(otherNode) is not { Status: NodeStatus.Online })
            {
                throw new WrongStateException($"Node {otherNode} is not online.", "target_node")
                {
                    Cause = CauseCode.NodeOffline,
                };
            }

            if (disks.Find(d => d.Storage is { Shared: false }) is { Key: { } slot, Storage: { } local })
            {
                throw new WrongStateException(
                    $"Cannot clone {handle.Guest.DisplayName} to {otherNode}: {slot} is on the local storage {local.Name}. "
                        + $"Clone it on its own node, then migrate the clone.",
                    "target_node"
                );
            }
        }

        var nodeWarnings = await CheckTargetNodeAsync(handle, config, options, cancellationToken);
        var copy = handle.Guest.Template
            ? await PlanFromTemplateAsync(owners, handle, config, options, cancellationToken)
            : GuestCopies.PlanBesideOriginal(
                handle.Guest.DisplayName,
                config,
                isVm: handle.Type is ApiGuestType.Qemu,
                keepsMacAddresses: false
            );
        var targetStorage = GetTargetStorage(handle, options);
        var snapshotWarnings = targetStorage is null
            ? []
            : await NewDisks.WarnOfNoSnapshotsAsync(handle.Client, handle.Type, targetStorage, cancellationToken);
        var copied = GuestVolume.From(config).Where(volume => isFullClone && volume.IsDisk);
        var space = NodeStorages.DescribeSpace(handle.Cluster, handle.Guest.Node, copied, targetStorage?.Name);
        var vmid = await GuestIds.ChooseAsync(handle.Cluster, handle.Client, newVmid?.Value, cancellationToken);
        var label = $"{name} ({vmid.ToString(CultureInfo.InvariantCulture)})";
        var plan = new Plan
        {
            Summary =
                $"Create a {(isFullClone ? "full" : "linked")} clone of {handle.DisplayName} as "
                + $"{label} on {targetNode?.Value ?? handle.Guest.Node}.",
            Changes =
            [
                new(label, null, options.Starts ? "running" : "stopped"),
                .. targetStorage is null ? [] : (Change[])[new("Storage", null, targetStorage.Name)],
                .. copy.Changes,
            ],
            WarningDetails =
            [
                .. copy.Warnings,
                .. GuestIdentityRules.WarnOfEarlierBackups(handle.Cluster, newVmid),
                .. newVmid is null
                    ? (PlanWarning[])
                        [PlanWarning.Note("The VMID may differ: the next free one is used when cloning starts.")]
                    : [],
                .. isFullClone
                    ? []
                    : (PlanWarning[])
                        [PlanWarning.Note("A linked clone depends on its template for as long as it exists.")],
                .. status.Status == "running"
                    ? (string[])
                        [
                            "The guest is running, so the clone's disks will be in the same state as after a power failure.",
                        ]
                    : [],
                .. nodeWarnings,
                .. snapshotWarnings,
                .. space,
            ],
            Undo = UndoText,
        };
        var request = new CloneRequest
        {
            NewId = vmid,
            Name = name,
            Target = targetNode?.Value == handle.Guest.Node ? null : targetNode?.Value,
            Full = isFullClone,
            Storage = options.Storage?.Value,
            Pool = options.Pool,
            Format =
                handle.Type is ApiGuestType.Qemu && targetStorage is not null
                    ? NewDisks.GetFormat(targetStorage)
                    : null,
        };
        return new(handle, request, UsesNextFreeVmid: newVmid is null, copy, plan);
    }

    /// <summary>A template never runs, so its clones conflict only with other machines, such as an earlier clone.</summary>
    /// <exception cref="WrongStateException">The clone would come online with a requested address that is in use.</exception>
    private static async Task<CopyPlan> PlanFromTemplateAsync(
        AddressOwnerFinder owners,
        GuestHandle handle,
        GuestConfig config,
        CloneOptions options,
        CancellationToken cancellationToken
    )
    {
        var clone = new GuestNeeds(handle.Type is ApiGuestType.Qemu, config.Settings).With(
            options.Changes?.ToList() ?? []
        );
        var networks = GuestNic.From(clone.Settings).ConvertAll(network => network with { Mac = null });
        var node = options.TargetNode?.Value ?? handle.Guest.Node;
        var conflicts = await owners.FindForNewGuestAsync(handle.Cluster, node, networks, cancellationToken);
        new AddressConflicts([.. conflicts.Items.Where(IsRequested)], []).RequireFree(options.Starts, "ip_address");
        var plan = GuestCopies.PlanAroundOwners(conflicts, conflict => !IsRequested(conflict));
        var isStatic = networks.Exists(network => network.Addresses.Count > 0);
        return config.OnBoot && isStatic && !options.KeepsStartAtBoot ? GuestCopies.TurnOffStartAtBoot(plan) : plan;

        bool IsRequested(AddressConflict conflict) => conflict.Wanted.Address == options.IpAddress?.Split('/')[0];
    }

    /// <exception cref="WrongStateException">The node lacks a storage of the guest, or cannot start a clone that is to start.</exception>
    private static async Task<IReadOnlyList<PlanWarning>> CheckTargetNodeAsync(
        GuestHandle handle,
        GuestConfig config,
        CloneOptions options,
        CancellationToken cancellationToken
    )
    {
        var node = options.TargetNode?.Value ?? handle.Guest.Node;
        var isHome = node == handle.Guest.Node;
        var nodes = new NodeFactsReader(handle.Cluster, handle.Client);
        var maintenance = await nodes.WarnOfMaintenanceAsync(node, cancellationToken);
        if (isHome && options.Changes is null && !options.Starts)
        {
            return maintenance;
        }

        // A clone does not get the unused disks.
        var guest = new GuestNeeds(handle.Type is ApiGuestType.Qemu, config.Settings) { Home = handle.Guest.Node };
        var unused = guest.Volumes.Where(volume => volume.IsUnused).Select(volume => volume.Slot);
        var clone = guest.Without(unused).With(options.Changes?.ToList() ?? []) with { Original = guest };
        var found = await nodes.CheckAsync(clone, node, cancellationToken);
        var unmet = found.Where(item => !isHome || item.Requirement is not Requirement.HostResource).ToList();
        var obstacle = unmet.Find(item =>
            item.IsCertain
            && (options.Starts || (!isHome && item.Requirement is Requirement.Storage && GuestVolume.IsSlot(item.Key)))
        );
        if (obstacle is not null)
        {
            throw new WrongStateException(obstacle.Describe("The clone", node), isHome ? "start" : "target_node")
            {
                Cause = obstacle.Cause,
            };
        }

        return [.. unmet.Select(item => item.Describe("The clone", node)), .. maintenance];
    }

    private static bool IsFullClone(GuestHandle handle, bool? full) => full ?? !handle.Guest.Template;

    private static StorageView? GetTargetStorage(GuestHandle handle, CloneOptions options)
    {
        if (options.Storage is not { } requested)
        {
            return null;
        }

        if (!IsFullClone(handle, options.Full))
        {
            throw new WrongStateException(
                "A linked clone stays on its template's storage. Create a full clone to choose a storage.",
                "storage"
            );
        }

        var content = handle.Type is ApiGuestType.Qemu ? "images" : "rootdir";
        var storage = NodeStorages.GetRequired(handle.Cluster, handle.Guest.Node, requested, content);
        if (options.TargetNode?.Value is not { } target || target == handle.Guest.Node)
        {
            return storage;
        }

        return storage.Shared
            ? NodeStorages.GetRequired(handle.Cluster, target, requested, content)
            : throw new WrongStateException(
                $"A clone on another node needs a shared storage, and {storage.Name} is local.",
                "storage"
            );
    }
}
