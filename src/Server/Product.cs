using Jarvis.Assistant.Chat;
using Jarvis.Assistant.Investigation;
using Jarvis.Automation.Jobs;
using Jarvis.Automation.Schedules;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Home;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Capacity;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Maintenance.Power;
using Jarvis.Maintenance.Updates;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;
using Jarvis.Operations;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;
using Jarvis.Platform.Search;
using Jarvis.Platform.WebAccess;
using Jarvis.Server.Mcp;
using Jarvis.Server.Messaging;
using Jarvis.Server.Setup;
using Jarvis.Server.Showcase;
using Jarvis.Server.StartPages;
using Jarvis.Server.Voice;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server;

/// <summary>The composition root: registers all features and connects them.</summary>
internal static class Product
{
    /// <summary>
    /// Builds the application without starting it. If the configuration is invalid, writes the reason to
    /// <paramref name="output"/> and returns null.
    /// </summary>
    public static async Task<WebApplication?> BuildAsync(
        string[] args,
        TextWriter output,
        Action<WebApplicationBuilder>? configure = null
    ) => await BuildAsync(HostingSetup.CreateBuilder(args), output, configure);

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
            (
                builder.GetFolderInUseError()
                ?? builder.GetSecretKeyError()
                ?? builder.SigningKeyProblem()
                ?? await builder.AddDemoAsync()
            ) is
            { } problem
        )
        {
            await output.WriteLineAsync(problem);
            return null;
        }

        builder.AddFeatures();
        configure?.Invoke(builder);

        using var unscoped = AmbientScope.Enter(null);
        var app = builder.Build();
        // Before any service can write a secret, so that the pre-upgrade backup holds only the previous release's files.
        await app.Services.GetRequiredService<SecretMigration>().RunAsync(CancellationToken.None);
        app.UseHosting();
        app.UseScopes();
        app.UseMiddleware<RequestBodyMiddleware>();
        app.UseMiddleware<IdempotencyMiddleware>();
        app.MapHosting();
        app.MapAuth();
        app.MapGroup("/api").MapEvents();
        app.MapCluster();
        app.MapChanges();
        app.MapLabApi();
        app.MapSsh();
        app.MapGate();
        app.MapSchedules();
        app.MapJobs();
        app.MapPickersApi();
        app.MapSettingFamiliesApi();
        app.MapRestoreDrills();
        app.MapDeletedGuests();
        app.MapFileRestore();
        app.MapHostConfig();
        app.MapRollingUpdates();
        app.MapPower();
        app.MapGuestUpdates();
        app.MapGuestChanges();
        app.MapAssistant();
        app.MapMemory();
        app.MapSearch();
        app.MapWebSearchApi();
        app.MapMonitoring();
        app.MapAppsApi();
        app.MapSuggestedChecksApi();
        app.MapUpsApi();
        app.MapStatusApi();
        app.MapInvestigationApi();
        app.MapStorageOutlookApi();
        app.MapHaApi();
        app.MapBackups();
        app.MapGuestBackupsApi();
        app.MapPbs();
        app.MapRecoveryKeyApi();
        app.MapNotifications();
        app.MapMessengerApi();
        app.MapWatchersApi();
        app.MapWeeklyReportApi();
        app.MapHome();
        app.MapCameras();
        app.MapSetup();
        app.MapScenesApi();
        app.MapVoice();
        app.MapClusterHub();
        app.MapEventsHub();
        app.MapChatHub();
        app.MapTerminalHub();
        app.MapGraphicalConsole();
        app.MapVoiceHub();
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
        builder.AddChanges();
        builder.AddSsh();
        builder.AddTerminal();
        builder.AddFileRestore();
        builder.AddHostConfig();
        builder.AddWebTools();
        builder.AddHostTools();
        builder.AddOperations();
        builder.AddGate();
        builder.AddRestoreDrills();
        builder.AddGuestDeletion();
        builder.AddUpdates();
        builder.AddPower();
        builder.AddGuestChanges();
        builder.AddSchedules();
        builder.AddJobs();
        builder.AddAssistant();
        builder.AddMemory();
        builder.AddSearch();
        builder.AddInvestigation();
        builder.AddMonitoring();
        builder.AddApps();
        builder.AddUps();
        builder.AddStatusSummary();
        builder.AddDiagnosis();
        builder.AddLabRecord();
        builder.AddCapacity();
        builder.AddBackups();
        builder.AddPbs();
        builder.AddSelfBackups();
        builder.AddNotifications();
        builder.AddMessaging();
        builder.AddWatchers();
        builder.AddWeeklyReport();
        builder.AddHome();
        builder.AddCameras();
        builder.AddSetup();
        builder.AddShowcase();
        builder.AddVoice();
        builder.AddHubs(HubJson.Configure);
        builder.AddHubSessions();
        builder.AddClusterHub();
        builder.AddEventsHub();
        builder.AddChatHub();
        builder.AddTerminalHub();
        builder.AddVoiceHub();
        builder.AddMcp();
        builder.AddProviders();
        builder.Services.AddHealthChecks().AddCheck<StorageHealth>("storage", tags: ["ready"]);
        builder.Services.AddSingleton<StorageHealth>().AddSingleton<DirectNotifier>().AddWorker<SelfMonitor>();
        builder.Services.AddExceptionHandler<StorageExceptionHandler>();
        builder.Services.AddSingleton<DemoShell>().AddHostedService(s => s.GetRequiredService<DemoShell>());
        builder.Services.AddSingleton<DemoNvr>();
    }
}
