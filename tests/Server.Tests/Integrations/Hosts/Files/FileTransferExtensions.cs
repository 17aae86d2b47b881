using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Tests.Integrations.Hosts;

internal static class FileTransferExtensions
{
    /// <summary>Resolves the path and writes the file, as <c>write_file</c> does.</summary>
    public static async Task<WrittenFile> WriteTextAsync(
        this FileTransferService transfers,
        SshHost host,
        string path,
        string text,
        CancellationToken cancellationToken
    )
    {
        var destination = await transfers.ResolveDestinationAsync(host, path, allowExisting: true, cancellationToken);
        return await transfers.WriteAsync(host, destination, text, cancellationToken);
    }
}
