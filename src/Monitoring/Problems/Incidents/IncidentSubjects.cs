namespace Jarvis.Monitoring.Problems;

/// <summary>Lets each open incident show the current subject of its alert.</summary>
internal sealed class IncidentSubjects(AlertStore alerts) : IRecordOwner<Incident>
{
    public object Version => alerts.Entries.Unfiltered.Shown;

    public Incident Complete(Incident entry)
    {
        var active = alerts.Entries.Unfiltered.ShownById;
        var own = entry.Alerts.Select(active.GetValueOrDefault).Where(alert => alert?.Target == entry.Target);
        var subject = own.FirstOrDefault(alert => alert!.Kind is AlertKinds.GuestFlapping)
            ?? active.GetValueOrDefault(entry.Alerts[0]);
        return subject is null ? entry : Apply(entry, subject);
    }

    public static Incident Apply(Incident entry, Alert subject)
    {
        // The summary of a warning that remains would contradict the incident's severity.
        if (!subject.IsOpen || subject.Severity < entry.Severity)
        {
            return entry;
        }

        var completed = entry with
        {
            Kind = subject.Kind,
            Item = subject.Item,
            Name = subject.Name,
            LiveSummary = subject.LiveSummary,
        };
        return completed == entry ? entry : completed;
    }
}
