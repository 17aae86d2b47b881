using System.Globalization;
using System.Net;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>Derives the checks that could suit an app, without any network traffic.</summary>
internal static class CheckCandidates
{
    /// <summary>Returns the checks to try, best first: the health path, the start page, the port.</summary>
    public static IReadOnlyList<ServiceCheckSettings> Create(CurrentApp app, AppAddress address)
    {
        var name = AppText.GetDisplayName(app.App.Name);
        // A certificate is never issued for the guest's address, and a redirect may lead to a sign-in elsewhere.
        var http = new[] { address.GetUrl(address.Known?.HealthPath), address.Url }
            .OfType<string>()
            .Distinct()
            .Select(url => new ServiceCheckSettings(
                name,
                ServiceCheckKind.Http,
                url,
                VerifyCertificate: false,
                CertificateWarningDays: 0
            ));
        return
        [
            .. http.Append(new(name, ServiceCheckKind.Tcp, address.Host.ToString(), address.Port))
                .Where(settings => ServiceCheckValidator.GetError(settings) is null),
        ];
    }

    /// <summary>Whether a check of the app's guest already tests the app's port. A host name may stand for the guest.</summary>
    public static bool Covers(ServiceCheckSettings check, AppAddress address)
    {
        var (host, port) = check.Kind switch
        {
            ServiceCheckKind.Http when Uri.TryCreate(check.Target, UriKind.Absolute, out var url) => (
                url.Host,
                url.Port
            ),
            ServiceCheckKind.Tcp or ServiceCheckKind.Dns => (check.Target, check.Port ?? 53),
            _ => ("", 0),
        };
        return port == address.Port
            && (!IPAddress.TryParse(host, out var ip) || ip.Equals(address.Host) || IPAddress.IsLoopback(ip));
    }

    /// <summary>Adds the port to a name that another check of the guest has.</summary>
    public static ServiceCheckSettings Rename(ServiceCheckSettings settings, int port, HashSet<string> usedNames) =>
        usedNames.Add(settings.Name)
            ? settings
            : settings with
            {
                Name = string.Create(CultureInfo.InvariantCulture, $"{settings.Name} ({port})"),
            };
}
