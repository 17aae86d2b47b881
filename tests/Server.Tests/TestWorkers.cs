using System.Reflection;
using Jarvis.Assistant.Chat;
using Jarvis.Assistant.Investigation;
using Jarvis.Automation.Schedules;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Home;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Maintenance.Power;
using Jarvis.Maintenance.Updates;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Messaging;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit.v3;

namespace Jarvis.Server.Tests;

/// <summary>Selects the workers that start with a test server. The others can still be resolved and called.</summary>
internal static class TestWorkers
{
    /// <summary>The workers that every server runs, because clusters, sign-in and the gate need them.</summary>
    private static readonly Type[] Basic =
    [
        typeof(ClusterLoader),
        typeof(GuestTracker),
        typeof(MetricHistory),
        typeof(ClusterBroadcaster),
        typeof(EventBroadcaster),
        typeof(SessionCleanupWorker),
        typeof(ServerCertificate),
        typeof(AppDbMaintenanceWorker),
        typeof(RunReconciliationWorker),
        typeof(SelfProtectionWorker),
        typeof(SshConnectionPool),
        typeof(PowerDowntimePublisher),
        // Its first tick also loads the stored alerts.
        typeof(UpsMonitor),
    ];

    private static readonly Dictionary<WorkerGroups, Type[]> ByGroup = new()
    {
        [WorkerGroups.Monitor] = [typeof(ClusterMonitor), typeof(ConfigTrackingWorker)],
        [WorkerGroups.Incidents] =
        [
            typeof(IncidentReconciler),
            typeof(WindowExpiryWorker),
            typeof(InvestigationWorker),
            typeof(UnknownErrorInvestigator),
            typeof(HealthScanWorker),
            typeof(InstalledUpdateWorker),
            typeof(ServiceCheckWorker),
        ],
        [WorkerGroups.Notifications] =
        [
            typeof(NotificationEventConsumer),
            typeof(OutboxDispatcher),
            typeof(NotificationScheduler),
            typeof(ReportWorker),
        ],
        [WorkerGroups.Assistant] =
        [
            typeof(ChatOutcomeReporter),
            typeof(InterruptedRequestReporter),
            typeof(ConversationSummarizer),
            typeof(FileConsentCleanupWorker),
            typeof(MemoryExtractionWorker),
            typeof(IncidentMemoryWorker),
            typeof(MemoryMaintenanceWorker),
            typeof(StandingRequestChecker),
            typeof(StandingReportWorker),
            typeof(MessengerPoller),
            typeof(MessengerOutputWorker),
        ],
        [WorkerGroups.Automation] =
        [
            typeof(ScheduleWorker),
            typeof(PowerPlanWorker),
            typeof(PasswordExpiryWorker),
            typeof(RestorePointExpiryWorker),
            typeof(HaMaintenanceCleanupWorker),
        ],
        [WorkerGroups.Backups] = [typeof(PbsMonitor), typeof(HostConfigWorker), typeof(DrillCleanupWorker)],
        [WorkerGroups.Apps] = [typeof(AppDiscoveryWorker), typeof(AppAlertWorker), typeof(ImageCheckWorker)],
        [WorkerGroups.Hosts] = [typeof(TerminalTimeoutWorker), typeof(TemperaturePoller)],
        [WorkerGroups.Home] =
        [
            typeof(HomeAssistantStateWorker),
            typeof(PresenceTracker),
            typeof(CameraMonitor),
            typeof(CameraImageStore),
        ],
        [WorkerGroups.Watchers] =
        [
            typeof(MainLocationWorker),
            typeof(SilentWatcherMonitor),
            typeof(FailingWatcherMonitor),
        ],
        [WorkerGroups.AutomaticHealthChecks] = [typeof(FirstHealthScanWorker), typeof(RecommendationRecheckWorker)],
    };

    /// <summary>Keeps the basic workers, the given groups, and those of the test's <see cref="WithWorkersAttribute"/>.</summary>
    public static void Select(IServiceCollection services, WorkerGroups groups)
    {
        var testClass = (TestContext.Current.TestClass as IXunitTestClass)?.Class;
        groups |= testClass?.GetCustomAttribute<WithWorkersAttribute>()?.Groups ?? WorkerGroups.None;
        foreach (var service in services.ToList())
        {
            if (GetWorkerType(service) is { } worker && !Basic.Contains(worker) && !groups.HasFlag(GetGroup(worker)))
            {
                services.Remove(service);
            }
        }
    }

    /// <summary>Keeps one worker of a selected group from starting, so that the test decides when it works.</summary>
    public static void Remove<TWorker>(WebApplicationBuilder builder)
        where TWorker : Worker =>
        builder.Services.Remove(builder.Services.Single(service => GetWorkerType(service) == typeof(TWorker)));

    private static Type? GetWorkerType(ServiceDescriptor service)
    {
        var type =
            service.ServiceType == typeof(IHostedService) ? service.ImplementationFactory?.Method.ReturnType : null;
        return typeof(Worker).IsAssignableFrom(type) ? type : null;
    }

    private static WorkerGroups GetGroup(Type worker) =>
        ByGroup.Keys.FirstOrDefault(group => ByGroup[group].Contains(worker), WorkerGroups.Other);
}
