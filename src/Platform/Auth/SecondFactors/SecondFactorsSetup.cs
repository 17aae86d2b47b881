using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

internal static class SecondFactorsSetup
{
    public static IServiceCollection AddSecondFactors(this IServiceCollection services) =>
        services
            .AddDocuments(SecondFactorPolicy.Kind)
            .AddSingleton<SecondFactorStore>()
            .AddSingleton<ChallengeCache>()
            .AddSingleton<PasskeyAuthenticator>()
            .AddSingleton<EmergencySignInGuard>()
            .AddSingleton<UnsavedCodeAttempts>()
            .AddSingleton<SecondFactorVerifier>()
            .AddSingleton<EnrollmentRequirement>()
            .AddSingleton<EnrollmentService>()
            .AddSingleton<SecondFactorAdministration>()
            .AddSingleton<PasskeyApprovalService>();
}
