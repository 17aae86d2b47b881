using Jarvis.Safety;

namespace Jarvis.Platform.Search;

/// <summary>Registers the capability index. The assistant's memory registers the embedding model, whose folder it configures.</summary>
internal static class SearchSetup
{
    public static IHostApplicationBuilder AddSearch(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<EmbeddingCache>()
            .AddSingleton<CapabilityFilter>()
            .AddSingleton(s => new CapabilityIndex(
                () =>
                    new(
                        CapabilitySource.Read(
                            s.GetRequiredService<SafetyKernel>().Invoker.Catalogue,
                            ManualReader.ReadAll()
                        )
                    ),
                s.GetRequiredService<EmbeddingModel>(),
                s.GetRequiredService<EmbeddingCache>()
            ));
        return builder;
    }
}
