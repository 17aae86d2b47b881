using System.Globalization;
using System.Net;

namespace Jarvis.Maintenance.Apps;

/// <summary>Whether a section of a <see cref="GuestReport"/> could be read.</summary>
internal enum SectionStatus
{
    Failed,
    Ok,

    /// <summary>The engine or init system is not installed.</summary>
    Absent,

    /// <summary>The Docker daemon is not running.</summary>
    Stopped,
    TimedOut,
    TooLarge,
}

/// <summary>The rows of one section. Nothing may be concluded from a section that is not known.</summary>
internal sealed record ReportSection<T>(SectionStatus Status, IReadOnlyList<T> Items)
{
    public bool IsKnown => Status is SectionStatus.Ok or SectionStatus.Absent;
}

internal enum PackageSystem
{
    Apt,
    Apk,
    Dnf,
}

internal enum ServiceStatus
{
    Stopped,
    Running,
    Starting,

    /// <summary>It exited, and systemd is about to start it again.</summary>
    Restarting,

    /// <summary>A systemd service that ran once and stays active.</summary>
    Finished,
    Failed,
}

internal enum ServiceActivation
{
    Permanent,

    /// <summary>A socket or D-Bus starts it, and it may exit when it is idle.</summary>
    OnDemand,

    /// <summary>A one-shot or transient unit, or one that a timer or path starts.</summary>
    Job,
}

/// <summary>A systemd unit, with its suffix <c>.service</c>, or an OpenRC service.</summary>
internal sealed record GuestService(AppKind Kind, string Name, ServiceStatus Status)
{
    public int? ExitCode { get; init; }
    public bool OutOfMemory { get; init; }
    public int RestartCount { get; init; }

    /// <summary>Changes with every start.</summary>
    public string? Instance { get; init; }

    /// <summary>Known only while the service runs or has failed.</summary>
    public bool StartsAtBoot { get; init; }
    public ServiceActivation Activation { get; init; }
}

/// <summary>A listening socket. <c>Protocol</c> is <c>tcp</c> or <c>udp</c>.</summary>
internal sealed record ListeningPort(string Protocol, IPAddress Address, int Port)
{
    public const int FirstEphemeralPort = 32_768;

    /// <summary>The name of the process, without its arguments.</summary>
    public string? Process { get; init; }
    public string? Service { get; init; }
    public string? ContainerId { get; init; }

    /// <summary>The UDP socket of a client or resolver looks like that of a server, except for its random port.</summary>
    public bool MayBeClient() =>
        Protocol is "udp"
        && Port >= FirstEphemeralPort
        && !Infrastructure.Contains("udp", Process)
        && !Infrastructure.Contains("udp", Port.ToString(CultureInfo.InvariantCulture));
}

/// <summary>A port of an app in its guest. <c>InnerPort</c> is the port inside the container, or else the same port.</summary>
internal sealed record AppPort(string Protocol, string Address, int Port, int InnerPort);

/// <summary>The Compose labels of a container. An image can set them, so validate them before they reach a command.</summary>
internal sealed record ComposeLabels(
    string Project,
    string Service,
    IReadOnlyList<string> ConfigFiles,
    string? WorkingDirectory,
    bool IsOneOff
)
{
    /// <summary>The paths that were given with <c>--env-file</c>.</summary>
    public IReadOnlyList<string> EnvironmentFiles { get; init; } = [];
}

/// <summary>A Docker or Podman container. Every text is untrusted, and has been reduced to one printable line.</summary>
internal sealed record GuestContainer(AppKind Kind, string Id, string Name, string Image, string ImageId, string Status)
{
    private const int ShortIdLength = 12;

    public IReadOnlyList<string> RepoDigests { get; init; } = [];
    public string? Version { get; init; }
    public int ExitCode { get; init; }
    public bool OutOfMemory { get; init; }

    /// <summary>Why the engine could not start the container.</summary>
    public string? Error { get; init; }
    public int RestartCount { get; init; }
    public string? RestartPolicy { get; init; }

    /// <summary>By the guest's clock.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>By the guest's clock.</summary>
    public DateTimeOffset? FinishedAt { get; init; }
    public AppHealth Health { get; init; }

