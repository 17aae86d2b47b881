using Jarvis.Server.Auth.Accounts;

namespace Jarvis.Server.Gate.Endpoints;

internal static class ConfigurationWarningsApi
{
    public static void MapConfigurationWarningsApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/configuration/warnings", (ConfigurationWarningService service) =>
                new ConfigurationWarningsView(service.GetWarnings())
            )
            .RequireAuthorization(Policies.Admin)
            .WithTags("Safety")
            .WithSummary("Lists unknown settings and protections that match nothing.");
}

/// <summary>Settings and protections that have no effect.</summary>
/// <param name="Warnings">One message for each, without the values of unknown settings.</param>
public sealed record ConfigurationWarningsView(IReadOnlyList<string> Warnings);
