using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Lists and runs the service checks of a guest. The caller must already have checked access to the guest.</summary>
public interface IGuestServiceChecks
{
    /// <summary>Returns the guest's enabled checks, ordered by name. Empty if the guest has none.</summary>
    Task<IReadOnlyList<ServiceCheckSummary>> ListAsync(string cluster, int vmid, CancellationToken cancellationToken);

    /// <summary>
    /// Runs each enabled check of the guest once, without retries, and records the results. A failing check is a result, not an exception.
    /// </summary>
    Task<IReadOnlyList<ServiceCheckRun>> RunAsync(string cluster, int vmid, CancellationToken cancellationToken);

    /// <summary>Prevents new service and app alerts for the guest until the result is disposed. The checks keep running.</summary>
    IDisposable SuppressAlerts(string cluster, int vmid);
}

[JsonConverter(typeof(CamelCaseEnumConverter<ServiceCheckKind>))]
public enum ServiceCheckKind
{
    Http,
    Tcp,
    Dns,
    Ping,
    Systemd,
    Docker,
}

[JsonConverter(typeof(CamelCaseEnumConverter<ServiceCheckStatus>))]
public enum ServiceCheckStatus
{
    /// <summary>Jarvis could not run the check, so the state of the service is not known.</summary>
    Unknown,
    Passing,
    Failing,
}

public sealed record ServiceCheckSummary(string Id, string Name, ServiceCheckKind Kind);

/// <summary>The result of one check. The message never contains text from the service's response.</summary>
public sealed record ServiceCheckRun(string Id, string Name, ServiceCheckStatus Status, string Message)
{
    internal ServiceCheckSettings? Settings { get; init; }
}
