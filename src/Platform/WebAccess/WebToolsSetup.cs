using Jarvis.Platform.Connections;
using Jarvis.Platform.Search;

namespace Jarvis.Platform.WebAccess;

/// <summary>Registers the services that the web search and page tools share.</summary>
internal static class WebToolsSetup
{
    public static IHostApplicationBuilder AddWebTools(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<EgressOptions>()
            .BindConfiguration(EgressOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        PublicWebClient.AddHttpClient(builder.Services);
        builder.Services.AddSingleton(HostResolver.Default).AddSingleton<PublicWebClient>();
        builder.Services.AddSingleton<WebSearchClient>().AddSingleton<WebExfiltrationGuard>();
        builder
            .Services.AddConnections(WebSearchSettings.Kind)
            .AddSingleton<SearchEngineProvider>()
            .AddSingleton<IIntegrationStatus>(services => services.GetRequiredService<SearchEngineProvider>())
            .AddSingleton<WebSearchEditor>();
        return builder;
    }
}
