using System.Collections.Frozen;
using System.Net;
using System.Net.Sockets;

namespace Jarvis.Maintenance.Apps;

/// <summary>Where an app can be reached from outside its guest. Labels never contribute to it.</summary>
/// <param name="Host">An IP address.</param>
/// <param name="Port">The port on that address.</param>
/// <param name="Scheme">http, https or tcp.</param>
/// <param name="Known">The catalog's entry, if this is the port that it describes.</param>
internal sealed record AppAddress(IPAddress Host, int Port, string Scheme, KnownApp? Known)
{
    /// <summary>The ports that are taken for a web UI in an app that the catalog does not describe.</summary>
    private static readonly FrozenDictionary<int, string> WebPorts = new Dictionary<int, string>
    {
        [80] = "http",
        [443] = "https",
        [3000] = "http",
        [5000] = "http",
        [8000] = "http",
        [8080] = "http",
        [8081] = "http",
        [8443] = "https",
        [8888] = "http",
    }.ToFrozenDictionary();

    /// <summary>The link that opens the app, or null if it has no web UI.</summary>
    public string? Url => GetUrl(Known is null ? "/" : Known.Path);

    /// <summary>Returns null if the path is null or the port does not speak HTTP.</summary>
    public string? GetUrl(string? path) =>
        path is null || Scheme == "tcp" ? null : new UriBuilder(Scheme, Host.ToString(), Port, path).Uri.AbsoluteUri;

    /// <summary>Returns the app's main TCP port, or null if it listens only on loopback.</summary>
    public static AppAddress? Find(GuestApp app, string? guestAddress)
    {
        var known = AppCatalog.Find(app);
        return app
            .Ports.Where(port => port.Protocol == "tcp")
            .Select(port => Create(port, guestAddress, known))
            .OfType<AppAddress>()
            .OrderBy(address => (address.Known is null, address.Scheme == "tcp", address.Port))
            .ThenBy(address => address.Host.AddressFamily is AddressFamily.InterNetworkV6)
            .FirstOrDefault();
    }

    private static AppAddress? Create(AppPort port, string? guestAddress, KnownApp? known)
    {
        if (!IPAddress.TryParse(port.Address, out var bound) || !IPAddress.TryParse(guestAddress, out var guest))
        {
            return null;
        }

        var isEveryAddress =
            bound.Equals(IPAddress.IPv6Any)
            || (bound.Equals(IPAddress.Any) && guest.AddressFamily == bound.AddressFamily);
        if (!isEveryAddress && !bound.Equals(guest))
        {
            return null;
        }

        return known?.Port == port.InnerPort
            ? new(guest, port.Port, known.Scheme!, known)
            : new(guest, port.Port, WebPorts.GetValueOrDefault(port.InnerPort, "tcp"), null);
    }
}
