using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>The watcher's main loop: checks in with the main instance, and passes the result on.</summary>
internal sealed partial class CheckInWorker(
    Pairing pairing,
    MainInstanceClient client,
    WatchStateStore states,
    SettingsCopy settings,
    WatchedClusters clusters,
    TakeoverCoordinator takeover,
    WatcherFaultReader faults,
    IHostApplicationLifetime lifetime,
    ILogger<CheckInWorker> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "check-ins")
{
    private bool _isRestored;
    private string? _lastResult;

    /// <summary>Whether the main instance has revoked this watcher, which then stops.</summary>
    public bool IsRevoked { get; private set; }

    protected override TimeSpan Period => WatchProtocol.CheckInInterval;

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (!_isRestored)
        {
            _isRestored = await Supervisor.RunAsync(
                "loading of clusters from the copy",
                settings.RestoreAsync,
                cancellationToken
            );
        }

        var knownAbsence = states.Current.Absence?.Id;
        await CheckInAsync(cancellationToken);

        // The main instance delays its shutdown until the watcher confirms.
        if (states.Current.Absence is { } absence && absence.Id != knownAbsence)
        {
            LogAbsence(absence.Reason);
            await CheckInAsync(cancellationToken);
        }
    }

    private async Task CheckInAsync(CancellationToken cancellationToken)
    {
        var checkIn = new WatcherCheckIn
        {
            Version = ProductVersion.Text,
            SettingsVersion = settings.Version,
            AbsenceId = states.Current.Absence?.Id,
            Clusters = clusters.DescribePolls(),
            Fault = await faults.ReadAsync(cancellationToken),
        };
        WatcherCheckInResponse response;
        try
        {
            response = await client.CheckInAsync(pairing.Credential, checkIn, cancellationToken);
        }
        catch (MainInstanceException e) when (e.Code is WatchProtocol.RevokedCode)
        {
            await settings.DeleteAsync(cancellationToken);
            IsRevoked = true;
            lifetime.StopApplication();
            return;
        }
        catch (MainInstanceException e)
        {
            LogResultOnce($"no usable answer: {e.Message}. {e.Detail}".TrimEnd());
            await takeover.HandleMissAsync(e.Message, cancellationToken);
            return;
        }

        if (response.Settings is { } changed)
        {
            // The previous copy stays in use if this fails.
            await Supervisor.RunAsync(
                "copy of the settings",
                token => settings.ApplyAsync(changed, token),
                cancellationToken
            );
        }

        await takeover.HandleAnswerAsync(response, cancellationToken);
        LogResultOnce(
            response.HasUnreadableSettings
                ? "connected, but its settings cannot be read, so the previous copy stays in use. Upgrade the watcher."
                : "connected"
        );
    }

    private void LogResultOnce(string result)
    {
        if (result != _lastResult)
        {
            _lastResult = result;
            LogResult(pairing.Address, result);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Watching {Address}: {Result}")]
    private partial void LogResult(Uri address, string result);

    [LoggerMessage(Level = LogLevel.Information, Message = "Jarvis has announced a planned {Reason}")]
    private partial void LogAbsence(string reason);
}
