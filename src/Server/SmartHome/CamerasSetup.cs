using Jarvis.Server.Persistence;

namespace Jarvis.Server.SmartHome;

/// <summary>Cameras, through Frigate.</summary>
internal static class CamerasSetup
{
    public static IHostApplicationBuilder AddCameras(this IHostApplicationBuilder builder)
    {
        builder.AddSchema("cameras", CameraStore.Tables, KeptPictures.Table);
        builder
            .Services.AddSingleton<CameraStore>()
            .AddSingleton<CameraSecrets>()
            .AddSingleton<Nvr>()
            .AddSingleton<Doorman>()
            .AddSingleton<LiveViews>()
            .AddSingleton<LiveVideos>()
            .AddSingleton<HlsStreams>()
            .AddSingleton<Films>()
            .AddSingleton<CameraMedia>()
            .AddSingleton<CameraDesk>()
            .AddSingleton<Cameras>();
        builder.Services.AddSingleton<KeptPictures>().AddHostedService(s => s.GetRequiredService<KeptPictures>());
        builder.Services.AddSingleton<CameraFeed>().AddHostedService(s => s.GetRequiredService<CameraFeed>());
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, CamerasJson.Default)
        );
        return builder;
    }
}
