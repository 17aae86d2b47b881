using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Registers the services and endpoints of the assistant's memory.</summary>
internal static class MemorySetup
{
    public static IHostApplicationBuilder AddMemory(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<MemoryOptions>()
            .BindConfiguration(MemoryOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.AddPersonalTable<MemoryEntity>();
        builder
            .Services.AddSingleton<MemoryStore>()
            .AddSingleton<EmbeddingGenerator>()
            .AddSingleton<MemorySearch>()
            .AddHostedService<MemoryMaintenanceWorker>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, MemoryJson.Default)
        );
        return builder;
    }

    public static void MapMemory(this WebApplication app) => app.MapMemoryApi();
}
