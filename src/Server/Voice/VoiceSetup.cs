using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>Registers speech recognition, speech synthesis and voice sessions.</summary>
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
            .Services.AddSingleton(s => new SpeechRecognizerPool(
                () => s.GetRequiredService<LiveClusters>().All.Select(c => c.Current.View),
                s.GetRequiredService<HomeDeviceDirectory>().GetNames,
                s.GetRequiredService<TimeProvider>()
            ))
            .AddAccountData<VoiceChallengeService>()
            .AddSingleton<PhraseCache>()
            .AddSingleton<SpokenPlans>()
            .AddSingleton<IPlanDelivery>(services => services.GetRequiredService<SpokenPlans>())
            .AddSingleton<VoiceService>();
        builder
            .Services.AddConnections(SpeechServerSettings.Kind)
            .AddSingleton<SpeechToTextProvider>()
            .AddSingleton<TextToSpeechProvider>()
            .AddSingleton<SpeechServerEditor>();
        SpeechServerClient.AddHttpClient(builder.Services);
        return builder;
    }

    public static void MapVoice(this WebApplication app)
    {
        app.MapVoiceApi();
        app.MapSpeechServersApi();
    }
}
