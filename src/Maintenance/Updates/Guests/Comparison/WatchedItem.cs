using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Updates;

/// <summary>A service, container or port that worked before an update, and should work after it.</summary>
internal abstract class WatchedItem(string kind, string name)
{
    /// <summary>An app that had restarted this often before the update restarts by design.</summary>
    private const int RoutineRestarts = 3;

    /// <summary>service, container or port.</summary>
    public string Kind => kind;
    public string Name => name;
    public string Id => $"{kind} {name}";
    public required bool StartsAtBoot { get; init; }

    /// <summary>Whether a restart of the Docker daemon ends it for good, because it has no restart policy.</summary>
    public bool EndsWithDocker { get; init; }

    /// <param name="report">The guest's current report.</param>
    /// <param name="previous">The report of the previous round, if any.</param>
    public abstract ServiceCheckRun Check(GuestReport report, GuestReport? previous);

    /// <summary>Whether an item that passes its check does so only because it may end.</summary>
    public virtual bool HasEnded(GuestReport report) => false;

    /// <summary>Whether its failure points to the update, and not to a user or another cause.</summary>
    /// <param name="report">The report in which it fails.</param>
    /// <param name="touched">The only containers that the update changed. Null if it changed the system.</param>
    public virtual bool IsEvidence(GuestReport report, IReadOnlyCollection<string>? touched) => touched is null;

    public ServiceCheckRun Pass() => new(Id, Name, ServiceCheckStatus.Passing, "");

    public ServiceCheckRun Unknown(string reason) => new(Id, Name, ServiceCheckStatus.Unknown, reason);

    protected ServiceCheckRun Fail(string predicate) =>
        new(Id, Name, ServiceCheckStatus.Failing, $"The {Kind} {Name} {predicate}.");

    /// <summary>An app that crashes every few seconds is running at most moments, but its restart count rises.</summary>
    protected static bool IsLooping(int beforeUpdate, int? previous, int current) =>
        beforeUpdate < RoutineRestarts && current > previous;
}

/// <param name="before">The service before the update.</param>
/// <param name="hasPorts">Whether it listened on a port.</param>
/// <param name="runningBefore">The names of all services that ran before the update.</param>
internal sealed partial class WatchedService(GuestService before, bool hasPorts, IReadOnlySet<string> runningBefore)
    : WatchedItem("service", UpdateText.ShowName(AppText.GetShortName(before.Name)))
{
    [GeneratedRegex(@"[0-9]+(?:\.[0-9]+)*")]
    private static partial Regex Version { get; }

    /// <summary>It exits when it is idle, or it is a job that a user started.</summary>
    private bool MayExit => before.Activation is ServiceActivation.OnDemand || !(StartsAtBoot || hasPorts);

    public override ServiceCheckRun Check(GuestReport report, GuestReport? previous)
    {
        if (report.Services.Status is not SectionStatus.Ok)
        {
            return Unknown("The services could not be read.");
        }

        var current = report.Services.Items.FirstOrDefault(service => service.Name == before.Name);
        if (current?.Status is not ServiceStatus.Running)
        {
            current = report.Services.Items.FirstOrDefault(IsSuccessor) ?? current;
        }

        var earlierCount = previous?.Services.Items.FirstOrDefault(s => s.Name == current?.Name)?.RestartCount;
        return current?.Status switch
        {
            ServiceStatus.Failed => Fail("has failed"),
            ServiceStatus.Restarting when hasPorts || current.ExitCode is not 0 => Fail("keeps restarting"),
            ServiceStatus.Running when IsLooping(before.RestartCount, earlierCount, current.RestartCount) => Fail(
                "keeps restarting"
            ),
            ServiceStatus.Starting when !MayExit => Fail("has not finished starting"),
            ServiceStatus.Stopped when !MayExit => Fail("is not running"),
            // An upgrade can remove or rename a service on purpose. Its ports are compared by themselves.
            _ => Pass(),
        };
    }

    public override bool HasEnded(GuestReport report) =>
        !report.Services.Items.Any(service => service.Name == before.Name && service.Status is ServiceStatus.Running);

    /// <summary>Such as php8.3-fpm for php8.2-fpm. worker@2 does not replace worker@1 if both were running.</summary>
    private bool IsSuccessor(GuestService service) =>
        service.Status is ServiceStatus.Running
        && !runningBefore.Contains(service.Name)
        && Version.Replace(service.Name, "") == Version.Replace(before.Name, "");
}

