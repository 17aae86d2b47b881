using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Verifies new connection settings of a stored cluster: they must work, lead to the same cluster, and not send the
/// stored token to an unknown server.
/// </summary>
internal sealed class ConnectionChangeVerifier(ClusterConnectionTester connectionTester)
{
    /// <summary>Tests a new address, certificate or token, and returns the settings to store.</summary>
    public async Task<Result<StoredCluster, ApiError>> VerifyAsync(
        LiveCluster cluster,
        StoredCluster stored,
        ChangeClusterRequest change,
        CancellationToken cancellationToken
    )
    {
        if (NumericHost.GetError(change.Address) is { } hostError)
        {
            return ApiError.BadRequest("ADDRESS", hostError);
        }

        var address = stored.Address;
        if (change.Address is not null)
        {
            var parsed = ProxmoxAddress.Parse(change.Address);
            address = parsed is null ? null : await ClusterConnectionTester.ResolveAsync(parsed, cancellationToken);
        }

        if (address is null)
        {
            return ApiError.BadRequest("ADDRESS", ClusterConnectionTester.AddressFormatHint);
        }

        List<string> known = [.. stored.LearnedFingerprints.Select(CertificateFingerprint.Normalize)];
        if (stored.Fingerprint is { } storedFingerprint)
        {
            known.Add(CertificateFingerprint.Normalize(storedFingerprint));
        }

        var trusted = known;
        if (change.Fingerprint is { } newFingerprint)
        {
            trusted = [CertificateFingerprint.Normalize(newFingerprint)];
        }
        else if (stored.Fingerprint is null && address == stored.Address)
        {
            trusted = [];
        }

        var hasUnknownCertificate = trusted.Except(known).Any() || (trusted.Count == 0 && address != stored.Address);

        // Proxmox shows a token only once. At the old address, an administrator may vouch for a new certificate instead.
        var isCompared = change.SameCluster && address == stored.Address;
        if (change.Token is null && hasUnknownCertificate && !isCompared)
        {
            return ApiError.Unprocessable(
                "TOKEN_NEEDED",
                "The certificate at this address is not known for this cluster, so the stored token is not "
                    + "sent to it. Enter the token again."
            );
        }

        if ((change.Token ?? stored.Token?.Value) is not { } token)
        {
            return ApiError.Unprocessable(
                "TOKEN_NEEDED",
                "The stored token cannot be decrypted. Enter the token again."
            );
        }

        var tested = await connectionTester.TestAsync(
            ProxmoxAddress.Format(address),
            trusted,
            token,
            cancellationToken
        );
        if (tested.Value is not { } connection)
        {
            return tested.Error!;
        }

        if (
            hasUnknownCertificate
            && !change.SameCluster
            && !IsSameCluster(cluster, connection, known, addressChanged: address != stored.Address)
        )
        {
            return ApiError.Conflict(
                "CLUSTER_OTHER",
                $"None of the certificates at https://{address.Authority} is known for {cluster.Entry.Name}. "
                    + $"Either it is a different cluster, or all of its certificates were replaced. "
                    + "Add it as a separate cluster, or remove this one first, so that their histories are not "
                    + "mixed. If it is the same cluster, confirm that (sameCluster)."
            );
        }

        return stored with
        {
            Address = address,
            Fingerprint = change.Fingerprint ?? stored.Fingerprint,
            LearnedEndpoints = connection.Endpoints,
            LearnedFingerprints =
                connection.Fingerprints.Count > 0 ? connection.Fingerprints : stored.LearnedFingerprints,
            LearnedCaPem = connection.CaPem ?? (hasUnknownCertificate ? null : stored.LearnedCaPem),
            LearnedPublicNames = connection.PublicNames,
            Token = new(ClusterConnectionTester.NormalizeToken(token), version: 0),
            LoadError = null,
        };
    }

    /// <summary>
    /// Whether a cluster that presents an unknown certificate is the same cluster. Node names and VMIDs repeat across
    /// clusters, so at a new address only certificates count. At the old address, one matching node name is enough,
    /// because certificates get renewed.
    /// </summary>
    private static bool IsSameCluster(
        LiveCluster cluster,
        TestedConnection connection,
        List<string> known,
        bool addressChanged
    )
    {
        if (connection.Fingerprints.Any(f => known.Contains(CertificateFingerprint.Normalize(f))))
        {
            return true;
        }

        var nodes = cluster.Current.View.Nodes;
        return !addressChanged
            && (nodes.Count == 0 || nodes.Any(n => connection.Response.Nodes.Any(m => m.Name == n.Name)));
    }
}
