using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

public enum PortState
{
    Open,

    /// <summary>The connection was refused, there is no route, or the TLS handshake failed.</summary>
    Closed,
    TimedOut,
}

/// <summary>A server's certificate. It is not validated.</summary>
public sealed record ProbedCertificate(
    string Subject,
    string Issuer,
    IReadOnlyList<string> Names,
    DateTimeOffset ExpiresAt
);

/// <summary>The answer of a port. <c>httpStatus</c> is missing if no HTTP server answered.</summary>
public sealed record PortAnswer(
    PortState State,
    [Unit(UnitKind.Identifier)] int? HttpStatus,
    [Unit(UnitKind.Seconds)] double? DurationSeconds,
    ProbedCertificate? Certificate
);

/// <summary>Connects to a port from inside a guest. It sends at most one <c>HEAD</c> request, and follows no redirect.</summary>
internal sealed partial class GuestPortProber(GuestScriptRunner scripts)
{
    private static readonly string Script = GuestScript.ReadResource("guest-probe.sh");

    /// <param name="handle">The guest that connects.</param>
    /// <param name="address">A URL with the scheme <c>http</c>, <c>https</c> or <c>tcp</c>. The caller decides whether it is allowed.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="WrongStateException">The guest cannot run the probe. The message says what to do.</exception>
    public async Task<PortAnswer> ProbeAsync(GuestHandle handle, Uri address, CancellationToken cancellationToken)
    {
        var request = $"HEAD {address.PathAndQuery} HTTP/1.1\r\nHost: {address.Authority}\r\nConnection: close\r\n\r\n";
        var script = new GuestScript(
            Script,
            address.Scheme,
            address.IdnHost,
            address.Port.ToString(CultureInfo.InvariantCulture)
        )
        {
            Data = address.Scheme is "tcp" ? default : Encoding.UTF8.GetBytes(request),
        };
        var output = await scripts.QueryAsync(handle, script, cancellationToken);
        var result = ResultLines().Match(output);
        var status = StatusLine().Match(output);
        var certificate = ParseCertificate(output);
        var state = result.Groups["state"].Value switch
        {
            _ when status.Success || certificate is not null => PortState.Open,
            "open" => PortState.Open,
            "closed" => PortState.Closed,
            "timeout" => PortState.TimedOut,
            _ => throw GuestScriptRunner.CreateError(
                handle,
                address.Scheme is "https"
                    ? "Install openssl in the guest to probe HTTPS."
                    : "Install bash in the guest to probe a port."
            ),
        };
        return new(
            state,
            status.Success ? int.Parse(status.Groups["code"].ValueSpan, CultureInfo.InvariantCulture) : null,
            result.Groups["after"].Success ? Math.Round(GetSeconds("after") - GetSeconds("before"), 2) : null,
            certificate
        );

        double GetSeconds(string name) => double.Parse(result.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
    }

    private static ProbedCertificate? ParseCertificate(string output)
    {
        if (!PemEncoding.TryFind(output, out _))
        {
            return null;
        }

        try
        {
            using var certificate = X509Certificate2.CreateFromPem(output);
            var names = certificate
                .Extensions.OfType<X509SubjectAlternativeNameExtension>()
                .SelectMany(extension => extension.EnumerateDnsNames());
            return new(
                certificate.Subject,
                certificate.Issuer,
                [.. names.Take(20)],
                certificate.NotAfter.ToUniversalTime()
            );
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    [GeneratedRegex(
        @"\Aresult (?<state>[a-z]+)\n(?:time (?<before>[0-9]{1,12}\.[0-9]+) (?<after>[0-9]{1,12}\.[0-9]+))?"
    )]
    private static partial Regex ResultLines();

    [GeneratedRegex(@"^HTTP/[0-9.]* (?<code>[0-9]{3})", RegexOptions.Multiline)]
    private static partial Regex StatusLine();
}
