using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Describes a problem from its alerts and incidents.</summary>
internal static class ProblemFactory
{
    [Limit("Affected resources that a problem lists")]
    private const int MaxAffected = 500;
    private const int MaxRelated = 10;

    public static Problem Create(ProblemGroup group, ClusterSnapshot? snapshot, DateTimeOffset now)
    {
        var alerts = group
            .Alerts.OrderBy(alert => ProblemKind.Get(alert.Kind).Rank)
            .ThenByDescending(alert => alert.RaisedAt)
            .ToList();
        // The incident of one guest says nothing about a mass crash.
        var massCrash = alerts.Find(alert => alert.Kind is AlertKinds.MassCrash);
        var incident = group
            .Incidents.Where(_ => massCrash is null)
            .OrderByDescending(incident => incident.State is IncidentState.Proposed)
            .ThenByDescending(incident => incident.OpenedAt)
            .FirstOrDefault();
        var lead = alerts.FirstOrDefault() ?? ToAlert(incident!);
        var severity = alerts.Select(a => a.Severity).Concat(group.Incidents.Select(i => i.Severity)).Max();
        var affected = alerts
            .Concat(group.Dependents)
            .Prepend(lead)
            .Select(alert => new AffectedResource(alert.Target, alert.Name) { Cluster = alert.Cluster })
            .DistinctBy(resource => (resource.Cluster, resource.Target))
            .ToList();
        var title = massCrash?.GetFacts<MassCrashFacts>() is { } facts
            ? facts.CreateTitle()
            : ProblemTitles.Create(snapshot, lead.Kind, lead.Target);
        var fix = CreateFix(ProblemKind.GetAdvice(lead.Kind, lead.Target, lead.Evidence, incident?.NextStep), incident);
        var lastToEnd = lead.IsOpen || alerts.Exists(a => a.IsOpen) ? null : alerts.MaxBy(alert => alert.ClearedAt);
        var problem = new Problem
        {
            Id = group.Id,
            Cluster = lead.Cluster,
            Level = severity is AlertSeverity.Critical ? HealthLevel.Critical : HealthLevel.Warning,
            Kind = lead.Kind,
            Target = lead.Target,
            Title = AlertKinds.IsApp(lead.Kind) ? lead.Summary.TrimEnd('.') : title,
            TrustedTitle = title,
            ShortTitle = ProblemTitles.CreateShort(lead.Kind, lead.Target),
            Summary = lead.Summary,
            IsDescriptionTrusted = IsDescriptionTrusted(group, incident),
            Related = [.. alerts.Select(alert => alert.Summary).Except([lead.Summary]).Take(MaxRelated)],
            Affected = [.. affected.Take(MaxAffected)],
            AffectedCount = affected.Count,
            Cause = FindCause(lead, incident),
            ModelCause = incident?.ModelCause,
            Evidence = [.. lead.Evidence.Where(item => item.IsFact)],
            FileSystems = lead.Kind is AlertKinds.Disk or AlertKinds.DiskForecast
                ? lead.GetFacts<ItemFacts>()?.Items?.Select(item => item.Name).ToList()
                : null,
            TaskId = Evidence.FindTaskId(lead.Evidence),
            Fix = ProblemRemedies.AddForAlert(
                massCrash is null ? fix : fix with { Offers = MassCrashOffer.Create(group.Dependents, snapshot) },
                lead,
                incident,
                snapshot?.View
            ),
            Since = alerts.Append(lead).Min(alert => alert.RaisedAt),
            ResolvedAt = lastToEnd?.ClearedAt,
            ClosedReason = lastToEnd?.ClosedReason,
            NotChecked = MeasurementGaps.Describe(lead, snapshot),
            AlertId = alerts.FirstOrDefault()?.Id,
            IncidentId = incident?.Id,
        };

        // An incident's message follows the acknowledgement and silence of its primary alert.
        return AddAttention(problem, alerts.Find(alert => alert.Id == incident?.Alerts[0]) ?? lead, incident, now);
    }

    /// <summary>Adds the acknowledgement and silence of an alert.</summary>
    public static Problem AddAttention(Problem problem, Alert alert, Incident? incident, DateTimeOffset now)
    {
        var acknowledged = problem with
        {
            AcknowledgedBy = alert.AcknowledgedBy,
            AcknowledgeReason = alert.AcknowledgeReason,
        };
        var silencedUntil = incident is null ? alert.SilencedUntil : incident.GetSilenceEnd(alert);
        return silencedUntil > now
            ? acknowledged with
            {
                SilencedUntil = silencedUntil,
                SilencedBy = alert.SilencedBy,
                SilenceReason = alert.SilenceReason,
            }
            : acknowledged;
    }

