using Jarvis.Platform.Core;

namespace Jarvis.Server.Showcase;

internal static class ShowcaseSetup
{
    /// <summary>The scenes are listed in the order of their registration.</summary>
    public static void AddShowcase(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<Scene, CrashScene>()
            .AddSingleton<Scene, BadUpdateScene>()
            .AddSingleton<Scene, FullDiskScene>()
            .AddSingleton<Scene, PowerCutScene>()
            .AddSingleton<Scene, JobScene>()
            .AddSingleton<Scene, BadEditScene>()
            .AddSingleton<SceneService>()
            .AddSingleton<DemoPowerPlan>()
            .AddSingleton<DemoUpdateChecker>()
            .AddWorker<ShowcaseWorker>()
            .ConfigureHttpJsonOptions(o => o.SerializerOptions.TypeInfoResolverChain.Insert(0, ShowcaseJson.Default));
}
