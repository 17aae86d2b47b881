using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Hosts;

/// <summary>An SSH host key: its algorithm, and its fingerprint as <c>ssh-keygen -l</c> prints it.</summary>
public sealed record HostKey(string Kind, string Fingerprint);

/// <summary>A host key that an administrator has verified and accepted.</summary>
internal sealed record PinnedKey(string Cluster, string Node, HostKey Key, string By, DateTimeOffset At);

/// <summary>
/// Stores the host keys that administrators have accepted. No other key is trusted, not even on first use.
/// </summary>
internal sealed class HostKeyStore(Documents<PinnedKey> pinnedKeys, EventLog events, TimeProvider time) : IClusterData
{
    public static readonly DocumentKind<PinnedKey> Kind = new("ssh-host-key", HostKeyJson.Default.PinnedKey)
    {
        Id = pinned => GetId(pinned.Cluster, pinned.Node),
        Cluster = pinned => pinned.Cluster,
        ClusterLabel = "SSH host keys",
    };

    private readonly ConcurrentDictionary<(string Cluster, string Node), HostKey> _offered = new();

    string? IClusterData.Description => null;

    public Task<PinnedKey?> FindAsync(SshHost host, CancellationToken cancellationToken) =>
        host.Demo is { } demoHost
            ? Task.FromResult<PinnedKey?>(new(host.Cluster, host.Node, demoHost.Key, "the demo", time.GetUtcNow()))
            : pinnedKeys.FindAsync(GetId(host.Cluster, host.Node), cancellationToken);

    /// <summary>Returns the unaccepted key that the host last presented; null if there is none.</summary>
    public HostKey? GetOfferedKey(SshHost host) => _offered.GetValueOrDefault((host.Cluster, host.Node));

    /// <summary>
    /// Whether the presented key is the accepted one. Any other key is remembered, and a changed key raises one
    /// critical event.
    /// </summary>
    public bool IsTrusted(SshHost host, PinnedKey? pinned, HostKey presented)
    {
        var hostId = (host.Cluster, host.Node);
        if (pinned?.Key.Fingerprint == presented.Fingerprint)
        {
            _offered.TryRemove(hostId, out _);
            return true;
        }

        var previous = _offered.GetValueOrDefault(hostId);
        _offered[hostId] = presented;
        if (pinned is not null && previous != presented)
        {
            events.TryPost(
                new()
                {
                    Type = "ssh.host-key-changed",
                    Severity = Severity.Critical,
                    Source = Source.System,
                    Cluster = host.Cluster,
                    Node = host.Node,
                    Target = ResourceRef.Node(host.Node),
                    Summary =
                        $"The SSH host key of {host.Node} changed: it is {presented.Fingerprint} instead of "
                        + $"{pinned.Key.Fingerprint}. Commands on this node are blocked. "
                        + $"Either the node was reinstalled, or the connection is being intercepted.",
                }
            );
        }

        return false;
    }

    public Task OnDeletedAsync(string key)
    {
        foreach (var id in _offered.Keys.Where(id => id.Cluster == key))
        {
            _offered.TryRemove(id, out _);
        }

        return Task.CompletedTask;
    }

    /// <summary>Accepts keys that were read on the nodes themselves, while the server is not running.</summary>
    public static void AcceptOffline(
        DataFolder folder,
        string cluster,
        IReadOnlyList<(string Node, HostKey Key)> keys,
        DateTimeOffset now
    ) => OfflineAppDb.Write(folder, connection =>
        {
            var table = new DocumentTable<PinnedKey>(Kind);
            foreach (var (node, key) in keys)
            {
                table.Save(connection, new(cluster, node, key, "the installer", now));
            }

            return true;
        });

    public async Task AcceptAsync(SshHost host, HostKey key, string userName, CancellationToken cancellationToken)
    {
        await pinnedKeys.SaveAsync(new(host.Cluster, host.Node, key, userName, time.GetUtcNow()), cancellationToken);
        _offered.TryRemove((host.Cluster, host.Node), out _);
        events.TryPost(
            new()
            {
                Type = "ssh.host-key-accepted",
                Severity = Severity.Warning,
                Source = Source.User,
                Actor = userName,
                Cluster = host.Cluster,
                Node = host.Node,
                Target = ResourceRef.Node(host.Node),
                Summary = $"{userName} accepted the SSH host key {key.Fingerprint} of {host.Node}",
            }
        );
    }

    private static string GetId(string cluster, string node) => $"{cluster}/{node}";
}

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(PinnedKey))]
internal sealed partial class HostKeyJson : JsonSerializerContext;
