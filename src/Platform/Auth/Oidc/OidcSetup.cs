using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Registers single sign-on. It uses the protocol library instead of ASP.NET Core's OpenID Connect handler, which needs
/// data protection and cookie authentication.
/// </summary>
internal static class OidcSetup
{
    // Anonymous requests cause requests to the provider.
    private const int MaxConnections = 8;

    public static void AddOidc(this IServiceCollection services)
    {
        services
            .AddConnections(OidcSettings.Kind)
            .AddSingleton<OidcEditor>()
            .AddSingleton<OidcLinkStore>()
            .AddSingleton<OidcClient>()
            .AddSingleton<OidcStateService>()
            .AddSingleton<IdTokenValidator>()
            .AddSingleton<OidcFlowService>()
            .AddSingleton<OidcAccountService>();
        services
            .AddNamedHttpClient(OidcClient.HttpClientName, _ => new()
                {
                    AllowAutoRedirect = false,
                    UseCookies = false,
                    MaxConnectionsPerServer = MaxConnections,
                    PooledConnectionLifetime = TimeSpan.FromMinutes(2),
                })
            .LimitResponses(OidcClient.RequestTimeout, OidcClient.MaxResponseBytes);
    }

    public static void MapOidc(this IEndpointRouteBuilder app)
    {
        app.MapOidcSignInApi();
        app.MapOidcSettingsApi();
    }
}
