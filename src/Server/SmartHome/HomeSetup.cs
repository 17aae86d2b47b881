using Jarvis.Server.Persistence;

namespace Jarvis.Server.SmartHome;

/// <summary>Home Assistant, and who is at home.</summary>
internal static class HomeSetup
{
    public static IHostApplicationBuilder AddHome(this IHostApplicationBuilder builder)
    {
        builder.AddSchema("home", HomeStore.Tables, HomeStore.People);
        builder
            .Services.AddSingleton<HomeSecrets>()
            .AddSingleton<HomeStore>()
            .AddSingleton<HomeAssistantClient>()
            .AddSingleton<Hands>()
            .AddSingleton<HomeDesk>();
        builder.Services.AddSingleton<House>().AddHostedService(s => s.GetRequiredService<House>());
        builder
            .Services.AddSingleton<PresenceStore>()
            .AddSingleton<Phones>()
            .AddSingleton<PresenceWatch>()
            .AddHostedService(s => s.GetRequiredService<PresenceWatch>());
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, HomeJson.Default)
        );
        return builder;
    }
}
