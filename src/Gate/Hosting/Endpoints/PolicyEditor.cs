using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Saves the safety policy without losing a concurrent change. The gate stores the policy and keeps no earlier versions,
/// so a version is a hash of the content. After a restart, a stale form is refused instead of merged.
/// </summary>
internal sealed class PolicyEditor(SafetyKernel kernel) : IDisposable
{
    /// <summary>A version must fit into a JavaScript number.</summary>
    private const int UnusedHashBits = 12;

    private readonly SemaphoreSlim _saveLock = new(1, 1);
    private readonly Lock _loadedLock = new();

    /// <summary>The policies that forms may have loaded, oldest first.</summary>
    private readonly OrderedDictionary<long, JsonElement> _loaded = [];

    public void Dispose() => _saveLock.Dispose();

    /// <summary>Returns the version of a policy, and keeps the policy for a later merge.</summary>
    public long Track(Policy policy)
    {
        var json = ToJson(policy);
        var version = GetVersion(json);
        lock (_loadedLock)
        {
            if (_loaded.TryAdd(version, json) && _loaded.Count > DocumentRows.MaxEarlierVersions)
            {
                _loaded.RemoveAt(0);
            }
        }

        return version;
    }

    /// <summary>Returns the gate's verdict, or the conflict with a change since <paramref name="version"/>.</summary>
    public async Task<Result<Verdict, ApiError>> SaveAsync(
        Policy policy,
        long? version,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        await _saveLock.WaitAsync(cancellationToken);
        try
        {
            var merged = Merge(policy, version);
            if (merged.Failed)
            {
                return merged.Error;
            }

            return await kernel.Policy.SetAsync(merged.Value, caller, cancellationToken);
        }
        finally
        {
            _saveLock.Release();
        }
    }

    private static JsonElement ToJson(Policy policy) =>
        JsonSerializer.SerializeToElement(policy, GateJson.Default.Policy);

    private static long GetVersion(JsonElement policy)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(policy.GetRawText()));
        return BinaryPrimitives.ReadInt64BigEndian(hash) >>> UnusedHashBits;
    }

    private Result<Policy, ApiError> Merge(Policy policy, long? version)
    {
        var current = ToJson(kernel.Policy.Current);
        var edited = ToJson(policy);
        var currentVersion = GetVersion(current);
        if (version is null || version == currentVersion || GetVersion(edited) == currentVersion)
        {
            return policy;
        }

        JsonElement loaded;
        lock (_loadedLock)
        {
            if (!_loaded.TryGetValue(version.Value, out loaded))
            {
                return EditConflict.Changed(JsonMerge.Compare(current, edited), currentVersion);
            }
        }

        var (json, conflicts) = JsonMerge.Merge(loaded, edited, current);
        if (conflicts.Count > 0)
        {
            return EditConflict.Changed(conflicts, currentVersion);
        }

        return JsonSerializer.Deserialize(json, GateJson.Default.Policy)!;
    }
}
