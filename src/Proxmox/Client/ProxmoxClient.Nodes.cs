using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Returns the nodes. The client trusts the certificate fingerprints in the response from then on.
    /// </summary>
    public Task<IReadOnlyList<NodeRow>> GetNodesAsync(CancellationToken cancellationToken) =>
        GetNodesAsync(options.StatusAge, cancellationToken);

    public async Task<IReadOnlyList<NodeRow>> GetNodesAsync(TimeSpan maxAge, CancellationToken cancellationToken)
    {
        var nodes = await ReadAsync<IReadOnlyList<NodeRow>>(ApiPath.Create(NodesPath), maxAge, cancellationToken);
        if (trust.Learn(nodes.Select(node => node.SslFingerprint)))
        {
            endpoints.EndCertificateCooldowns();
        }

        return nodes;
    }

    /// <summary>
    /// Learns the other nodes' addresses and fingerprints for failover, and returns all known addresses. Loopback
    /// addresses are only learned if all configured endpoints are loopback, and other addresses only if they are not:
    /// the nodes' addresses do not apply behind a local tunnel, and a remote node's loopback address would point to
    /// this machine.
    /// </summary>
    public async Task<IReadOnlyList<Uri>> LearnEndpointsAsync(CancellationToken cancellationToken)
    {
        await GetNodesAsync(TimeSpan.Zero, cancellationToken);
        var rows = await GetClusterStatusAsync(cancellationToken);
        var port = options.Endpoints[0].Port;
        var usesLoopback = options.Endpoints.All(endpoint => endpoint.IsLoopback);
        endpoints.Add(
            rows.Select(row => IPAddress.TryParse(row.Ip, out var address) ? address : null)
                .OfType<IPAddress>()
                .Where(address => IPAddress.IsLoopback(address) == usesLoopback)
                .Select(address => new UriBuilder(Uri.UriSchemeHttps, address.ToString(), port).Uri)
        );
        return [.. endpoints.Describe().Select(endpoint => endpoint.Address)];
    }

    /// <summary>
    /// Reads the cluster's CA, and trusts the certificates that it signs from then on. A single node has no other way to
    /// announce a renewal. Any authenticated user may read it.
    /// </summary>
    public async Task LearnAuthorityAsync(string node, CancellationToken cancellationToken)
    {
        var certificates = await GetCertificatesAsync(node, cancellationToken);
        trust.LearnAuthority(certificates.FirstOrDefault(c => c.FileName is "pve-root-ca.pem")?.Pem);
    }

    /// <summary>
    /// Returns a node's status, with <c>current-kernel</c> and <c>boot-info</c> from Proxmox VE 8, and
    /// <c>memory.available</c> from 9. Needs Sys.Audit on the node.
    /// </summary>
    public Task<LiveNodeStatus> GetNodeStatusAsync(string node, CancellationToken cancellationToken) =>
        GetNodeStatusAsync(node, options.StatusAge, cancellationToken);

    public Task<LiveNodeStatus> GetNodeStatusAsync(string node, TimeSpan maxAge, CancellationToken cancellationToken) =>
        ReadNodeAsync<LiveNodeStatus>("/nodes/{node}/status", node, maxAge, cancellationToken);

    public Task<VersionInfo> GetNodeVersionAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<VersionInfo>("/nodes/{node}/version", node, options.StorageAge, cancellationToken);

    /// <summary>
    /// Returns the history that the answering node has, without unknown values. Before Proxmox VE 9 there are 70
    /// points, so <c>hour</c> is 70 minutes, <c>day</c> 35 hours, <c>week</c> 8.75 days, <c>month</c> 35 days and
    /// <c>year</c> 490 days. Version 9 has 1 hour and 1, 7, 30 and 360 days in up to 1,440 points, but data from before
    /// the upgrade keeps its range and step.
    /// </summary>
    public Task<IReadOnlyList<RrdPoint>> GetNodeRrdAsync(
        string node,
        RrdSpan span,
        RrdFold fold,
        CancellationToken cancellationToken
    ) => ReadRrdAsync(ApiPath.Create("/nodes/{node}/rrddata", node), span, fold, cancellationToken);

    /// <summary>
    /// Returns the available updates from the node's package index. <see cref="RefreshUpdatesAsync"/> refreshes the
    /// index.
    /// </summary>
    /// <remarks>Needs Sys.Modify on the node.</remarks>
    public Task<IReadOnlyList<AptPackage>> GetUpdatesAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<AptPackage>>(
            "/nodes/{node}/apt/update",
            node,
            options.StorageAge,
            cancellationToken
        );

    public Task<Upid> RefreshUpdatesAsync(string node, CancellationToken cancellationToken) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/apt/update", node),
            new Form(),
            cancellationToken
        );

    /// <summary>Reads the node's package repositories, bypassing the cache.</summary>
    /// <remarks>Proxmox VE 9 calls the test repository's component <c>pve-test</c> instead of <c>pvetest</c>.</remarks>
    public Task<AptRepositories> GetRepositoriesNowAsync(string node, CancellationToken cancellationToken) =>
        ReadUncachedAsync<AptRepositories>(ApiPath.Create("/nodes/{node}/apt/repositories", node), cancellationToken);

    /// <summary>Adds a standard repository, or enables its existing entry.</summary>
    /// <remarks>
    /// Needs Sys.Modify on the node. Proxmox VE 8 adds a duplicate if the existing entry is disabled.
    /// </remarks>
    public Task AddRepositoryAsync(string node, string handle, string digest, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Put,
            ApiPath.Create("/nodes/{node}/apt/repositories", node),
            new Form().Add("handle", handle).Add("digest", digest),
            cancellationToken
        );

    /// <summary>Enables or disables the entry of a source file at an index that starts at 0.</summary>
    /// <remarks>Needs Sys.Modify on the node. Each change gives a new digest.</remarks>
    public Task SetRepositoryEnabledAsync(
        string node,
        string path,
        int index,
        bool enabled,
        string digest,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/apt/repositories", node),
            new Form().Add("path", path).Add("index", index).Add("enabled", enabled).Add("digest", digest),
            cancellationToken
        );

    public Task<IReadOnlyList<AptPackage>> GetPackageVersionsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<AptPackage>>(
            "/nodes/{node}/apt/versions",
            node,
            options.StorageAge,
            cancellationToken
        );

    public Task<IReadOnlyList<ServiceRow>> GetServicesAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<ServiceRow>>("/nodes/{node}/services", node, options.StatusAge, cancellationToken);

    public Task<ServiceRow> GetServiceAsync(string node, string service, CancellationToken cancellationToken) =>
        ReadAsync<ServiceRow>(
            ApiPath.Create("/nodes/{node}/services/{service}/state", node, service),
            options.StatusAge,
            cancellationToken
        );

    /// <summary>Controls one of the services that Proxmox lists, in a task. Needs Sys.Modify on the node.</summary>
    public Task<Upid> ControlServiceAsync(
        string node,
        string service,
        NodeServiceAction action,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create(
                "/nodes/{node}/services/{service}/{action}",
                node,
                service,
                action.ToString().ToLowerInvariant()
            ),
            new Form(),
            cancellationToken
        );

    public Task<IReadOnlyList<NetworkInterface>> GetNetworkAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<IReadOnlyList<NetworkInterface>>(
            "/nodes/{node}/network",
            node,
            options.StorageAge,
            cancellationToken
        );

    public Task<NodeConfig> GetNodeConfigAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<NodeConfig>("/nodes/{node}/config", node, options.StorageAge, cancellationToken);

    public Task<NodeDns> GetNodeDnsAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<NodeDns>("/nodes/{node}/dns", node, options.StorageAge, cancellationToken);

    public Task<NodeTime> GetNodeTimeAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<NodeTime>("/nodes/{node}/time", node, TimeSpan.Zero, cancellationToken);

    public Task<Subscription> GetSubscriptionAsync(string node, CancellationToken cancellationToken) =>
        ReadNodeAsync<Subscription>("/nodes/{node}/subscription", node, options.StorageAge, cancellationToken);

    /// <summary>
    /// Returns the cluster's CA and the node's own and custom certificates. Unreadable files are omitted.
    /// </summary>
    public Task<IReadOnlyList<CertificateInfo>> GetCertificatesAsync(
        string node,
        CancellationToken cancellationToken
    ) =>
        ReadNodeAsync<IReadOnlyList<CertificateInfo>>(
            "/nodes/{node}/certificates/info",
            node,
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Returns the latest lines of the node's journal.</summary>
    /// <remarks>
    /// Needs Sys.Syslog on the node. The response is always gzip-encoded, and can contain bytes that are not UTF-8.
    /// Filters for the unit and the priority exist from Proxmox VE 9.2.4.
    /// </remarks>
    public Task<IReadOnlyList<string>> GetJournalAsync(string node, int lines, CancellationToken cancellationToken) =>
        ReadJournalAsync(node, new Form().Add("lastentries", lines), cancellationToken);

    /// <summary>Returns the lines of the node's journal in a period. Their timestamps are in the node's time zone.</summary>
    public Task<IReadOnlyList<string>> GetJournalBetweenAsync(
        string node,
        DateTimeOffset since,
        DateTimeOffset until,
        CancellationToken cancellationToken
    ) =>
        ReadJournalAsync(
            node,
            new Form().Add("since", since.ToUnixTimeSeconds()).Add("until", until.ToUnixTimeSeconds()),
            cancellationToken
        );

    /// <summary>Returns lines of the node's journal, and a cursor for reading those that follow.</summary>
    public Task<JournalLines> GetJournalLinesAsync(
        string node,
        JournalRequest request,
        CancellationToken cancellationToken
    ) =>
        ReadJournalLinesAsync(
            node,
            new Form()
                .Add("lastentries", request.After is null ? request.Entries : null)
                .Add("startcursor", request.After)
                .Add("priority", request.Priority)
                .Add("unit", request.Unit),
            cancellationToken
        );

    private async Task<IReadOnlyList<string>> ReadJournalAsync(
        string node,
        Form query,
        CancellationToken cancellationToken
    ) => (await ReadJournalLinesAsync(node, query, cancellationToken)).Lines;

    private async Task<JournalLines> ReadJournalLinesAsync(string node, Form query, CancellationToken cancellationToken)
    {
        var journal = await ReadUncachedAsync<IReadOnlyList<string>>(
            ApiPath.Create("/nodes/{node}/journal", node).WithQuery(query),
            cancellationToken
        );

        // The first and the last item are cursors, not lines.
        static bool IsCursor(string text) => text.StartsWith("s=", StringComparison.Ordinal);
        return new(
            [.. journal.Where((text, index) => (index > 0 && index < journal.Count - 1) || !IsCursor(text))],
            journal is [.., var last] && IsCursor(last) ? last : null
        );
    }

    /// <summary>Returns the latest log lines of a systemd unit since a date in the node's time zone.</summary>
    /// <remarks>
    /// Needs Sys.Syslog on the node. <c>postfix</c> is an alias of <c>postfix@-</c>, which finds nothing on Proxmox VE
    /// 9, where the unit is <c>postfix.service</c>. There, <c>sshd</c> is an alias of <c>ssh</c>.
    /// </remarks>
    public async Task<IReadOnlyList<string>> GetUnitLogAsync(
        string node,
        string unit,
        DateOnly since,
        int lines,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(lines);
        var first = await FetchAsync<IReadOnlyList<TaskLogLine>>(PagePath(0), cancellationToken);
        var rows =
            first.Total is { } total && total > lines
                ? await ReadUncachedAsync<IReadOnlyList<TaskLogLine>>(PagePath(total - lines), cancellationToken)
                : first.Data!;
        return [.. rows.Where(row => !(row.N == 1 && row.T == "no content")).Select(row => row.T ?? "")];

        ApiPath PagePath(long start) =>
            ApiPath
                .Create("/nodes/{node}/syslog", node)
                .WithQuery(
                    new Form()
                        .Add("service", unit)
                        .Add("since", since.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture))
                        .Add("start", start)
                        .Add("limit", lines)
                );
    }

    /// <summary>
    /// Returns the node's replication jobs with their status, including disabled ones. Before Proxmox VE 9, it fails if
    /// any job's guest is hidden.
    /// </summary>
    public Task<IReadOnlyList<ReplicationJob>> GetNodeReplicationAsync(
        string node,
        CancellationToken cancellationToken
    ) =>
        ReadNodeAsync<IReadOnlyList<ReplicationJob>>(
            "/nodes/{node}/replication",
            node,
            options.StorageAge,
            cancellationToken
        );

    /// <summary>Like <see cref="GetNodeReplicationAsync"/>, without the cache.</summary>
    public Task<IReadOnlyList<ReplicationJob>> GetNodeReplicationNowAsync(
        string node,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<ReplicationJob>>(
            ApiPath.Create("/nodes/{node}/replication", node),
            cancellationToken
        );

    /// <summary>Returns the first lines of the log of a replication job's latest run.</summary>
    public Task<IReadOnlyList<TaskLogLine>> GetReplicationLogAsync(
        string node,
        string jobId,
        int lines,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<TaskLogLine>>(
            ApiPath.Create("/nodes/{node}/replication/{id}/log", node, jobId).WithQuery(new Form().Add("limit", lines)),
            cancellationToken
        );

    /// <summary>
    /// Has the connected node send a Wake-on-LAN packet to the node <paramref name="sleeper"/>. Returns the MAC address
    /// used.
    /// </summary>
    public async Task<string> WakeNodeAsync(string sleeper, CancellationToken cancellationToken) =>
        GetStringOrEmpty(
            await WriteAsync(
                HttpMethod.Post,
                ApiPath.Create("/nodes/{node}/wakeonlan", sleeper),
                new Form(),
                cancellationToken
            )
        );

    /// <summary>Reboots the node two seconds later, without a task. Needs Sys.PowerMgmt on the node.</summary>
    public Task RebootNodeAsync(string node, CancellationToken cancellationToken) =>
        SendNodeCommandAsync(node, "reboot", cancellationToken);

    public Task ShutDownNodeAsync(string node, CancellationToken cancellationToken) =>
        SendNodeCommandAsync(node, "shutdown", cancellationToken);

    public Task<Upid> StartAllAsync(string node, IEnumerable<int>? vmids, CancellationToken cancellationToken) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/startall", node),
            new Form().Add("vms", JoinVmIds(vmids)),
            cancellationToken
        );

    public Task<Upid> StopAllAsync(string node, IEnumerable<int>? vmids, CancellationToken cancellationToken) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/stopall", node),
            new Form().Add("vms", JoinVmIds(vmids)),
            cancellationToken
        );

    public Task<Upid> MigrateAllAsync(
        string node,
        string target,
        IEnumerable<int>? vmids,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/migrateall", node),
            new Form().Add("target", target).Add("vms", JoinVmIds(vmids)),
            cancellationToken
        );

    private static string? JoinVmIds(IEnumerable<int>? vmids) => vmids is null ? null : string.Join(',', vmids);

    private static string GetStringOrEmpty(JsonElement data) =>
        data.ValueKind == JsonValueKind.String ? data.GetString()! : "";

    private Task<JsonElement> SendNodeCommandAsync(string node, string command, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/status", node),
            new Form().Add("command", command),
            cancellationToken
        );

    private Task<T> ReadNodeAsync<T>(
        string template,
        string node,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadAsync<T>(ApiPath.Create(template, node), maxAge, cancellationToken);

    private Task<IReadOnlyList<RrdPoint>> ReadRrdAsync(
        ApiPath path,
        RrdSpan span,
        RrdFold fold,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<RrdPoint>>(
            path.WithQuery(
                new Form()
                    .Add("timeframe", span.ToString().ToLowerInvariant())
                    .Add("cf", fold == RrdFold.Maximum ? "MAX" : "AVERAGE")
            ),
            options.StorageAge,
            cancellationToken
        );
}
