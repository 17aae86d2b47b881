namespace Jarvis.Simulator.Engine;

/// <summary>
/// A volume on a storage. Its content type is images, rootdir, iso, vztmpl, backup, snippets or import.
/// </summary>
internal sealed class VirtualStorageVolume
{
    public required string VolId { get; init; }
    public required string Content { get; init; }
    public required string Format { get; init; }
    public required long Size { get; set; }
    public required long Used { get; set; }
    public required DateTimeOffset Created { get; init; }

    /// <summary>The node that holds it; null on shared storage.</summary>
    public string? Node { get; set; }
    public int? VmId { get; set; }
    public string? Subtype { get; init; }
    public string? Notes { get; set; }
    public bool Protected { get; set; }
    public string? Parent { get; set; }

    /// <summary>The guest's configuration at the time of a backup.</summary>
    public VirtualGuestConfig? SavedConfig { get; init; }
    public PackageState SavedPackages { get; init; }
    public AppVersions SavedAppVersions { get; init; } = AppVersions.Initial;
    public FileChanges SavedFileChanges { get; init; } = FileChanges.None;

    /// <summary>ok or failed on a backup server; null elsewhere.</summary>
    public string? Verification { get; set; }

    /// <summary>The fingerprint of the key that a backup is encrypted with.</summary>
    public string? KeyFingerprint { get; set; }
}
