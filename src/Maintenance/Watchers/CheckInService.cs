namespace Jarvis.Maintenance.Watchers;

/// <summary>Records a watcher's check-in and answers it.</summary>
internal sealed class CheckInService(
    WatcherPresence presence,
    MainStatusReader status,
    WatcherSettingsReader settingsReader,
    MainLocationWorker location,
    PlannedAbsence absence
)
{
    private readonly string _instance = Guid.NewGuid().ToString("N");

    public async Task<WatcherCheckInResponse> CheckInAsync(
        PairedWatcher watcher,
        string? address,
        WatcherCheckIn checkIn,
        CancellationToken cancellationToken
    )
    {
        presence.Record(watcher.Id, address, checkIn);
        var (fault, alerts) = await status.ReadAsync(cancellationToken);
        var settings = await settingsReader.ReadAsync(watcher, cancellationToken);
        return new(
            _instance,
            fault,
            status.ListUnpolledClusters(),
            alerts,
            location.Location,
            absence.Current,
            settings?.Version == checkIn.SettingsVersion ? null : settings
        );
    }
}
