using System.Globalization;
using System.Net;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Finds the ways in which other computers can write to a guest. Jarvis cannot see a write, so every reachable app counts
/// unless it is known to store nothing. SSH is left to the guest's log of logins, because nearly every guest has it.
/// </summary>
internal static class WriteExposure
{
    private const int SshPort = 22;

    /// <summary>The networks in which a container is reachable only through the ports of its guest.</summary>
    private static readonly string[] InternalNetworks =
    [
        "bridge",
        "default",
        "host",
        "none",
        "podman",
        "slirp4netns",
        "pasta",
        "container",
    ];

    /// <summary>Returns a clause that follows "because", or null if the report shows no way in.</summary>
    public static string? Find(GuestReport report)
    {
        if (
            ListOpenPorts(report).Where(open => !IsSsh(open)).Select(open => FormatPort(open.Port)).FirstOrDefault() is
            { } port
        )
        {
            return $"it serves data to other computers on port {port} and can accept writes";
        }

        var containers = report.Containers.Where(container => container.Status is "running" or "restarting").ToList();
        var programs = report
            .Services.Items.Where(service => service.Status is ServiceStatus.Running)
            .Select(service => AppText.GetShortName(service.Name))
            .Concat(containers.Select(GetProgram));
        if (programs.FirstOrDefault(program => Infrastructure.Contains("tunnel", program)) is { } tunnel)
        {
            return $"it can accept writes through {UpdateText.ShowName(tunnel)}";
        }

        return containers.Find(MayHaveOwnAddress) is { } attached
            ? $"the container {UpdateText.ShowName(attached.Name)} may accept writes at an address of its own"
            : null;
    }

    /// <summary>
    /// Returns the current report with the ephemeral ports that have proved to be those of servers: a client would have
    /// received another port when its service restarted.
    /// </summary>
    public static GuestReport AddFixedPorts(GuestReport earlier, GuestReport current)
    {
        var fixedPorts =
            from port in current.EphemeralPorts.Intersect(earlier.EphemeralPorts)
            let before = FindInstance(earlier, port)
            let after = FindInstance(current, port)
            where before is not null && after is not null && before != after
            select port;
        return current with { Ports = current.Ports with { Items = [.. current.Ports.Items, .. fixedPorts] } };
    }

    /// <summary>Whether the report has everything that <see cref="Find"/> needs. A stopped Docker runs no container.</summary>
    public static bool IsComplete(GuestReport report) =>
        report is { Ports.IsKnown: true, Services.IsKnown: true, Podman.IsKnown: true }
        && (report.Docker.IsKnown || report.Docker.Status is SectionStatus.Stopped);

    public static IEnumerable<int> ListSshPorts(GuestReport report) =>
        ListOpenPorts(report).Where(IsSsh).Select(open => open.Port).Distinct();

    private static string? FindInstance(GuestReport report, ListeningPort port) =>
        report.Services.Items.FirstOrDefault(service => service.Name == port.Service)?.Instance;

    /// <summary>With socket activation, systemd holds the port.</summary>
    private static bool IsSsh(OpenPort open) =>
        !open.IsOfContainer
        && (Infrastructure.Contains("login", open.Program) || open is { Program: "systemd", Port: SshPort });

    private static IEnumerable<OpenPort> ListOpenPorts(GuestReport report)
    {
        var published = (
            from container in report.Containers
            from port in container.Ports
            select new OpenPort(IPAddress.Parse(port.Address), port.Port, GetProgram(container), IsOfContainer: true)
        ).ToList();
        var sockets =
            from socket in report.Ports.Items
            // The process behind a published port is only the engine's proxy.
            where
                (socket.Process is not null && !Infrastructure.Contains("process", socket.Process))
                || !published.Exists(open => open.Port == socket.Port)
            select new OpenPort(socket.Address, socket.Port, socket.Process, socket.ContainerId is not null);
        return from open in published.Concat(sockets)
            where !IPAddress.IsLoopback(open.Address)
            where
                !Infrastructure.Contains("readonly", open.Program)
                && !Infrastructure.Contains("readonly", FormatPort(open.Port))
            select open;
    }

    /// <summary>A container in a macvlan or ipvlan network publishes no port. A report has only the network's name.</summary>
    private static bool MayHaveOwnAddress(GuestContainer container) =>
        container.NetworkMode is { Length: > 0 } network
        && !InternalNetworks.Contains(network.Split(':')[0])
        && network != $"{container.Compose?.Project}_default"
        && !Infrastructure.Contains("readonly", GetProgram(container));

    private static string GetProgram(GuestContainer container) =>
        ImageReference.Parse(container.Image).Repository.Split('/')[^1];

    private static string FormatPort(int port) => port.ToString(CultureInfo.InvariantCulture);

    private sealed record OpenPort(IPAddress Address, int Port, string? Program, bool IsOfContainer);
}
