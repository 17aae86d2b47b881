using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

public sealed record AppRow(
    string Name,
    string Guest,
    AppKind Kind,
    AppState State,
    AppHealth Health,
    string? Detail,
    string? Version,
    AppUpdateStatus Update,
    [Unit(UnitKind.Identifier)] IReadOnlyList<int> Ports,
    string? Url,
    string Id,
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid
)
{
    /// <summary>When the app's guest was last read.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>The engine's reason why the container could not be started.</summary>
    public string? StartError { get; init; }

    /// <inheritdoc cref="AppItem.NewerVersion"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NewerVersion { get; init; }
}

/// <summary>Apps, problems first. <c>AgeSeconds</c> is the age of the oldest state among the apps of running guests.</summary>
public sealed record AppReport(
    IReadOnlyList<AppRow> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread,
    [Unit(UnitKind.Seconds)] int? AgeSeconds
)
{
    [Unit(UnitKind.Count), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int UnreadNotShown { get; init; }
}

/// <summary>The latest log lines of an app, oldest first.</summary>
public sealed record AppLog(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Guest,
    string App,
    IReadOnlyList<string> Lines,
    [Unit(UnitKind.Count)] int NotShown
);

/// <summary>Tools for the apps that discovery has found.</summary>
[RequiresIntegration(Integration.Apps)]
internal sealed class AppTools(
    AppReader reader,
    OnDemandAppReader onDemand,
    AppDiscoveryStore settings,
    AppRestarter restarter,
    AppLogReader logs,
    TargetResolver resolver,
    TimeProvider time
)
{
    public const string LogsToolName = "get_app_logs";

    /// <summary>So many rows fit into a tool's result.</summary>
    private const int MaxRows = 120;
    private const int MaxUnread = 20;

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Lists the apps inside guests (Docker and Podman containers, services) with state, health, version, ports "
            + "and URL, problems first. One guest, or an app in one guest, is read again; else see ageSeconds."
    )]
    [Examples(
        "list my apps",
        "which apps run in {guest}",
        "show the Docker containers",
        "are any Docker containers unhealthy",
        "which self-hosted applications are installed",
        "which apps have an image update",
        "show the Compose stacks",
        "is {app} running",
        "why is {app} down",
        "{app}",
        "status of {app}",
        "how is {app} doing",
        "is {app} up or down",
        "what version is {app}",
        "where does {app} run",
        "what port or URL does {app} use",
        "what is running in {guest}",
        "which apps are down or broken",
        "which apps have updates",
        "are my apps up to date",
        "which version of {app} is installed",
        "{app} version",
        "which ports does {app} listen on",
        "which app uses port {number}",
        "what is the web address of {app}",
        "link to {app}",
        "open {app}",
        "docker ps on {guest}",
        "what is installed in {guest}",
        "which guests run Docker",
        "which guest has {app}",
        "is {app} healthy",
        "is the database container of {app} healthy",
        "is a newer image of {app} out",
        "how many instances of {app} are there",
        "does a Docker container keep restarting",
        "has a Docker container exited",
        "which image and tag does {app} use",
        "which Docker containers are in {guest}",
        "which services do I host",
        "does {app} need an update",
        "which ports are published",
        "which web UIs do I have",
        "which Docker containers run on {guest}",
        "what is the URL of {app}",
        "where is the link for {app}",
        "are {app} and {app} running",
        "which port is {app} on",
        "how do I reach {app}",
        "what is the purpose of {guest}",
        "what does {guest} do",
        "what did I install in {guest}",
        "is an app in a restart loop",
        "which app holds my photos or documents",
        "do I have a database running",
        "do I have Docker anywhere"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline(
        "{?!items}No apps found[ in {@guest}].",
        "{?@app}{items#app}[ in {items.vmid}]: {items.state:tally}[, {items(health=unhealthy)#} unhealthy].",
        "{items#app}[ in {@guest}][: {items.state:tally}][, {items(health=unhealthy)#} unhealthy]."
    )]
    [ShowTable(
        "items",
        "App: name | vmid | state | Health: {?health!=none,unknown}{health} | version",
        "Update: {?update=available,pinned}{update} | newerVersion | Notes: detail | startError | Address: url"
    )]
    [ShowText(
        "[An update is available for {items(update=available)#app}. ]"
            + "[A newer version exists for {items(update=newerVersion)#app}. ]"
            + "[Newer versions are unknown for {items(update=pinned)#pinned app}. ][The update status of"
            + " {items(update=unknown)#app} is unknown. ][{?ageSeconds>119}Last read {ageSeconds} ago.]"
    )]
    public async Task<AppReport> GetAppsAsync(
        [Description("name or ID"), Length(1, 300)] string? app = null,
        [Target(Kind.Guest)] GuestRef? guest = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var clusters = resolver.GetClusters(cluster);
        var guests = await reader.ReadAsync(clusters, guest?.Id.Value, cancellationToken);
        var apps = Select(guests, app);
        var hosts = guests.Where(g => guest is not null || (app is not null && g.Apps.Any(apps.Contains))).ToList();
        if (hosts is [var host])
        {
            // The guest comes first, so that the limit on unread guests does not hide a failure to read it.
            guests = [await onDemand.RefreshAsync(host, cancellationToken), .. guests.Where(g => g != host)];
            apps = Select(guests, app);
        }

        var oldest = apps.Where(a => a.Guest.Status is GuestStatus.Running).Min(a => a.Item.CheckedAt);
        var unread = guests
            .Where(g => g.IsPending || g.UnreadReason is not null)
            .Select(g => new UnreadSource(g.Guest.DisplayName, g.UnreadReason ?? "The guest has not been read yet."))
            .Concat(FindUncovered(clusters, guest, guests.Count))
            .ToList();
        var rows = apps.Select(a => a.Item)
            .OrderBy(item =>
                item.State is not (AppState.Failed or AppState.Restarting) && item.Health is not AppHealth.Unhealthy
            )
            .ThenBy(item => item.Update is not (AppUpdateStatus.Available or AppUpdateStatus.NewerVersion))
            .Take(MaxRows)
            .Select(ToRow);
        return new(
            [.. rows],
            Math.Max(0, apps.Count - MaxRows),
            [.. unread.Take(MaxUnread)],
            (int?)(time.GetUtcNow() - oldest)?.TotalSeconds
        )
        {
            UnreadNotShown = Math.Max(0, unread.Count - MaxUnread),
        };
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description("The latest log lines of an app inside a guest, oldest first.")]
    [Examples(
        "show the logs of {app}",
        "docker logs {app}",
        "last {number} log lines of the app {app}",
        "what is the Docker container {app} logging",
        "podman logs of {app} in {guest}",
        "any errors in the log of {app}",
        "{app} logs",
        "what is {app} complaining about",
        "what is the last thing {app} printed",
        "tail the output of {app}",
        "show the logs of {guest}",
        "any errors in the logs of {guest}",
        "anything odd in the log of {app}"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline("{?lines}The latest log lines of {app} in {vmid}:", "The log of {app} in {vmid} is empty.")]
    [ShowLog("lines")]
    public async Task<AppLog> GetAppLogsAsync(
        [Description("name or ID"), Length(1, 300)] string app,
        ToolRun run,
        [Target(Kind.Guest)] GuestRef? guest = null,
        [Range(1, 500)] int lines = 100,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var target = await FindReachableAsync(app, guest, cluster, prefersFailed: true, cancellationToken);
        if (!settings.Get(target.Cluster.Key).AllowsLogs(run.Caller.Role))
        {
            throw new WrongStateException("App logs need the operator role, because they can contain passwords.");
        }

        var handle = resolver.CreateHandle(target.Cluster, target.Guest);
        var all = await logs.ReadAsync(handle, target.App, lines, cancellationToken);
        var shown = NodeSystemTools.TakeNewestLines(all);
        return new(
            target.Cluster.Key,
            target.Guest.Vmid,
            target.Guest.Name,
            target.App.Name,
            shown,
            all.Length - shown.Count
        );
    }

    [Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 420)]
    [ClusterWide]
    [Description(
        "Restarts an app inside a guest: a Docker or Podman container, or a service. Starts it if it is stopped."
    )]
    [Examples(
        "restart the app {name}",
        "restart the Docker container {name} in {guest}",
        "docker restart {name}",
        "bounce the app {name} inside {guest}",
        "restart the Podman container {name}"
    )]
    [ReadBack("the app's state and start time")]
    [Phrase(
        "restart the app {app:app}[ in {guest}]",
        "{own}restart the app {app}[ in {guest}]",
        "restart an app[ in {guest}]"
    )]
    [Traits(ToolTraits.PublicPlan)]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat | Audiences.InvestigationFix)]
    public async Task<Planned<AppRow>> RestartAppAsync(
        [Description("name or ID"), Length(1, 300)] string app,
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef? guest = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var target = await FindReachableAsync(app, guest, cluster, prefersFailed: false, cancellationToken);
        var plan = await restarter.PlanAsync(target, cancellationToken);
        return new(plan, async (run, cancellationToken) =>
        {
            var restarted = await restarter.RestartAsync(target, run, cancellationToken);
            return ToRow(restarted.Item);
        });
    }

    private static IReadOnlyList<CurrentApp> Select(IReadOnlyList<CurrentGuestApps> guests, string? app)
    {
        List<CurrentApp> all = [.. guests.SelectMany(g => g.Apps)];
        return app is null ? all : AppLookup.FindWithProject(all, app);
    }

    /// <exception cref="WrongStateException">There is no such app, or no command can reach it.</exception>
    private async Task<CurrentApp> FindReachableAsync(
        string app,
        GuestRef? guest,
        ClusterKey? cluster,
        bool prefersFailed,
        CancellationToken cancellationToken
    )
    {
        var clusters = resolver.GetClusters(cluster);
        var guests = await reader.ReadAsync(clusters, guest?.Id.Value, cancellationToken);
        if (guests.Count == 0 && FindUncovered(clusters, guest, 0).FirstOrDefault() is { } uncovered)
        {
            throw new WrongStateException(uncovered.Reason);
        }

        var target = AppLookup.FindOne([.. guests.SelectMany(g => g.Apps)], app);
        if (prefersFailed && target.Item.Name != app)
        {
            // The name is that of a Compose project, whose failed container has the relevant log.
            var members = AppLookup.FindWithProject(guests.First(g => g.Apps.Contains(target)).Apps, app);
            target = members.FirstOrDefault(member => member.Item.State is AppState.Failed) ?? target;
        }

        if (target.Guest.Status is not GuestStatus.Running)
        {
            throw new WrongStateException($"{target.Guest.DisplayName} is not running. Start it first.");
        }

        // A command would start a socket-activated daemon, and with it every container.
        var record = guests.First(g => g.Apps.Contains(target)).Record;
        return target.App.Kind is AppKind.Docker && record?.Docker is SectionStatus.Stopped
            ? throw new WrongStateException($"Docker is not running in {target.Guest.DisplayName}. Start it first.")
            : target;
    }

    private IEnumerable<UnreadSource> FindUncovered(
        IReadOnlyList<LiveCluster> clusters,
        GuestRef? guest,
        int coveredGuests
    )
    {
        const string Remedy = "An administrator can turn it on under Settings → Apps.";
        if (guest is not null && coveredGuests == 0)
        {
            return [new($"guest {guest}", $"App discovery is off for this guest. {Remedy}")];
        }

        return clusters
            .Where(c => !settings.Get(c.Key).Enabled)
            .Select(c => new UnreadSource(c.Key, $"App discovery is off for {c.Entry.Name}. {Remedy}"));
    }

    private static AppRow ToRow(AppItem item) =>
        new(
            item.Name,
            item.GuestName,
            item.Kind,
            item.State,
            item.Health,
            item.Detail,
            item.Version,
            item.Update,
            item.Ports,
            item.Url,
            item.Id,
            item.Cluster,
            item.Vmid
        )
        {
            CheckedAt = item.CheckedAt,
            StartError = item.StartError,
            NewerVersion = item.NewerVersion,
        };
}
