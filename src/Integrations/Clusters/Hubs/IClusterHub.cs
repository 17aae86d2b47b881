namespace Jarvis.Integrations.Clusters;

/// <summary>The server methods of <c>/hubs/cluster</c> (MessagePack).</summary>
public interface IClusterHub
{
    /// <summary>
    /// Limits this connection to one cluster, and with <paramref name="scope"/> to one node or guest. A new snapshot
    /// follows. Null selects every cluster, which is the initial state.
    /// </summary>
    /// <param name="cluster">The cluster's key, or null.</param>
    /// <param name="scope"><c>cluster</c>, <c>node/NAME</c> or <c>guest/VMID</c>.</param>
    Task Subscribe(string? cluster, string scope);

    /// <summary>Requests a new snapshot for this connection only. Rate-limited.</summary>
    Task Resync();
}

/// <summary>The client methods of <c>/hubs/cluster</c>.</summary>
public interface IClusterHubClient
{
    /// <summary>
    /// The cluster list. Sent first on connect, and whenever a cluster is added, removed, paused or renamed. A snapshot
    /// of each new cluster follows.
    /// </summary>
    Task Clusters(ClusterEntry[] clusters);

    /// <summary>
    /// A batch of guests of a large cluster, sent separately so that no single message blocks the page. Batches with
    /// the same cluster and <paramref name="sequence"/> belong together, and the snapshot that follows contains the
    /// last batch.
    /// </summary>
    Task Guests(string cluster, long sequence, GuestView[] guests);

    /// <summary>
    /// The full state, except for guests already sent in batches. Sent on connect, on resync, and to a client that fell
    /// behind.
    /// </summary>
    Task Snapshot(ClusterView view, long sequence);

    /// <summary>What changed since the message with <c>sequence - 1</c> of the same cluster.</summary>
    Task Delta(string cluster, long sequence, ClusterDelta delta);

    /// <summary>Sent every 10 s even if nothing changed. Clients use it to detect stale data.</summary>
    Task Heartbeat(string cluster, long sequence, DateTimeOffset serverTime, DateTimeOffset? unreachableSince);

    /// <summary>
    /// The progress of a running task. The percent is 0 to 100, or null if Proxmox does not report it.
    /// </summary>
    Task TaskProgress(string cluster, string upid, double? percent, string line);

    Task Failed(string code, string message, string traceId);
}