internal sealed class WatchedContainer(GuestContainer before)
    : WatchedItem("container", UpdateText.ShowName(before.SwarmSlot ?? before.Name))
{
    public GuestContainer Before => before;

    /// <summary>Nothing marks it as a server, so it can be a job that ends, and is then removed.</summary>
    private bool MayExit =>
        before.RestartPolicy is not ("always" or "unless-stopped")
        && before.Unit is null
        && before.SwarmSlot is null
        && before.Ports.Count == 0
        && before.Health is AppHealth.None;

    public override ServiceCheckRun Check(GuestReport report, GuestReport? previous)
    {
        var section = before.Kind is AppKind.Docker ? report.Docker : report.Podman;
        if (section.Status is SectionStatus.Stopped)
        {
            return Fail("is down, because Docker is not running");
        }

        if (!section.IsKnown)
        {
            return Unknown(report.DescribeUnknown(before.Kind)!);
        }

        if (Find(report) is not { } current)
        {
            return MayExit && before.Compose is null ? Pass() : Fail("no longer exists");
        }

        var earlierCount = previous is null ? null : Find(previous)?.RestartCount;
        if (current.Status is "restarting" || IsLooping(before.RestartCount, earlierCount, current.RestartCount))
        {
            return Fail("keeps restarting");
        }

        if (current.Status is not "running")
        {
            var hasFinished = current.Status is "exited" or "stopped" && current.ExitCode == 0 && current.Error is null;
            return MayExit && hasFinished ? Pass() : Fail("is not running");
        }

        return (before.Health, current.Health) switch
        {
            (AppHealth.Healthy, AppHealth.Unhealthy) => Fail("is unhealthy"),
            (AppHealth.None, AppHealth.Unhealthy) => Unknown($"The new health check of {Name} fails."),
            (AppHealth.Healthy or AppHealth.None, AppHealth.Starting) => Unknown(
                $"The health check of {Name} has no result yet."
            ),
            _ => Pass(),
        };
    }

    public override bool HasEnded(GuestReport report) => Find(report)?.Status is not "running";

    public override bool IsEvidence(GuestReport report, IReadOnlyCollection<string>? touched) =>
        touched?.Contains(Name) is not false
        && (
            Find(report) is { } current
                ? !AppStateRules.MayBeStoppedByUser(current)
                // No package removes a container, but "docker compose down" does. systemd removes that of a failed unit.
                : touched is not null || before.Unit is not null || report.DescribeUnknown(before.Kind) is not null
        );

    /// <summary>Whether it is a server that has stopped, and that nothing else will start. A job must not run twice.</summary>
    public bool NeedsStart(GuestReport report) =>
        !MayExit
        && before.SwarmSlot is null
        && AppText.IsSafeName(before.Name)
        && report.DescribeUnknown(before.Kind) is null
        && (Find(report) is { } current ? current.Status is not ("running" or "restarting") : before.Unit is not null);

    /// <summary>Compose can give the container of a service another name when it creates it again.</summary>
    private GuestContainer? Find(GuestReport report) =>
        report.Containers.FirstOrDefault(c =>
            c.Kind == before.Kind && (c.SwarmSlot ?? c.Name) == (before.SwarmSlot ?? before.Name)
        )
        ?? report.Containers.FirstOrDefault(c =>
            c.Compose is { IsOneOff: false } labels
            && labels.Project == before.Compose?.Project
            && labels.Service == before.Compose.Service
        );
}

/// <param name="protocol">tcp or udp.</param>
/// <param name="port">The port number.</param>
/// <param name="wasExposed">Whether it listened on another address than loopback.</param>
/// <param name="owners">The services and containers that listened on it, as far as they are known.</param>
internal sealed class WatchedPort(string protocol, int port, bool wasExposed, IReadOnlyList<WatchedItem> owners)
    : WatchedItem("port", FormattableString.Invariant($"{port}/{protocol}"))
{
    public IReadOnlyList<WatchedItem> Owners => owners;

    public override bool IsEvidence(GuestReport report, IReadOnlyCollection<string>? touched) =>
        owners.Count == 0 ? touched is null : owners.Any(owner => owner.IsEvidence(report, touched));

    public override ServiceCheckRun Check(GuestReport report, GuestReport? previous)
    {
        if (!report.Ports.IsKnown)
        {
            return Unknown("The listening ports could not be read.");
        }

        // An engine can publish a port with a firewall rule instead of a socket.
        var addresses = report
            .Ports.Items.Where(p => p.Protocol == protocol && p.Port == port)
            .Select(p => p.Address)
            .Concat(
                report
                    .Containers.Where(container => container.Status is "running")
                    .SelectMany(container => container.Ports)
                    .Where(p => p.Protocol == protocol && p.Port == port)
                    .Select(p => IPAddress.Parse(p.Address))
            )
            .ToList();
        if (addresses.Count == 0)
        {
            return Fail("is closed");
        }

        return wasExposed && addresses.TrueForAll(IPAddress.IsLoopback) ? Fail("listens only on loopback") : Pass();
    }
}
