using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Probes and tests a server before it is saved. It shares the rate limit of cluster connection tests.</summary>
internal sealed class PbsConnectionTester(ClusterConnectionTester clusterTester, OutboundTransport transport)
{
    private const string PortHint = "Proxmox Backup Server uses port 8007.";

    /// <summary>Extracts <c>USER@REALM!TOKENID:SECRET</c> from pasted text.</summary>
    public static Result<string, ApiError> ParseToken(string text)
    {
        var token = ApiToken.Parse(text, separator: ':');
        if (token.Failed)
        {
            return ApiError.Unprocessable("TOKEN_FORMAT", token.Error);
        }

        return string.Join(':', token.Value.Split('=', 2));
    }

    public static string GetTokenId(string token) => token.Split(':')[0];

    public async Task<Result<Uri, ApiError>> ResolveAsync(string text, CancellationToken cancellationToken)
    {
        if (NumericHost.GetError(text) is { } hostError)
        {
            return ApiError.BadRequest("ADDRESS", hostError);
        }

        if (ProxmoxAddress.Parse(text, PbsServerState.DefaultPort) is not { } address)
        {
            return ApiError.BadRequest(
                "ADDRESS",
                "Enter the address as HOST, HOST:PORT or https://HOST:PORT. The default port is 8007."
            );
        }

        if (clusterTester.CheckRateLimit() is { } error)
        {
            return error;
        }

        return await ClusterConnectionTester.ResolveAsync(address, cancellationToken);
    }

    /// <summary>Returns the certificate that an address presents. No secret is sent.</summary>
    public async Task<Result<PbsProbeResponse, ApiError>> ProbeAsync(string text, CancellationToken cancellationToken)
    {
        using var work = ExternalWork.Begin();
        var resolved = await ResolveAsync(text, cancellationToken);
        if (resolved.Value is not { } address)
        {
            return resolved.Error!;
        }

        try
        {
            var certificate = await ProxmoxClient.ProbeAsync(address, clusterTester.TestTimeout, cancellationToken);
            return new PbsProbeResponse(
                ProxmoxAddress.Format(address),
                certificate.Fingerprint,
                certificate.Subject,
                certificate.IsTrusted,
                PbsPrivileges.SetupCommands
            );
        }
        catch (ProxmoxException failure)
        {
            return ApiError.Unprocessable(
                failure.Kind is ProxmoxFailure.Tls ? "NO_TLS" : "UNREACHABLE",
                $"Cannot connect to {failure.Message.TrimEnd('.')}. Check the host name and port. {PortHint}"
            );
        }
    }

    /// <summary>Returns null if the token can sign in and may list datastores.</summary>
    public async Task<ApiError?> TestAsync(
        PbsConnectionSettings settings,
        string token,
        CancellationToken cancellationToken
    )
    {
        var address = ProxmoxAddress.Format(settings.Address);
        using var work = ExternalWork.Begin();
        using var client = new PbsClient(settings.Address, settings.Fingerprint, token, transport.ForProxmox());
        try
        {
            var privileges = new PbsPrivileges(await client.GetPermissionsAsync(cancellationToken));
            var datastores = await new PbsDatastoreLister(client, privileges).ListAsync(cancellationToken);
            if (datastores.Count > 0 || privileges.Has("/datastore", PbsPrivileges.Audit))
            {
                return null;
            }

            var missing = privileges
                .FindMissing([])
                .Where(m => m.Privilege.EndsWith(".Audit", StringComparison.Ordinal));
            return new(
                StatusCodes.Status422UnprocessableEntity,
                "TOKEN_PRIVILEGES",
                "The API token sees no datastore: it lacks Datastore.Audit on /datastore. Run this on the server:",
                PbsPrivileges.GetGrantCommands(GetTokenId(token), [.. missing])
            );
        }
        catch (ProxmoxException failure)
        {
            var message = PbsStateReader.Describe(address, failure);
            return failure.Kind switch
            {
                ProxmoxFailure.Tls => ApiError.Unprocessable("FINGERPRINT_DIFFERS", message),
                ProxmoxFailure.Unauthorized => ApiError.Unprocessable("TOKEN_REFUSED", $"{message} {PortHint}"),
                _ when PbsStateReader.IsUnreachable(failure) => ApiError.Unprocessable("UNREACHABLE", message),
                _ => ApiError.Unprocessable("NOT_PBS", $"{message} {PortHint}"),
            };
        }
    }
}
