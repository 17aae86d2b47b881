using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>What a watcher got when it was paired.</summary>
/// <param name="Name">The watcher's display name.</param>
/// <param name="Address">The main instance.</param>
/// <param name="AuthorityPem">The only CA that is trusted for that address. Null trusts this machine's CAs.</param>
/// <param name="Credential">The secret for check-ins.</param>
/// <param name="Tokens">The Monitor-only API tokens by cluster key.</param>
internal sealed record Pairing(
    string Name,
    Uri Address,
    string? AuthorityPem,
    string Credential,
    IReadOnlyDictionary<string, string> Tokens
);

/// <summary>The part of the copied settings that has no table in the watcher's database.</summary>
internal sealed record CopiedClusters(string? Version, IReadOnlyList<WatcherCluster> Clusters);

/// <summary>The watcher's own encrypted files. Every method throws <see cref="IOException"/> if the file is unusable.</summary>
internal sealed class WatcherFiles(SecretProtector protector) : SecretFiles(protector, "watch", "secret")
{
    private const string PairingName = "pairing";
    private const string ClustersName = "clusters";
    private const string StateName = "state";

    /// <summary>Returns null if this machine is not paired.</summary>
    public Pairing? ReadPairing() => ReadJson(PairingName, StandbyJson.Default.Pairing);

    public CopiedClusters ReadClusters() => ReadJson(ClustersName, StandbyJson.Default.CopiedClusters) ?? new(null, []);

    public WatchState ReadState() => ReadJson(StateName, StandbyJson.Default.WatchState) ?? new();

    public void Save(Pairing pairing) =>
        Write(PairingName, JsonSerializer.Serialize(pairing, StandbyJson.Default.Pairing));

    public void Save(CopiedClusters clusters) =>
        Write(ClustersName, JsonSerializer.Serialize(clusters, StandbyJson.Default.CopiedClusters));

    public void Save(WatchState state) =>
        Write(StateName, JsonSerializer.Serialize(state, StandbyJson.Default.WatchState));

    /// <summary>The pairing goes last, so that an interrupted deletion is repeated after the next check-in.</summary>
    public void DeleteAll()
    {
        Remove(ClustersName);
        Remove(StateName);
        Remove(PairingName);
    }

    private T? ReadJson<T>(string name, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return Exists(name) ? JsonSerializer.Deserialize(Read(name), type) : null;
        }
        catch (JsonException e)
        {
            throw new IOException($"{GetPath(name)} is damaged. Delete the watcher's folder, and pair it again.", e);
        }
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Pairing))]
[JsonSerializable(typeof(CopiedClusters))]
[JsonSerializable(typeof(WatchState))]
internal sealed partial class StandbyJson : JsonSerializerContext;
