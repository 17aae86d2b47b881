using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that create guests from a container template, an ISO image or a cloud image.</summary>
internal sealed class CreateGuestTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    NewGuestFinisher finisher,
    ReferenceService references,
    AddressOwnerFinder owners
)
{
    private const int Hour = 3600;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = Hour)]
    [Description("Creates an unprivileged container from a template on a storage. Starts it only if start is set.")]
    [Examples(
        "create a container",
        "make me a small Debian container called {name}",
        "spin up a new Debian LXC on {node}",
        "new CT called {name} with {number} GB RAM",
        "make me an Ubuntu container",
        "set up an Alpine lxc for {name}",
        "deploy a fresh container with {number} cores"
    )]
    [ReadBack("the new guest's node, configuration and status")]
    [Phrase("create the container {new_guest} on {node}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    [NeedsPrivileges(
        AclPaths.AnyGuest,
        "VM.Config.CPU",
        "VM.Config.Disk",
        "VM.Config.Memory",
        "VM.Config.Network",
        "VM.Config.Options"
    )]
    public async Task<Planned<CreateReport>> CreateContainerAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Length(1, 63)] string name,
        [Description("e.g. local:vztmpl/debian-….tar.zst")] VolumeId template,
        [Range(1, 512)] int cores = 1,
        [Range(64, 8_388_608)] int memoryMib = 512,
        [Range(1, 16_384)] int diskGib = 8,
        [Description("for the disk; default: a storage of the node")] StorageId? storage = null,
        [Description("bridge or SDN vnet"), Length(1, 15)] string bridge = "vmbr0",
        [Description("for root login"), MaxLength(20)] IReadOnlyList<string>? sshPublicKeys = null,
        [Description(GuestLogin.PasswordDescription), Length(5, 256)] SecretText? password = null,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [Range(1, 4094)] int? vlan = null,
        [Description(NetworkSettings.AddressDescription), MaxLength(64)] string ipAddress = NetworkSettings.Dhcp,
        [MaxLength(64)] string? gateway = null,
        [Description("start at boot")] bool onboot = false,
        [Description("start when created")] bool start = false,
        [Description("resource pool"), Format(ValueFormat.Strict), Length(1, GuestPools.MaxNameLength)]
            string? pool = null,
        [Description("Docker and recent systemd need it")] bool nesting = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        await references.RequirePoolAsync(liveCluster, pool, cancellationToken);
        var spec = new GuestSpec(
            node,
            name,
            GuestSource.ForContainer(template),
            new(cores, memoryMib, diskGib, storage),
            new(bridge, vlan, ipAddress, gateway),
            new(null, password, sshPublicKeys)
        )
        {
            NewVmid = newVmid,
            OnBoot = onboot,
            Start = start,
            Pool = pool,
            Nesting = nesting,
        };
        var prepared = await NewGuestPlanner.PrepareAsync(liveCluster, client, owners, spec, cancellationToken);
        return new(prepared.Plan, (run, cancellationToken) => CreateAsync(prepared, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = Hour)]
    [Description(
        "Creates a virtual machine, either with an empty disk and an installation ISO, or from a cloud image. "
            + "With an ISO, set os_type: Windows 11 needs it for UEFI and a TPM. "
            + "The login and a static address need a cloud image. Starts it only if start is set."
    )]
    [Examples(
        "create a VM",
        "new virtual machine on {node} with {number} cores",
        "spin up a Windows VM from the ISO",
        "build a VM called {name} with {number} GB RAM",
        "I need a fresh Ubuntu VM",
        "set up a KVM guest from a cloud image"
    )]
    [ReadBack("the new guest's node, configuration and status")]
    [Phrase("create the VM {new_guest} on {node}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    [NeedsPrivileges(
        AclPaths.AnyGuest,
        "VM.Config.CPU",
        "VM.Config.Disk",
        "VM.Config.Memory",
        "VM.Config.Network",
        "VM.Config.Options",
        "VM.Config.HWType"
    )]
    public async Task<Planned<CreateReport>> CreateVmAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Length(1, 63)] string name,
        [Description("e.g. local:iso/debian-….iso")] VolumeId? iso = null,
        [Description("cloud image, e.g. local:import/debian-….qcow2")] VolumeId? image = null,
        [Range(1, 512)] int cores = 2,
        [Description("default: 2048; 4096 for win11"), Range(64, 8_388_608)] int? memoryMib = null,
        [Description("default: 32; 64 for win11"), Range(1, 16_384)] int? diskGib = null,
        [Description("for the disk; default: a storage of the node")] StorageId? storage = null,
        [Description("bridge or SDN vnet"), Length(1, 15)] string bridge = "vmbr0",
        [Description("default: the image's own user"), Length(1, 32)] string? user = null,
        [MaxLength(20)] IReadOnlyList<string>? sshPublicKeys = null,
        [Description(GuestLogin.PasswordDescription), Length(5, 256)] SecretText? password = null,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [Range(1, 4094)] int? vlan = null,
        [Description(NetworkSettings.AddressDescription), MaxLength(64)] string ipAddress = NetworkSettings.Dhcp,
        [MaxLength(64)] string? gateway = null,
        [Description("start at boot")] bool onboot = false,
        [Description("start when created")] bool start = false,
        [Description("auto: from the ISO's name; win11 includes Server 2022 and 2025; default: l26 (Linux)")]
            OsType? osType = null,
        [Description("attach the VirtIO driver CD to a Windows VM")] bool virtioDrivers = true,
        [Description("default: the node's newest virtio-win ISO")] VolumeId? driverIso = null,
        [Description("resource pool"), Format(ValueFormat.Strict), Length(1, GuestPools.MaxNameLength)]
            string? pool = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        await references.RequirePoolAsync(liveCluster, pool, cancellationToken);
        var spec = new GuestSpec(
            node,
            name,
            GuestSource.ForVm(iso, image),
            GetVmSize(osType, iso ?? image, cores, memoryMib, diskGib, storage),
            new(bridge, vlan, ipAddress, gateway),
            new(user, password, sshPublicKeys)
        )
        {
            NewVmid = newVmid,
            OnBoot = onboot,
            Start = start,
            OsType = osType,
            Pool = pool,
        };
        var canHaveDriverCd = virtioDrivers && iso is not null && spec.System.SupportsDriverCd;
        if (driverIso is not null && !canHaveDriverCd)
        {
            throw new WrongStateException(
                "A driver CD is only for installing Windows Vista or later from an ISO image, with VirtIO drivers on.",
                "driver_iso"
            );
        }

        if (driverIso is { } requested)
        {
            var source = new GuestSource(requested, "iso", "driver_iso");
            await NewGuestPlanner.RequireSourceAsync(liveCluster, client, node, source, cancellationToken);
            spec = spec with { DriverCd = requested.Value };
        }
        else if (canHaveDriverCd && spec.System.HasDriverCdByDefault)
        {
            spec = spec with
            {
                DriverCd = await DriverCdFinder.FindAsync(liveCluster, client, node.Value, cancellationToken),
            };
        }

        var prepared = await NewGuestPlanner.PrepareAsync(liveCluster, client, owners, spec, cancellationToken);
        return new(prepared.Plan, (run, cancellationToken) => CreateAsync(prepared, run, cancellationToken));
    }

    private static GuestSize GetVmSize(
        OsType? osType,
        VolumeId? image,
        int cores,
        int? memoryMib,
        int? diskGib,
        StorageId? storage
    )
    {
        var system = OperatingSystemCatalog.Select(osType, image?.Value ?? "");
        return new(cores, memoryMib ?? system.MemoryMib, diskGib ?? system.DiskGib, storage);
    }

    private async Task<CreateReport> CreateAsync(
        PreparedGuest prepared,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, client, spec, settings, _) = prepared;
        var node = spec.Node.Value;
        // Proxmox does not reserve a VMID, so it is chosen as late as possible.
        var vmid = spec.NewVmid?.Value ?? await GuestIds.SuggestAsync(liveCluster, client, cancellationToken);
        var report = await taskRunner.RunAsync(
            liveCluster,
            client,
            $"Creating {spec.Name}",
            async token => await client.CreateGuestAsync(node, spec.Type, vmid, settings, token),
            run,
            cancellationToken
        );
        var config = await run.RequireNewGuestAsync(client, node, vmid);
        var guest = new NewGuest(liveCluster, client, node, spec.Type, vmid) { Start = spec.Start };
        if (spec.Source.IsCloudImage)
        {
            guest = guest with { GetSettings = _ => spec.Login.ToCloudInitSettings(), DiskGib = spec.Size.DiskGib };
        }

        await finisher.FinishAsync(guest, run, cancellationToken);
        return new(vmid, report) { Undo = UndoCall.ForNewGuest(liveCluster, vmid, config) };
    }
}

/// <summary>The VMID of the new guest and the result of the task.</summary>
public sealed record CreateReport([Unit(UnitKind.GuestId)] int Vmid, TaskReport Task)
{
    /// <summary>How to connect a guest that was disconnected from the network.</summary>
    public string? NextStep { get; init; }

    public UndoCall? Undo { get; init; }
}
