using System.Collections.Immutable;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Sets up, changes and turns off the SSH access to a cluster with a generated key.</summary>
internal sealed partial class SshAccessService(
    SshAccessStore store,
    SshHostResolver hosts,
    SshConnectionPool pool,
    INodeDirectory nodes,
    DataFolder folder,
    EventLog events,
    ILogger<SshAccessService> log
) : IClusterData
{
    public IReadOnlyList<SshClusterView> List() => [.. nodes.GetClusters().Select(c => CreateView(c.Key, c.Name))];

    string IClusterData.Description => "Jarvis's SSH key";

    bool IClusterData.IsDeletedOnAdd => true;

    public IReadOnlyList<SshNodeAvailability> ListAvailability() =>
        [
            .. nodes
                .GetAll()
                .Select(id => new SshNodeAvailability(
                    id.Cluster,
                    id.Node,
                    !hosts.IsSimulated(id.Cluster) && hosts.Find(id.Cluster, id.Node) is null
                )),
        ];

    /// <summary>Generates a key unless the cluster has a readable one, and applies the requested settings.</summary>
    public Task<Result<SshClusterView, ApiError>> SetUpAsync(
        string cluster,
        SshSetupRequest request,
        long? version,
        string userName,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            cluster,
            name =>
            {
                if (Validate(cluster, name, request) is { } error)
                {
                    return error;
                }

                var previous = store.Find(cluster);
                if (FindConflict(previous, request, version) is { } conflict)
                {
                    return conflict;
                }

                var access = previous ?? new(GeneratedSshKey.Generate());
                store.Save(
                    cluster,
                    access with
                    {
                        Port = request.Port ?? access.Port,
                        Addresses = request.Addresses?.ToImmutableDictionary() ?? access.Addresses,
                    }
                );
                if (previous is null)
                {
                    PostEvent("ssh.key-generated", cluster, userName, $"{userName} generated an SSH key for {name}");
                }
                else if (request.Port is not null || request.Addresses is not null)
                {
                    PostEvent("ssh.changed", cluster, userName, $"{userName} changed the SSH addresses of {name}");
                }

                return null;
            },
            cancellationToken
        );

    /// <summary>Deletes the key. Running commands finish, and no new one starts.</summary>
    public Task<Result<SshClusterView, ApiError>> TurnOffAsync(
        string cluster,
        string userName,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            cluster,
            name =>
            {
                if (DeleteKey(cluster))
                {
                    PostEvent("ssh.turned-off", cluster, userName, $"{userName} turned off SSH for {name}");
                }

                return null;
            },
            cancellationToken
        );

    /// <summary>Makes a node available to all features, after a sign-in with the generated key has succeeded.</summary>
    /// <exception cref="IOException">The change cannot be stored.</exception>
    /// <exception cref="UnauthorizedAccessException">The change cannot be stored.</exception>
    public async Task EnableNodeAsync(SshHost host, string userName, CancellationToken cancellationToken)
    {
        using var changeLock = await folder.LockForChangeAsync(cancellationToken);
        var access = store.Find(host.Cluster);
        if (access is null || access.Key != host.GeneratedKey || access.EnabledNodes.Contains(host.Node))
        {
            return;
        }

        store.Save(host.Cluster, access with { EnabledNodes = access.EnabledNodes.Add(host.Node) });
        PostEvent("ssh.node-enabled", host.Cluster, userName, $"{userName} set up SSH for {host.Node}", host.Node);
    }

    /// <summary>Deletes the key of a cluster that no longer exists.</summary>
    public async Task OnDeletedAsync(string key)
    {
        try
        {
            using var changeLock = await folder.LockForChangeAsync(CancellationToken.None);
            DeleteKey(key);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogKeyNotDeleted(key, e.Message);
        }
    }

    /// <summary>Earlier versions are not kept, so a stale form is refused unless it changes nothing.</summary>
    private static ApiError? FindConflict(SshAccess? current, SshSetupRequest request, long? version)
    {
        if (version is null || version == (current?.GetVersion() ?? 0))
        {
            return null;
        }

        if (current is null)
        {
            return EditConflict.Deleted;
        }

        List<string> fields = [];
        if (request.Port is { } port && port != current.Port)
        {
            fields.Add("port");
        }

        if (request.Addresses is { } addresses && !addresses.ToHashSet().SetEquals(current.Addresses))
        {
            fields.Add("addresses");
        }

        return fields.Count == 0 ? null : EditConflict.Changed(fields, current.GetVersion());
    }

    private bool DeleteKey(string cluster)
    {
        var wasDeleted = store.Delete(cluster);
        pool.CloseRevoked();
        return wasDeleted;
    }

    /// <summary>Runs a change, which receives the cluster's name, under the data folder's change lock.</summary>
    private async Task<Result<SshClusterView, ApiError>> ChangeAsync(
        string cluster,
        Func<string, ApiError?> change,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var changeLock = await folder.LockForChangeAsync(cancellationToken);
            if (nodes.GetClusters().FirstOrDefault(c => c.Key == cluster).Name is not { } name)
            {
                return ApiError.NotFound("CLUSTER_UNKNOWN", $"No cluster has the key '{cluster}'.");
            }

            if (change(name) is { } error)
            {
                return error;
            }

            return CreateView(cluster, name);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return ApiError.Unavailable(
                "DATA_FOLDER_UNAVAILABLE",
                $"Cannot store the SSH settings: {StorageFailure.Describe(e) ?? e.Message}"
            );
        }
    }

    private ApiError? Validate(string cluster, string name, SshSetupRequest request)
    {
        if (hosts.IsSimulated(cluster))
        {
            return ApiError.Conflict("CLUSTER_DEMO", $"{name} is simulated and needs no SSH setup.");
        }

        var known = nodes.GetAll();
        foreach (var (node, address) in request.Addresses ?? ImmutableDictionary<string, string>.Empty)
        {
            if (!known.Contains((cluster, node)))
            {
                return ApiError.BadRequest("NODE_UNKNOWN", $"{name} has no node named '{node}'.");
            }

            if (NumericHost.GetError(address) is { } hostError)
            {
                return ApiError.BadRequest("SSH_ADDRESS", hostError);
            }

            if (Uri.CheckHostName(address) is UriHostNameType.Unknown || address.StartsWith('['))
            {
                return ApiError.BadRequest(
                    "SSH_ADDRESS",
                    $"The address of {node} must be a host name or an IP address, without brackets or a port."
                );
            }
        }

        return null;
    }

    private SshClusterView CreateView(string cluster, string name)
    {
        var (access, error) = store.Load(cluster);
        return new()
        {
            Cluster = cluster,
            Name = name,
            KeySource = GetKeySource(cluster, access),
            User = hosts.GeneratedKeyUser,
            Port = access?.Port ?? SshAccess.DefaultPort,
            Addresses = access?.Addresses ?? [],
            SetupCommand = access is null ? null : ClusterSetupCommand.Build(access.Key.PublicKey),
            RemoveCommand = ClusterSetupCommand.BuildRemoval(),
            Error = error,
            Version = access?.GetVersion() ?? 0,
        };
    }

    private SshKeySource GetKeySource(string cluster, SshAccess? access)
    {
        if (hosts.IsSimulated(cluster))
        {
            return SshKeySource.Simulated;
        }

        if (access is not null)
        {
            return SshKeySource.Generated;
        }

        var members = nodes.GetAll().Where(id => id.Cluster == cluster).ToList();
        return members.Count > 0 && members.TrueForAll(id => hosts.Find(cluster, id.Node) is not null)
            ? SshKeySource.Configured
            : SshKeySource.None;
    }

    private void PostEvent(string type, string cluster, string userName, string summary, string? node = null) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Warning,
                Source = Source.User,
                Actor = userName,
                Cluster = cluster,
                Node = node,
                Target = node is null ? null : ResourceRef.Node(node),
                Summary = summary,
            }
        );

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not delete the SSH key of cluster {Cluster}: {Reason}")]
    private partial void LogKeyNotDeleted(string cluster, string reason);
}
