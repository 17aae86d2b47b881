using Jarvis.Safety;
using Jarvis.Server.Assistant;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Assistant.Providers;
using Jarvis.Server.Assistant.Spending;
using Jarvis.Server.Auth;
using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Cameras;
using Jarvis.Server.Cameras.Frigate;
using Jarvis.Server.Cameras.Streaming;
using Jarvis.Server.Clusters;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Demo;
using Jarvis.Server.Events;
using Jarvis.Server.Gate;
using Jarvis.Server.Home;
using Jarvis.Server.Hosts;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Mcp;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Notifications;
using Jarvis.Server.Operations;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Realtime;
using Jarvis.Server.Setup;
using Jarvis.Server.Voice;
using Jarvis.Server.Voice.Sessions;

namespace Jarvis.Server;

/// <summary>The composition root: registers all features and connects them.</summary>
internal static class Product
{
    /// <summary>
    /// Builds the application without starting it. If the configuration is invalid, writes the reason to
    /// <paramref name="output"/> and returns null.
    /// </summary>
    public static Task<WebApplication?> BuildAsync(
        string[] args,
        TextWriter output,
        Action<WebApplicationBuilder>? configure = null
    )
    {
        AppDbContext.StartWarmUp();
        return BuildAsync(HostingSetup.CreateBuilder(args), output, configure);
    }

    /// <summary>Builds the application from a builder whose configuration sources are already set up.</summary>
    public static async Task<WebApplication?> BuildAsync(
        WebApplicationBuilder builder,
        TextWriter output,
        Action<WebApplicationBuilder>? configure
    )
    {
        if (!builder.TryConfigure(output))
        {
            return null;
        }

        builder.AddClock();
        // Check the data folder before starting the demo, whose simulator would overwrite the token of a server that is
        // already running there.
        if (
            (builder.GetFolderInUseError() ?? builder.SigningKeyProblem() ?? await builder.AddDemoAsync()) is
            { } problem
        )
        {
            await output.WriteLineAsync(problem);
            return null;
        }

        builder.AddFeatures();
        configure?.Invoke(builder);

        var app = builder.Build();
        app.UseHosting();
        app.MapHosting();
        app.MapAuth();
        app.MapGroup("/api").MapEvents();
        app.MapCluster();
        app.MapSsh();
        app.MapGate();
        app.MapAssistant();
        app.MapMemory();
        app.MapMonitoring();
        app.MapNotifications();
        app.MapSmartHome();
        app.MapSetup();
        app.MapVoice();
        app.MapHubs();
        app.MapMcp();
        app.MapSpend();
        return app;
    }

    /// <summary>Registers the services of every feature, without the demo simulator.</summary>
    public static void AddFeatures(this WebApplicationBuilder builder)
    {
        builder.AddHosting();
        builder.AddPersistence();
        builder.AddEvents();
        builder.AddAuth();
        builder.AddCluster();
        builder.AddSsh();
        builder.AddTerminal();
        builder.AddTools();
        builder.AddGate();
        builder.AddAssistant();
        builder.AddMemory();
        builder.AddMonitoring();
        builder.AddNotifications();
        builder.AddSmartHome();
        builder.AddSetup();
        builder.AddVoice();
        builder.AddHubs();
        builder.AddMcp();
        builder.AddProviders();
        builder.Services.AddHealthChecks().AddCheck<StorageHealth>("storage", tags: ["ready"]);
        builder.Services.AddExceptionHandler<StorageExceptionHandler>();
        builder.Services.AddSingleton(s => new ChatCallerResolver(
            static principal =>
                CurrentUser.From(principal) is { Wall: false } user ? CallerFactory.CreateModelCaller(user) : null,
            s.GetRequiredService<CallerFactory>().CreateModelCallerAsync
        ));
        builder.Services.AddSingleton(s => new ChatHomeDevices(
            text => [.. s.GetRequiredService<HomeDeviceController>().Find(text).Select(t => t.Target)],
            () =>
                new(
                    [
                        .. s.GetRequiredService<CameraQueryService>()
                            .Status.Cameras.Select(c => new HomeEntityName(c.Name, c.Title)),
                    ],
                    [
                        .. s.GetRequiredService<HomeSettingsStore>()
                            .Settings.Entities.Select(e => new HomeEntityName(e.Id, e.Name)),
                    ]
                )
        ));
        builder.Services.AddSingleton(s => new McpImageSource(
            s.GetRequiredService<CameraImageStore>().GetForToolResultAsync
        ));
        builder.Services.AddSingleton(s => new SshNodes(() =>
            [
                .. s.GetRequiredService<LiveClusters>()
                    .All.SelectMany(c => c.Current.View.Nodes.Where(n => !n.Missing).Select(n => (c.Key, n.Name))),
            ]
        ));
        builder.Services.AddSingleton<DemoShell>().AddHostedService(s => s.GetRequiredService<DemoShell>());
        builder.Services.AddSingleton(s => new SimulatedHosts(
            cluster => cluster == DemoSimulator.Key && s.GetRequiredService<DemoSimulator>().IsRunning,
            (cluster, node) =>
                s.GetRequiredService<DemoShell>().Find(node) switch
                {
                    ({ } endpoint, _) => (
                        new(
                            cluster,
                            node,
                            "127.0.0.1",
                            endpoint.Port,
                            endpoint.TerminalOnlyReason is null ? "root" : endpoint.Account,
                            endpoint.KeyFile,
                            "",
                            new SshHostOptions().Path
                        )
                        {
                            Demo = new(
                                new("ssh-ed25519", endpoint.Fingerprint),
                                endpoint.Account,
                                endpoint.TerminalOnlyReason
                            ),
                        },
                        null
                    ),
                    (_, var reason) => (null, reason),
                }
        ));
        builder.Services.AddSingleton<IProposedFixSource, ProposedFixSource>();
        builder.Services.AddSingleton(s => new MonitoringCallerResolver(principal =>
            CurrentUser.From(principal) is { } user
                ? CallerFactory.CreateOperator(user, s.GetRequiredService<SafetyKernel>())
                : null
        ));
        builder.Services.AddSingleton(s => new VoiceCallerResolver(principal =>
            CurrentUser.From(principal) is { Wall: false } user
                ? CallerFactory.CreateOperator(user, s.GetRequiredService<SafetyKernel>())
                : null
        ));
        builder.Services.AddSingleton(
            new MemoryOwnerResolver(static principal =>
                CurrentUser.From(principal) is { Wall: false } user ? user.Name : null
            )
        );
        builder
            .Services.AddSingleton<DemoNvr>()
            .AddSingleton(s => new SimulatedNvr(s.GetRequiredService<DemoNvr>().GetAddressAsync));
        builder.Services.AddSingleton(s => new CameraViewerAccess(
            (principal, path) =>
                CurrentUser.From(principal) is { } user
                    ? s.GetRequiredService<SignedUrlService>().Sign(path, user.Session)
                    : path,
            (http, path) =>
                CurrentUser.From(http.User) is { } user
                    ? s.GetRequiredService<SignedUrlService>().Sign(path, user.Session, http.Request)
                    : path,
            async (principal, cancellationToken) =>
                CurrentUser.From(principal) is { } user
                && await s.GetRequiredService<SessionService>().FindAsync(user.Session, cancellationToken)
                    is { } session
                    ? session.Ended
                    : new(canceled: true)
        ));
        builder.Services.AddSingleton(s => new McpTokenValidator(
            s.GetRequiredService<ApiKeyCallerFactory>().CreateMcpCallerAsync
        ));
    }
}
