using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Derives the alert conditions of a guest from its checks. One alert of each kind lists all affected checks.</summary>
[AlertKind(
    AlertKinds.ServiceDown,
    "has a failing service check",
    Cleared = "The service checks of {name} pass again or no longer apply."
)]
[AlertKind(AlertKinds.ServiceUnknown, "has a service check that cannot run")]
[AlertKind(AlertKinds.ServiceCertificate, "has a service with an expired or expiring certificate")]
internal static class ServiceCheckConditions
{
    /// <summary>Long enough for the monitor to detect an outage of the guest or its node first.</summary>
    [Limit("Minimum time for which a service check must fail to raise an alert")]
    private static readonly TimeSpan MinFailureTime = TimeSpan.FromMinutes(1);

    private static readonly Rule[] Rules =
    [
        new(AlertKinds.ServiceDown, AlertSeverity.Critical, "Service check failing", EvaluateFailures),
        new(AlertKinds.ServiceUnknown, AlertSeverity.Warning, "Service check cannot run", EvaluateUnknowns),
        new(AlertKinds.ServiceCertificate, AlertSeverity.Warning, "Certificate expired or expiring", EvaluateExpiry),
    ];

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(ServiceCheckConditions));

    public static bool IsStopped(GuestView guest) => guest.Status is GuestStatus.Paused || guest.WasLastSeenOff();

    /// <summary>Returns the alert for an outage of the guest or its node, or else for the unreachable cluster.</summary>
    public static Alert? FindOutage(GuestView guest, IReadOnlyList<Alert> clusterAlerts) =>
        clusterAlerts.FirstOrDefault(a => IsGuestOutage(a.Kind) && a.Target == guest.Ref)
        ?? clusterAlerts.FirstOrDefault(a => IsNodeOutage(a.Kind) && a.Target == ResourceRef.Node(guest.Node))
        ?? clusterAlerts.FirstOrDefault(a => a.Kind is AlertKinds.GuestUnreachable && a.Target == guest.Ref)
        ?? clusterAlerts.FirstOrDefault(a => a.Kind is AlertKinds.ClusterUnreachable);

    /// <summary>Whether the guest is down unintentionally. An outage of its node says nothing about a stopped guest.</summary>
    public static bool HasOwnOutage(GuestView guest, IEnumerable<Alert> clusterAlerts) =>
        clusterAlerts.Any(a => IsGuestOutage(a.Kind) && a.Target == guest.Ref);

    /// <param name="guest">The guest.</param>
    /// <param name="checks">The guest's enabled checks.</param>
    /// <param name="clusterAlerts">The active alerts of the guest's cluster.</param>
    /// <param name="isSuppressed">Whether new alerts are withheld. Existing ones remain.</param>
    /// <param name="now">The current time.</param>
    public static IEnumerable<AlertCondition> Create(
        GuestView guest,
        IReadOnlyList<TrackedCheck> checks,
        IReadOnlyList<Alert> clusterAlerts,
        bool isSuppressed,
        DateTimeOffset now
    )
    {
        var isOff = IsStopped(guest) && !HasOwnOutage(guest, clusterAlerts);
        string target = guest.Ref;
        foreach (var rule in Rules)
        {
            var active = clusterAlerts.FirstOrDefault(a => a.Kind == rule.Kind && a.Target == target);
            var isGrouped = rule.Kind is not AlertKinds.ServiceCertificate;
            var outage = isGrouped && !isOff ? FindOutage(guest, clusterAlerts) : null;
            // An alert ends with the outage that caused it. Otherwise it would be notified while the guest boots.
            var outageEnded = isGrouped && outage is null;
            var hasOwnCause = active is { Cause: null } or { IsNotChecked: true };
            var held = outageEnded && !hasOwnCause ? null : active;
            var listed = held?.GetFacts<ServiceCheckFacts>();
            var problems = checks
                .Select(check =>
                    isOff || (outageEnded && check.State.IsFromOutage)
                        ? FindListed(check, listed)
                        : FindProblem(rule, check, listed, now)
                )
                .OfType<ServiceCheckProblem>()
                .OrderBy(problem => problem.Name, StringComparer.Ordinal)
                .ToList();
            if (problems.Count == 0 || (active is null && isSuppressed))
            {
                continue;
            }

            var isMeasured = checks.Any(check => rule.Evaluate(check.Settings, check.State, now).Problem is not null);
            var name = guest.DisplayName;
            var summary = $"{rule.Title} on {name}: {string.Join(", ", problems.Select(problem => problem.Name))}.";
            var evidence = problems.ConvertAll(problem => new Evidence(
                problem.Name,
                problem.Problem,
                At: problem.CheckedAt
            ));
            yield return new(rule.Kind, target, guest.Node, name, rule.Severity, summary, evidence)
            {
                Parent = outage is null ? null : (outage.Kind, outage.Target),
                Measurement = (isOff || (outage is not null && hasOwnCause), isMeasured) switch
                {
                    (true, _) => MeasuredItem.Missing,
                    (_, true) => MeasuredItem.Current,
                    _ => MeasuredItem.Pending,
                },
                Facts = AlertFacts.Write(new ServiceCheckFacts(problems)),
            };
        }
    }

    // Without a verdict, such as after a restart, a check stays in the alert that already lists it.
    private static ServiceCheckProblem? FindProblem(
        Rule rule,
        TrackedCheck check,
        ServiceCheckFacts? listed,
        DateTimeOffset now
    )
    {
        var state = check.State;
        return rule.Evaluate(check.Settings, state, now) switch
        {
            { Problem: { } problem } => new(check.Settings.Name, problem, state.CheckedAt),
            { IsHealthy: true } => null,
            _ => FindListed(check, listed),
        };
    }

    private static ServiceCheckProblem? FindListed(TrackedCheck check, ServiceCheckFacts? listed) =>
        listed?.Checks.FirstOrDefault(entry => entry.Name == check.Settings.Name);

    private static Verdict EvaluateFailures(
        ServiceCheckSettings settings,
        ServiceCheckState state,
        DateTimeOffset now
    ) =>
        state.Failures >= settings.FailureThreshold && now - state.FailingSince >= MinFailureTime
            ? new(Problem: state.LastKnown?.Message)
            : new(IsHealthy: state.LastKnown?.Status is ServiceCheckStatus.Passing);

    private static Verdict EvaluateUnknowns(
        ServiceCheckSettings settings,
        ServiceCheckState state,
        DateTimeOffset now
    ) =>
        state.Unknowns >= settings.FailureThreshold
            ? new(Problem: state.Last?.Message)
            : new(IsHealthy: state.Last is { Status: not ServiceCheckStatus.Unknown });

    private static Verdict EvaluateExpiry(ServiceCheckSettings settings, ServiceCheckState state, DateTimeOffset now)
    {
        if (settings.CertificateWarningDays == 0 || state.CertificateExpiresAt is not { } expiry)
        {
            return new(
                IsHealthy: settings.CertificateWarningDays == 0 || state.LastKnown?.Status is ServiceCheckStatus.Passing
            );
        }

        return expiry - now <= TimeSpan.FromDays(settings.CertificateWarningDays)
            ? new(Problem: $"valid until {Timestamps.Format(expiry)}")
            : new(IsHealthy: true);
    }

    private static bool IsGuestOutage(string kind) =>
        kind
            is AlertKinds.GuestCrashed
                or AlertKinds.GuestFlapping
                or AlertKinds.GuestPaused
                or AlertKinds.GuestDiskError
                or AlertKinds.GuestInternalError
                or AlertKinds.GuestMissing;

    private static bool IsNodeOutage(string kind) =>
        kind is AlertKinds.NodeOffline or AlertKinds.NodeNotReporting or AlertKinds.NodeMissing;

    private readonly record struct Verdict(string? Problem = null, bool IsHealthy = false);

    private sealed record Rule(
        string Kind,
        AlertSeverity Severity,
        string Title,
        Func<ServiceCheckSettings, ServiceCheckState, DateTimeOffset, Verdict> Evaluate
    );
}
