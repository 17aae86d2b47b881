using System.Text.RegularExpressions;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>The login page is about 3 KiB, plus a consent banner of up to 64 KiB.</summary>
    private const int MaxLoginPageLength = 256 * 1024;

    /// <summary>
    /// Reads a node's pve-manager version, such as <c>8.4.1</c> or <c>7.4-20</c>, from its login page. No credential is sent.
    /// </summary>
    /// <returns>Null if the page cannot be read in time or names no version, as behind some reverse proxies.</returns>
    public static async Task<string?> DetectVersionAsync(
        Uri endpoint,
        string fingerprint,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var timeoutSource = new RequestTimeoutSource(timeout, TimeProvider.System, cancellationToken);
        using var connection = ConnectAnonymously(endpoint, fingerprint, timeout);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(endpoint, "/"));
            using var response = await connection.Reads.SendAsync(request, timeoutSource.Token);
            using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(timeoutSource.Token));
            var page = new char[MaxLoginPageLength];
            var length = await reader.ReadBlockAsync(page, timeoutSource.Token);
            var match = ManagerScript().Match(new string(page, 0, length));
            return match.Success ? match.Groups["version"].Value : null;
        }
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or InvalidDataException
                || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            return null;
        }
    }

    // The page's other "ver" parameters are the versions of ExtJS and the widget toolkit.
    [GeneratedRegex(@"/pvemanagerlib\.js\?ver=(?<version>[0-9]{1,3}(?:[.-][0-9]{1,4}){1,3})")]
    private static partial Regex ManagerScript();
}
