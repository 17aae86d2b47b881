namespace Jarvis.Operations.FormOptions;

/// <summary>The other nodes of a guest's cluster: available ones first, then by free memory.</summary>
public sealed record MigrationTargets(IReadOnlyList<MigrationTarget> Targets);

/// <summary>A node as a migration target. Memory is in bytes, and the CPU usage is from 0 to 1.</summary>
public sealed record MigrationTarget(
    string Node,
    bool Available,
    string? Reason,
    long? FreeMemory,
    long? TotalMemory,
    double? Cpu,
    IReadOnlyList<string> Warnings
)
{
    /// <summary>The node's storages that can be chosen for the guest's local disks. Empty if there is no such choice.</summary>
    public IReadOnlyList<StorageOption> Storages { get; init; } = [];

    /// <summary>A target storage that would make this node available, although it lacks a storage of the guest.</summary>
    public string? SuggestedStorage { get; init; }

    /// <summary>Whether the guest could migrate to this node, but not start there. Used only for sorting.</summary>
    internal bool CannotStart { get; init; }
}

/// <summary>The choices for a guest on a node. A list that could not be read is incomplete and named in <c>Unread</c>.</summary>
public sealed record ProvisioningChoices(
    int? NextVmid,
    IReadOnlyList<StorageOption> Storages,
    IReadOnlyList<BridgeOption> Bridges,
    IReadOnlyList<MediaOption> Templates,
    IReadOnlyList<MediaOption> Isos,
    IReadOnlyList<MediaOption> Images,
    IReadOnlyList<VmTemplateOption> VmTemplates,
    IReadOnlyList<UnreadOption> Unread
)
{
    public required IReadOnlyList<OperatingSystemOption> OperatingSystems { get; init; }

    /// <summary>The volume IDs of the ISO images with VirtIO drivers for Windows, highest version first.</summary>
    public required IReadOnlyList<string> DriverIsos { get; init; }
}

/// <summary>An <c>os_type</c> of a new VM, with its default sizes.</summary>
public sealed record OperatingSystemOption(
    string Type,
    string Name,
    int MemoryMib,
    int DiskGib,
    bool SupportsDriverCd,
    bool HasDriverCdByDefault
);

/// <summary>A storage that is configured for the node. Sizes are in bytes.</summary>
public sealed record StorageOption(
    string Name,
    string Type,
    bool Shared,
    bool Available,
    IReadOnlyList<string> Content,
    long? Free,
    long? Total
);

/// <summary>A bridge or an SDN vnet.</summary>
public sealed record BridgeOption(string Name, bool Vnet, string? Cidr, string? Comment);

/// <summary>A container template, ISO image or cloud image on a storage.</summary>
public sealed record MediaOption(string Volume, string Storage, string Name, long? Size)
{
    /// <summary>The <c>os_type</c> that the name of an ISO image suggests.</summary>
    public string? OsType { get; init; }
}

public sealed record VmTemplateOption(int Vmid, string Name, string Node);

/// <summary>A list that could not be read completely.</summary>
public sealed record UnreadOption(string Source, string Reason);

public sealed record DownloadableTemplates(IReadOnlyList<DownloadableTemplate> Templates);

/// <summary>A container template in a node's template index.</summary>
public sealed record DownloadableTemplate(
    string Template,
    string? Package,
    string? Version,
    string? Section,
    string? Description
);

/// <summary>The tools that the cluster's API token cannot run on a guest or node.</summary>
public sealed record DeniedActions(IReadOnlyList<DeniedAction> Actions);

/// <summary>A tool that Proxmox would refuse, with the commands that grant the missing privileges.</summary>
public sealed record DeniedAction(
    string Tool,
    IReadOnlyList<MissingPrivilege> Missing,
    string Reason,
    IReadOnlyList<string> Commands
);

public sealed record MissingPrivilege(string Privilege, string Path);
