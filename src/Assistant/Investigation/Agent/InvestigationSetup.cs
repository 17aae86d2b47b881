using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Registers the services that investigate incidents and questions.</summary>
internal static class InvestigationSetup
{
    public static IHostApplicationBuilder AddInvestigation(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<InvestigationOptions>()
            .BindConfiguration(InvestigationOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder
            .Services.AddDocuments(StoredInvestigation.Kind)
            .AddSingleton<InvestigationToolbox>()
            .AddSingleton<InvestigationEvidenceReader>()
            .AddSingleton<ModelInvestigator>()
            .AddSingleton<IncidentCausePublisher>()
            .AddSingleton<IIncidentInvestigator>(s => s.GetRequiredService<InvestigationWorker>())
            .AddWorker<InvestigationWorker>()
            .AddWorker<UnknownErrorInvestigator>();
        // These need the safety gate, which needs the tool that uses them.
        builder
            .Services.AddSingleton(s => new Lazy<InvestigationEvidenceReader>(
                s.GetRequiredService<InvestigationEvidenceReader>
            ))
            .AddSingleton(s => new Lazy<ModelInvestigator>(s.GetRequiredService<ModelInvestigator>));
        return builder;
    }
}
