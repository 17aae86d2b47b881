using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

public enum PortProtocol
{
    Http,
    Https,
    Tcp,
}

/// <summary>Builds the URL of a guest's port from a tool's arguments.</summary>
internal static partial class PortUrl
{
    public const string PathDescription = "for HTTP, without a query";

    /// <exception cref="WrongStateException">The path is not a plain one.</exception>
    public static Uri Create(PortProtocol protocol, string host, int port, string path)
    {
        if (!PathPattern().IsMatch(path) || (protocol is PortProtocol.Tcp && path is not "/"))
        {
            throw new WrongStateException(
                "The path is only for HTTP. It starts with /, and has only letters, digits and the characters / . _ ~ -",
                "path"
            )
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        return new UriBuilder(protocol.ToString(), host, port, path).Uri;
    }

    [GeneratedRegex(@"\A/[A-Za-z0-9/._~\-]*\z")]
    private static partial Regex PathPattern();
}
