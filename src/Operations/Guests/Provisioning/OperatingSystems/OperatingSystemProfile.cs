namespace Jarvis.Operations.Guests;

/// <summary>Proxmox's <c>ostype</c> values, and <see cref="Auto"/> for the type that the image's name suggests.</summary>
public enum OsType
{
    Auto,
    L26,
    Win11,
    Win10,
    Win8,
    Win7,
    W2k8,
    Wxp,
    W2k,
    L24,
    Solaris,
    Other,
}

/// <summary>The settings of a new VM for one OS type. The rows are in <c>operating-systems.tsv</c>.</summary>
internal sealed record OperatingSystemProfile
{
    /// <summary>Proxmox's <c>ostype</c>.</summary>
    public required string Type { get; init; }

    public required string Name { get; init; }

    /// <summary>The bus that the installer supports without additional drivers.</summary>
    public required string DiskBus { get; init; }

    /// <summary>The network model that the installer supports without additional drivers.</summary>
    public required string NetworkModel { get; init; }

    public required string? ScsiController { get; init; }

    /// <summary>Whether the VM gets q35, UEFI with Secure Boot keys, and a TPM 2.0.</summary>
    public required bool NeedsUefiAndTpm { get; init; }

    public required bool SupportsDriverCd { get; init; }

    public required bool HasDriverCdByDefault { get; init; }

    public required int MemoryMib { get; init; }

    public required int DiskGib { get; init; }
}
