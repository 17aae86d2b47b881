namespace Jarvis.Server.Operations.Pickers;

/// <summary>Privileges of which the token needs at least one.</summary>
/// <param name="Path">The permission path.</param>
/// <param name="AnyOf">The privileges.</param>
internal sealed record PrivilegeRequirement(string Path, params string[] AnyOf)
{
    /// <summary>Whether any path below <see cref="Path"/> suffices, because the user has yet to choose one.</summary>
    public bool AnywhereBelow { get; init; }

    /// <summary>A requirement that Proxmox accepts instead.</summary>
    public PrivilegeRequirement? Alternative { get; init; }
}

/// <summary>Everything that a tool requires.</summary>
internal sealed record ActionRequirements(string Tool, params PrivilegeRequirement[] All);

/// <summary>The Proxmox privileges without which a tool fails whatever its arguments are.</summary>
internal static class ActionPrivileges
{
    private static readonly PrivilegeRequirement AllocateGuest = Below("/vms", "VM.Allocate");
    private static readonly PrivilegeRequirement AllocateSpace = Below("/storage", "Datastore.AllocateSpace");
    private static readonly PrivilegeRequirement AllocateTemplate = Below("/storage", "Datastore.AllocateTemplate");
    private static readonly PrivilegeRequirement ConfigureHa = new("/", "Sys.Console");

    private static readonly string[] VmPowerTools =
    [
        "start_vm",
        "shutdown_vm",
        "stop_vm",
        "restart_vm",
        "suspend_vm",
        "resume_vm",
    ];

    private static readonly string[] ContainerPowerTools =
    [
        "start_container",
        "shutdown_container",
        "stop_container",
        "restart_container",
    ];

    public static IReadOnlyList<ActionRequirements> ForGuest(int vmid, bool isVm, int majorVersion)
    {
        var path = $"/vms/{PlanText.FormatNumber(vmid)}";
        PrivilegeRequirement On(params string[] anyOf) => new(path, anyOf);

        var replicate = majorVersion >= 9 ? On("VM.Replicate") : new("/storage", "Datastore.Allocate");
        var snapshot = On("VM.Snapshot");
        var bridge = GetBridgeRequirements(majorVersion);
        PrivilegeRequirement[] clone = [On("VM.Clone"), AllocateGuest, AllocateSpace, .. bridge];
        return
        [
            .. (isVm ? VmPowerTools : ContainerPowerTools).Select(t => new ActionRequirements(t, On("VM.PowerMgmt"))),
            new("add_to_ha", ConfigureHa),
            new("remove_from_ha", ConfigureHa),
            new("create_replication_job", replicate),
            new("run_replication", replicate),
            new("migrate_guest", On("VM.Migrate")),
            new("update_guest", On("VM.Config.CPU", "VM.Config.Memory", "VM.Config.Options")),
            new("resize_disk", On("VM.Config.Disk"), AllocateSpace),
            new("add_disk", On("VM.Config.Disk"), AllocateSpace),
            new("update_disk", On("VM.Config.Disk")),
            new("detach_disk", On("VM.Config.Disk")),
            new("attach_disk", On("VM.Config.Disk")),
            new("move_disk", On("VM.Config.Disk"), AllocateSpace),
            new(
                "revert_pending_changes",
                On("VM.Config.CPU", "VM.Config.Memory", "VM.Config.Options", "VM.Config.Disk")
            ),
            .. isVm
                ? (ActionRequirements[])
                    [
                        new("insert_iso", On("VM.Config.CDROM")),
                        new("eject_iso", On("VM.Config.CDROM")),
                        new("set_firmware", On("VM.Config.Options", "VM.Config.Disk")),
                        new("add_device", On("VM.Config.HWType")),
                        new("remove_device", On("VM.Config.HWType", "VM.Config.CDROM")),
                    ]
                : [new("set_container_features", On("VM.Allocate"))],
            new("set_network_interface", [On("VM.Config.Network"), .. bridge]),
            new("remove_network_interface", [On("VM.Config.Network"), .. bridge]),
            new("clone_guest", clone),
            .. isVm ? (ActionRequirements[])[new("create_vm_from_template", clone)] : [],
            new("convert_to_template", On("VM.Allocate")),
            new("create_snapshot", snapshot),
            new("delete_snapshot", snapshot),
            new("rollback_snapshot", snapshot with { Alternative = On("VM.Snapshot.Rollback") }),
            new("backup_guest", On("VM.Backup"), AllocateSpace),
            new("restore_backup", On("VM.Backup"), AllocateGuest, AllocateSpace),
            new("test_restore", On("VM.Backup"), AllocateGuest, AllocateSpace),
            new("delete_guest", On("VM.Allocate")),
        ];
    }

    public static IReadOnlyList<ActionRequirements> ForNode(string node, int majorVersion)
    {
        var path = $"/nodes/{node}";
        PrivilegeRequirement[] create = [AllocateGuest, AllocateSpace, .. GetBridgeRequirements(majorVersion)];
        PrivilegeRequirement[] configure =
        [
            Below("/vms", "VM.Config.CPU"),
            Below("/vms", "VM.Config.Disk"),
            Below("/vms", "VM.Config.Memory"),
            Below("/vms", "VM.Config.Network"),
            Below("/vms", "VM.Config.Options"),
        ];
        PrivilegeRequirement accessNetwork = new(path, "Sys.AccessNetwork");
        PrivilegeRequirement modify = new("/", "Sys.Modify");
        return
        [
            new("create_container", [.. create, .. configure]),
            new("create_vm", [.. create, .. configure, Below("/vms", "VM.Config.HWType")]),
            new("create_vm_from_template", [Below("/vms", "VM.Clone"), .. create]),
            new("restore_backup", Below("/vms", "VM.Backup"), AllocateGuest, AllocateSpace),
            new("download_template", AllocateTemplate),
            // Not every release of version 8 knows Sys.AccessNetwork, so it is suggested from version 9.
            new(
                "download_image",
                AllocateTemplate,
                majorVersion >= 9
                    ? accessNetwork with
                    {
                        Alternative = modify,
                    }
                    : modify with
                    {
                        Alternative = accessNetwork,
                    }
            ),
            new("upload_iso", AllocateTemplate),
            new("delete_install_media", Below("/storage", "Datastore.Allocate")),
            new("evacuate_node", Below("/vms", "VM.Migrate")),
            new("reboot_node", new PrivilegeRequirement(path, "Sys.PowerMgmt")),
            new("shutdown_node", new PrivilegeRequirement(path, "Sys.PowerMgmt")),
            new("refresh_updates", new PrivilegeRequirement(path, "Sys.Modify")),
        ];
    }

    private static PrivilegeRequirement[] GetBridgeRequirements(int majorVersion) =>
        majorVersion >= 8 ? [Below("/sdn", "SDN.Use")] : [];

    private static PrivilegeRequirement Below(string path, string privilege) =>
        new(path, privilege) { AnywhereBelow = true };
}
