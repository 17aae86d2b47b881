using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Decides which instance reports an alert of the watcher. Has no side effects.</summary>
internal static class RelayRules
{
    /// <summary>How far apart the two instances raise their alerts for one fault.</summary>
    internal static readonly TimeSpan DetectionSkew = TimeSpan.FromMinutes(2);

    /// <summary>Whether the watcher reports an alert while it stands in for the main instance.</summary>
    public static bool ShouldReport(Alert alert, WatchState state, DateTimeOffset now)
    {
        var known = state.MainAlerts.Where(main => main.IsSameProblem(alert)).MaxBy(main => main.Severity);
        if (alert.Cause is not null || alert.SilencedUntil > now || known?.SilencedUntil > now)
        {
            return false;
        }

        if (known is null)
        {
            // The main instance had time to see this fault, and with what it knows found no problem.
            return !(alert.RaisedAt + DetectionSkew < state.LastHealthyAt);
        }

        var hasSilenceEnded = known.SilencedUntil is not null;
        return IsRecurrence(alert, state) || !known.IsAnnounced || alert.Severity > known.Severity || hasSilenceEnded;
    }

    /// <summary>Whether the main instance has the same problem now, and will therefore resolve it.</summary>
    public static bool IsTakenOver(Alert alert, WatchState state) =>
        state.MainAlerts.Any(main => !main.IsDependent && main.IsSameProblem(alert));

    /// <summary>Whether the main instance reported the problem before its outage, and will resolve it when it is back.</summary>
    public static bool IsResolvedByMain(Alert alert, WatchState state) =>
        !IsRecurrence(alert, state)
        && state.MainAlerts.Any(main => main.IsAnnounced && !main.IsDependent && main.IsSameProblem(alert));

    /// <summary>An alert that began well after the last answer is not the one that the main instance listed.</summary>
    private static bool IsRecurrence(Alert alert, WatchState state) =>
        alert.RaisedAt - DetectionSkew > state.LastAnswerAt;
}
