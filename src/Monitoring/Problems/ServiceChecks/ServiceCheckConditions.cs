using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Derives the alert conditions of a guest from its checks. Each check has its own alerts.</summary>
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
        new(AlertKinds.ServiceDown, AlertSeverity.Critical, EvaluateFailures),
        new(AlertKinds.ServiceUnknown, AlertSeverity.Warning, EvaluateUnknowns),
        new(AlertKinds.ServiceCertificate, AlertSeverity.Warning, EvaluateExpiry),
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
        var guestAlerts = clusterAlerts.Where(alert => alert.Target == target).ToList();
        foreach (var rule in Rules)
        {
            var isGrouped = rule.Kind is not AlertKinds.ServiceCertificate;
            var outage = isGrouped && !isOff ? FindOutage(guest, clusterAlerts) : null;
            // An alert ends with the outage that caused it. Otherwise it would be notified while the guest boots.
            var outageEnded = isGrouped && outage is null;
            foreach (var check in checks.OrderBy(check => check.Settings.Name, StringComparer.Ordinal))
            {
                var active = guestAlerts.Find(alert => alert.Kind == rule.Kind && IsAbout(alert, check.Definition));
                var hasOwnCause = active is { Cause: null } or { IsNotChecked: true };
                var listed = outageEnded && !hasOwnCause ? null : FindListed(check, active);
                var verdict = rule.Evaluate(check.Settings, check.State, now);

                // Without a verdict, such as after a restart, a check keeps its alert.
                var found = verdict switch
                {
                    _ when isOff || (outageEnded && check.State.IsFromOutage) => listed,
                    { Problem: { } message } => new(check.Settings.Name, message, check.State.CheckedAt),
                    { IsHealthy: true } => null,
                    _ => listed,
                };
                if (found is null || (active is null && isSuppressed))
                {
                    continue;
                }

                var isMissing = isOff || (outage is not null && hasOwnCause);
                yield return CreateCondition(rule, guest, check, found, checks) with
                {
                    Parent = outage is null ? null : (outage.Kind, outage.Target),
                    Measurement = (isMissing, verdict.Problem) switch
                    {
                        (true, _) => MeasuredItem.Missing,
                        (_, not null) => MeasuredItem.Current,
                        _ => MeasuredItem.Pending,
                    },
                };
            }
        }
    }

    public static bool IsAbout(Alert alert, ServiceCheck check) =>
        alert.Item is null
            ? alert.Resource.Vmid == check.Vmid && OldCombinedAlerts.Lists(alert, check.Settings.Name)
            : alert.Item == check.Id;

    private static AlertCondition CreateCondition(
        Rule rule,
        GuestView guest,
        TrackedCheck check,
        ServiceCheckProblem problem,
        IReadOnlyList<TrackedCheck> checks
    )
    {
        var name = check.Settings.Name;
        // A name that another check has taken since is that check's.
        var formerNames = check
            .Definition.FormerNames?.Except(checks.Select(c => c.Settings.Name), StringComparer.OrdinalIgnoreCase)
            .ToList();
        return new(
            rule.Kind,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            rule.Severity,
            FailingItems.Summarize(rule.Kind, [name], guest.LiveName),
            [new(name, problem.Problem, At: problem.CheckedAt)]
        )
        {
            Item = check.Definition.Id,
            Facts = AlertFacts.Write(new ServiceCheckFacts([problem with { Name = name, FormerNames = formerNames }])),
        };
    }

    private static ServiceCheckProblem? FindListed(TrackedCheck check, Alert? alert) =>
        alert
            ?.GetFacts<ServiceCheckFacts>()
            ?.Checks.FirstOrDefault(entry => alert.Item is not null || entry.Name == check.Settings.Name);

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
        Func<ServiceCheckSettings, ServiceCheckState, DateTimeOffset, Verdict> Evaluate
    );
}
