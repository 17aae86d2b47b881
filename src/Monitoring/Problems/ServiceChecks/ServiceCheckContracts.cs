using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <param name="Name">Unique among the guest's checks.</param>
/// <param name="Kind">The type of check.</param>
/// <param name="Target">The URL, host, DNS server, systemd unit or Docker container, depending on the kind.</param>
/// <param name="Port">Required for TCP. For DNS, the default is 53.</param>
/// <param name="ExpectedStatus">HTTP: the required status. By default, 200 to 399 pass.</param>
/// <param name="ExpectedText">HTTP: text that the body must contain. DNS: the value that one record must have.</param>
/// <param name="VerifyCertificate">HTTPS: whether an untrusted certificate fails the check.</param>
/// <param name="CertificateWarningDays">HTTPS: how many days before expiry an alert is raised. 0 turns that off.</param>
/// <param name="DnsName">DNS: the name to look up.</param>
/// <param name="DnsRecordType">DNS: A (the default), AAAA, CNAME, MX, NS or TXT.</param>
/// <param name="IntervalSeconds">The time between two runs.</param>
/// <param name="TimeoutSeconds">The time limit of one run.</param>
/// <param name="FailureThreshold">The number of consecutive failures that raises an alert.</param>
/// <param name="Enabled">False pauses the check.</param>
/// <param name="FollowRedirects">HTTP: whether up to 5 redirects are followed, so that the last response is checked.</param>
public sealed record ServiceCheckSettings(
    string Name,
    ServiceCheckKind Kind,
    string Target,
    int? Port = null,
    int? ExpectedStatus = null,
    string? ExpectedText = null,
    bool VerifyCertificate = true,
    int CertificateWarningDays = 14,
    string? DnsName = null,
    string? DnsRecordType = null,
    int IntervalSeconds = 60,
    int TimeoutSeconds = 10,
    int FailureThreshold = 3,
    bool Enabled = true,
    bool FollowRedirects = false
)
{
    internal bool RunsInGuest() => Kind is ServiceCheckKind.Systemd or ServiceCheckKind.Docker;
}

public sealed record CreateServiceCheckRequest(int Vmid, ServiceCheckSettings Settings, string? Cluster = null);

/// <summary>A check and its latest result. Only administrators get <c>Settings</c>, because a URL can hold a token.</summary>
public sealed record ServiceCheckItem(
    string Id,
    string Cluster,
    int Vmid,
    string? GuestName,
    string Name,
    ServiceCheckKind Kind,
    bool Enabled,
    ServiceCheckStatus Status,
    string Message,
    DateTimeOffset? CheckedAt,
    double? DurationMs,
    DateTimeOffset? CertificateExpiresAt,
    ServiceCheckSettings? Settings,
    long Version
);

public sealed record ServiceCheckList(IReadOnlyList<ServiceCheckItem> Items);

/// <summary>The number of results in one hour, and the average duration of those that passed.</summary>
public sealed record ServiceCheckHour(DateTimeOffset Start, int Passed, int Failed, int Unknown, double? AverageMs);

public sealed record ServiceCheckChange(DateTimeOffset At, ServiceCheckStatus Status, string Message);

/// <summary>Hourly results, oldest first, and status changes, newest first.</summary>
public sealed record ServiceCheckHistory(
    IReadOnlyList<ServiceCheckHour> Hours,
    IReadOnlyList<ServiceCheckChange> Changes
);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(ServiceCheck))]
[JsonSerializable(typeof(ServiceCheckHistory))]
[JsonSerializable(typeof(ServiceCheckSettings))]
internal sealed partial class ServiceChecksJson : JsonSerializerContext;
