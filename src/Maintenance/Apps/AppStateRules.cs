using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>The one place that derives the state and health of an app.</summary>
internal static class AppStateRules
{
    public const string FailedWithoutReason = "It has failed.";

    [Limit("Restarts of an app that count as a restart loop")]
    public const int LoopRestarts = 3;
    private const int KilledCode = 137;

    [Limit("Period in which the restarts of a restart loop are counted")]
    private static readonly TimeSpan LoopWindow = TimeSpan.FromMinutes(30);

    [Limit("Uptime that ends an app's restart loop")]
    private static readonly TimeSpan StableTime = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan JustStarted = TimeSpan.FromMinutes(1);
    private static readonly AppStatus Looping = new(AppState.Restarting, AppHealth.None, "It keeps restarting.");

    /// <summary>Adds the restarts since the previous report. An engine resets its count when a user restarts the app.</summary>
    public static IReadOnlyList<DateTimeOffset> TrackRestarts(
        GuestApp app,
        GuestApp? previous,
        DateTimeOffset? guestTime,
        DateTimeOffset now
    )
    {
        if (previous is null)
        {
            var isLooping = app.GetRestartCount() >= LoopRestarts && guestTime - app.Container?.StartedAt < JustStarted;
            return isLooping ? [.. Enumerable.Repeat(now, LoopRestarts)] : [];
        }

        var added = app.GetRestartCount() - previous.GetRestartCount();
        var earlier = added < 0 ? [] : previous.RecentRestarts.Where(at => now - at <= LoopWindow);
        return [.. earlier.Concat(Enumerable.Repeat(now, Math.Clamp(added, 0, LoopRestarts))).TakeLast(LoopRestarts)];
    }

    /// <summary>Returns the status of an app at the time of its report.</summary>
    public static AppStatus Evaluate(GuestApp app, DateTimeOffset? guestTime, DateTimeOffset now)
    {
        var restartsOften = app.RecentRestarts.Count >= LoopRestarts;
        if (app.Container is { } container)
        {
            // Podman has no state for the moment between two runs.
            var isBetweenRuns =
                container.Kind is AppKind.Podman && guestTime - container.FinishedAt < TimeSpan.FromSeconds(5);
            var isUnstable = app.IsRunning() ? guestTime - container.StartedAt < StableTime : isBetweenRuns;
            return restartsOften && isUnstable ? Looping : EvaluateContainer(app, container);
        }

        if (app.Service is not { } service)
        {
            return AppStatus.Unknown("No service was found for this app.");
        }

        return service.Status switch
        {
            ServiceStatus.Restarting => Looping,
            ServiceStatus.Running
            or ServiceStatus.Starting when restartsOften && now - app.RecentRestarts[^1] < StableTime => Looping,
            ServiceStatus.Running => new(AppState.Running, AppHealth.None),
            ServiceStatus.Starting => new(AppState.Starting, AppHealth.None),
            ServiceStatus.Finished => new(AppState.Finished, AppHealth.None),
            // systemd marks a unit as failed if it answers a stop with such a code, as Java programs do.
            ServiceStatus.Failed when service.OutOfMemory || !IsStopCode(service.ExitCode) => Fail(
                service.OutOfMemory,
                service.ExitCode
            ),
            _ => new(AppState.Stopped, AppHealth.None),
        };
    }

    /// <summary>Returns the status that replaces those of all apps in a guest, or null if its last report still holds.</summary>
    public static AppStatus? FindOverride(
        ClusterHeader cluster,
        GuestView guest,
        GuestAppRecord? record,
        TimeSpan maxAge,
        DateTimeOffset now
    )
    {
        if (cluster.UnreachableSince is not null || guest.Status is GuestStatus.Unknown)
        {
            return AppStatus.Unknown("The guest's state is unknown.");
        }

        if (guest.Status is not GuestStatus.Running)
        {
            return guest.Status is GuestStatus.Paused
                ? new(AppState.Paused, AppHealth.None, "The guest is paused.")
                : new(AppState.Stopped, AppHealth.None, "The guest is not running.");
        }

        if (record is null || IsPending(guest, record))
        {
            return AppStatus.Unknown("The guest has not been read yet.");
        }

        if (record.Error is { } error)
        {
            return AppStatus.Unknown(error);
        }

        if (now - record.CheckedAt <= maxAge)
        {
            return null;
        }

        return AppStatus.Unknown(
            guest.Lock is null ? "The last report is out of date." : "The guest is locked, so it is not read."
        );
    }

    /// <summary>Whether the guest has not been read since it or the server started.</summary>
    public static bool IsPending(GuestView guest, GuestAppRecord? record) =>
        record?.AttemptedAt is not { } attemptedAt || attemptedAt < guest.StartedAt;

    /// <summary>Whether the container has ended in a way that a user's stop explains.</summary>
    public static bool MayBeStoppedByUser(GuestContainer container) =>
        EvaluateContainer(new(container.Kind, container.Name), container).State
            is AppState.Stopped
                or AppState.Finished
                or AppState.Paused;

    private static AppStatus EvaluateContainer(GuestApp app, GuestContainer container) =>
        container.Status switch
        {
            "running" when container.Health is AppHealth.Unhealthy => new(
                AppState.Running,
                AppHealth.Unhealthy,
                "Its health check fails."
            ),
            "running" => new(AppState.Running, container.Health),
            "restarting" => Looping,
            "paused" => new(AppState.Paused, AppHealth.None),
            "dead" => Fail(container.OutOfMemory, container.ExitCode),
            "created" or "configured" or "initialized" or "exited" or "stopped" when container.Error is not null => new(
                AppState.Failed,
                AppHealth.None,
                "It could not be started."
            ),
            "exited" or "stopped" => EvaluateExit(app, container),
            "created" or "configured" or "initialized" or "stopping" or "removing" => new(
                AppState.Stopped,
                AppHealth.None
            ),
            _ => AppStatus.Unknown("The container has an unknown state."),
        };

    private static AppStatus EvaluateExit(GuestApp app, GuestContainer container)
    {
        // With these policies, only a user's stop leaves a container exited, whatever its exit code.
        var wouldRestart = container.RestartPolicy is "always" or "unless-stopped";
        // Docker also sets its OOM flag for a child process, so the flag counts only with SIGKILL.
        var wasSignaled =
            IsStopCode(container.ExitCode) || (container.ExitCode is KilledCode && !container.OutOfMemory);
        if (wouldRestart || wasSignaled)
        {
            return new(AppState.Stopped, AppHealth.None);
        }

        if (container.ExitCode != 0)
        {
            return Fail(container.OutOfMemory, container.ExitCode);
        }

        var isServer = app.Ports.Count > 0 || AppCatalog.Find(app) is not null;
        return new(isServer ? AppState.Stopped : AppState.Finished, AppHealth.None);
    }

    /// <summary>128 plus SIGINT or SIGTERM.</summary>
    private static bool IsStopCode(int? exitCode) => exitCode is 130 or 143;

    private static AppStatus Fail(bool outOfMemory, int? exitCode)
    {
        var detail = (outOfMemory, exitCode) switch
        {
            (true, _) => "It ran out of memory.",
            (_, null or 0) => FailedWithoutReason,
            _ => FormattableString.Invariant($"It exited with code {exitCode}."),
        };
        return new(AppState.Failed, AppHealth.None, detail);
    }
}
