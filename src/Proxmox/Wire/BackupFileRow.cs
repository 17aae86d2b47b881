namespace Jarvis.Proxmox.Wire;

/// <summary>A row of <c>GET /nodes/{node}/storage/{storage}/file-restore/list</c>.</summary>
public sealed record BackupFileRow
{
    /// <summary>The Base64-encoded path within the backup.</summary>
    public required string Filepath { get; init; }

    /// <summary>The name. Bytes that are not valid UTF-8 are replaced.</summary>
    public required string Text { get; init; }

    /// <summary>f (file), d (directory), l (symbolic link), h (hard link), v (disk or partition), b, c, p or s.</summary>
    public required string Type { get; init; }

    public long? Size { get; init; }

    /// <summary>The modification time in Unix seconds.</summary>
    public long? Mtime { get; init; }
}
