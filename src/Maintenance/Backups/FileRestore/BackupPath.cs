using System.Buffers.Text;
using System.Text;

namespace Jarvis.Maintenance.Backups;

/// <summary>A path within a backup. Kept as bytes, because file names need not be valid UTF-8.</summary>
internal sealed class BackupPath
{
    private const int MaxEncodedLength = 4096;
    private readonly byte[] _bytes;

    private BackupPath(ReadOnlySpan<byte> bytes) => _bytes = bytes.Trim((byte)'/').ToArray();

    public bool IsRoot => _bytes.Length == 0;

    /// <summary>The form that Proxmox expects.</summary>
    public string Encoded => IsRoot ? "/" : Convert.ToBase64String([(byte)'/', .. _bytes]);

    public BackupPath Parent => new(_bytes.AsSpan(0, Math.Max(0, Array.LastIndexOf(_bytes, (byte)'/'))));

    /// <summary>Parses a Base64-encoded path. No text, or a slash, is the root. Returns null for invalid text.</summary>
    public static BackupPath? Parse(string? encoded)
    {
        if (encoded is null or "" or "/")
        {
            return new([]);
        }

        return encoded.Length <= MaxEncodedLength && Base64.IsValid(encoded)
            ? new(Convert.FromBase64String(encoded))
            : null;
    }

    public override string ToString() => "/" + Encoding.UTF8.GetString(_bytes);
}
