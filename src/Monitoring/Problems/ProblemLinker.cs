namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The only rule for what belongs together. An alert is part of the problem of its cause, or else of the problem with
/// its subject, which is its family and target. Otherwise it begins a problem.
/// </summary>
internal sealed class ProblemLinker
{
    /// <summary>How soon a problem must return to count as the same one.</summary>
    [Limit("Time in which a problem that returns counts as the same problem")]
    public static readonly TimeSpan RecurrenceWindow = TimeSpan.FromMinutes(15);

    private readonly Dictionary<string, ProblemParts> _byId = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Family, string Target), ProblemParts> _bySubject = [];

    /// <summary>Assigns the open alerts and incidents of one cluster. A cause that is not among them does not count.</summary>
    public ProblemLinker(IReadOnlyList<Alert> alerts, IReadOnlyList<Incident> incidents)
    {
        var alertsById = alerts.ToDictionary(alert => alert.Id, StringComparer.Ordinal);

        // Dependent alerts come first, so that other alerts of their subject join their cause.
        foreach (var alert in alerts.OrderBy(alert => !alertsById.ContainsKey(alert.Cause ?? "")))
        {
            var root = FindRoot(alert, alertsById);

            // Until it is checked again, an alert whose cause has just ended stays with the incident of that cause.
            var recovery = root.Cause is { } cause ? incidents.FirstOrDefault(i => i.Alerts.Contains(cause)) : null;
            var problem = recovery is null ? GetOrAdd(root.ProblemId, root) : GetOrAdd(recovery.ProblemId, recovery);
            (ReferenceEquals(root, alert) && recovery is null ? problem.Alerts : problem.Dependents).Add(alert);
            _bySubject.TryAdd(GetSubject(alert), problem);
        }

        // An incident stays open after its alert has cleared, until the fix is verified.
        foreach (var incident in incidents)
        {
            (Find(incident) ?? GetOrAdd(incident.ProblemId, incident)).Incidents.Add(incident);
        }
    }

    public List<ProblemParts> Problems => [.. _byId.Values.Distinct()];

    /// <summary>Returns a new alert as part of the open or recently ended problem that it belongs to, if there is one.</summary>
    /// <param name="alert">An alert without a cause.</param>
    /// <param name="open">The open alerts of its cluster.</param>
    /// <param name="cleared">The latest cleared alerts of its cluster, newest first.</param>
    public static Alert Link(Alert alert, IReadOnlyList<Alert> open, IReadOnlyList<Alert> cleared)
    {
        var related = open.Where(other => HaveSameSubject(alert, other)).ToList();
        var recent = cleared
            .Where(other =>
                HaveSameSubject(alert, other)
                && other.Cause is null
                && alert.RaisedAt - other.ClearedAt < RecurrenceWindow
            )
            .ToList();
        if (related is not [var first, ..])
        {
            return recent is [var last, ..] ? Join(alert, last, alert.RaisedAt) : alert;
        }

        var earlier = first.Cause is null ? first : FindRoot(first, open.ToDictionary(a => a.Id));

        // An acknowledgement or silence does not cover a further item that fails, such as a check or a disk.
        var isFurtherFault =
            related.Exists(other => other.Kind == alert.Kind && (other.Item ?? alert.Item) is not null)
            && !recent.Exists(other => other.Identity == alert.Identity);
        return isFurtherFault
            ? alert with
            {
                ProblemId = earlier.ProblemId,
                IsFurtherFault = true,
            }
            : Join(alert, earlier, alert.RaisedAt);
    }

    /// <summary>
    /// Links an alert that no longer has a cause. What remains of a group, such as the last guest of a failing backup job,
    /// continues the group's problem.
    /// </summary>
    public static Alert Release(Alert alert, Alert? endingParent, IReadOnlyList<Alert> open, DateTimeOffset now)
    {
        var earlier =
            endingParent is not null && GetSubject(endingParent).Family == GetSubject(alert).Family
                ? endingParent
                : open.FirstOrDefault(other => other.Cause is null && HaveSameSubject(alert, other));
        return earlier is null ? alert : Join(alert, earlier, now);
    }

    /// <summary>A failure that spreads from one guest to several stays one problem when it gets a common alert.</summary>
    public static Alert Adopt(Alert parent, IEnumerable<Alert?> children) =>
        children.FirstOrDefault(child => child is { Cause: null } && child.Kind == parent.Kind) is { } first
            ? parent with
            {
                ProblemId = first.ProblemId,
            }
            : parent;

    /// <summary>Sorts alerts by the cluster that lists their problem, which is that of their cause.</summary>
    public static ILookup<string, Alert> ByOwner(IReadOnlyList<Alert> openAlerts)
    {
        var alertsById = openAlerts.ToDictionary(alert => alert.Id, StringComparer.Ordinal);
        return openAlerts.ToLookup(alert => FindRoot(alert, alertsById).Cluster, StringComparer.Ordinal);
    }

    public static (string Family, string Target) GetSubject(string kind, string target) =>
        (ProblemKind.Get(kind).Family, target);

    public static bool HaveSameSubject(IProblemSubject first, IProblemSubject second) =>
        first.Target == second.Target && first.Cluster == second.Cluster && GetSubject(first) == GetSubject(second);

    /// <summary>Follows an alert's causes as far as they are open.</summary>
    public static Alert FindRoot(Alert alert, IReadOnlyDictionary<string, Alert> openAlerts)
    {
        // The limit ends a cycle. The longest real chain is a service, its guest, its node and quorum.
        const int MaxDepth = 8;
        var root = alert;
        for (var depth = 0; depth < MaxDepth && openAlerts.TryGetValue(root.Cause ?? "", out var parent); depth++)
        {
            root = parent;
        }

        return root;
    }

    private static (string Family, string Target) GetSubject(IProblemSubject subject) =>
        GetSubject(subject.Kind, subject.Target);

    private static Alert Join(Alert alert, Alert earlier, DateTimeOffset now)
    {
        var given = Attention.From(earlier);
        var attention = given.SilencedUntil > now ? given : Attention.From(alert);

        // An acknowledgement does not cover a problem that has returned or become worse.
        var acknowledged = earlier.IsOpen && alert.Severity <= earlier.Severity ? earlier : alert;
        attention = attention with
        {
            AcknowledgedBy = acknowledged.AcknowledgedBy,
            AcknowledgeReason = acknowledged.AcknowledgeReason,
        };
        return attention.ApplyTo(alert) with { ProblemId = earlier.ProblemId };
    }

    private ProblemParts? Find(IProblemSubject subject) => _bySubject.GetValueOrDefault(GetSubject(subject));

    private ProblemParts GetOrAdd(string problemId, IProblemSubject subject)
    {
        var problem = _byId.GetValueOrDefault(problemId) ?? Find(subject) ?? new(problemId);
        _byId[problemId] = problem;
        _bySubject.TryAdd(GetSubject(subject), problem);
        return problem;
    }
}
