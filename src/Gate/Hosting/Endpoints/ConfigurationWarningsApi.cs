using Jarvis.Platform.Auth;

namespace Jarvis.Gate.Hosting;

internal static class ConfigurationWarningsApi
{
    public static void MapConfigurationWarningsApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/configuration/warnings", ListAsync)
            .RequireAuthorization(Policies.Admin)
            .WithTags("Safety")
            .WithSummary("Lists lost secrets, unknown settings and protections that match nothing.");

    private static async Task<ConfigurationWarningsView> ListAsync(
        ConfigurationWarningService service,
        LostSecretStore lostSecrets,
        CancellationToken cancellationToken
    )
    {
        var lost = await lostSecrets.ListAsync(cancellationToken) ?? [];
        return new([.. lost.Select(secret => secret.Warning), .. service.GetWarnings()]);
    }
}

/// <summary>Settings and protections that have no effect.</summary>
/// <param name="Warnings">One message for each, without the values of unknown settings.</param>
public sealed record ConfigurationWarningsView(IReadOnlyList<string> Warnings);
