namespace Jarvis.Proxmox;

/// <summary>A file that a node downloads to a storage.</summary>
public sealed record DownloadRequest
{
    public required Uri Source { get; init; }

    /// <summary>iso, vztmpl or import.</summary>
    public required string Content { get; init; }

    public required string FileName { get; init; }

    /// <summary>The expected checksum in hex digits. Requires <see cref="ChecksumAlgorithm"/>.</summary>
    public string? Checksum { get; init; }

    /// <summary>md5, sha1, sha224, sha256, sha384 or sha512.</summary>
    public string? ChecksumAlgorithm { get; init; }
}
