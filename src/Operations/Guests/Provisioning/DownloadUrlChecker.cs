using System.Net;
using System.Net.Sockets;
using Jarvis.Platform.WebAccess;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Operations.Guests;

/// <summary>Applies the egress policy to a URL that a node will download.</summary>
internal sealed class DownloadUrlChecker(IOptions<EgressOptions> options, HostResolver hostResolver, TimeProvider time)
{
    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(5);
    private readonly UrlPolicy _policy = new(options.Value.Internal);

    /// <summary>Checks the URL without any network traffic. A plan uses this, because a DNS query can carry data out.</summary>
    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    public void Validate(PublicUrl url) => _policy.Judge(url.Value);

    /// <summary>Refuses a host that resolves to a private address and is not on the allowlist.</summary>
    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    public async Task ValidateAddressesAsync(PublicUrl url, CancellationToken cancellationToken)
    {
        if (_policy.Judge(url.Value) || url.Value.HostNameType is not UriHostNameType.Dns)
        {
            return;
        }

        IPAddress[] addresses;
        try
        {
            addresses = await hostResolver
                .Resolve(url.Value.IdnHost, cancellationToken)
                .WaitAsync(LookupTimeout, time, cancellationToken);
        }
        catch (Exception e) when (e is SocketException or TimeoutException)
        {
            // A name that only the node can resolve may be internal, so the policy refuses it.
            addresses = [];
        }

        _policy.Judge(url.Value.IdnHost, url.Value.Port, addresses);
    }
}
