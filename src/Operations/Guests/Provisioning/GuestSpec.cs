using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The file that a guest is created from.</summary>
/// <param name="Volume">Its volume ID.</param>
/// <param name="Content">Its content type: vztmpl, iso or import.</param>
/// <param name="Argument">The tool argument that names it.</param>
internal sealed record GuestSource(VolumeId Volume, string Content, string Argument)
{
    public bool IsCloudImage => Content == "import";

    public static GuestSource ForContainer(VolumeId template) => new(template, "vztmpl", "template");

    /// <exception cref="WrongStateException">Both or neither are specified.</exception>
    public static GuestSource ForVm(VolumeId? iso, VolumeId? image) =>
        (iso, image) switch
        {
            ({ } volume, null) => new(volume, "iso", "iso"),
            (null, { } volume) => new(volume, "import", "image"),
            _ => throw new WrongStateException("Specify either an ISO image or a cloud image.", "iso"),
        };
}

/// <summary>The CPU, memory and disk of a new guest.</summary>
internal sealed record GuestSize(int Cores, int MemoryMib, int DiskGib, StorageId? Storage);

/// <summary>A guest to create, and its translation to Proxmox's parameters.</summary>
internal sealed record GuestSpec(
    NodeName Node,
    string Name,
    GuestSource Source,
    GuestSize Size,
    NetworkSettings Network,
    GuestLogin Login
)
{
    public VmId? NewVmid { get; init; }

    public bool OnBoot { get; init; }

    public bool Start { get; init; }

    public string? Pool { get; init; }

    /// <summary>Docker and recent versions of systemd need it in a container.</summary>
    public bool Nesting { get; init; } = true;

    /// <summary>The requested operating system of a VM.</summary>
    public OsType? OsType { get; init; }

    /// <summary>The volume ID of the VirtIO drivers for a Windows VM.</summary>
    public string? DriverCd { get; init; }

    public OperatingSystemProfile System => OperatingSystemCatalog.Select(OsType, Source.Volume.Value);

    public ApiGuestType Type => Source.Content == "vztmpl" ? ApiGuestType.Lxc : ApiGuestType.Qemu;

    public string DiskContent => Type is ApiGuestType.Lxc ? "rootdir" : "images";

    public static bool SupportsQcow2Tpm(Version? release) => release >= new Version(9, 1);

    /// <summary>
    /// The parameters of the create request. A VM's login is not among them: Proxmox hashes <c>cipassword</c> only when
    /// it changes an existing VM.
    /// </summary>
    public Dictionary<string, string> ToSettings(StorageView storage, Version? release)
    {
        Dictionary<string, string> settings = new(StringComparer.Ordinal)
        {
            ["cores"] = PlanText.FormatNumber(Size.Cores),
            ["memory"] = PlanText.FormatNumber(Size.MemoryMib),
        };
        if (OnBoot)
        {
            settings["onboot"] = "1";
        }

        if (Pool is not null)
        {
            settings["pool"] = Pool;
        }

        if (Type is ApiGuestType.Lxc)
        {
            AddContainerSettings(settings, storage.Name);
        }
        else
        {
            AddVmSettings(settings, storage, release);
        }

        return settings;
    }

    private void AddContainerSettings(Dictionary<string, string> settings, string storage)
    {
        settings["hostname"] = Name;
        settings["ostemplate"] = Source.Volume.Value;
        settings["rootfs"] = $"{storage}:{PlanText.FormatNumber(Size.DiskGib)}";
        settings["net0"] = Network.ApplyAddress(Network.ApplyLink("name=eth0")) + NetworkSettings.Firewall;
        settings["unprivileged"] = "1";
        if (Nesting)
        {
            settings["features"] = "nesting=1";
        }

        if (Login.Keys is { } keys)
        {
            settings["ssh-public-keys"] = keys;
        }

        if (Login.Password is { } password)
        {
            settings["password"] = password.Reveal();
        }
    }

    private void AddVmSettings(Dictionary<string, string> settings, StorageView storage, Version? release)
    {
        var system = System;
        var hasVirtioDrivers = DriverCd is not null || Source.IsCloudImage || system.DiskBus == "scsi";
        var controller = hasVirtioDrivers ? NewDisks.ScsiController : system.ScsiController;
        settings["name"] = Name;
        settings["ostype"] = system.Type;
        settings["net0"] =
            Network.ApplyLink(hasVirtioDrivers ? "virtio" : system.NetworkModel) + NetworkSettings.Firewall;
        if (controller is not null)
        {
            settings["scsihw"] = controller;
        }

        if (hasVirtioDrivers)
        {
            settings["agent"] = "1";
        }

        if (system.NeedsUefiAndTpm)
        {
            AddUefiAndTpm(settings, storage, release);
        }

        // The default of Proxmox's wizard. Version 7 does not have this type, and the API's default is kvm64.
        if (release is not { Major: < 8 })
        {
            settings["cpu"] = "x86-64-v2-AES";
        }

        var disk = hasVirtioDrivers ? "scsi0" : $"{system.DiskBus}0";
        var diskOptions = NewDisks.GetOptions(storage, disk, controller);
        if (!Source.IsCloudImage)
        {
            settings[disk] = $"{storage.Name}:{PlanText.FormatNumber(Size.DiskGib)}{diskOptions}";
            settings["ide2"] = $"{Source.Volume.Value},media=cdrom";
            settings["boot"] = $"order={disk};ide2";
            if (DriverCd is not null)
            {
                settings["ide0"] = $"{DriverCd},media=cdrom";
            }

            return;
        }

        settings["scsi0"] = $"{storage.Name}:0,import-from={Source.Volume.Value}{diskOptions}";
        settings["ide2"] = $"{storage.Name}:cloudinit";
        settings["boot"] = "order=scsi0";
        settings["ipconfig0"] = Network.ApplyAddress("");
        // Cloud images expect a serial console.
        settings["serial0"] = "socket";
    }

    /// <summary>Proxmox ignores the requested size of both volumes.</summary>
    private static void AddUefiAndTpm(Dictionary<string, string> settings, StorageView storage, Version? release)
    {
        var format = NewDisks.GetFormat(storage) is { } name ? $",format={name}" : "";
        settings["machine"] = "q35";
        settings["bios"] = "ovmf";
        settings["efidisk0"] = $"{storage.Name}:1,efitype=4m,pre-enrolled-keys=1{format}";
        settings["tpmstate0"] = $"{storage.Name}:1,version=v2.0{(SupportsQcow2Tpm(release) ? format : "")}";
    }
}
