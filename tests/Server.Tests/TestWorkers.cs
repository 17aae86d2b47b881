using System.Reflection;
using Jarvis.Server.Apps.Alerts;
using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Apps.Images;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Assistant.Models;
using Jarvis.Server.Assistant.StandingRequests;
using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Automation.GuestChanges.History;
using Jarvis.Server.Automation.Power;
using Jarvis.Server.Automation.Power.Plans;
using Jarvis.Server.Automation.RestorePoints;
using Jarvis.Server.Automation.Schedules;
using Jarvis.Server.Backups.Drills;
using Jarvis.Server.Backups.HostConfig;
using Jarvis.Server.Backups.Pbs;
using Jarvis.Server.Cameras;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Hubs;
using Jarvis.Server.Clusters.Identity;
using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Events.Hubs;
using Jarvis.Server.Gate;
using Jarvis.Server.Gate.Targets;
using Jarvis.Server.Home.HomeAssistant;
using Jarvis.Server.Home.Presence;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Hosts.Temperatures;
using Jarvis.Server.Hosts.Terminals;
using Jarvis.Server.Investigation.Agent;
using Jarvis.Server.Investigation.Changes;
using Jarvis.Server.Messaging;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.HealthChecks.JarvisUpdates;
using Jarvis.Server.Monitoring.HealthChecks.Reports;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Remediation;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Outbox;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Tls;
using Jarvis.Server.Platform.Workers;
using Jarvis.Server.Ups;
using Jarvis.Server.Watchers;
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
