using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that clones a VM template and customizes the clone.</summary>
internal sealed class VmTemplateTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    CopySeparator separator,
    NewGuestFinisher finisher,
    ReferenceService references,
    AddressOwnerFinder owners
)
{
    private const int SixHours = 21_600;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = SixHours)]
    [Description(
        "Creates a virtual machine from a VM template, and sets its login and address with cloud-init. "
            + "Omitted settings stay as in the template."
    )]
    [Examples(
        "create a VM from the template {guest}",
        "deploy {name} from my cloud-init template",
        "new VM based on the golden image template",
        "provision a machine from template with a static IP",
        "use the Debian template for a new VM"
    )]
    [ReadBack("the new guest's node, configuration and status")]
    [Phrase("create the VM {new_guest}[ from {guest}]")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Clone", For = GuestKinds.Vm)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    public async Task<Planned<CreateReport>> CreateVmFromTemplateAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef template,
        [Length(1, 63)] string name,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [
            Description(
                "default: the same node; another needs all source disks on shared storage, else migrate the copy"
            ),
            Target(Kind.Node, Effect = Effect.Adds)
        ]
            NodeName? targetNode = null,
        [Description("copy the disks instead of linking them")] bool full = false,
        [Description("for the disks; needs full")] StorageId? storage = null,
        [Range(1, 512)] int? cores = null,
        [Range(64, 8_388_608)] int? memoryMib = null,
        [Description("grows the boot disk to this size"), Range(1, 16_384)] int? diskGib = null,
        [Description("bridge or SDN vnet"), Length(1, 15)] string? bridge = null,
        [Range(1, 4094)] int? vlan = null,
        [Description(NetworkSettings.AddressDescription), MaxLength(64)] string? ipAddress = null,
        [MaxLength(64)] string? gateway = null,
        [Length(1, 32)] string? user = null,
        [MaxLength(20)] IReadOnlyList<string>? sshPublicKeys = null,
        [Description(GuestLogin.PasswordDescription), Length(5, 256)] SecretText? password = null,
        [Description("start at boot")] bool? onboot = null,
        [Description("start when created")] bool start = false,
        [Description("resource pool"), Format(ValueFormat.Strict), Length(1, GuestPools.MaxNameLength)]
            string? pool = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(template, cluster);
        if (handle is not { Type: ApiGuestType.Qemu, Guest.Template: true })
        {
            throw new WrongStateException($"{handle.DisplayName} is not a VM template. Clone it instead.", "template");
        }

        await references.RequirePoolAsync(handle.Cluster, pool, cancellationToken);
        var network = new NetworkSettings(bridge, vlan, ipAddress, gateway);
        var login = new GuestLogin(user, password, sshPublicKeys);
        login.Validate();
        var config = await handle.ReadConfigAsync(cancellationToken);
        var overrides = new Overrides(cores, memoryMib, onboot, network, login);
        var node = targetNode?.Value ?? handle.Guest.Node;
        var warnings = await network.ValidateAsync(new(handle.Cluster, handle.Client), node, cancellationToken);
        var changes = GuestEditChecker.ToChanges(GetSettings(config, overrides));
        var clone = await GuestCloner.PrepareAsync(
            owners,
            handle,
            new(name, newVmid, targetNode, full, storage)
            {
                KeepsStartAtBoot = onboot is not null || ipAddress is not null,
                Changes = changes,
                IpAddress = ipAddress,
                Starts = start,
                Pool = pool,
            },
            cancellationToken
        );
        RequireApplicable(handle, config, overrides);
        changes["name"] = name;
        // The new values are checked even where they equal the template's.
        var guest = new GuestNeeds(IsVm: true, config.Settings).Without(changes.Keys);
        var editWarnings = SettingConflicts.Check(guest, changes);
        var plan = (start ? clone.Plan.Append("Then start it.") : clone.Plan) with
        {
            Changes =
            [
                .. clone.Plan.Changes,
                .. Describe(config, overrides).Where(change => change.Before != change.After),
                .. DescribeDisk(config, diskGib),
                .. login.Describe(),
                .. GuestPools.Describe(pool),
            ],
            WarningDetails =
            [
                .. clone.Plan.WarningDetails,
                .. warnings,
                .. editWarnings,
                .. GuestMemory.WarnOfExcess(handle.Cluster.Current.Node(node), handle.Guest.Type, memoryMib),
            ],
        };
        return new(plan, (run, cancellationToken) =>
            CreateAsync(clone, overrides, diskGib, start, run, cancellationToken)
        );
    }

    private async Task<CreateReport> CreateAsync(
        PreparedClone clone,
        Overrides overrides,
        int? diskGib,
        bool start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await GuestCloner.CloneAsync(taskRunner, separator, clone, run, cancellationToken);
        var guest = new NewGuest(clone.Source.Cluster, clone.Source.Client, clone.Node, ApiGuestType.Qemu, report.Vmid)
        {
            // The clone has its own MAC addresses, so the settings start from its configuration.
            GetSettings = config => GetSettings(config, overrides),
            DiskGib = diskGib,
            Start = start,
        };
        await finisher.FinishAsync(guest, run, cancellationToken);
        return new(report.Vmid, report.Task) { NextStep = report.NextStep, Undo = report.Undo };
    }

    private static void RequireApplicable(GuestHandle handle, GuestConfig config, Overrides overrides)
    {
        if (!HasCloudInit(config))
        {
            overrides.Login.RequireNoCloudInit(
                overrides.Network,
                $"{handle.DisplayName} has no cloud-init drive, so this setting cannot be applied. "
                    + "Add the drive to the template in Proxmox."
            );
        }

        if (
            config["net0"] is null
            && overrides.Network is { Bridge: null } and ({ Vlan: not null } or { IsStatic: true })
        )
        {
            throw new WrongStateException("The template has no network interface net0. Choose a bridge.", "bridge");
        }
    }

    private static Dictionary<string, string> GetSettings(GuestConfig config, Overrides overrides)
    {
        var settings = overrides.Login.ToCloudInitSettings();
        if (overrides.Cores is { } cores)
        {
            settings["cores"] = PlanText.FormatNumber(cores);
        }

        if (overrides.MemoryMib is { } memory)
        {
            settings["memory"] = PlanText.FormatNumber(memory);
        }

        if (overrides.OnBoot is { } onBoot)
        {
            settings["onboot"] = onBoot ? "1" : "0";
        }

        if (overrides.Network is not { Bridge: null, Vlan: null })
        {
            settings["net0"] = overrides.Network.ApplyLink(config["net0"] ?? $"virtio{NetworkSettings.Firewall}");
        }

        if (overrides.Network.IpAddress is not null && HasCloudInit(config))
        {
            settings["ipconfig0"] = overrides.Network.ApplyAddress(config["ipconfig0"] ?? "");
        }

        return settings;
    }

    private static IEnumerable<Change> Describe(GuestConfig config, Overrides overrides)
    {
        var settings = GetSettings(config, overrides);
        if (settings.TryGetValue("cores", out var cores))
        {
            yield return new("Cores", config["cores"], cores);
        }

        if (settings.TryGetValue("memory", out var memory))
        {
            var before = config.MemoryMib is { } mib ? Sizes.FormatMib(mib) : null;
            yield return new("Memory", before, Sizes.FormatMib(int.Parse(memory, CultureInfo.InvariantCulture)));
        }

        if (overrides.OnBoot is { } onBoot)
        {
            yield return new("Start at boot", config.OnBoot ? "yes" : "no", onBoot ? "yes" : "no");
        }

        if ((settings.GetValueOrDefault("net0") ?? config["net0"]) is { } after)
        {
            yield return new(
                "Network",
                config["net0"] is { } before ? NetworkSettings.Describe(before, config["ipconfig0"]) : null,
                NetworkSettings.Describe(after, settings.GetValueOrDefault("ipconfig0") ?? config["ipconfig0"])
            );
        }
    }

    private static IReadOnlyList<Change> DescribeDisk(GuestConfig config, int? diskGib)
    {
        if (diskGib is not { } requested)
        {
            return [];
        }

        var disk = NewGuestFinisher.FindBootDisk(config)
            ?? throw new WrongStateException("The template has no disk to grow.", "disk_gib");
        var size = Sizes.ParseGib(disk.Options["size"]);
        var before = size is null ? disk.Options["size"] : Sizes.FormatExactGib(size.Value);
        if (size > requested)
        {
            throw new WrongStateException($"The template's disk has {before}, and disks cannot shrink.", "disk_gib");
        }

        return size >= requested ? [] : [new(disk.Slot, before, $"{PlanText.FormatNumber(requested)} GiB")];
    }

    private static bool HasCloudInit(GuestConfig config) => GuestVolume.From(config).Any(v => v.IsCloudInit);

    private sealed record Overrides(
        int? Cores,
        int? MemoryMib,
        bool? OnBoot,
        NetworkSettings Network,
        GuestLogin Login
    );
}
