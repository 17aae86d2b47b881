using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Calls whose failure must not hide the rest of the server.</summary>
internal static class PbsClientExtensions
{
    /// <summary>Awaits a call, and returns its failure unless the whole server has failed.</summary>
    /// <exception cref="ProxmoxException">The server is unreachable, or refuses the connection or the token.</exception>
    public static async Task<Result<T, ProxmoxException>> TryAsync<T>(
        this PbsClient client,
        Task<T> call,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            return await call;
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

            return failure;
        }
    }
}