    /// <summary>The published ports, or the listening ports of a container in the guest's network.</summary>
    public IReadOnlyList<AppPort> Ports { get; init; } = [];
    public string? NetworkMode { get; init; }
    public ComposeLabels? Compose { get; init; }

    /// <summary>The systemd unit that runs a Podman container.</summary>
    public string? Unit { get; init; }

    /// <summary>Such as <c>shop_api.1</c>. Swarm never restarts a task: it starts a new one in the slot, and keeps the old.</summary>
    public string? SwarmSlot { get; init; }

    /// <summary>Whether it has joined the other's network, which it loses when the other restarts.</summary>
    public bool UsesNetworkOf(GuestContainer? other) =>
        other?.Kind == Kind
        && other.Id != Id
        && NetworkMode?.Split(':', 2) is ["container", { Length: > 0 } owner]
        && (
            owner == other.Name
            || (owner.Length >= ShortIdLength && other.Id.StartsWith(owner, StringComparison.Ordinal))
        );
}

/// <summary>The community script that installed the guest.</summary>
internal sealed record CommunityScript(string Name, string? Version);

/// <summary>What the discovery script found in a guest.</summary>
internal sealed record GuestReport(
    ReportSection<GuestService> Services,
    ReportSection<ListeningPort> Ports,
    ReportSection<GuestContainer> Docker,
    ReportSection<GuestContainer> Podman
)
{
    public DateTimeOffset? GuestTime { get; init; }

    /// <summary>The UDP sockets that may be those of clients. <see cref="Ports"/> leaves them out.</summary>
    public IReadOnlyList<ListeningPort> EphemeralPorts { get; init; } = [];

    /// <summary><see cref="AppKind.Systemd"/>, <see cref="AppKind.Openrc"/> or null.</summary>
    public AppKind? InitSystem { get; init; }
    public PackageSystem? PackageSystem { get; init; }
    public string? MacAddress { get; init; }

    /// <summary>The most likely LAN address comes first.</summary>
    public IReadOnlyList<IPAddress> Addresses { get; init; } = [];
    public CommunityScript? Script { get; init; }

    /// <summary>The simulator wrote the report, so its addresses must not be contacted.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>The containers of both engines, without the Swarm tasks that have a successor.</summary>
    public IEnumerable<GuestContainer> Containers =>
        Docker
            .Items.GroupBy(container => container.SwarmSlot ?? container.Id, StringComparer.Ordinal)
            .Select(tasks => tasks.MaxBy(task => (task.Status is "running", task.StartedAt ?? task.FinishedAt))!)
            .Concat(Podman.Items);

    /// <summary>
    /// Returns the status of Docker's own service, or null without an init system. systemd lists every failed unit, but
    /// not one that is stopped and disabled or masked.
    /// </summary>
    public ServiceStatus? GetDockerServiceStatus() =>
        Services.Status is SectionStatus.Absent
            ? null
            : Services
                .Items.FirstOrDefault(s => AppText.GetShortName(s.Name) is "docker" or "snap.docker.dockerd")
                ?.Status
                ?? ServiceStatus.Stopped;

    /// <summary>Returns a sentence for each section that is not known.</summary>
    public IReadOnlyList<string> DescribeUnknownSections() =>
        [
            .. new[]
            {
                DescribeUnknown(AppKind.Docker),
                DescribeUnknown(AppKind.Podman),
                DescribeUnknown(AppKind.Systemd),
                Ports.IsKnown ? null : "The listening ports could not be read.",
            }.OfType<string>(),
        ];

    /// <summary>Explains why apps of this kind are not known. Returns null if they are.</summary>
    public string? DescribeUnknown(AppKind kind) =>
        kind switch
        {
            AppKind.Docker => Describe("Docker", Docker.Status),
            AppKind.Podman => Describe("Podman", Podman.Status),
            _ => Describe(InitSystem is AppKind.Openrc ? "OpenRC" : "systemd", Services.Status),
        };

    private static string? Describe(string program, SectionStatus status) =>
        status switch
        {
            SectionStatus.Ok or SectionStatus.Absent => null,
            SectionStatus.Stopped => $"{program} is not running.",
            SectionStatus.TimedOut => $"{program} did not answer.",
            SectionStatus.TooLarge => $"{program} has more than 200 containers. Remove unused containers.",
            _ => $"{program} returned an error.",
        };
}
