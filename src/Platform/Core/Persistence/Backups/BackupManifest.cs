using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Platform.Core;

/// <summary>The first entry of a backup archive: its contents and the version that created it.</summary>
/// <param name="Format">The archive format version. Other versions are rejected.</param>
/// <param name="Product">The version of Jarvis.</param>
/// <param name="CreatedAt">When the backup started.</param>
/// <param name="Files">All files, in archive order.</param>
/// <param name="Tables">The schema version of each feature, by database file.</param>
public sealed record BackupManifest(
    int Format,
    string Product,
    [property: JsonPropertyName("madeAt")] DateTimeOffset CreatedAt,
    IReadOnlyList<BackupManifestEntry> Files,
    IReadOnlyDictionary<string, IReadOnlyDictionary<string, long>> Tables
)
{
    /// <summary>The archive lists every file directly.</summary>
    public const int BasicFormat = 1;

    /// <summary>The secret files are in <see cref="SecretsName"/>, an encrypted archive in the basic format.</summary>
    public const int RecoveryKeyFormat = 2;

    public const string Name = "manifest.json";
    public const string SecretsName = "recovery-secrets.tar.gz.enc";
    private const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>The ID of the recovery key that the secret files need, or null if they need none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RecoveryKeyId { get; init; }

    /// <summary>In the manifest of the secret files: the hash of the archive's other files, which it authenticates.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OtherFilesSha256 { get; init; }

    /// <summary>The ID of the external key that the secrets in the backup need, or null if they need none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExternalKeyId { get; init; }

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, BackupJson.Default.BackupManifest);

    internal static string Hash(IEnumerable<BackupManifestEntry> files)
    {
        var list = string.Concat(files.Select(file => $"{file.Path}\0{file.Sha256}\0{file.Mode}\0"));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(list)));
    }

    /// <summary>Reads the first entry of an archive.</summary>
    /// <exception cref="BackupException">The entry is not a valid manifest.</exception>
    internal static async Task<BackupManifest> ReadAsync(
        TarReader tar,
        string archive,
        CancellationToken cancellationToken
    )
    {
        if (
            await tar.GetNextEntryAsync(copyData: false, cancellationToken)
            is not { Name: Name, EntryType: TarEntryType.RegularFile, Length: <= MaxBytes } entry
        )
        {
            throw new BackupException($"{archive} is not a Jarvis backup: its first entry is not {Name}.");
        }

        using var bytes = new MemoryStream();
        if (entry.DataStream is { } stream)
        {
            await stream.CopyToAsync(bytes, cancellationToken);
        }

        return Parse(bytes.ToArray());
    }

    /// <exception cref="BackupException">The manifest is invalid or has another format version.</exception>
    public static BackupManifest Parse(ReadOnlySpan<byte> json)
    {
        BackupManifest? manifest;
        try
        {
            manifest = JsonSerializer.Deserialize(json, BackupJson.Default.BackupManifest);
        }
        catch (JsonException e)
        {
            throw new BackupException($"the backup's manifest cannot be read: {e.Message}");
        }

        if (manifest is not { Files: not null, Tables: not null })
        {
            throw new BackupException("the backup's manifest is empty.");
        }

        if (manifest.Format is not (BasicFormat or RecoveryKeyFormat))
        {
            throw new BackupException(
                $"the backup has format {manifest.Format}, but this release reads formats up to {RecoveryKeyFormat}. "
                    + $"Use the version that created it ({manifest.Product})."
            );
        }

        foreach (var file in manifest.Files)
        {
            file.ThrowIfUnsafe();
        }

        if (manifest.Files.DistinctBy(f => f.Path, StringComparer.Ordinal).Count() != manifest.Files.Count)
        {
            throw new BackupException("the backup's manifest lists a file twice.");
        }

        return manifest;
    }
}

/// <summary>A file in a backup.</summary>
/// <param name="Path">The relative path, with forward slashes.</param>
/// <param name="Bytes">The file size.</param>
/// <param name="Sha256">The hash in lower-case hex.</param>
/// <param name="Mode">The permission bits in octal.</param>
public sealed record BackupManifestEntry(string Path, long Bytes, string Sha256, string Mode)
{
    internal UnixFileMode Permissions => (UnixFileMode)(Convert.ToInt32(Mode, 8) & 0x1FF);

    internal static BackupManifestEntry Create(string path, string file, UnixFileMode mode)
    {
        using var stream = File.OpenRead(file);
        return new(
            path,
            stream.Length,
            Convert.ToHexStringLower(SHA256.HashData(stream)),
            Convert.ToString((int)mode & 0x1FF, 8).PadLeft(3, '0')
        );
    }

    internal void ThrowIfUnsafe()
    {
        if (
            string.IsNullOrEmpty(Path)
            || Path.Length > 1000
            || Path.StartsWith('/')
            || Path.Contains('\\', StringComparison.Ordinal)
            || Path.Contains('\0', StringComparison.Ordinal)
            || Path.Split('/').Any(part => part is "" or "." or "..")
            || Bytes < 0
            || Mode is not { Length: 3 }
            || Mode.Any(c => c is < '0' or > '7')
        )
        {
            throw new BackupException($"the backup's manifest has an invalid entry: '{Path}'.");
        }
    }
}

/// <summary>
/// A backup could not be created or restored. The message starts in lower case, because callers add a prefix.
/// </summary>
public sealed class BackupException(string message) : Exception(message);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, WriteIndented = true)]
[JsonSerializable(typeof(BackupManifest))]
internal sealed partial class BackupJson : JsonSerializerContext;
