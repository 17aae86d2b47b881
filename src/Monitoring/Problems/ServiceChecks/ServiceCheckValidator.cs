using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Validates the settings of a check, without any network traffic.</summary>
internal static partial class ServiceCheckValidator
{
    private const int MaxNameLength = 60;
    private const int MaxTargetLength = 2_000;
    private const int MaxTextLength = 200;

    /// <summary>Returns the first error, or null if the settings are valid.</summary>
    public static string? GetError(ServiceCheckSettings? settings) =>
        settings is null ? "settings is required." : GetCommonError(settings) ?? GetKindError(settings);

    private static string? GetCommonError(ServiceCheckSettings settings) =>
        settings switch
        {
            // The JSON converter combines a list such as "dns, docker" into an undefined value.
            _ when !Enum.IsDefined(settings.Kind) => "The kind must be http, tcp, dns, ping, systemd or docker.",
            _ when !IsLine(settings.Name, MaxNameLength) =>
                $"The name must be one line of 1 to {MaxNameLength} characters.",
            _ when !IsLine(settings.Target, MaxTargetLength) =>
                $"The target must be one line of 1 to {MaxTargetLength} characters.",
            { ExpectedText: { } text } when !IsLine(text, MaxTextLength) =>
                $"The expected text must be one line of 1 to {MaxTextLength} characters.",
            { IntervalSeconds: < 10 or > 86_400 } => "The interval must be 10 to 86400 seconds.",
            { IntervalSeconds: < 30 } when settings.RunsInGuest() =>
                "The interval of a check inside a guest must be at least 30 seconds.",
            { TimeoutSeconds: < 1 or > 30 } => "The timeout must be 1 to 30 seconds.",
            { FailureThreshold: < 1 or > 20 } => "The failure threshold must be 1 to 20.",
            { CertificateWarningDays: < 0 or > 365 } => "The certificate warning must be 0 to 365 days.",
            { Port: < 1 or > 65_535 } => "The port must be 1 to 65535.",
            { ExpectedStatus: < 200 or > 599 } => "The expected status must be 200 to 599.",
            { Port: not null, Kind: not (ServiceCheckKind.Tcp or ServiceCheckKind.Dns) } =>
                "Only TCP and DNS checks have a port. For HTTP, put the port in the URL.",
            { ExpectedStatus: not null, Kind: not ServiceCheckKind.Http } =>
                "Only HTTP checks have an expected status.",
            { FollowRedirects: true, Kind: not ServiceCheckKind.Http } => "Only HTTP checks follow redirects.",
            { FollowRedirects: true, ExpectedStatus: { } status } when HttpProbe.IsRedirect(status) =>
                $"A check that follows redirects never ends with status {status}. Turn off following redirects.",
            { ExpectedText: not null, Kind: not (ServiceCheckKind.Http or ServiceCheckKind.Dns) } =>
                "Only HTTP and DNS checks have an expected text.",
            { Kind: not ServiceCheckKind.Dns } when (settings.DnsName ?? settings.DnsRecordType) is not null =>
                "Only DNS checks have a name to look up and a record type.",
            _ => null,
        };

    private static string? GetKindError(ServiceCheckSettings settings) =>
        settings.Kind switch
        {
            ServiceCheckKind.Http => ExternalAddress.GetError(RemoveFragment(settings.Target), sendsSecret: false)
                ?? GetHostError(new Uri(settings.Target).Host),
            ServiceCheckKind.Tcp when settings.Port is null => "A TCP check needs a port.",
            ServiceCheckKind.Dns when !HostNames.IsValid(settings.DnsName) =>
                "A DNS check needs a valid name to look up, such as nas.home.arpa.",
            ServiceCheckKind.Dns when settings.DnsRecordType is { } type && !DnsProbe.RecordTypes.Contains(type) =>
                $"The record type must be one of {string.Join(", ", DnsProbe.RecordTypes)}.",
            ServiceCheckKind.Dns
                when settings.DnsRecordType is null or "A"
                    && NumericHost.GetError(settings.ExpectedText) is { } error => error,
            ServiceCheckKind.Tcp or ServiceCheckKind.Dns or ServiceCheckKind.Ping => GetHostError(settings.Target),
            ServiceCheckKind.Systemd when !UnitPattern().IsMatch(settings.Target) =>
                "The target must be the name of one systemd unit, such as nginx.service.",
            ServiceCheckKind.Docker when !ContainerPattern().IsMatch(settings.Target) =>
                "The target must be the name or ID of one Docker container.",
            _ => null,
        };

    // A URL that was copied from a browser often has a fragment, which is never sent to the server.
    private static string RemoveFragment(string url) => url.Split('#')[0];

    private static string? GetHostError(string host)
    {
        // IPAddress also parses "[::1]:80", and would drop the port.
        if (!host.Contains("]:", StringComparison.Ordinal) && IPAddress.TryParse(host, out var address))
        {
            return AddressGuard.IsAllowed(address) ? NumericHost.GetError(host) : AddressGuard.Refusal;
        }

        return HostNames.IsValid(host)
            ? NumericHost.GetError(host)
            : "The host must be an IP address or an ASCII host name, without a scheme, port or path.";
    }

    private static bool IsLine(string? text, int maxLength) =>
        !string.IsNullOrWhiteSpace(text) && text.Length <= maxLength && !text.Any(char.IsControl);

    // Neither an option nor a glob can match.
    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9:_.@\\\-]{0,254}\z")]
    private static partial Regex UnitPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.\-]{0,254}\z")]
    private static partial Regex ContainerPattern();
}
