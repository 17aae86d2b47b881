using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Tools that list alerts and incidents, acknowledge incidents and silence alerts.</summary>
internal sealed class IncidentTools(
    AlertStore alerts,
    IncidentStore incidents,
    ProblemService problems,
    ProblemActions actions,
    TargetResolver resolver,
    LiveClusters clusters,
    TimeProvider time
)
{
    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "Active alerts (what is wrong now), most severe first, with the values that triggered them "
                + "and who acknowledged them."
        )
    ]
    [Examples(
        "show active alerts",
        "any warnings firing",
        "are there critical alarms",
        "which alerts are open on {node}",
        "who acknowledged the alert",
        "list triggered thresholds",
        "any alerts",
        "are there any open alerts right now",
        "what alerts are firing",
        "any warnings on {node}",
        "alerts for {guest}",
        "is anything critical",
        "how long has that warning been active",
        "what is this alert about",
        "which alerts are silenced or muted"
    )]
    [Traits(ToolTraits.NotForModels)]
    [Headline("{items#alert is/alerts are} active.", "No alert is active.")]
    [ShowTable("items", "Alert: summary | severity | raisedAt | acknowledgedBy", LinksToProblem = true)]
    public Rows<AlertRow> GetAlerts(
        ClusterKey? cluster = null,
        [Description(QuotesParameter.Description)] bool quotes = false
    )
    {
        if (cluster is { } key)
        {
            resolver.GetClusters(key);
        }

        if (alerts.Error is { } error)
        {
            throw new ReadFailedException($"Alerts are unavailable: {error}");
        }

        var rows = alerts
            .Active.Where(a => cluster is null || a.Cluster == cluster.Value.Value)
            .OrderByDescending(a => a.Severity)
            .ThenByDescending(a => a.RaisedAt)
            .ToList();
        Rows<AlertRow> result = new(
            [
                .. rows.Take(FanOutQuery.MaxRows)
                    .Select(a => new AlertRow(
                        a.Id,
                        a.Cluster,
                        a.Kind,
                        a.Target,
                        a.Name,
                        a.Severity,
                        a.Summary,
                        a.RaisedAt,
                        a.AcknowledgedBy,
                        a.SilencedUntil,
                        a.Cause,
                        [.. a.Evidence.Select(item => item.Describe())]
                    )),
            ],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            []
        );
        return quotes
            ? result
            : result with
            {
                WithoutQuotes = result with { Items = [.. result.Items.Select(RemoveQuotes)] },
            };
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "Incidents, newest first, with evidence, attempts and outcome. "
                + "Also lists the fixes awaiting approval: state proposed."
        )
    ]
    [Examples(
        "show open incidents",
        "incident history",
        "are any fixes waiting for approval",
        "what did you try to fix",
        "list resolved incidents",
        "what outages did we have recently",
        "anything I need to approve",
        "are there any pending approvals",
        "what is waiting for my approval",
        "are there any incidents",
        "list past and closed incidents",
        "did you fix anything by yourself",
        "which problems went away on their own",
        "has that warning cleared",
        "how many incidents were there this month",
        "what did you repair automatically",
        "which alerts were resolved today",
        "incident summary",
        "any incidents over the weekend"
    )]
    [Traits(ToolTraits.NotForModels)]
    [Headline("{items#incident}[, {items(state=proposed)#} with a fix that awaits approval].", "No incident is open.")]
    [ShowTable(
        "items",
        "Incident: summary | state | openedAt | Proposed fix: proposal | Notes: blocked",
        LinksToProblem = true
    )]
    [ReturnsFileContent(IsOptional = true)]
    public async Task<Rows<IncidentRow>> GetIncidentsAsync(
        ToolRun run,
        bool openOnly = true,
        [Range(1, 100)] int limit = 20,
        ClusterKey? cluster = null,
        [Description(QuotesParameter.Description)] bool quotes = false,
        CancellationToken cancellationToken = default
    )
    {
        if (cluster is { } key)
        {
            resolver.GetClusters(key);
        }

        var page = await incidents.Entries.ListAsync(
            cluster?.Value,
            openOnly ? true : null,
            null,
            limit,
            cancellationToken
        );
        var openCount = incidents.Open.Count(i => cluster is null || i.Cluster == cluster.Value.Value);
        List<IncidentRow> rows = [];
        foreach (var incident in page)
        {
            rows.Add(ToRow(incident, await alerts.FindAsync(incident.Alerts[0], cancellationToken)));
        }

        // A model's hypothesis can quote a file that it has read.
        if (run.WithholdsFilesFrom is not null)
        {
            rows = rows.ConvertAll(row => row with { ModelCause = null });
        }

        Rows<IncidentRow> result = new(rows, openOnly ? Math.Max(0, openCount - page.Count) : 0, []);
        return quotes ? result : result with { WithoutQuotes = result with { Items = [.. rows.Select(RemoveQuotes)] } };
    }

    [
        Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope),
        ClusterWide,
        Description("Acknowledges a problem for the user, which stops its reminders.")
    ]
    [Examples(
        "acknowledge the problem on {guest}",
        "ack that alert",
        "I know about this incident, stop reminding me",
        "mark the {node} problem as seen",
        "I'm already working on that alert",
        "acknowledge incident {number}",
        "I know about the problem with {guest}, ack it"
    )]
    [ReadBack("the stored problem")]
    [Phrase("acknowledge a problem")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("alert.changed")]
    public async Task<Planned<AcknowledgeResult>> AcknowledgeIncidentAsync(
        [Length(1, 64), Description("from get_problems"), ValuesFrom("get_problems")] string id,
        [MaxLength(ProblemActions.MaxReasonLength)] string? reason = null,
        CancellationToken cancellationToken = default
    )
    {
        var subject = await RequireSubjectAsync(id, cancellationToken);
        var plan = new Plan { Summary = $"Acknowledge the problem of {subject.Name} and stop its reminders." };
        return new(plan, (run, cancellationToken) => AcknowledgeAsync(id, reason, run, cancellationToken));
    }

    [
        Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope),
        ClusterWide,
        Description("Silences a problem's notifications for a while.")
    ]
    [Examples(
        "silence the alert for {number} hours",
        "mute the warnings about {guest}",
        "mute the backup warning of {guest} for an hour",
        "snooze this problem until tomorrow",
        "stop notifying me about {node} for a while",
        "suppress that alarm",
        "quiet the {storage} alert",
        "snooze the memory alert of {guest} for a day"
    )]
    [ReadBack("the stored problem")]
    [Phrase("silence a problem for {minutes} min")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("alert.changed")]
    public async Task<Planned<SilenceResult>> SilenceAlertAsync(
        [Length(1, 64), Description("from get_problems"), ValuesFrom("get_problems")] string id,
        [Range(1, 43_200)] int minutes,
        [MaxLength(ProblemActions.MaxReasonLength)] string? reason = null,
        CancellationToken cancellationToken = default
    )
    {
        var subject = await RequireSubjectAsync(id, cancellationToken);
        var plan = new Plan
        {
            Summary = $"Silence the alert “{subject.Summary}” for {Plural.Format(minutes, "minute")}.",
            Undo = "end the silence on the Problems page",
        };
        return new(plan, (run, cancellationToken) =>
            SilenceAsync(id, subject, minutes, reason, run, cancellationToken)
        );
    }

    private async Task<AcknowledgeResult> AcknowledgeAsync(
        string id,
        string? reason,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var user = run.Caller.Person ?? run.Caller.Actor;
        if (
            !await actions.AcknowledgeAsync(id, user, reason, cancellationToken)
            || await FindSubjectAsync(id, cancellationToken) is not { } subject
        )
        {
            throw new ReadFailedException($"No open problem has the ID {id}.");
        }

        run.Report(
            subject.AcknowledgedBy is null
                ? Verification.Contradicted("the problem is not acknowledged")
                : Verification.Verified("the problem is acknowledged")
        );
        return new(id, subject.Name, subject.AcknowledgedBy ?? user);
    }

    private async Task<SilenceResult> SilenceAsync(
        string id,
        Alert subject,
        int minutes,
        string? reason,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var until = time.GetUtcNow().AddMinutes(minutes);
        if (!await actions.SilenceAsync(id, until, run.Caller.Person ?? run.Caller.Actor, reason, cancellationToken))
        {
            throw new ReadFailedException($"No open problem has the ID {id}.");
        }

        run.Report(
            await FindSubjectAsync(id, cancellationToken) switch
            {
                null => Verification.NotConfirmed("the problem has ended in the meantime"),
                { SilencedUntil: { } end } when (end - until).Duration() < TimeSpan.FromSeconds(1) =>
                    Verification.Verified("the problem is silenced"),
                _ => Verification.Contradicted("the problem is not silenced for that time"),
            }
        );
        return new(id, subject.Name, until);
    }

    private async Task<Alert> RequireSubjectAsync(string id, CancellationToken cancellationToken) =>
        await FindSubjectAsync(id, cancellationToken)
        ?? throw new WrongStateException($"No open problem has the ID {id}.");

    /// <summary>Finds the alert with this ID, or the first one of the open problem that has the ID.</summary>
    private async Task<Alert?> FindSubjectAsync(string id, CancellationToken cancellationToken) =>
        alerts.FindActive(id)
        ?? (
            problems.FindOpen(id)?.OwnAlertIds.FirstOrDefault() is { } alertId
                ? await alerts.FindAsync(alertId, cancellationToken)
                : null
        );

    private static IncidentRow ToRow(Incident incident, Alert? alert) =>
        new(
            incident.Id,
            incident.Cluster,
            incident.Kind,
            incident.Target,
            incident.Name,
            incident.State,
            incident.Severity,
            incident.Summary,
            incident.OpenedAt,
            incident.ResolvedAt,
            alert?.AcknowledgedBy,
            [.. incident.GetAllEvidence(alert).Select(e => $"{e.Label}: {e.Value}")],
            [.. incident.Attempts.Select(a => $"{Timestamps.FormatExact(a.At)} {a.Runbook}: {a.Outcome ?? "running"}")],
            incident.State is IncidentState.Proposed ? incident.Proposal?.Description : null,
            incident.Blocked,
            incident.ModelCause
        );

    private AlertRow RemoveQuotes(AlertRow row) =>
        ProblemKind.Get(row.Kind).Trusted switch
        {
            TrustedAlertText.All => row,
            TrustedAlertText.Summary => row with { Evidence = [] },
            _ => row with
            {
                Name = row.Target,
                Summary = CreateTitle(row.Cluster, row.Kind, row.Target, row.RaisedAt),
                Evidence = [],
            },
        };

    private IncidentRow RemoveQuotes(IncidentRow row)
    {
        var isTrusted = ProblemKind.Get(row.Kind).Trusted is not TrustedAlertText.None;
        return row with
        {
            Name = isTrusted ? row.Name : row.Target,
            Summary = isTrusted ? row.Summary : CreateTitle(row.Cluster, row.Kind, row.Target, row.OpenedAt),
            Evidence = [],
            Tried = [],
            Proposal = null,
            Blocked = null,
            ModelCause = null,
        };
    }

    private string CreateTitle(string cluster, string kind, string target, DateTimeOffset recordedAt)
    {
        var guests = new GuestResolver(clusters.Find(cluster), recordedAt);
        var snapshot = guests.IsReplaced(ResourceRef.Parse(target).Vmid) ? null : guests.Cluster?.Current;
        return $"{ProblemTitles.Create(snapshot, kind, target)}.";
    }
}

