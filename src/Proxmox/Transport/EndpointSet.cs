namespace Jarvis.Proxmox;

/// <summary>
/// Handles failover between the cluster's endpoints: keeps using a working endpoint and puts failed ones in cooldown.
/// </summary>
internal sealed class EndpointSet : IDisposable
{
    private const int MaxEndpoints = 64;
    private readonly Lock gate = new();
    private readonly List<Endpoint> all;
    private readonly ProxmoxOptions options;
    private readonly CertificateTrust trust;
    private readonly TimeProvider time;
    private int activeIndex;

    public EndpointSet(ProxmoxOptions options, CertificateTrust trust, TimeProvider time)
    {
        if (options.Endpoints.Count == 0)
        {
            throw new ArgumentException(
                "At least one endpoint is required, such as https://host:8006.",
                nameof(options)
            );
        }

        this.options = options;
        this.trust = trust;
        this.time = time;
        all =
        [
            .. options
                .Endpoints.Concat(options.LearnedEndpoints)
                .Distinct()
                .Take(MaxEndpoints)
                .Select(address => new Endpoint(address, trust, options)),
        ];
    }

    /// <summary>Appends the addresses that are not known yet.</summary>
    public void Add(IEnumerable<Uri> addresses)
    {
        lock (gate)
        {
            foreach (
                var address in addresses.Where(address =>
                    all.Count < MaxEndpoints && all.TrueForAll(known => known.Address != address)
                )
            )
            {
                all.Add(new Endpoint(address, trust, options));
            }
        }
    }

    /// <summary>
    /// Returns the active endpoint, then the other healthy ones, and as a last resort those in cooldown.
    /// </summary>
    public IReadOnlyList<Endpoint> InFailoverOrder()
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            return
            [
                .. Enumerable
                    .Range(0, all.Count)
                    .Select(offset => all[(activeIndex + offset) % all.Count])
                    .OrderBy(endpoint => endpoint.CooldownEnd > now ? endpoint.CooldownEnd : DateTimeOffset.MinValue),
            ];
        }
    }

    /// <summary>Returns a random sample of the endpoints that are neither active nor in cooldown.</summary>
    public IReadOnlyList<Endpoint> PickRandomStandbys(int count)
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            return
            [
                .. all.Where((endpoint, index) => index != activeIndex && endpoint.CooldownEnd <= now)
                    .OrderBy(_ => Random.Shared.Next())
                    .Take(count),
            ];
        }
    }

    public void MarkSucceeded(Endpoint endpoint)
    {
        lock (gate)
        {
            endpoint.MarkSucceeded();
            activeIndex = all.IndexOf(endpoint);
        }
    }

    public void MarkFailed(Endpoint endpoint)
    {
        lock (gate)
        {
            endpoint.MarkFailed(time.GetUtcNow(), options.CoolDown);
        }
    }

    /// <summary>
    /// Ends the cooldown of endpoints whose certificate was rejected. Called after new fingerprints are learned.
    /// </summary>
    public void EndCertificateCooldowns()
    {
        lock (gate)
        {
            foreach (var endpoint in all.Where(endpoint => endpoint.RejectedFingerprint is not null))
            {
                endpoint.EndCooldown();
            }
        }
    }

    public IReadOnlyList<(Uri Address, bool InUse, DateTimeOffset? CoolsUntil)> Describe()
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            return
            [
                .. all.Select(
                    (endpoint, index) =>
                        (
                            endpoint.Address,
                            index == activeIndex,
                            endpoint.CooldownEnd > now ? endpoint.CooldownEnd : (DateTimeOffset?)null
                        )
                ),
            ];
        }
    }

    public void Dispose()
    {
        lock (gate)
        {
            all.ForEach(endpoint => endpoint.Dispose());
        }
    }
}
