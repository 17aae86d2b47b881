namespace Jarvis.Proxmox;

/// <summary>A file to stream to a storage. Proxmox replaces a file of the same name.</summary>
public sealed record UploadRequest
{
    /// <summary>iso, vztmpl or import.</summary>
    public required string Content { get; init; }

    /// <summary>Letters, digits, dots, dashes and underscores. Proxmox would replace other characters.</summary>
    public required string FileName { get; init; }

    /// <summary>Read once, and not disposed.</summary>
    public required Stream Source { get; init; }

    /// <summary>The exact length of <see cref="Source"/> in bytes.</summary>
    public required long Size { get; init; }

    public string? Checksum { get; init; }

    /// <summary>md5, sha1, sha224, sha256, sha384 or sha512.</summary>
    public string? ChecksumAlgorithm { get; init; }

    /// <summary>Receives the number of bytes that have been read.</summary>
    public Action<long>? OnProgress { get; init; }

    /// <summary>Runs before the last bytes are sent. If it throws, Proxmox discards the upload.</summary>
    public Func<CancellationToken, Task>? BeforeCompletion { get; init; }
}
