using System.Net;

namespace Jarvis.Maintenance.Apps;

/// <summary>Derives a guest's apps from a report and from the apps that were seen before.</summary>
internal sealed class AppListBuilder(GuestReport report, IReadOnlyList<GuestApp> previous, DateTimeOffset now)
{
    private readonly ILookup<string?, ListeningPort> _portsByService = report
        .Ports.Items.Where(port => !Infrastructure.Contains("process", port.Process))
        .ToLookup(port => port.Service, StringComparer.Ordinal);

    public IReadOnlyList<GuestApp> Build()
    {
        var containers = report
            .Containers.Where(c => !Infrastructure.Contains("image", ImageReference.Parse(c.Image).Repository))
            .Select(c => new GuestApp(c.Kind, c.SwarmSlot ?? c.Name) { Container = c, Ports = c.Ports })
            .ToList();
        var services = report.Services.Items.Where(IsApp).Select(CreateServiceApp).ToList();
        if (CreateScriptApp(services, containers) is { } script)
        {
            services.RemoveAll(app => app.Service == script.Service);
            services.Add(script);
        }

        var unread = previous.Where(app => report.DescribeUnknown(app.Kind) is not null);
        return
        [
            .. containers
                .Concat(services)
                .Where(app => report.DescribeUnknown(app.Kind) is null)
                .Select(AddHistory)
                .Concat(
                    unread.Select(app => app with { LastStatus = AppStatus.Unknown(report.DescribeUnknown(app.Kind)!) })
                )
                .DistinctBy(app => (app.Kind, app.Name))
                .OrderBy(app => app.Name, StringComparer.Ordinal),
        ];
    }

    /// <summary>A service that no longer listens stays an app for as long as the init system lists it.</summary>
    private bool IsApp(GuestService service)
    {
        var name = AppText.GetShortName(service.Name);
        var ports = _portsByService[service.Name];
        if (Infrastructure.Contains("service", name))
        {
            return false;
        }

        return ports.Any(port => !IPAddress.IsLoopback(port.Address) || !Infrastructure.Contains("loopback", name))
            || previous.Any(app => app.Service?.Name == service.Name)
            || (
                service.Status is ServiceStatus.Failed or ServiceStatus.Restarting
                && AppCatalog.FindByName(name) is not null
            );
    }

    private GuestApp CreateServiceApp(GuestService service) =>
        new(service.Kind, AppText.GetShortName(service.Name))
        {
            Service = service,
            Ports =
            [
                .. _portsByService[service.Name]
                    .Select(p => new AppPort(p.Protocol, p.Address.ToString(), p.Port, p.Port)),
            ],
        };

    private GuestApp? CreateScriptApp(List<GuestApp> services, List<GuestApp> containers)
    {
        if (report.Script is not { } script || Infrastructure.Contains("script", script.Name))
        {
            return null;
        }

        var name = AppCatalog.Normalize(script.Name);
        var known = AppCatalog.FindByName(script.Name);
        var earlier = previous.FirstOrDefault(app => app.Kind is AppKind.Script)?.Service?.Name;
        // Some scripts install their app as a container, which is listed by itself.
        if (
            containers.Exists(c =>
                AppCatalog.Normalize(c.Name) == name || (known is not null && AppCatalog.Find(c) == known)
            )
        )
        {
            return null;
        }

        var match = services.Find(app => app.Service!.Name == earlier)
            ?? services.Find(app => IsRelated(app.Name))
            ?? services.Find(app => app.Ports.Any(port => port.Port == known?.Port))
            ?? report
                .Services.Items.Where(s => IsRelated(AppText.GetShortName(s.Name)))
                .Select(CreateServiceApp)
                .FirstOrDefault()
            ?? (services.Count == 1 ? services[0] : null);
        return new(AppKind.Script, script.Name)
        {
            Script = script,
            Service = match?.Service,
            Ports = match?.Ports ?? [],
        };

        bool IsRelated(string service) =>
            AppCatalog.Normalize(service) == name || (known is not null && AppCatalog.FindByName(service) == known);
    }

    private GuestApp AddHistory(GuestApp app)
    {
        var earlier = previous.FirstOrDefault(p => p.Kind == app.Kind && p.Name == app.Name);
        var keepsPorts = app.Ports.Count == 0 && (!app.IsRunning() || !report.Ports.IsKnown);
        var tracked = app with
        {
            Ports = keepsPorts ? earlier?.Ports ?? [] : app.Ports,
            RecentRestarts = AppStateRules.TrackRestarts(app, earlier, report.GuestTime, now),
            WasSeenRunning = app.IsRunning() || earlier?.WasSeenRunning is true,
        };
        return tracked with { LastStatus = AppStateRules.Evaluate(tracked, report.GuestTime, now) };
    }
}
