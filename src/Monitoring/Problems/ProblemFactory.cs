using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Describes a problem from its alerts and incidents.</summary>
internal static class ProblemFactory
{
    [Limit("Affected resources that a problem lists")]
    private const int MaxAffected = 500;
    private const int MaxRelated = 10;

    public static Problem Create(ProblemParts parts, ClusterSnapshot? snapshot, DateTimeOffset now)
    {
        var alerts = parts
            .Alerts.OrderBy(alert => ProblemKind.Get(alert.Kind).Rank)
            .ThenByDescending(alert => alert is { Item: not null, IsOpen: true, Severity: AlertSeverity.Critical })
            .ThenByDescending(alert => alert.RaisedAt)
            .ToList();
        // The incident of one guest says nothing about a mass crash.
        var massCrash = alerts.Find(alert => alert.Kind is AlertKinds.MassCrash);
        var incident = parts
            .Incidents.Where(_ => massCrash is null)
            .OrderByDescending(incident => incident.State is IncidentState.Proposed)
            // Of the incidents of several items, the one with a running fix or a cause says the most.
            .ThenByDescending(i => i is { Item: not null, State: IncidentState.Acting or IncidentState.Verifying })
            .ThenByDescending(i => i is { Item: not null, LikelyCause: not null })
            .ThenByDescending(incident => incident.OpenedAt)
            .FirstOrDefault();
        var lead = alerts.FirstOrDefault();
        var subject = lead ?? (IProblemSubject)incident!;
        var items = FailingItems.Find(alerts);
        var summary = FailingItems.Summarize(items) ?? subject.Summary;
        var evidence = FailingItems.MergeEvidence(items);
        var severity = alerts.Select(a => a.Severity).Concat(parts.Incidents.Select(i => i.Severity)).Max();
        var affected = alerts
            .Concat(parts.Dependents)
            .Prepend(subject)
            .DistinctBy(part => (part.Cluster, part.Target))
            .Select(part => new AffectedResource(part.Target, part.Name)
            {
                Cluster = part.Cluster,
                IsReplaced = part.IsOfEarlierGuest,
            })
            .ToList();
        var title = massCrash?.GetFacts<MassCrashFacts>() is { } facts
            ? facts.CreateTitle()
            : ProblemTitles.Create(snapshot, subject);
        var fix = CreateFix(
            ProblemKind.GetAdvice(subject.Kind, subject.Target, evidence, incident?.NextStep),
            incident
        );
        if (massCrash is not null)
        {
            fix = fix with { Offers = MassCrashOffer.Create(parts.Dependents, snapshot) };
        }

        var lastToEnd = alerts.Exists(a => a.IsOpen) ? null : alerts.MaxBy(alert => alert.ClearedAt);
        var problem = new Problem
        {
            Id = parts.Id,
            Cluster = subject.Cluster,
            Level = severity is AlertSeverity.Critical ? HealthLevel.Critical : HealthLevel.Warning,
            Kind = subject.Kind,
            Target = subject.Target,
            Title = AlertKinds.IsApp(subject.Kind) ? summary.TrimEnd('.') : title,
            TrustedTitle = title,
            ShortTitle = ProblemTitles.CreateShort(subject.Kind, subject.Target),
            Summary = summary,
            IsDescriptionTrusted = IsDescriptionTrusted(parts, incident),
            Related = [.. alerts.Select(a => a.Summary).Except(items.Select(a => a.Summary)).Take(MaxRelated)],
            Affected = [.. affected.Take(MaxAffected)],
            AffectedCount = affected.Count,
            Cause = FindCause(subject.Kind, evidence, incident),
            ModelCause = incident?.ModelCause,
            Evidence = [.. evidence.Where(item => item.IsFact)],
            FileSystems = subject.Kind is AlertKinds.Disk or AlertKinds.DiskForecast ? ListFileSystems(items) : null,
            TaskId = Evidence.FindTaskId(evidence),
            Fix = subject.IsOpen ? ProblemRemedies.AddForAlerts(fix, subject, items, incident, snapshot?.View) : fix,
            Since = lead is null ? incident!.OpenedAt : alerts.Min(alert => alert.RaisedAt),
            ResolvedAt = lastToEnd?.ClearedAt,
            ClosedReason = lastToEnd?.ClosedReason,
            NotChecked = MeasurementGaps.Describe(subject, snapshot),
            AlertId = lead?.Id,
            IncidentId = incident?.Id,
        };

        // An incident's message follows the silence that the autonomy level gave its primary alert.
        var attended = alerts.Find(alert => alert.Id == incident?.Alerts[0]) ?? lead;
        return attended is null ? problem : AddAttention(problem, attended, incident, now);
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

    private static List<string>? ListFileSystems(List<Alert> alerts)
    {
        var mounts = alerts.SelectMany(alert => alert.GetFacts<ItemFacts>()?.Items ?? []).ToList();
        return mounts.Count == 0 ? null : mounts.ConvertAll(mount => mount.Name);
    }

    /// <summary>The alert of a pool or disk follows its state, while a diagnosis describes the moment at which it ran.</summary>
    private static string? FindCause(string kind, List<Evidence> evidence, Incident? incident) =>
        kind is AlertKinds.PoolHealth or AlertKinds.DiskHealth or AlertKinds.ThinMetadata or AlertKinds.WriteErrors
            ? Evidence.FindCause(evidence) ?? incident?.LikelyCause
            : incident?.LikelyCause ?? Evidence.FindCause(evidence);

    /// <summary>A diagnosis can quote logs, and the description and obstacle of a fix can quote errors.</summary>
    private static bool IsDescriptionTrusted(ProblemParts parts, Incident? incident) =>
        parts.Alerts.Count > 0
        && parts
            .Alerts.Concat(parts.Dependents)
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
}
