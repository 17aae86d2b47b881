using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>Derives the alert conditions of a guest from its apps. Each app has its own alert, except while Docker is down.</summary>
[AlertKind(
    AlertKinds.AppEngineDown,
    "has a Docker engine that is down",
    Cleared = "Docker in {name} is no longer reported as down."
)]
[AlertKind(AlertKinds.AppFailed, "has a failed app", Cleared = "The apps in {name} are no longer reported as failed.")]
[AlertKind(
    AlertKinds.AppRestarting,
    "has an app that keeps restarting",
    Cleared = "The apps in {name} are no longer reported as restarting."
)]
[AlertKind(
    AlertKinds.AppUnhealthy,
    "has an unhealthy app",
    Cleared = "The apps in {name} are no longer reported as unhealthy."
)]
internal static class AppConditions
{
    [Limit("Apps of a guest that have an alert of one kind")]
    private const int MaxListed = 20;

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(AppConditions));

    /// <param name="guest">The guest. While it is off, its alerts stay as they are.</param>
    /// <param name="clusterAlerts">The active alerts of the guest's cluster.</param>
    /// <param name="isSuppressed">Whether further apps are withheld. Those in an alert remain.</param>
    public static IEnumerable<AlertCondition> Create(
        CurrentGuestApps guest,
        IReadOnlyList<Alert> clusterAlerts,
        bool isSuppressed
    )
    {
        string target = guest.Guest.Ref;
        var outage = ServiceCheckConditions.FindOutage(guest.Guest, clusterAlerts);
        var broken = guest.Apps.ToLookup(app => AppProblemRules.FindKind(guest, app), StringComparer.Ordinal);
        foreach (var kind in Kinds)
        {
            var listed = clusterAlerts
                .Where(alert => alert.Kind == kind && alert.Target == target)
                .SelectMany(alert => alert.GetFacts<AppAlertFacts>()?.Apps ?? [])
                .DistinctBy(entry => entry.Id);
            var kept = listed.Where(entry => Remains(guest, kind, entry)).ToList();
            var added = broken[kind]
                .Where(app => !isSuppressed && !kept.Exists(entry => entry.Id == app.Item.Id))
                .Select(app => new AlertedApp(
                    app.Item.Id,
                    AppText.GetDisplayName(app.App.Name),
                    AppProblemRules.Describe(guest, app)
                ))
                .ToList();
            List<AlertedApp> apps = [.. added.Take(MaxListed - kept.Count), .. kept];
            if (apps.Count == 0)
            {
                continue;
            }

            var conditions =
                kind is AlertKinds.AppEngineDown
                    ? [CreateEngineDown(guest, apps, added)]
                    : apps.ConvertAll(app => CreateCondition(guest, kind, [app], [app.Name]) with { Item = app.Id });
            foreach (var condition in conditions)
            {
                var isBroken = broken[kind].Any(app => condition.Item is null || app.Item.Id == condition.Item);
                yield return condition with
                {
                    Parent = outage is null ? null : (outage.Kind, outage.Target),
                    Measurement = isBroken ? MeasuredItem.Current : condition.Measurement,
                };
            }
        }
    }

    private static AlertCondition CreateEngineDown(
        CurrentGuestApps guest,
        List<AlertedApp> apps,
        List<AlertedApp> added
    ) =>
        CreateCondition(guest, AlertKinds.AppEngineDown, apps, [.. apps.Union(added).Select(app => app.Name)]) with
        {
            CauseKeys = apps.ConvertAll(app => app.Name),
        };

    private static AlertCondition CreateCondition(
        CurrentGuestApps guest,
        string kind,
        List<AlertedApp> apps,
        List<string> names
    ) =>
        new(
            kind,
            guest.Guest.Ref,
            guest.Guest.Node,
            guest.Guest.DisplayName,
            kind is AlertKinds.AppUnhealthy ? AlertSeverity.Warning : AlertSeverity.Critical,
            FailingItems.Summarize(kind, names, guest.Guest.LiveName),
            apps.ConvertAll(app => new Evidence("app", $"“{app.Name}”: {app.Detail}"))
        )
        {
            Measurement = GetMeasurement(guest, apps),
            Facts = AlertFacts.Write(new AppAlertFacts(apps)),
        };

    private static MeasuredItem GetMeasurement(CurrentGuestApps guest, List<AlertedApp> alerted)
    {
        var isUnknown = guest.Apps.Any(app =>
            app.Item.State is AppState.Unknown && alerted.Exists(entry => entry.Id == app.Item.Id)
        );
        return guest.Guest.Status is not GuestStatus.Running || (isUnknown && !guest.IsPending)
            ? MeasuredItem.Missing
            : MeasuredItem.Pending;
    }

    private static bool Remains(CurrentGuestApps guest, string kind, AlertedApp entry)
    {
        if (guest.Record?.CheckedAt is null || ServiceCheckConditions.IsStopped(guest.Guest))
        {
            return true;
        }

        return guest.Apps.FirstOrDefault(app => app.Item.Id == entry.Id) is { } current
            && (AppProblemRules.FindKind(guest, current) == kind || AppProblemRules.MayPersist(kind, current.Item));
    }
}
