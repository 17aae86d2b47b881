using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Tests a cluster without a running poller: first each address, then the token's privileges.</summary>
internal static class ClusterDiagnostics
{
    private const double MinConnectSeconds = 5;

    /// <returns>One result per check. Successful results have no fix.</returns>
    public static async Task<IReadOnlyList<ClusterDiagnostic>> RunAsync(
        ClusterOptions options,
        ProxmoxTransport transport,
        CancellationToken cancellationToken
    )
    {
        var findings = new List<ClusterDiagnostic>();
        foreach (var endpoint in options.Endpoints.Concat(options.LearnedEndpoints).DistinctBy(e => e.Authority))
        {
            findings.Add(await CheckEndpointAsync(options, transport, endpoint, cancellationToken));
        }

        if (findings.All(f => !f.Ok))
        {
            return findings;
        }

        findings.Add(await CheckPermissionsAsync(options, transport, cancellationToken));
        return findings;
    }

    /// <summary>Creates a client for a command, which runs without the server's connections.</summary>
    internal static ProxmoxClient CreateClient(
        ClusterOptions options,
        ProxmoxTransport transport,
        TimeProvider? clock = null
    ) => Open(options, transport, options.Endpoints, clock);

    private static async Task<ClusterDiagnostic> CheckEndpointAsync(
        ClusterOptions options,
        ProxmoxTransport transport,
        Uri endpoint,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var client = Open(options, transport, [endpoint]);
            var version = await client.GetVersionAsync(cancellationToken);
            return new(true, $"{endpoint.Authority} is reachable, Proxmox VE {version.Version}", null);
        }
        catch (ProxmoxException e)
        {
            return new(false, $"{endpoint.Authority}: {e.Diagnostic}", SuggestFix(e, options));
        }
    }

    private static async Task<ClusterDiagnostic> CheckPermissionsAsync(
        ClusterOptions options,
        ProxmoxTransport transport,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var client = Open(options, transport, options.Endpoints);
            var permissions = await client.GetPermissionsAsync(cancellationToken);
            var access = PermissionEvaluator.Evaluate(permissions, options.TokenId);
            if (access.Missing.Count > 0)
            {
                return new(
                    false,
                    $"{options.TokenId} lacks {string.Join(", ", access.Missing)}",
                    PveumCommands.JoinLine(access.FixCommands)
                );
            }

            var version = await client.GetVersionAsync(cancellationToken);
            var level = TokenAccess.From(permissions, version.Version, options.TokenId);
            return new(true, $"{options.TokenId} can see nodes, guests and storage ({level.Describe()})", null);
        }
        catch (ProxmoxException e)
        {
            return new(false, e.Diagnostic, SuggestFix(e, options));
        }
    }

    private static ProxmoxClient Open(
        ClusterOptions options,
        ProxmoxTransport transport,
        IReadOnlyList<Uri> endpoints,
        TimeProvider? clock = null
    ) =>
        new(
            new()
            {
                Endpoints = endpoints,
                Credential = options.CreateCredential(),
                LearnedEndpoints = options.LearnedEndpoints,
                Fingerprints = options.Fingerprints,
                LearnedFingerprints = options.LearnedFingerprints,
                LearnedCaPem = options.LearnedCaPem,
                LearnedPublicNames = options.LearnedPublicNames,
                Transport = transport,
                CaPem = options.ReadCaPem(),
                Timeout = TimeSpan.FromSeconds(options.TimeoutSeconds),
                ConnectTimeout = TimeSpan.FromSeconds(Math.Max(MinConnectSeconds, options.TimeoutSeconds / 3)),
            },
            clock ?? TimeProvider.System
        );

    private static string DescribeTokenReplacement(ClusterOptions options) =>
        options.IsTokenStored
            ? "enter the full token under Settings → Clusters"
            : $"write the full token to {options.TokenFile}";

    private static string SuggestFix(ProxmoxException e, ClusterOptions options) =>
        e.Kind switch
        {
            ProxmoxFailure.Tls when e.PresentedFingerprint is { } fingerprint =>
                $"verify the fingerprint on the node (openssl x509 -in /etc/pve/local/pve-ssl.pem -noout "
                    + $"-fingerprint -sha256), then add {fingerprint} to the cluster's Fingerprints, or enter it as the new "
                    + $"fingerprint on the clusters page",
            ProxmoxFailure.Unauthorized => $"Proxmox does not accept the token; check it with: "
                + $"{PveumCommands.ListTokens(options.TokenId)}; {DescribeTokenReplacement(options)}, or "
                + $"create {PrivilegeCatalog.TokenId} as docs/guide/privileges.md describes",
            ProxmoxFailure.Forbidden => PveumCommands.Grant(PveumCommands.AuditorRole, options.TokenId),
            _ => "check the address, the port (8006) and any firewall, and that pveproxy is running",
        };
}

/// <param name="Ok">Whether the check passed.</param>
/// <param name="Text">The result of the check.</param>
/// <param name="Fix">How to fix the problem; null if the check passed.</param>
internal sealed record ClusterDiagnostic(bool Ok, string Text, string? Fix);
