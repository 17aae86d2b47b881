using System.Net.NetworkInformation;

namespace Jarvis.Integrations.Clusters;

/// <summary>The identifiers of the machine that Jarvis runs on, for finding it in a cluster.</summary>
/// <param name="Addresses">Its IP addresses, without loopback.</param>
/// <param name="MacAddresses">Its MAC addresses, such as <c>BC:24:11:AA:BB:CC</c>.</param>
/// <param name="Uuid">The SMBIOS UUID of a VM; null if it cannot be read.</param>
/// <param name="GuestKind">The type of guest that it may be; null for a physical machine.</param>
internal sealed record LocalMachine(
    IReadOnlyList<string> Addresses,
    IReadOnlyList<string> MacAddresses,
    string? Uuid,
    GuestType? GuestKind
)
{
    private const int MacAddressLength = 6;

    /// <summary>Whether Jarvis runs in Docker, Podman or Kubernetes, which hide the identifiers of the machine.</summary>
    public bool IsInAppContainer { get; init; }

    public static LocalMachine Read()
    {
        var interfaces = NetworkInterface
            .GetAllNetworkInterfaces()
            .Where(i => i.NetworkInterfaceType is not NetworkInterfaceType.Loopback)
            .ToList();
        return new(
            [
                .. interfaces
                    .SelectMany(i => i.GetIPProperties().UnicastAddresses)
                    .Select(a => a.Address.ToString())
                    .Distinct(),
            ],
            [
                .. interfaces
                    .Select(i => i.GetPhysicalAddress().GetAddressBytes())
                    .Where(m => m.Length == MacAddressLength && m.Any(b => b != 0))
                    .Select(m => BitConverter.ToString(m).Replace('-', ':'))
                    .Distinct(),
            ],
            ReadFirstLine("/sys/class/dmi/id/product_uuid"),
            DetectGuestType()
        )
        {
            IsInAppContainer =
                File.Exists("/.dockerenv")
                || File.Exists("/run/.containerenv")
                || Directory.Exists("/run/secrets/kubernetes.io"),
        };
    }

    private static GuestType? DetectGuestType()
    {
        if (ReadFirstLine("/run/systemd/container") == "lxc")
        {
            return GuestType.Container;
        }

        return ReadFirstLine("/sys/class/dmi/id/sys_vendor") == "QEMU" ? GuestType.Vm : null;
    }

    private static string? ReadFirstLine(string file)
    {
        try
        {
            return File.ReadLines(file).FirstOrDefault()?.Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
