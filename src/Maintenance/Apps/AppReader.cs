using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>An app with its current status in <c>Item</c>, and the facts of its last report in <c>App</c>.</summary>
internal sealed record CurrentApp(LiveCluster Cluster, GuestView Guest, GuestApp App, AppItem Item, AppAddress? Address)
{
    /// <inheritdoc cref="GuestAppRecord.IsSimulated"/>
    public bool IsSimulated { get; init; }
}

/// <summary>A guest that discovery covers. <c>UnreadReason</c> is set if it runs but could not be read, or only in part.</summary>
internal sealed record CurrentGuestApps(
    LiveCluster Cluster,
    GuestView Guest,
    GuestAppRecord? Record,
    IReadOnlyList<CurrentApp> Apps,
    string? UnreadReason,
    bool IsPending
);

/// <summary>Combines the inventory with the current state of the guests, within the caller's scope. It makes no calls.</summary>
internal sealed class AppReader(
    AppInventory inventory,
    AppDiscoveryStore settings,
    ImageUpdateSource updates,
    TimeProvider time
)
{
    /// <summary>The number of intervals after which a report is out of date.</summary>
    [Limit("Discovery intervals without a report, after which an app's state is unknown")]
    private const int MaxIntervals = 3;

    public async Task<AppList> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        int? vmid,
        CancellationToken cancellationToken
    )
    {
        var guests = await ReadAsync(clusters, vmid, cancellationToken);
        return new(
            [.. guests.SelectMany(guest => guest.Apps).Select(app => app.Item)],
            [
                .. guests
                    .Where(guest => guest.UnreadReason is not null)
                    .Select(g => new UnreadGuest(g.Cluster.Key, g.Guest.Vmid, g.Guest.Name, g.UnreadReason!)),
            ],
            guests.Count(guest => guest.IsPending),
            vmid is null ? clusters.Any(cluster => settings.Get(cluster.Key).Enabled) : guests.Count > 0
        );
    }

    public async Task<IReadOnlyList<CurrentGuestApps>> ReadAsync(
        IReadOnlyList<LiveCluster> clusters,
        int? vmid,
        CancellationToken cancellationToken
    )
    {
        await settings.LoadAsync(cancellationToken);
        await inventory.LoadAsync(cancellationToken);
        return [.. clusters.SelectMany(cluster => Read(cluster, vmid))];
    }

    /// <summary>Returns the latest state of a guest from an earlier result, or that result if discovery is now off.</summary>
    public CurrentGuestApps GetLatest(CurrentGuestApps earlier) =>
        Read(earlier.Cluster, earlier.Guest.Vmid).FirstOrDefault() ?? earlier;

    private IEnumerable<CurrentGuestApps> Read(LiveCluster cluster, int? vmid)
    {
        var selection = settings.Get(cluster.Key);
        if (!selection.Enabled)
        {
            yield break;
        }

        var view = cluster.Current.View;
        var now = time.GetUtcNow();
        var vmInterval = settings.GetVmInterval(cluster);
        foreach (
            var guest in view
                .Guests.Where(g => (vmid is null || g.Vmid == vmid) && selection.Includes(g))
                .OrderBy(g => g.Vmid)
        )
        {
            var record = inventory.Find(cluster.Key, guest);
            var interval = guest.Type is GuestType.Vm ? vmInterval : TimeSpan.FromMinutes(selection.IntervalMinutes);
            var shared = AppStateRules.FindOverride(view.Header, guest, record, interval * MaxIntervals, now);
            var isRunning = guest.Status is GuestStatus.Running;
            var isPending = isRunning && AppStateRules.IsPending(guest, record);
            // Windows is not a fault, so it is explained only to a caller who asks for that guest.
            var isExpected = !isRunning || isPending || (record!.IsWindows && vmid is null);
            var reason = isExpected ? "" : shared?.Detail ?? string.Join(' ', record!.UnknownSections);
            var apps = record?.Apps.Select(app => Describe(cluster, guest, record, app, shared ?? app.LastStatus));
            yield return new(cluster, guest, record, [.. apps ?? []], reason.Length > 0 ? reason : null, isPending);
        }
    }

    private CurrentApp Describe(
        LiveCluster cluster,
        GuestView guest,
        GuestAppRecord record,
        GuestApp app,
        AppStatus status
    )
    {
        var known = AppCatalog.Find(app);
        var address = AppAddress.Find(app, record.Address);
        // The guest may have pulled another image since its last report.
        var update =
            status.State is AppState.Unknown
                ? new(AppUpdateStatus.Unknown, "The app's state is unknown.")
                : updates.GetUpdate(cluster.Key, app);
        var item = new AppItem
        {
            Id = AppText.CreateId(cluster.Key, guest.Vmid, app.Kind, app.Name),
            Cluster = cluster.Key,
            Vmid = guest.Vmid,
            GuestName = guest.Name,
            Name = app.Name,
            Title = known?.Title ?? app.Name,
            Icon = known?.Icon,
            Kind = app.Kind,
            State = status.State,
            Health = status.Health,
            Detail = status.Detail,
            StartError = status.State is AppState.Failed ? app.Container?.Error : null,
            Version = app.Container?.Version ?? app.Script?.Version,
            Image = app.Container?.Image,
            Project = app.Container?.Compose?.Project,
            Ports = [.. app.Ports.Select(port => port.Port).Distinct().Order()],
            Url = address?.Url,
            Update = update.Status,
            UpdateNote = update.Note,
            NewerVersion = update.NewerVersion,
            CheckedAt = record.CheckedAt,
        };
        return new(cluster, guest, app, item, address) { IsSimulated = record.IsSimulated };
    }
}
