namespace Jarvis.Server.Investigation.Diagnosis;

internal static class DiagnosisSetup
{
    public static void AddDiagnosis(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<IDiagnosisService, DiagnosisService>();
}
