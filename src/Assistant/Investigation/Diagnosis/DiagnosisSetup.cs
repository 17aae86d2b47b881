using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

internal static class DiagnosisSetup
{
    public static void AddDiagnosis(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<OwnRecordsReader>()
            // The safety gate creates the tools, so the diagnosis tool cannot receive the gate when it is created.
            .AddSingleton(services => new Lazy<AuditTrail>(() => services.GetRequiredService<SafetyKernel>().Audit))
            .AddSingleton<AppFactsReader>()
            .AddSingleton<HardwareFactsReader>()
            .AddSingleton<RebootReader>()
            .AddSingleton<DiagnosisService>();
}
