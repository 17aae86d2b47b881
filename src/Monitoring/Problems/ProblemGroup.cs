namespace Jarvis.Monitoring.Problems;

/// <summary>The alerts and incidents of one problem.</summary>
internal sealed class ProblemGroup(string id)
{
    public string Id => id;

    public List<Alert> Alerts { get; } = [];

    /// <summary>The alerts that another alert causes, such as those of an offline node's guests.</summary>
    public List<Alert> Dependents { get; } = [];

    public List<Incident> Incidents { get; } = [];

    /// <summary>The alerts that hold the problem's silence. The alert of an open incident may have cleared.</summary>
    public IEnumerable<string> OwnAlertIds =>
        Alerts.Select(alert => alert.Id).Union(Incidents.Select(incident => incident.Alerts[0]));

    /// <summary>Groups the open alerts and incidents of one cluster. This is the only rule for what counts as one problem.</summary>
    public static List<ProblemGroup> FromOpen(IReadOnlyList<Alert> alerts, IReadOnlyList<Incident> incidents)
    {
        var alertsById = alerts.ToDictionary(alert => alert.Id, StringComparer.Ordinal);
        Dictionary<string, ProblemGroup> byId = new(StringComparer.Ordinal);
        Dictionary<(string Family, string Target), ProblemGroup> bySubject = [];

        // Dependent alerts come first, so that other alerts of their family join their cause.
        foreach (var alert in alerts.OrderBy(alert => FindRoot(alert, alertsById) == alert))
        {
            var root = FindRoot(alert, alertsById);

            // Until it is checked again, an alert whose cause has just ended stays with the incident of that cause.
            var recovery = root.Cause is { } cause ? incidents.FirstOrDefault(i => i.Alerts.Contains(cause)) : null;
            var group = recovery is null
                ? GetOrAdd(root.ProblemId, root.Kind, root.Target)
                : GetOrAdd(recovery.ProblemId, recovery.Kind, recovery.Target);
            (root == alert && recovery is null ? group.Alerts : group.Dependents).Add(alert);
            bySubject.TryAdd(GetSubject(alert.Kind, alert.Target), group);
        }

        // An incident stays open after its alert has cleared, until the fix is verified.
        foreach (var incident in incidents)
        {
            var group = bySubject.GetValueOrDefault(GetSubject(incident.Kind, incident.Target))
                ?? GetOrAdd(incident.ProblemId, incident.Kind, incident.Target);
            group.Incidents.Add(incident);
        }

        return [.. byId.Values.Distinct()];

        ProblemGroup GetOrAdd(string problemId, string kind, string target)
        {
            var subject = GetSubject(kind, target);
            var group = byId.GetValueOrDefault(problemId) ?? bySubject.GetValueOrDefault(subject) ?? new(problemId);
            byId[problemId] = group;
            bySubject.TryAdd(subject, group);
            return group;
        }
    }

    /// <summary>Sorts alerts by the cluster that lists their problem, which is that of their cause.</summary>
    public static ILookup<string, Alert> ByOwner(IReadOnlyList<Alert> openAlerts)
    {
        var alertsById = openAlerts.ToDictionary(alert => alert.Id, StringComparer.Ordinal);
        return openAlerts.ToLookup(alert => FindRoot(alert, alertsById).Cluster, StringComparer.Ordinal);
    }

    public static (string Family, string Target) GetSubject(string kind, string target) =>
        (ProblemKind.Get(kind).Family, target);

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

    /// <summary>Whether the ID is that of the problem, or of one of its alerts or incidents.</summary>
    public bool Contains(string recordId) =>
        Id == recordId
        || Alerts.Concat(Dependents).Any(alert => alert.Id == recordId || alert.ProblemId == recordId)
        || Incidents.Exists(incident => incident.Id == recordId);
}