/// <summary>An active alert. <c>Cause</c> is the alert that caused it.</summary>
public sealed record AlertRow(
    string Id,
    string Cluster,
    string Kind,
    string Target,
    string Name,
    AlertSeverity Severity,
    string Summary,
    DateTimeOffset RaisedAt,
    string? AcknowledgedBy,
    DateTimeOffset? SilencedUntil,
    string? Cause,
    IReadOnlyList<string> Evidence
) : IQuotingResult
{
    public bool QuotesUntrustedText() => ProblemKind.Get(Kind).Trusted is not TrustedAlertText.All;
}

/// <summary>
/// An incident. <c>Proposal</c> is the fix that awaits approval. <c>modelGuess</c> is a model's unverified hypothesis.
/// </summary>
public sealed record IncidentRow(
    string Id,
    string Cluster,
    string Kind,
    string Target,
    string Name,
    IncidentState State,
    AlertSeverity Severity,
    string Summary,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ResolvedAt,
    string? AcknowledgedBy,
    IReadOnlyList<string> Evidence,
    IReadOnlyList<string> Tried,
    string? Proposal,
    string? Blocked,
    string? ModelCause
);

public sealed record AcknowledgeResult(string Id, string Name, string By);

public sealed record SilenceResult(string Id, string Name, DateTimeOffset Until);
