namespace Jarvis.Gate.Hosting;

/// <summary>Registers the OAuth 2.1 authorization server for MCP clients. Nothing runs until the first request.</summary>
internal static class OAuthSetup
{
    public static void AddOAuthServer(this IServiceCollection services) =>
        services
            .AddSingleton<OAuthClientStore>()
            .AddSingleton<OAuthGrantStore>()
            .AddSingleton<OAuthClientService>()
            .AddSingleton<OAuthConsentService>()
            .AddSingleton<OAuthTokenService>()
            .AddSingleton<OAuthRevocationService>();

    public static void MapOAuthServer(this IEndpointRouteBuilder app)
    {
        app.MapOAuthProtocolApi();
        app.MapOAuthManagementApi();
    }
}
