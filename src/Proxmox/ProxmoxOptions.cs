namespace Jarvis.Proxmox;

/// <summary>Connection settings for one Proxmox cluster.</summary>
public sealed record ProxmoxOptions
{
    /// <summary>
    /// HTTPS addresses of the cluster's nodes, usually on port 8006. The first healthy one is used until it fails.
    /// </summary>
    public required IReadOnlyList<Uri> Endpoints { get; init; }

    public required ProxmoxCredential Credential { get; init; }

    /// <summary>SHA-256 fingerprints of trusted leaf certificates. Colons and case are ignored.</summary>
    public IReadOnlyCollection<string> Fingerprints { get; init; } = [];

    /// <summary>Failover addresses that the cluster reported earlier.</summary>
    public IReadOnlyList<Uri> LearnedEndpoints { get; init; } = [];

    /// <summary>Fingerprints that the cluster reported earlier. Replaced the next time it reports them.</summary>
    public IReadOnlyCollection<string> LearnedFingerprints { get; init; } = [];

    /// <summary>The CA that the cluster reported earlier, as PEM text. A certificate that it has signed is trusted.</summary>
    public string? LearnedCaPem { get; init; }

    /// <summary>An earlier <see cref="ProxmoxClient.LearnedPublicNames"/>.</summary>
    public string? LearnedPublicNames { get; init; }

    /// <summary>
    /// PEM file of the cluster's CA. With neither a CA nor fingerprints, certificates are validated against the public
    /// CAs.
    /// </summary>
    public string? CaFile { get; init; }

    /// <summary>The cluster's own CA as PEM text. Takes precedence over <see cref="CaFile"/>.</summary>
    public string? CaPem { get; init; }

    /// <summary>
    /// Timeout of one request including its response body, on the system clock. A call that fails over to other
    /// endpoints ends within twice this time.
    /// </summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Replaces <see cref="Timeout"/> for reads that wait for storages or disks; three times that when null.</summary>
    public TimeSpan? SlowReadTimeout { get; init; }

    /// <summary>Timeout for opening a connection, including the TLS handshake.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The keep-alive interval of an open terminal, and the timeout for the reply to a keep-alive.</summary>
    public TimeSpan TerminalSilence { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The initial cooldown of a failed endpoint. Doubles with each failure, up to eight times this value.
    /// </summary>
    public TimeSpan CoolDown { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum response size after decompression.</summary>
    public long MaxAnswerBytes { get; init; } = 64L * 1024 * 1024;

    /// <summary>The maximum number of concurrent requests.</summary>
    public int MaxParallelCalls { get; init; } = 32;

    /// <summary>The default maximum cache age of node, guest and cluster status responses.</summary>
    public TimeSpan StatusAge { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan StorageAge { get; init; } = TimeSpan.FromSeconds(15);

    public TimeSpan TasksAge { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a task's node may be unreachable before the task's outcome counts as unknown, on the timeout clock.
    /// </summary>
    public TimeSpan UnreachableTaskTimeout { get; init; } = TimeSpan.FromMinutes(1);

    public ProxmoxTransport Transport { get; init; } = ProxmoxTransport.Default;

    /// <summary>
    /// Awaited before each call, to limit the rate. The wait is not part of the call's timeout, and delays no other caller.
    /// A failover to another endpoint is the same call.
    /// </summary>
    public Func<CancellationToken, Task> AdmitCall { get; init; } = static _ => Task.CompletedTask;

    /// <summary>Called for every completed request, on the thread that completed it.</summary>
    public Action<FinishedCall>? CallFinished { get; init; }

    public IGuestConfigObserver? GuestConfigs { get; init; }

    /// <summary>Returns the message for the exception of an HTTP error response, or null to keep the default message.</summary>
    public Func<ProxmoxException, string?>? DescribeError { get; init; }
}
