using Jarvis.Safety;
using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Investigation.Diagnosis.Reboots;

namespace Jarvis.Server.Investigation.Diagnosis;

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
