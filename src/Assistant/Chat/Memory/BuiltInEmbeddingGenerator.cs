using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Computes embeddings with the bundled model.</summary>
internal sealed class BuiltInEmbeddingGenerator(EmbeddingModel model) : IEmbeddingGenerator<string, Embedding<float>>
{
    public bool IsAvailable => model.IsAvailable;

    /// <exception cref="ProviderException">The model is unavailable. The cause has been logged.</exception>
    public Task<GeneratedEmbeddings<Embedding<float>>> GenerateAsync(
        IEnumerable<string> values,
        EmbeddingGenerationOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        var embeddings = new GeneratedEmbeddings<Embedding<float>>();
        foreach (var text in values)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var vector = model.Encode(text)
                ?? throw new ProviderException(
                    "Sentence encoder",
                    ProviderErrorKind.Model,
                    "The encoder is unavailable."
                );
            embeddings.Add(new(vector));
        }

        return Task.FromResult(embeddings);
    }

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceKey is null && serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose()
    {
        // The model is shared with the capability index, and the service provider disposes it.
    }
}
