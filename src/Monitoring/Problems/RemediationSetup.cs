using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Registers the runbooks and the services that handle incidents.</summary>
internal static class RemediationSetup
{
    public static IHostApplicationBuilder AddRemediation(this IHostApplicationBuilder builder)
    {
        foreach (var runbook in ServerTypes.GetSubclasses<Runbook>().Where(type => type != typeof(CustomRunbook)))
        {
            builder.Services.AddSingleton(typeof(Runbook), runbook);
        }

        builder
            .Services.AddCustomRunbooks()
            .AddSingleton<RunbookToolInvoker>()
            .AddSingleton<RunbookResolver>()
            .AddSingleton<IAlertSilencePolicy>(s => s.GetRequiredService<RunbookResolver>())
            .AddSingleton<EvidenceCollector>()
            .AddSingleton<IRecordNotifier, IncidentNotifier>()
            .AddSingleton<RemediationEngine>()
            .AddSingleton<ProposalPreviewCache>()
            .AddSingleton<FixProposalService>()
            .AddSingleton<IAutonomySetupStatus, AutonomySetupStatus>();
        builder.Services.AddWorker<IncidentReconciler>().AddWorker<WindowExpiryWorker>();
        return builder;
    }
}
