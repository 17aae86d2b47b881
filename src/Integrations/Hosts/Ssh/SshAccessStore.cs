using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>The SSH access to a cluster that was set up in the dashboard or by the installer.</summary>
internal sealed record SshAccess(GeneratedSshKey Key)
{
    public const int DefaultPort = 22;

    public int Port { get; init; } = DefaultPort;

    /// <summary>Node name => the address to use instead of the one that Proxmox reports.</summary>
    public ImmutableDictionary<string, string> Addresses { get; init; } = [];

    /// <summary>The nodes that are known to accept the key. Features treat all others as not set up.</summary>
    public ImmutableHashSet<string> EnabledNodes { get; init; } = [];

    /// <summary>A hash of what the form shows, because the file has no version. It fits a JavaScript number.</summary>
    public long GetVersion()
    {
        var addresses = Addresses.Select(pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal);
        var text = FormattableString.Invariant($"{Key.PublicKey} {Port} {string.Join(' ', addresses)}");
        return (long)(BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text))) >> 16) + 1;
    }
}

/// <summary>
/// Stores each cluster's key and SSH settings in one encrypted file, so that they change together. Callers hold the
/// data folder's change lock while they write.
/// </summary>
internal sealed class SshAccessStore(SecretProtector protector)
{
    private readonly AccessFiles _files = new(protector);
    private readonly ConcurrentDictionary<string, SshAccess?> _cache = new(StringComparer.Ordinal);

    /// <summary>Raised after the access to a cluster was saved.</summary>
    public event Action? Saved;

    /// <summary>Returns null if SSH is not set up for the cluster, or its file is unreadable.</summary>
    public SshAccess? Find(string cluster) => Load(cluster).Value;

    /// <summary>Whether the cluster's SSH key was lost with the encryption key, and has not been replaced.</summary>
    public bool IsLost(string cluster) => _files.IsQuarantined(cluster);

    /// <summary>Returns the access, the reason why its file is unreadable, or neither.</summary>
    public Result<SshAccess?, string> Load(string cluster)
    {
        try
        {
            return _cache.GetOrAdd(cluster, Read);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.Message;
        }
        catch (Exception e) when (e is JsonException or InvalidDataException)
        {
            // The parser's message could quote the key.
            return $"{_files.GetPath(cluster)} is damaged.";
        }
    }

    /// <exception cref="IOException">The file cannot be written; nothing was changed.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written; nothing was changed.</exception>
    public void Save(string cluster, SshAccess access)
    {
        var file = new SshAccessFile(access.Key.ExportSeed(), access.Port, access.Addresses, access.EnabledNodes);
        _files.Write(cluster, JsonSerializer.Serialize(file, SshAccessFileJson.Default.SshAccessFile));
        _cache[cluster] = access;
        Saved?.Invoke();
    }

    /// <summary>Deletes and revokes the key. Returns false if there was none.</summary>
    /// <exception cref="IOException">The file cannot be deleted.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be deleted.</exception>
    public bool Delete(string cluster)
    {
        var access = Find(cluster);
        var hasFile = _files.Exists(cluster);
        if (hasFile)
        {
            _files.Remove(cluster);
        }

        _cache[cluster] = null;
        access?.Key.Revoke();
        return hasFile || access is not null;
    }

    private SshAccess? Read(string cluster)
    {
        if (!_files.Exists(cluster))
        {
            return null;
        }

        var file = JsonSerializer.Deserialize(_files.Read(cluster), SshAccessFileJson.Default.SshAccessFile)
            ?? throw new JsonException();
        return new(new GeneratedSshKey(file.Ed25519Seed))
        {
            Port = file.Port,
            Addresses = file.Addresses,
            EnabledNodes = file.EnabledNodes,
        };
    }

    private sealed class AccessFiles(SecretProtector protector) : SecretFiles(protector, "ssh", "secret");
}

internal sealed record SshAccessFile(
    byte[] Ed25519Seed,
    int Port,
    ImmutableDictionary<string, string> Addresses,
    ImmutableHashSet<string> EnabledNodes
);

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(SshAccessFile))]
internal sealed partial class SshAccessFileJson : JsonSerializerContext;
