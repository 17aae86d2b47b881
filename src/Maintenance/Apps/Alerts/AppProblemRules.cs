using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>The one place that decides which state of an app is a problem.</summary>
internal static class AppProblemRules
{
    /// <summary>A container that was never seen running counts only if it exited this recently.</summary>
    [Limit("Age of an exit beyond which a newly discovered container raises no alert")]
    private static readonly TimeSpan RecentExit = TimeSpan.FromHours(1);

    /// <summary>Returns the kind of alert for the app's current state, or null if that state is no problem.</summary>
    public static string? FindKind(CurrentGuestApps guest, CurrentApp current)
    {
        var app = current.App;
        if (app.Container?.Compose?.IsOneOff is true)
        {
            return null;
        }

        var isRelevant =
            app.Container is null
            || app.WasSeenRunning
            // A container that has never started has no exit time.
            || app.Container is { Error: not null, FinishedAt: null }
            || current.Item.CheckedAt - app.Container.FinishedAt < RecentExit;
        return current.Item.State switch
        {
            AppState.Failed when isRelevant => AlertKinds.AppFailed,
            // One report can fall between a single crash and its restart.
            AppState.Restarting when app.GetRestartCount() >= AppStateRules.LoopRestarts => AlertKinds.AppRestarting,
            AppState.Running when current.Item.Health is AppHealth.Unhealthy => AlertKinds.AppUnhealthy,
            AppState.Unknown when app.Kind is AppKind.Docker && app.IsRunning() && HasDockerDied(guest) =>
                AlertKinds.AppEngineDown,
            _ => null,
        };
    }

    /// <summary>Whether nothing shows yet that an app has recovered from this kind of alert.</summary>
    public static bool MayPersist(string kind, AppItem app) =>
        app.State switch
        {
            AppState.Unknown or AppState.Starting => true,
            AppState.Failed => kind is AlertKinds.AppFailed,
            AppState.Restarting => kind is AlertKinds.AppRestarting,
            AppState.Running => kind is AlertKinds.AppUnhealthy && app.Health is AppHealth.Starting,
            _ => false,
        };

    /// <summary>Returns a sentence that explains the problem. It holds no text from the guest.</summary>
    public static string Describe(CurrentGuestApps guest, CurrentApp app) =>
        FindKind(guest, app) is AlertKinds.AppEngineDown ? "Docker is not running." : app.Item.Detail ?? "";

    /// <summary>A daemon whose service is stopped without an error was stopped on purpose.</summary>
    private static bool HasDockerDied(CurrentGuestApps guest)
    {
        if (
            guest.Guest.Status is not GuestStatus.Running
            || guest.IsPending
            || guest.Record is not { Error: null } record
        )
        {
            return false;
        }

        return record.DockerService is null
            ? record.Docker is SectionStatus.Stopped
            : record.DockerService is ServiceStatus.Failed
                && record.Docker is SectionStatus.Stopped or SectionStatus.Failed;
    }
}
