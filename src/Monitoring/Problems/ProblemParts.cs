namespace Jarvis.Monitoring.Problems;

/// <summary>The alerts and incidents of one problem that the caller can see.</summary>
internal sealed class ProblemParts(string id)
{
    public string Id => id;

    public List<Alert> Alerts { get; } = [];

    /// <summary>The alerts that another alert causes, such as those of an offline node's guests.</summary>
    public List<Alert> Dependents { get; } = [];

    public List<Incident> Incidents { get; } = [];

    /// <summary>The alerts that have a part in the problem's message. The alert of an open incident may have cleared.</summary>
    public IEnumerable<string> OwnAlertIds =>
        Alerts.Select(alert => alert.Id).Union(Incidents.Select(incident => incident.Alerts[0]));

    /// <summary>Whether the ID is that of the problem, or of one of its alerts or incidents.</summary>
    public bool Contains(string recordId) =>
        Id == recordId
        || Alerts.Concat(Dependents).Any(alert => alert.Id == recordId || alert.ProblemId == recordId)
        || Incidents.Exists(incident => incident.Id == recordId);
}
