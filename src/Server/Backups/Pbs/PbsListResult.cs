using Jarvis.Proxmox;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>The result of a call whose failure must not hide the rest of the server.</summary>
internal readonly record struct PbsListResult<T>(T? Value, ProxmoxException? Failure)
    where T : class;

internal static class PbsListResult
{
    /// <summary>Awaits a call, and returns its failure unless the whole server has failed.</summary>
    /// <exception cref="ProxmoxException">The server is unreachable, or refuses the connection or the token.</exception>
    public static async Task<PbsListResult<T>> TryAsync<T>(
        this PbsClient client,
        Task<T> call,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            return new(await call, null);
        }
        catch (ProxmoxException failure)
        {
            // A proxy that gives up on one slow list looks like a server that is gone. Another call tells them apart.
            if (
                PbsStateReader.IsUnreachable(failure)
                || failure.Kind is ProxmoxFailure.Tls or ProxmoxFailure.Unauthorized
            )
            {
                await client.GetVersionAsync(cancellationToken);
            }

            return new(null, failure);
        }
    }
}