    /// <summary>Describes a fault that has no alert.</summary>
    public static Problem CreateFault(ClusterSnapshot snapshot, string kind, string target, HealthLevel level)
    {
        var resource = ResourceRef.Parse(target);
        var title = ProblemTitles.Create(snapshot, kind, target);
        var name = resource.Vmid is { } vmid ? snapshot.Guest(vmid)?.DisplayName : resource.Id;
        return new()
        {
            Id = $"{snapshot.View.Key}~{kind}~{target.Replace('/', '~')}",
            Cluster = snapshot.View.Key,
            Level = level,
            Kind = kind,
            Target = target,
            Title = title,
            ShortTitle = ProblemTitles.CreateShort(kind, target),
            Summary = $"{title}.",
            IsDescriptionTrusted = true,
            Affected = [new(target, name ?? snapshot.View.Header.Name) { Cluster = snapshot.View.Key }],
            AffectedCount = 1,
            Fix = ProblemRemedies.AddForFault(
                CreateFix(ProblemKind.GetAdvice(kind, target, [], null), null),
                kind,
                target,
                snapshot.View
            ),
        };
    }

    public static Problem CreateForFailingJobs(IReadOnlyList<string> jobs)
    {
        var title = $"Errors in Jarvis's background work: {string.Join(", ", jobs)}";
        return new()
        {
            Id = ProblemKind.BackgroundJob,
            Cluster = null,
            Level = HealthLevel.Warning,
            Kind = ProblemKind.BackgroundJob,
            Target = ResourceRef.Cluster,
            Title = title,
            Summary = $"{title}.",
            IsDescriptionTrusted = true,
            Fix = ProblemRemedies.AddForFault(
                CreateFix(ProblemKind.Get(ProblemKind.BackgroundJob).Advice, null),
                ProblemKind.BackgroundJob,
                ResourceRef.Cluster,
                null
            ),
        };
    }

    /// <summary>Sorts the worst first: by level, then the cluster, nodes and guests.</summary>
    public static List<Problem> Sort(IEnumerable<Problem> problems) =>
        [
            .. problems
                .OrderByDescending(problem => problem.Level)
                .ThenByDescending(problem => problem.Target == ResourceRef.Cluster)
                .ThenByDescending(problem => ResourceRef.Parse(problem.Target).Kind is ResourceKind.Node)
                .ThenByDescending(problem => ResourceRef.Parse(problem.Target).Kind is ResourceKind.Guest)
                .ThenBy(problem => problem.Title, StringComparer.Ordinal),
        ];

    /// <summary>The alert of a pool or disk follows its state, while a diagnosis describes the moment at which it ran.</summary>
    private static string? FindCause(Alert alert, Incident? incident) =>
        alert.Kind
            is AlertKinds.PoolHealth
                or AlertKinds.DiskHealth
                or AlertKinds.ThinMetadata
                or AlertKinds.WriteErrors
            ? Evidence.FindCause(alert.Evidence) ?? incident?.LikelyCause
            : incident?.LikelyCause ?? Evidence.FindCause(alert.Evidence);

    /// <summary>A diagnosis can quote logs, and the description and obstacle of a fix can quote errors.</summary>
    private static bool IsDescriptionTrusted(ProblemGroup group, Incident? incident) =>
        group.Alerts.Count > 0
        && group
            .Alerts.Concat(group.Dependents)
            .All(alert =>
                ProblemKind.Get(alert.Kind).Trusted is not TrustedAlertText.None
                && Evidence.FindCause(alert.Evidence) is null
            )
        && incident is null or { LikelyCause: null, NextStep: null, Proposal: null, Blocked: null };

    private static ProblemFix CreateFix(string advice, Incident? incident)
    {
        var state = incident?.State switch
        {
            IncidentState.Open => ProblemFixState.Planning,
            IncidentState.Proposed => ProblemFixState.Proposed,
            IncidentState.Acting => ProblemFixState.Running,
            IncidentState.Verifying => ProblemFixState.Verifying,
            IncidentState.Resolved when incident.IsFixed => ProblemFixState.Applied,
            _ => ProblemFixState.Manual,
        };
        var hasAction = state is not (ProblemFixState.Manual or ProblemFixState.Planning);
        return new(
            state,
            hasAction ? incident!.Proposal?.Description : null,
            incident?.DescribeBlocked(sentence => advice.Contains(sentence, StringComparison.Ordinal)),
            advice
        )
        {
            Offers = incident is { IsOpen: true } ? incident.Offers : [],
        };
    }

    /// <summary>Creates a substitute for the cleared alert of an incident that is still open.</summary>
    private static Alert ToAlert(Incident incident) =>
        new()
        {
            Id = incident.Id,
            Kind = incident.Kind,
            Cluster = incident.Cluster,
            Target = incident.Target,
            Name = incident.Name,
            Severity = incident.Severity,
            Summary = incident.Summary,
            RaisedAt = incident.OpenedAt,
        };
}
