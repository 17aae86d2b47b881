using Jarvis.Server.Agent;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Voice;

/// <summary>Speaking with the assistant.</summary>
internal static class VoiceSetup
{
    public static IHostApplicationBuilder AddVoice(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<VoiceOptions>()
            .BindConfiguration(VoiceOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder
            .Services.AddSingleton(s => new Ears(
                () => s.GetRequiredService<LiveClusters>().All.Select(c => c.Current.View),
                s.GetRequiredService<ChatThings>().Names
            ))
            .AddSingleton<Challenges>()
            .AddSingleton<PhraseCache>()
            .AddSingleton<VoiceDesk>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, VoiceJson.Default)
        );
        return builder;
    }

    public static void MapVoice(this WebApplication app) => app.MapVoiceApi();
}
