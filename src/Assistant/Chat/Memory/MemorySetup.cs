using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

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
        builder
            .Services.AddOptions<EmbeddingServerOptions>()
            .BindConfiguration(EmbeddingServerOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddPersonalTable("DELETE FROM memories WHERE person = @userName");
        builder
            .Services.AddSingleton<MemoryStore>()
            .AddSingleton(s =>
                ActivatorUtilities.CreateInstance<EmbeddingModel>(
                    s,
                    s.GetRequiredService<IOptions<MemoryOptions>>().Value.ModelFolder ?? ""
                )
            )
            .AddSingleton<IEmbeddingGenerator<string, Embedding<float>>>(CreateEmbeddingGenerator)
            .AddSingleton<EmbeddingService>()
            .AddSingleton<MemorySearch>()
            .AddSingleton<MemoryPrivacyFilter>()
            .AddWorker<MemoryMaintenanceWorker>();
        return builder;
    }

    public static void MapMemory(this WebApplication app) => app.MapMemoryApi();

    private static IEmbeddingGenerator<string, Embedding<float>> CreateEmbeddingGenerator(IServiceProvider services)
    {
        var server = services.GetRequiredService<IOptions<EmbeddingServerOptions>>().Value;
        if (server.Endpoint is null)
        {
            return ActivatorUtilities.CreateInstance<BuiltInEmbeddingGenerator>(services);
        }

        return new OpenAiCompatibleEmbeddingGenerator(
            server,
            new(server.KeyFile, server.KeyVariable, Environment.GetEnvironmentVariable),
            services.GetRequiredService<IHttpMessageHandlerFactory>(),
            services.GetRequiredService<TimeProvider>()
        );
    }
}
