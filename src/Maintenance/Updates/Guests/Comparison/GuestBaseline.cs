using System.Net;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// What worked in a guest before its update. A rollback destroys data, so whatever can end for another reason is left out.
/// <c>Gaps</c> has a sentence for each part of the guest that could not be read.
/// </summary>
internal sealed record GuestBaseline(IReadOnlyList<WatchedItem> Items, IReadOnlyList<string> Gaps)
{
    /// <summary>DNS resolvers and RPC clients bind random UDP ports, from here on.</summary>
    private const int FirstRandomUdpPort = 600;
    public const int MaxListedNames = 8;

    private static readonly int[] DhcpClientPorts = [68, 546];

    /// <summary>Changes when the Docker daemon restarts.</summary>
    public string? DockerInstance { get; init; }

    /// <summary>The containers that the update has replaced. The comparison verifies the update only if it covers them.</summary>
    public IReadOnlyList<string> UpdatedContainers { get; init; } = [];

    /// <summary>The containers that the update has created again, if it changed nothing else. Otherwise null.</summary>
    public IReadOnlyList<string>? TouchedContainers { get; init; }

    /// <summary>Keeps what ran in both reports without a restart, which leaves out short jobs and restart loops.</summary>
    public static GuestBaseline Create(GuestReport earlier, GuestReport report)
    {
        var running = report.Services.Items.Where(s => s.Status is ServiceStatus.Running).ToList();
        var runningNames = running.Select(s => s.Name).ToHashSet(StringComparer.Ordinal);
        var owners = report.Ports.Items.Select(p => p.Service).ToHashSet(StringComparer.Ordinal);
        var services = running
            .Where(service => IsWatched(service, earlier))
            .ToDictionary(
                service => service.Name,
                WatchedItem (service) =>
                    new WatchedService(service, owners.Contains(service.Name), runningNames)
                    {
                        StartsAtBoot = service.StartsAtBoot,
                    },
                StringComparer.Ordinal
            );
        var containers = report
            .Containers.Where(container => IsWatched(container, earlier))
            .Select(container => (Container: container, Item: Watch(container, report)))
            .ToList();
        var ports =
            from port in report.Ports.Items
            where IsWatched(port, earlier)
            let container = containers.Find(c => Owns(c.Container, port)).Item
            let isOfContainer = port.ContainerId is not null || Infrastructure.Contains("process", port.Process)
            let owner = container ?? (isOfContainer ? null : services.GetValueOrDefault(port.Service ?? ""))
            // With systemd, a process outside the services belongs to a user's session.
            where
                owner is not null
                || (!isOfContainer && port.Service is null && report.InitSystem is not AppKind.Systemd)
            group (port.Address, Owner: owner) by (port.Protocol, port.Port) into sockets
            select new WatchedPort(
                sockets.Key.Protocol,
                sockets.Key.Port,
                wasExposed: sockets.Any(socket => !IPAddress.IsLoopback(socket.Address)),
                [.. sockets.Select(socket => socket.Owner).OfType<WatchedItem>().Distinct()]
            )
            {
                StartsAtBoot = sockets.All(socket => socket.Owner?.StartsAtBoot is true),
                EndsWithDocker = sockets.Any(socket => socket.Owner?.EndsWithDocker is true),
            };
        // A daemon that is stopped has no running containers, so nothing is missing.
        var readable =
            report.Docker.Status is SectionStatus.Stopped
                ? report with
                {
                    Docker = new(SectionStatus.Absent, []),
                }
                : report;
        return new(
            [.. services.Values, .. containers.Select(c => c.Item), .. ports],
            readable.DescribeUnknownSections()
        )
        {
            DockerInstance = FindDocker(report)?.Instance,
        };
    }

    public static GuestService? FindDocker(GuestReport report) =>
        report.Services.Items.FirstOrDefault(service => AppText.GetShortName(service.Name) is "docker");

    /// <summary>Returns "2 services (nginx, ssh), 1 port (80/tcp)".</summary>
    public static string Describe(IEnumerable<WatchedItem> items) =>
        string.Join(
            ", ",
            from item in items
            group item.Name by item.Kind into names
            select $"{Plural.Format(names.Count(), names.Key)} ({NameList.Format([.. names], MaxListedNames)})"
        );

    private static bool IsWatched(GuestService service, GuestReport earlier) =>
        service.Activation is not ServiceActivation.Job
        && (service.Activation is not ServiceActivation.OnDemand || service.StartsAtBoot)
        && !Infrastructure.Contains("session", AppText.GetShortName(service.Name))
        && (
            !earlier.Services.IsKnown
            || earlier.Services.Items.Any(s =>
                s.Name == service.Name && s.Status is ServiceStatus.Running && s.Instance == service.Instance
            )
        );

    private static bool IsWatched(GuestContainer container, GuestReport earlier) =>
        container.Status is "running"
        && container.Health is not AppHealth.Unhealthy
        && container.Compose?.IsOneOff is not true
        && !Infrastructure.Contains("image", ImageReference.Parse(container.Image).Repository)
        && (
            earlier.DescribeUnknown(container.Kind) is not null
            || earlier.Containers.Any(c =>
                c.Id == container.Id && c.Status is "running" && c.StartedAt == container.StartedAt
            )
        );

    private static bool IsWatched(ListeningPort port, GuestReport earlier) =>
        port.Process is not null
        && !IsOfLoginSession(port)
        && port.Port < ListeningPort.FirstEphemeralPort
        && (port.Protocol is "tcp" || (port.Port < FirstRandomUdpPort && !DhcpClientPorts.Contains(port.Port)))
        && (!earlier.Ports.IsKnown || earlier.Ports.Items.Any(p => p.Protocol == port.Protocol && p.Port == port.Port));

    /// <summary>A program that a user started over SSH, or a forwarded port. Neither returns after a reboot.</summary>
    private static bool IsOfLoginSession(ListeningPort port) =>
        Infrastructure.Contains("login", AppText.GetShortName(port.Service ?? ""))
        && (!Infrastructure.Contains("login", port.Process) || IPAddress.IsLoopback(port.Address));

    private static bool Owns(GuestContainer container, ListeningPort port) =>
        container.Ports.Any(own => own.Protocol == port.Protocol && own.Port == port.Port);

    private static WatchedContainer Watch(GuestContainer container, GuestReport report)
    {
        var restarts = container.RestartPolicy is "always" or "unless-stopped" || container.SwarmSlot is not null;
        if (container.Kind is AppKind.Docker)
        {
            return new WatchedContainer(container)
            {
                StartsAtBoot = restarts && FindDocker(report)?.StartsAtBoot is not false,
                EndsWithDocker = !restarts,
            };
        }

        // Podman has no daemon. Its containers start at boot through their own unit, or through podman-restart.
        return new WatchedContainer(container)
        {
            StartsAtBoot = report.Services.Items.Any(service =>
                service.Name == container.Unit
                    ? service.StartsAtBoot
                    : container.RestartPolicy is "always"
                        && service is { Name: "podman-restart.service", Status: ServiceStatus.Finished }
            ),
        };
    }
}
