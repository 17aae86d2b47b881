using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Checks that a token for a watcher sees the whole cluster and cannot change anything.</summary>
internal sealed class WatcherTokenVerifier(ClusterClients clients, TimeProvider time, OutboundTransport transport)
{
    private const int MaxListedPrivileges = 5;

    /// <returns>The token as <c>USER@REALM!TOKENID=SECRET</c>, or the reason why a watcher must not use it.</returns>
    public async Task<Result<string, ApiError>> VerifyAsync(
        LiveCluster cluster,
        string text,
        CancellationToken cancellationToken
    )
    {
        var name = cluster.Entry.Name;
        var (token, formatError) = ApiToken.Parse(text);
        if (token is null)
        {
            return ApiError.Unprocessable("TOKEN_FORMAT", $"Cannot read the token for {name}. {formatError}");
        }

        if (clients.Find(cluster) is not { } connection)
        {
            return ApiError.Unprocessable(
                "UNREACHABLE",
                $"Cannot test the token, because the connection settings of {name} are unusable. Correct them first."
            );
        }

        var tokenId = ApiToken.GetId(token);
        if (tokenId == connection.Options.TokenId)
        {
            return ApiError.Unprocessable(
                "WATCHER_TOKEN",
                $"{tokenId} is the token that Jarvis uses for {name}. Create a separate token for the watcher."
            );
        }

        try
        {
            using var client = CreateClient(WatcherSettingsReader.CopyConnection(connection), token);
            var permissions = await client.GetPermissionsAsync(cancellationToken);
            return FindPrivilegeError(permissions, tokenId, name) is { } error ? error : token;
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Unauthorized)
        {
            return ApiError.Unprocessable(
                "TOKEN_REFUSED",
                $"{name} rejected the token {tokenId}. Check its secret, and that it was created on this cluster."
            );
        }
        catch (ProxmoxException failure)
        {
            return ApiError.Unprocessable("UNREACHABLE", $"Cannot test the token on {name}: {failure.Message}");
        }
    }

    private static ApiError? FindPrivilegeError(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string tokenId,
        string clusterName
    )
    {
        if (TokenAccess.FindWritePrivileges(permissions) is { Count: > 0 } excess)
        {
            return ApiError.Unprocessable(
                "WATCHER_TOKEN",
                $"{tokenId} can change {clusterName}: it has {NameList.Format(excess, MaxListedPrivileges)}. "
                    + "A watcher needs a Monitor-only token. Create one with the commands in Settings → Watchers."
            );
        }

        var access = PermissionEvaluator.Evaluate(permissions, tokenId);
        if (access.Missing.Count == 0)
        {
            return null;
        }

        var detail = $"{tokenId} cannot see all of {clusterName}: it lacks {string.Join(", ", access.Missing)}.";
        return ApiError.Unprocessable("WATCHER_TOKEN", detail) with { FixCommands = access.FixCommands };
    }

    private ProxmoxClient CreateClient(WatcherConnection connection, string token) =>
        new(
            new()
            {
                Endpoints = connection.Endpoints,
                LearnedEndpoints = connection.LearnedEndpoints,
                Fingerprints = connection.Fingerprints,
                LearnedFingerprints = connection.LearnedFingerprints,
                CaPem = connection.CaPem,
                Credential = ProxmoxCredential.FromToken(token),
                Timeout = TimeSpan.FromSeconds(connection.TimeoutSeconds),
                Transport = transport.ForProxmox(),
            },
            time
        );
}
