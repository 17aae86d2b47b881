using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>The shared logic for restarting failed and unhealthy apps.</summary>
internal abstract class RestartBrokenApp(
    AppReader reader,
    LiveClusters clusters,
    IncidentStore incidents,
    TimeProvider time
) : Runbook
{
    [Limit("Automatic restarts of an app per day, after which a restart needs approval")]
    private const int MaxRestartsPerDay = 3;
    private const int MaxIncidentsRead = 200;

    public override bool HandlesWarnings => true;

    public override string Tool => "restart_app";

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromMinutes(5);

    public override bool FixesOneItem => true;

    public override bool IsVerifiedByAlert => true;

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(3);

    public override bool AppliesTo(RunbookContext context) => context.Guest is { Template: false };

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var apps = await FindAppsAsync(context, cancellationToken);
        var candidates = apps.FindAll(app =>
            (app.Item.State is AppState.Failed || app.Item.Health is AppHealth.Unhealthy)
            && AppText.IsSafeName(app.App.Name)
            && app.App.Container?.SwarmSlot is null
        );
        if (candidates.Count == 0)
        {
            return new RemediationPlan.Blocked(
                $"No app in {context.Resource.Describe(context.Snapshot)} can be restarted now."
            );
        }

        var target = candidates[0];
        return new RemediationPlan.Call(
            new() { ["app"] = target.Item.Id, ["guest"] = target.Guest.Vmid },
            $"Restart {AppText.GetDisplayName(target.App.Name)} in {target.Guest.LiveName}",
            await FindApprovalReasonAsync(target, cancellationToken)
        );
    }

    public override async ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        (await FindAppsAsync(context, cancellationToken)).Count == 0;

    /// <summary>Returns the app of the alert unless it has recovered. A manual run has no alert, and takes any app.</summary>
    private async Task<List<CurrentApp>> FindAppsAsync(RunbookContext context, CancellationToken cancellationToken)
    {
        if (
            clusters.Find(context.Snapshot.View.Key) is not { } cluster
            || context.Guest is null
            || await reader.ReadAsync([cluster], context.Guest.Vmid, cancellationToken) is not [var guest]
        )
        {
            return [];
        }

        if (context.GetAlertFacts<AppAlertFacts>() is not { } facts)
        {
            return [.. guest.Apps.Where(HasThisProblem)];
        }

        return
        [
            .. facts
                .Apps.SelectMany(entry => guest.Apps.Where(app => app.Item.Id == entry.Id))
                .Where(app => HasThisProblem(app) || AppProblemRules.MayPersist(AlertKind, app.Item)),
        ];

        bool HasThisProblem(CurrentApp app) => AppProblemRules.FindKind(guest, app) == AlertKind;
    }

    private async Task<string?> FindApprovalReasonAsync(CurrentApp app, CancellationToken cancellationToken)
    {
        if (!app.App.WasSeenRunning)
        {
            return "Jarvis has never seen this app running, so it may be a job that must not run twice.";
        }

        // The guardrails count per incident, and an app that fails again after each restart opens a new one.
        var since = time.GetUtcNow().AddDays(-1);
        var recent = await incidents.Entries.ListAsync(
            app.Cluster.Key,
            null,
            null,
            MaxIncidentsRead,
            cancellationToken
        );
        var restarts = recent
            .Where(incident =>
                incident.Proposal?.Arguments.Contains($"\"{app.Item.Id}\"", StringComparison.Ordinal) is true
            )
            .Sum(incident => incident.Attempts.Count(attempt => attempt.At > since));
        return restarts >= MaxRestartsPerDay
            ? $"This app was already restarted {MaxRestartsPerDay} times within a day."
            : null;
    }
}
