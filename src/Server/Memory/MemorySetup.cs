using Jarvis.Server.Persistence;

namespace Jarvis.Server.Memory;

/// <summary>What the assistant remembers.</summary>
internal static class MemorySetup
{
    public static IHostApplicationBuilder AddMemory(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<MemoryOptions>()
            .BindConfiguration(MemoryOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.AddSchema("memory", Memories.Tables, Memories.Changes, Memories.Joined).AddPersonalTable("memories");
        builder
            .Services.AddSingleton<Memories>()
            .AddSingleton<Meanings>()
            .AddSingleton<Recall>()
            .AddHostedService<Upkeep>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, MemoryJson.Default)
        );
        return builder;
    }

    public static void MapMemory(this WebApplication app) => app.MapMemoryApi();
}
